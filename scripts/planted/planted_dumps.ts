import { instantiateScenario } from "../../src/labs/define.ts";
import { findLab } from "../../src/labs/index.ts";
import type { Scenario } from "../../src/labs/lab.ts";
import { isBasic } from "../../src/labs/parts/suite.ts";
import { causeListBlocks } from "../../src/report/blocks.ts";
import { formatScenarioQuery } from "../../src/report/build.ts";
import { summarizeReport } from "../../src/report/report_summary.ts";
import { type Report, reportSchema } from "../../src/report/schema.ts";
import { renderBlocks } from "../../src/report/text_parts/block.ts";
import { columnLines } from "../../src/report/text_parts/labelled.ts";
import type { BuiltProgram } from "./planted_builds.ts";
import { classifyLog, type PlantedLog } from "./planted_jobs.ts";
import type { PlantedBug } from "./planted_patches.ts";
import { captureOutput, type ExpectedHashes, outputHashes, RUN_FAILED } from "./planted_runs.ts";

/** Posts single wrong dumps of the planted bugs, and counts how often each label is right. */

/** The most dumps to post for one bug, from each of the published and basic suites. */
const DUMPS_PER_SUITE = 3;

const LABELS = ["found", "likely", "in part", "ambiguous", "no cause"] as const;

export interface DumpScore {
  readonly label: (typeof LABELS)[number];
  /** Whether the first cause points to the changed code, even if the short report hides it. */
  readonly isRight: boolean;
}

export interface DumpOutcome extends PlantedLog, DumpScore {
  readonly isPublished: boolean;
}

interface WrongDump {
  readonly plant: PlantedBug;
  readonly scenario: Scenario;
  readonly dump: Buffer;
}

export async function postPlantedDumps(
  origin: string,
  programs: ReadonlyMap<PlantedBug, BuiltProgram>,
  expectedHashes: ExpectedHashes,
): Promise<DumpOutcome[]> {
  const dumps: WrongDump[] = [];
  for (const [plant, built] of programs)
    dumps.push(...(await sampleWrongDumps(plant, built, expectedHashes)));
  expectedHashes.save();
  const outcomes: DumpOutcome[] = [];
  // The oracle caches a scenario's simulated bugs, so post the dumps of each scenario together.
  for (const group of Map.groupBy(dumps, ({ scenario }) => scenario.command).values()) {
    for (const wrongDump of group) outcomes.push(await postDump(origin, wrongDump));
  }
  return outcomes;
}

/** Picks failing scenarios at even intervals. Runs that crash or hang have no dump to post. */
async function sampleWrongDumps(
  plant: PlantedBug,
  built: BuiltProgram,
  expectedHashes: ExpectedHashes,
): Promise<WrongDump[]> {
  const lab = findLab(plant.lab);
  const dumps: WrongDump[] = [];
  for (const suite of lab.suites.filter((suite) => suite.is_published || isBasic(suite))) {
    const scenarios = suite.scenarios.map((listed) => instantiateScenario(lab, listed));
    const hashes = await outputHashes(built, scenarios, "hash");
    const failing: Scenario[] = [];
    for (const [i, scenario] of scenarios.entries()) {
      const expected = await expectedHashes.get(scenario, "hash");
      if (hashes[i] !== expected && hashes[i] !== RUN_FAILED) failing.push(scenario);
    }
    const count = Math.min(failing.length, DUMPS_PER_SUITE);
    for (let i = 0; i < count; i++) {
      const scenario = failing[Math.floor((i * failing.length) / count)] as Scenario;
      const dump = await captureOutput(built.program, scenario.flags, "--dump");
      if (dump !== null) dumps.push({ plant, scenario, dump });
    }
  }
  return dumps;
}

async function postDump(origin: string, wrongDump: WrongDump): Promise<DumpOutcome> {
  const { plant, scenario, dump } = wrongDump;
  const url = `${origin}/v1/labs/${plant.lab}/verify?${formatScenarioQuery(scenario)}&fail=0`;
  const response = await fetch(url, { method: "POST", body: new Uint8Array(dump) });
  if (!response.ok) throw new Error(`${plant.id}: ${url}: ${await response.text()}`);
  const report = reportSchema.parse(await response.json());
  const score = scoreReport(plant, report);
  return {
    plant,
    kind: report.scenario ?? "",
    result: `${score.label}, ${score.isRight ? "right" : "wrong"}`,
    log: report.answer ?? "",
    isPublished: report.provenance === "published",
    ...score,
  };
}

/** Scores only the first cause, because the label makes no claim about those under `or`. */
export function scoreReport(plant: Pick<PlantedBug, "rules" | "is">, report: Report): DumpScore {
  const { cause, reproduce } = report;
  if (!cause || cause.is_weak) return { label: "no cause", isRight: false };
  const summary = summarizeReport(report);
  const blocks = causeListBlocks({
    ...summary,
    causes: summary.causes.slice(0, 1),
    isAmbiguous: false,
  });
  const log = renderBlocks(blocks, { origin: reproduce.origin }).join("\n");
  // One dump can't prove a cause.
  const label = cause.is_ambiguous ? "ambiguous" : (cause.certainty as DumpScore["label"]);
  return { label, isRight: classifyLog(plant, log) === "named" };
}

export function plantedDumpsText(outcomes: readonly DumpOutcome[]): string {
  const groups = [
    ...Map.groupBy(outcomes, ({ plant }) => plant.lab),
    ...Map.groupBy(outcomes, ({ isPublished }) => (isPublished ? "published" : "basic")),
    ["not a known bug", outcomes.filter(({ plant }) => plant.is.length === 0)] as const,
    ["all", outcomes] as const,
  ];
  const rows = groups.map(([name, group]) => [
    name,
    String(new Set(group.map(({ plant }) => plant)).size),
    String(group.length),
    ...LABELS.map((label) => formatCount(label, group)),
  ]);
  return [
    "How often the first cause is right, by the label in the short report:",
    ...columnLines([["", "bugs", "dumps", ...LABELS], ...rows]),
  ].join("\n");
}

function formatCount(label: DumpScore["label"], outcomes: readonly DumpOutcome[]): string {
  const labelled = outcomes.filter((outcome) => outcome.label === label);
  if (label === "no cause") return String(labelled.length);
  return `${labelled.filter(({ isRight }) => isRight).length} of ${labelled.length}`;
}
