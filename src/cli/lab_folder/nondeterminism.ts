import { sha256Hex } from "../../base/sha256.ts";
import { printedHashOf, withOnlyOutput } from "../../custom_labs/cases/case_output.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import { settingsForCase } from "../../custom_labs/check/check_custom.ts";
import { changedBetween } from "../../custom_labs/check/compare_runs.ts";
import { compareDigests } from "../../custom_labs/golden/digest_list.ts";
import { isDigestsFailure } from "../../exam/case_facts.ts";
import type { Case, Exam } from "../../exam/exam.ts";
import { describeParallelVariation } from "../../exam/executions/parallel_runs.ts";
import { digestsOfProgram } from "../program/collect_case.ts";
import type { DifferingRuns } from "../program/differing_runs.ts";
import { findUninitialisedMemory } from "../program/uninitialised_memory.ts";
import type { UserProgram } from "../program/user_program.ts";
import type { CustomLabContext } from "./lab_context.ts";

/**
 * Checks whether the program or the reference is nondeterministic, which would make the reported
 * differences meaningless. `result` is the program's failed case, and `isParallel` says whether it
 * ran alongside others.
 */
export async function detectNondeterminism(
  context: CustomLabContext,
  program: UserProgram,
  testCase: CustomCase,
  result: Case,
  isParallel = false,
): Promise<Exam["differing_runs"] | null> {
  // Skip this after a timeout: each rerun would time out too.
  if (result.trouble?.kind === "timed-out") return null;
  const uninitialised = await findUninitialisedMemoryOf(context, program, testCase);
  if (uninitialised !== null) return uninitialised;
  const {
    lab,
    expectedDumps: { reference },
  } = context;
  const settings = settingsForCase(context.settings, testCase);
  const suspects = { "the program": program, ...(reference && { "the reference": reference }) };
  for (const [who, suspect] of Object.entries(suspects)) {
    const dump = await suspect.dump(testCase);
    const again = await suspect.dump(testCase);
    if (!Buffer.isBuffer(dump) || !Buffer.isBuffer(again)) continue;
    const changed = await changedBetween(lab.layout, dump, again, settings);
    const output = printedHashOf(testCase, dump) === null ? "dump" : "hash";
    const command = suspect.dumpCommand(withOnlyOutput(output, testCase));
    if (changed !== null) {
      const hasFields = output === "dump" && !(suspect === program && isMisread(result));
      return describeNondeterminism(who, hasFields ? changed.what : `the ${output}`, command);
    }
    // An answer that is wrong only in a stream doesn't show nondeterminism.
    if (
      suspect === program &&
      !(testCase.input && program.streams?.isStreamed(testCase.input)) &&
      (await hasTurnedCorrect(result, printedHashOf(testCase, dump) ?? dump))
    )
      return isParallel
        ? describeParallelVariation(output, true, command)
        : describeNondeterminism(who, `the ${output}`, command);
    if (!isDigestsFailure(result) && !result.cross?.differences.some(({ digests }) => digests))
      continue;
    const digests = await digestsOfProgram(suspect, testCase);
    const others = await digestsOfProgram(suspect, testCase);
    if (digests === null || others === null) continue;
    const { first_step: step } = await compareDigests(digests, others);
    if (step !== null)
      return describeNondeterminism(
        who,
        `the digest of step ${step}`,
        suspect.digestsCommand(testCase),
      );
  }
  return null;
}

/** Whether the layout misreads a case's dump, and so would name the wrong fields. */
function isMisread({ report, cross }: Case): boolean {
  const reports = [report, ...(cross?.differences ?? []).map((difference) => difference.report)];
  return reports.some((compared) => compared?.files?.is_misread || compared?.files?.is_shifted);
}

/**
 * Whether a rerun matches the expected output although the failed run didn't. Only that counts, as
 * other changes may be in ignored fields.
 */
async function hasTurnedCorrect(
  { report, cross, dump_fault }: Case,
  rerun: Uint8Array | string,
): Promise<boolean> {
  if (report === null || report.verdict === "match" || cross || dump_fault === "other-hash")
    return false;
  return (typeof rerun === "string" ? rerun : await sha256Hex(rerun)) === report.expected.sha256;
}

/** Checks for uninitialised memory, except in fields that the lab ignores. */
export function findUninitialisedMemoryOf(
  { lab, settings }: CustomLabContext,
  program: UserProgram,
  testCase: CustomCase,
): Promise<DifferingRuns | null> {
  return findUninitialisedMemory(
    program.dumpCommand(testCase),
    (isPerturbed) => program.executeForDump(testCase, { isPerturbed }),
    async (a, b) =>
      (await changedBetween(lab.layout, a, b, settingsForCase(settings, testCase))) === null,
  );
}

function describeNondeterminism(
  who: string,
  changed: string,
  command: string,
): Exam["differing_runs"] {
  const message = `${who} is nondeterministic: ${changed} changed between two runs of the same command`;
  return { message, command };
}
