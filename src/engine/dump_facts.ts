import type { RunContext } from "../base/run_context.ts";
import { checkSubmission, type Findings } from "../diagnose/check/check_submission.ts";
import { buildDumpSubmission } from "../diagnose/check/submission.ts";
import { rebuildDump } from "../diagnose/dump/rebuild_dump.ts";
import { exercisesStage, findStagedDump } from "../diagnose/dump/staged_dumps.ts";
import type { Finding } from "../diagnose/findings.ts";
import { findDumpStuckAtHeal } from "../diagnose/recognition/healed_state.ts";
import { isWellFormed } from "../dumps/layout/fields.ts";
import type { Expected } from "../labs/expected.ts";
import { healBefore } from "../labs/healed.ts";
import type { Scenario } from "../labs/lab.ts";
import type { Registry } from "../labs/lab_entry.ts";
import { buildRebuiltDump } from "../report/build.ts";
import { healProgressDocument, progressDocument } from "../report/diagnosis/progress_messages.ts";
import type { Report, RunProgress } from "../report/schema.ts";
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

/** Tries the lab's stages and heal, then `causes`. A dump that the program gave us isn't rebuilt. */
export async function findDumpFacts(
  expected: Expected,
  { kind, sha256 }: Pick<Findings["submission"], "kind" | "sha256">,
  causes: readonly Finding[],
  { registry, runContext }: FactsContext,
): Promise<DumpFacts> {
  const unfinished = await findUnfinishedRun(expected, sha256, runContext);
  const fields = unfinished ? { progress: unfinished.progress } : {};
  if (kind === "dump") return { fields, rebuilt: null };
  const dump = unfinished?.bytes ?? (await rebuildDump(expected, sha256, causes, runContext));
  if (dump === null) return { fields, rebuilt: null };
  const submission = await buildDumpSubmission(expected, dump);
  // Aligning is slow, and can't change the first divergence of a well-formed dump.
  const until = isWellFormed(expected.scenario.lab.field_map, dump) ? "place" : "alignment";
  const findings = await checkSubmission(expected, submission, until, registry, runContext);
  return { fields: { rebuilt: buildRebuiltDump(findings), ...fields }, rebuilt: dump };
}

async function findUnfinishedRun(
  { scenario, dump, sha256: expectedSha256 }: Expected,
  sha256: string,
  runContext: RunContext | undefined,
): Promise<{ bytes: Uint8Array; progress: RunProgress } | null> {
  if (sha256 === expectedSha256) return null;
  const staged = await findStagedDump(scenario, sha256, dump);
  if (staged) return { bytes: staged.bytes, progress: progressDocument(scenario, staged, sha256) };
  const bytes = await findDumpStuckAtHeal(scenario, sha256, runContext);
  const progress = bytes && healProgressDocument(scenario);
  return bytes && progress && { bytes, progress };
}

/**
 * Weighs a report's `progress` against the program's other runs. It is stalled if the program passed
 * a published scenario that needs the next step: don't tell the user to write that step. A heal is
 * cleared if most runs without one fail too, since their bug may stop this run there by chance.
 */
export async function withStalledProgress(
  report: Report,
  scenario: Scenario,
  { passed, failed }: Readonly<Record<"passed" | "failed", readonly Scenario[]>>,
  expectedOf = computeExpected,
): Promise<Report> {
  const { progress, ...rest } = report;
  if (progress === undefined) return report;
  const { leader, followers = null } = progress;
  if (leader === undefined) return countUnhealed(failed) > countUnhealed(passed) ? rest : report;
  const next = scenario.lab.stages?.[Math.min(leader, followers ?? leader)];
  for (const other of passed) {
    if (next && other.published && exercisesStage(await expectedOf(other), next))
      return {
        ...report,
        progress: progressDocument(scenario, { leader, followers }, report.actual.sha256, true),
      };
  }
  return report;
}

function countUnhealed(scenarios: readonly Scenario[]): number {
  return scenarios.filter((scenario) => healBefore(scenario) === null).length;
}
