import { mkdirSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import {
  type MiniflareOracle,
  PROJECT_ROOT,
  startOracle,
} from "../../src/cli/oracles/local_oracle.ts";
import { inParallel } from "../../src/cli/system/in_parallel.ts";
import { findLab } from "../../src/labs/index.ts";
import { columnLines } from "../../src/report/text_parts/labelled.ts";
import { runJob } from "../exam/curl_job.ts";
import { asKind, type ProgramKind } from "../exam/program_kinds.ts";
import { deployedSettings } from "../support/deployment.ts";
import type { PlantedBug } from "./planted_patches.ts";

/**
 * Runs the curl job on each planted bug with each kind of program, and classifies the logs by
 * whether they point to the changed code.
 */

const RESULTS = [
  "named",
  "shows there",
  "among leads",
  "no lead",
  "names another",
  "passes",
] as const;

/** The timeout for one job. It is long because some bugs make every run take seconds. */
const TIMEOUT_MILLISECONDS = 900_000;

export interface PlantedLog {
  readonly plant: PlantedBug;
  /** Distinguishes the logs of one bug. */
  readonly kind: string;
  readonly result: string;
  readonly log: string;
}

export interface JobOutcome extends PlantedLog {
  readonly kind: ProgramKind;
  readonly result: (typeof RESULTS)[number];
}

/** Starts the deployed oracle without its rate limit, which one busy client would exceed. */
export function startUnlimitedOracle(): Promise<MiniflareOracle> {
  const { bindings, platform } = deployedSettings();
  return startOracle({ bindings, platform: { ...platform, ratelimits: {} } });
}

export function runPlantedJobs(
  origin: string,
  programs: ReadonlyMap<PlantedBug, string>,
  suite: string,
  kinds: readonly ProgramKind[],
): Promise<JobOutcome[]> {
  const jobs = [...programs].flatMap(([plant, program]) =>
    kinds.map((kind) => ({ plant, program, kind })),
  );
  return inParallel(jobs, availableParallelism(), async ({ plant, program, kind }) => {
    const command = asKind(findLab(plant.lab), program, kind);
    const { code, log } = await runPlantedJob(origin, plant, command, suite);
    return { plant, kind, log, result: code === 0 ? "passes" : classifyLog(plant, log) };
  });
}

/** Runs the curl job on one program. Throws if the job ends without a report. */
export async function runPlantedJob(
  origin: string,
  { id, lab }: Pick<PlantedBug, "id" | "lab">,
  command: string,
  suite: string,
) {
  const job = await runJob(origin, { id: lab }, PROJECT_ROOT, command, suite, TIMEOUT_MILLISECONDS);
  if (!/^\d+ passed/m.test(job.log))
    throw new Error(`the job for ${id} has no report:\n${job.log}`);
  return job;
}

/**
 * Classifies a log by where it mentions a name from the patch's `Rule` or `Is` header. If the log
 * has a `cause`, `rule` or `check` line, it either names this bug or blames another. Otherwise the
 * name may be under `shows in`, or among the other suspects and events.
 */
export function classifyLog(
  { rules, is }: Pick<PlantedBug, "rules" | "is">,
  log: string,
): JobOutcome["result"] {
  // The `check` of an `origin` line names no rule. Like the runbook's advice, it isn't scored.
  const scored = log.replace(/^ +origin .*\n.*\n +check .*/gm, "");
  const textOf = (labels: string): string => findLabelled(scored, labels).join("\n");
  const isNamedIn = (labels: string): boolean =>
    [...rules, ...is].some((name) => textOf(labels).includes(name));
  if (textOf("cause|rule|check") !== "")
    return isNamedIn("cause|rule|or|if so|check|fix|to match") ? "named" : "names another";
  if (isNamedIn("shows in")) return "shows there";
  return isNamedIn("or|suspect|wrong|events") ? "among leads" : "no lead";
}

/**
 * Finds a log's blocks with one of `labels`, which is a pattern. Skips a cause that is `not found`
 * or `ambiguous`, since it points to no single place.
 */
export function findLabelled(log: string, labels: string): string[] {
  const block = `^ {0,2}(${labels}) +(?! |not found|ambiguous).*(\\n {10}.*)*`;
  return log.match(new RegExp(block, "gm")) ?? [];
}

/**
 * Saves each log with its result in the first line, so that two versions can be compared bug by
 * bug.
 */
export function savePlantedLogs(outcomes: readonly PlantedLog[], name: string): void {
  const folder = join(PROJECT_ROOT, "build/planted/logs", name);
  mkdirSync(folder, { recursive: true });
  for (const { plant, kind, result, log } of outcomes)
    writeFileSync(
      join(folder, `${plant.id.replaceAll("/", "_")}.${kind}.log`),
      `${result}\n${log}`,
    );
}

export function plantedJobsText(outcomes: readonly JobOutcome[]): string {
  const rows = [...Map.groupBy(outcomes, ({ kind }) => kind)].map(([kind, own]) => [
    kind,
    ...RESULTS.map((wanted) => String(own.filter(({ result }) => result === wanted).length)),
  ]);
  const others = outcomes.filter(({ result }) => result === "names another");
  return [
    ...others.map(({ plant, kind }) => `names another: ${plant.id}, with ${kind}`),
    ...columnLines([["the job, for a program with", ...RESULTS], ...rows]),
  ].join("\n");
}
