import { EMPTY_SHA256 } from "../../base/hash_text.ts";
import type { Case, OutputName, RunFailure } from "../../report/exam/exam.ts";
import { outcomeOf } from "../../report/exam/outcome.ts";
import {
  badOutput,
  type CaseOutputs,
  type GivenOutput,
  OUTPUT_NAMES,
  type Output,
} from "./outputs.ts";

/** The rule that decides whether a program passes a case, whoever ran it. */

export interface CaseVerdict
  extends Pick<Case, "outcome" | "report" | "trouble" | "note" | "listing" | "dump_fault"> {
  /** The output that shows what is wrong; null after a pass. */
  readonly shownBy: OutputName | null;
}

/** Facts about the program from the other cases of a suite. */
export interface ProgramTraits {
  /** The outputs that it gave in any case. It must give them in all, or some cases would silently go unchecked. */
  readonly offered: readonly OutputName[];
  /** Whether it accepted a valid input; null if it got none. */
  readonly acceptsInput: boolean | null;
}

export const UNKNOWN_TRAITS: ProgramTraits = { offered: [], acceptsInput: null };

const PASSED: CaseVerdict = {
  outcome: "passed",
  report: null,
  trouble: null,
  note: null,
  shownBy: null,
};

/** A program passes if it gives its final state, and every output that it offers is correct. */
export function decideCase(outputs: CaseOutputs, traits = UNKNOWN_TRAITS): CaseVerdict {
  if (outputs.input === "invalid") return decideRejection(outputs.dump, traits);
  const [hash, dump, digests] = OUTPUT_NAMES.map((name) => givenOutput(outputs, name));
  const state = { hash, dump, either: hash ?? dump }[outputs.required];
  if (state === undefined) return decideWithoutState(outputs);

  const listing = digests?.check && { listing: digests.check };
  const wrongState = decideState(outputs, hash, dump);
  if (wrongState !== null) return { ...wrongState, ...listing };

  for (const name of OUTPUT_NAMES) {
    const failure = failureIn(outputs, name);
    // Hash and dump stand for the same state, so a plain refusal of one leaves nothing unchecked.
    const isRedundant = name !== "digests" && failure?.kind === "refused";
    const isExcused = isDeclined(outputs, name) && (isRedundant || !traits.offered.includes(name));
    if (failure !== null && !isExcused) return runFailure(name, failure);
  }
  if (digests?.isExpected === false) return { ...mismatch("digests", state, null), ...listing };
  return { ...PASSED, report: state.report ?? null, note: noteOnPass(outputs), ...listing };
}

/** An output of a case; undefined if the program didn't give it. */
export function givenOutput(outputs: CaseOutputs, name: OutputName): GivenOutput | undefined {
  const output = outputs[name];
  return output?.kind === "given" && !isDeclined(outputs, name) ? output : undefined;
}

/** Whether the program behaves as if it didn't have an optional output. */
export function isDeclined(outputs: CaseOutputs, name: OutputName): boolean {
  const { [name]: output, unknownFlag: unknown, required } = outputs;
  if (name === required) return false;
  if (output?.kind === "failed" && output.isDeclined) return true;
  const answer = doubtfulAnswer(outputs, name);
  return answer !== undefined && answer === answerOf(unknown);
}

/** Whether the verdict depends on `unknownFlag`. If it isn't collected, the doubtful output counts against the program. */
export function needsUnknownFlag(outputs: CaseOutputs): boolean {
  return (
    outputs.unknownFlag === undefined &&
    OUTPUT_NAMES.some((name) => doubtfulAnswer(outputs, name) !== undefined)
  );
}

/** A crash or a wrong text instead of an optional output. Some programs panic, or print their usage, for any unknown flag. */
function doubtfulAnswer(outputs: CaseOutputs, name: OutputName): string | undefined {
  const { [name]: output, hash, required } = outputs;
  if (name === required || output === undefined) return undefined;
  if (output.kind === "failed") return output.isDeclined ? undefined : output.end;
  if (output.kind === "skipped" || hash?.kind !== "given" || output.isExpected) return undefined;
  return output.text === undefined || output.sha256 === hash.sha256 ? undefined : output.sha256;
}

function answerOf(output: Output | undefined): string | undefined {
  if (output?.kind === "given") return output.sha256;
  return output?.kind === "failed" ? output.end : undefined;
}

/** Why the program didn't give an output that it was asked for. */
function failureIn(outputs: CaseOutputs, name: OutputName): RunFailure | null {
  const output = outputs[name];
  if (output?.kind === "failed") return output.failure;
  return isDeclined(outputs, name)
    ? badOutput(`with --${name}, the program prints the same as for an unknown flag`)
    : null;
}

const NO_ANSWER = badOutput("neither a hash nor a dump was given");

/** Prefers a crash to a refusal, because it says more. */
function decideWithoutState(outputs: CaseOutputs): CaseVerdict {
  const failed = OUTPUT_NAMES.filter((name) => failureIn(outputs, name) !== null);
  const name = failed.find((one) => !isDeclined(outputs, one)) ?? failed[0] ?? "dump";
  return runFailure(name, failureIn(outputs, name) ?? NO_ANSWER);
}

function decideRejection(dump: Output | undefined, { acceptsInput }: ProgramTraits): CaseVerdict {
  if (dump?.kind === "given") {
    const message = "the program accepted an invalid input; expected an error exit";
    return runFailure("dump", { kind: "accepted", message, stderr: "" });
  }
  const failure = dump?.kind === "failed" ? dump.failure : NO_ANSWER;
  if (failure.kind !== "rejected") return runFailure("dump", failure);
  // An interpreter that can't find its script "rejects" every input.
  if (acceptsInput !== false) return PASSED;
  const message = `${failure.message}, but it accepted no valid input either`;
  return runFailure("dump", { ...failure, message });
}

/** The verdict on a wrong final state; null if hash and dump are as expected, and agree with each other. */
function decideState(
  outputs: CaseOutputs,
  hash?: GivenOutput,
  dump?: GivenOutput,
): CaseVerdict | null {
  if (hash !== undefined && dump !== undefined && hash.sha256 !== dump.sha256) {
    return decideContradiction(hash, dump);
  }
  if (dump?.isExpected === false) return mismatch("dump", dump, noteOnWrongDump(outputs));
  if (hash?.isExpected !== false) return null;
  const failure = failureIn(outputs, "dump");
  return {
    ...mismatch("hash", hash, failure && `the wrong field is unknown: ${failure.message}`),
    ...(isDeclined(outputs, "dump") && { dump_fault: "unsupported" }),
  };
}

/** The printed hash isn't that of the dump, so at least one of them is wrong. */
function decideContradiction(hash: GivenOutput, dump: GivenOutput): CaseVerdict {
  const why =
    hash.sha256 === EMPTY_SHA256
      ? "it is the hash of 0 bytes"
      : "a hash of something else, or a program that is not deterministic";
  if (dump.isExpected !== true) {
    const note = hash.isExpected
      ? "the printed hash is correct, but --dump writes other bytes"
      : `the printed hash isn't that of this dump: ${why}`;
    return { ...mismatch("dump", dump, note), dump_fault: "other-hash" };
  }
  if (hash.varies) {
    const note =
      "the wrong field is unknown: with --dump, the program was correct, but its hash changes between runs";
    return { ...mismatch("hash", hash, note), dump_fault: "other-hash" };
  }
  // The state is correct. As with a newline after the hash, only the way of printing it is wrong.
  return runFailure(
    "hash",
    badOutput(
      `the program printed the hash ${hash.sha256}, but its --dump has ${dump.sha256}, which is correct: ${why}`,
    ),
  );
}

function noteOnWrongDump({ digests }: CaseOutputs): string | null {
  if (digests?.kind === "failed") return digests.isDeclined ? null : digests.failure.message;
  if (digests?.kind !== "given") return null;
  const step = digests.check?.first_step ?? null;
  if (step !== null) return `the first wrong step is ${step}, by --digests`;
  return digests.isExpected
    ? "--digests is correct in every step, so it leaves out what differs in the dump"
    : null;
}

/** Says why an output wasn't compared, unless the program plainly refused or ignored its flag. */
function noteOnPass(outputs: CaseOutputs): string | null {
  const notes = OUTPUT_NAMES.flatMap((name) => {
    const output = outputs[name];
    if (output?.kind === "skipped") return `only the final dump was compared: ${output.why}`;
    const failure = failureIn(outputs, name);
    if (failure === null || failure.kind === "refused") return [];
    // Only a built-in lab prescribes a form for digests, so only there is other output worth a remark.
    const isPrescribed = name === "digests" && outputs.required !== "dump";
    if (failure.kind === "bad-output" && !isPrescribed) return [];
    return `the ${name} ${name === "digests" ? "were" : "was"} not compared: ${failure.message}`;
  });
  return notes.join("; ") || null;
}

function mismatch(shownBy: OutputName, { report }: GivenOutput, note: string | null): CaseVerdict {
  return { outcome: "failed", report: report ?? null, trouble: null, note, shownBy };
}

function runFailure(shownBy: OutputName, trouble: RunFailure): CaseVerdict {
  return { outcome: outcomeOf(trouble), report: null, trouble, note: null, shownBy };
}
