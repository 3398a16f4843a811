import type { RunContext } from "../base/run_context.ts";
import { checkSubmission, type Findings } from "../diagnose/check/check_submission.ts";
import { buildDumpSubmission } from "../diagnose/check/submission.ts";
import { rebuildDump } from "../diagnose/dump/rebuild_dump.ts";
import { exercisesStage, findStagedDump } from "../diagnose/dump/staged_dumps.ts";
import type { Finding } from "../diagnose/findings.ts";
import { isWellFormed } from "../dumps/layout/fields.ts";
import type { Expected } from "../labs/expected.ts";
import type { Scenario } from "../labs/lab.ts";
import type { Registry } from "../labs/lab_entry.ts";
import { buildRebuiltDump } from "../report/build.ts";
import { progressDocument } from "../report/diagnosis/progress_messages.ts";
import type { Report } from "../report/schema.ts";
import { expected as computeExpected } from "./expected.ts";

/** The progress and dump recovered from a wrong hash. They hold even if the cause is unknown. */
export interface DumpFacts {
  readonly fields: Pick<Report, "progress" | "rebuilt">;
  /** The rebuilt dump, for front ends that draw it; null if there is none. */
  readonly rebuilt: Uint8Array | null;
}

export interface FactsContext {
  readonly registry: Registry;
  readonly runContext?: RunContext | undefined;
}

/** Tries the lab's stages, and then `causes`. A dump that the program gave us isn't rebuilt. */
export async function findDumpFacts(
  expected: Expected,
  { kind, sha256 }: Pick<Findings["submission"], "kind" | "sha256">,
  causes: readonly Finding[],
  { registry, runContext }: FactsContext,
): Promise<DumpFacts> {
  const staged = await findStagedDump(expected.scenario, sha256, expected.dump);
  const fields = staged ? { progress: progressDocument(expected.scenario, staged, sha256) } : {};
  if (kind === "dump") return { fields, rebuilt: null };
  const dump = staged?.bytes ?? (await rebuildDump(expected, sha256, causes, runContext));
  if (dump === null) return { fields, rebuilt: null };
  const submission = await buildDumpSubmission(expected, dump);
  // Aligning is slow, and can't change the first divergence of a well-formed dump.
  const until = isWellFormed(expected.scenario.lab.field_map, dump) ? "place" : "alignment";
  const findings = await checkSubmission(expected, submission, until, registry, runContext);
  return { fields: { rebuilt: buildRebuiltDump(findings), ...fields }, rebuilt: dump };
}

/**
 * Marks a report's `progress` as stalled if the program `passed` a published scenario that needs
 * the next step. The program implements that step, so don't tell the user to write it.
 */
export async function withStalledProgress(
  report: Report,
  scenario: Scenario,
  passed: readonly Scenario[],
  expectedOf = computeExpected,
): Promise<Report> {
  const { progress, actual } = report;
  if (progress === undefined) return report;
  const { leader, followers } = progress;
  const next = scenario.lab.stages?.[Math.min(leader, followers ?? leader)];
  for (const other of passed) {
    if (next && other.published && exercisesStage(await expectedOf(other), next))
      return { ...report, progress: progressDocument(scenario, progress, actual.sha256, true) };
  }
  return report;
}
