import { findEncodingCauses } from "../../diagnose/program/encoding_causes.ts";
import { findDumpFacts, withStalledProgress } from "../../engine/dump_facts.ts";
import { expected } from "../../engine/expected.ts";
import { type VerifyContext, verify } from "../../engine/verify.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { findingDocument } from "../../report/diagnosis/diagnosis_messages.ts";
import type { FindingDocument, Report } from "../../report/schema.ts";
import { withProgramCommand } from "../../report/text_parts/dump_commands.ts";
import type { NamedFiles } from "../../report/text_parts/printed_files.ts";
import type { ScenarioOutcome } from "../cause/choose_cause.ts";
import { searchHashCauses } from "../cause/exam_dump_facts.ts";
import { rankFailures } from "../cause/rank_failures.ts";
import type { Case, WrongPort } from "../exam.ts";

/**
 * Finds the progress, the dump and any encoding bug behind a wrong published hash in a cross exam.
 * It uses no other scenario and names no protocol bug, so its findings hold whichever rules the
 * ports follow.
 */

/** Returns at most one finding for each group of ports that have the same published hashes. */
export async function findWrongPorts(
  names: readonly string[],
  results: readonly ScenarioOutcome[],
  context: PortsContext,
): Promise<WrongPort[]> {
  const published = new Map(
    results.flatMap(({ scenario, result }) => (scenario.published ? [[result, scenario]] : [])),
  );
  const listHashes = (name: string) =>
    [...published.keys()].map((result) => outputOf(name, result)?.sha256).join();
  const ports: WrongPort[] = [];
  for (const group of Map.groupBy(names, listHashes).values()) {
    const port = await explainGroup(group, published, context);
    if (port !== null) ports.push(port);
  }
  return ports;
}

interface PortsContext extends VerifyContext {
  readonly namedFiles?: NamedFiles;
}

/** Tries the failed cases in the order in which the log prefers them. */
async function explainGroup(
  names: string[],
  published: ReadonlyMap<Case, Scenario>,
  context: PortsContext,
): Promise<WrongPort | null> {
  const name = names[0] as string;
  const passed = [...published].flatMap(([result, scenario]) =>
    listCorrectPorts(result).includes(name) ? scenario : [],
  );
  const failed = [...published.values()].filter((scenario) => !passed.includes(scenario));
  let encodingBugs: FindingDocument[] | undefined;
  for (const result of rankFailures([...published.keys()], { conclusion: null })) {
    const scenario = published.get(result) as Scenario;
    const output = outputOf(name, result);
    const [like] = listCorrectPorts(result);
    if (output === undefined || like === undefined || passed.includes(scenario)) continue;
    const report = await checkHash(scenario, output, hasComparedDump(names, result), context);
    encodingBugs ??= await findEncodingBugs(name, scenario.lab, published, context);
    if (!report.progress && !report.rebuilt && encodingBugs.length === 0) continue;
    return {
      names,
      like,
      case: result.name,
      report: await withStalledProgress(report, scenario, { passed, failed }),
      ...(encodingBugs.length > 0 && { encoding_bugs: encodingBugs }),
    };
  }
  return null;
}

async function findEncodingBugs(
  name: string,
  lab: Lab,
  published: ReadonlyMap<Case, Scenario>,
  { runContext }: VerifyContext,
): Promise<FindingDocument[]> {
  const hashes = new Map<Scenario, string>();
  for (const [result, scenario] of published) {
    const output = outputOf(name, result);
    if (output !== undefined) hashes.set(scenario, output.sha256);
  }
  const findings = await findEncodingCauses(lab, hashes, runContext);
  return findings.map((finding) => findingDocument(lab, finding));
}

/** Builds the report on a wrong hash, with its progress and its dump if the hash reveals them. */
async function checkHash(
  scenario: Scenario,
  { sha256, command }: Record<"sha256" | "command", string>,
  hasDump: boolean,
  context: PortsContext,
): Promise<Report> {
  const correct = await expected(scenario);
  const submission = { kind: hasDump ? "dump" : "hash", sha256 } as const;
  let { fields } = await findDumpFacts(correct, submission, [], context);
  if (!hasDump && fields.rebuilt === undefined) {
    const causes = await searchHashCauses(correct, sha256, context);
    ({ fields } = await findDumpFacts(correct, submission, causes, context));
  }
  const report = await verify(correct, sha256, { ...context, until: "place" });
  return withProgramCommand({ ...report, ...fields }, command, context.namedFiles);
}

/** A port's output, unless it fails by itself, for example by hashing its dump incorrectly. */
function outputOf(name: string, { cross }: Case) {
  if (cross?.own_failures?.some((failure) => failure.name === name)) return undefined;
  return cross?.outputs?.find((output) => output.name === name);
}

function listCorrectPorts({ cross }: Case): string[] {
  const correct = cross?.outputs?.filter(({ sha256 }) => sha256 === cross.baseline?.sha256);
  return correct?.map(({ name }) => name) ?? [];
}

/** Whether the case already shows a differing byte from a dump of one of these ports. */
function hasComparedDump(names: readonly string[], { cross }: Case): boolean {
  return (cross?.differences ?? []).some(
    ({ from, name, report }) => report !== null && (names.includes(from) || names.includes(name)),
  );
}
