import { EMPTY_SHA256 } from "../../base/hash_text.ts";
import { errorSummary } from "../../base/text/error_output.ts";
import type { Case, OutputName, RunFailure } from "../exam.ts";
import {
  type Capabilities,
  type FlagSettings,
  lacks,
  NO_SETTINGS,
  updateCapabilities,
} from "../executions/capabilities.ts";
import { USAGE_EXIT_CODE } from "../executions/ending.ts";
import {
  badOutput,
  type CaseOutputs,
  type GivenOutput,
  givenOutput,
  isDeclined,
  isExcused,
  OUTPUT_NAMES,
  type Output,
} from "../executions/outputs.ts";
import { outcomeOf } from "./outcome.ts";

/** Decides whether a program passes a case. All runners share this rule. */

export interface CaseVerdict
  extends Pick<
    Case,
    | "outcome"
    | "report"
    | "trouble"
    | "note"
    | "listing"
    | "dump_fault"
    | "is_only_dump_wrong"
    | "detail_notes"
  > {
  /** The output that shows what is wrong; null after a pass. */
  readonly shownBy: OutputName | null;
}

/** Facts about the program from the other cases of a suite. */
export interface ProgramTraits extends FlagSettings {
  /** An output that is supported in one case is required in all, or some would go unchecked. */
  readonly capabilities: Capabilities;
  /**
   * Required scenario flags that change none of the program's hashes. Only needed when there is no
   * expected hash to reveal that.
   */
  readonly ignored?: readonly string[];
  readonly probeResults: Capabilities;
  /** Whether the program accepted a valid input; null if it was given none. */
  readonly acceptsInput: boolean | null;
}

export const UNKNOWN_TRAITS: ProgramTraits = {
  ...NO_SETTINGS,
  capabilities: {},
  probeResults: {},
  acceptsInput: null,
};

const PASSED: CaseVerdict = {
  outcome: "passed",
  report: null,
  trouble: null,
  note: null,
  shownBy: null,
};

/** A program passes if it outputs its final state, and every output that it supports is correct. */
export function decideCase(outputs: CaseOutputs, traits = UNKNOWN_TRAITS): CaseVerdict {
  if (outputs.input === "invalid") return decideRejection(outputs.dump, traits);
  const [hash, dump, digests] = OUTPUT_NAMES.map((name) => givenOutput(outputs, name));
  const capabilities = updateCapabilities(traits.capabilities, outputs);
  const state = hash ?? dump;
  if (state === undefined) return decideWithoutState(outputs, capabilities);

  const mayDecline = (name: OutputName) => lacks(capabilities, name) || isExcused(outputs[name]);
  const failedOutputName = OUTPUT_NAMES.find(
    (name) => failureIn(outputs, name) !== null && (name === outputs.required || !mayDecline(name)),
  );
  // Report a declined hash first, because an exam wouldn't have gone on to request the dump.
  if (failedOutputName === "hash" && isDeclined(outputs.hash))
    return decideFailedOutput(outputs, failedOutputName);
  const listing = digests?.check && { listing: digests.check };
  const wrongState = decideState(outputs, capabilities, hash, dump);
  if (wrongState !== null) return { ...wrongState, ...listing };
  if (failedOutputName !== undefined) return decideFailedOutput(outputs, failedOutputName);
  if (digests?.isExpected === false) return { ...mismatch("digests", state, null), ...listing };

  const unmet = OUTPUT_NAMES.find(
    (name) =>
      traits.required.includes(name) &&
      (capabilities[name] !== "offered" || outputs[name]?.kind === "skipped"),
  );
  if (unmet !== undefined) return decideUnmetRequirement(outputs, unmet);
  const ignored = outputs.flags?.find((flag) => traits.ignored?.includes(flag));
  if (ignored !== undefined)
    return mismatch("hash", state, `--${ignored} is required, but the program ignores it`);
  return { ...PASSED, report: state.report ?? null, note: noteOnPass(outputs), ...listing };
}

export function verdictToCase(name: string, command: string, verdict: CaseVerdict): Case {
  const { shownBy, outcome, ...findings } = verdict;
  const output = findings.trouble && shownBy && { trouble_in: shownBy };
  return { name, outcome, command, ...findings, ...output, seconds: null };
}

export function joinedNotes(...notes: readonly (string | null)[]): string | null {
  return notes.filter((note) => note !== null).join("; ") || null;
}

/**
 * The command that reproduces a verdict in a built-in lab. For a mismatch this is the plain
 * command, because reports add the output flag themselves.
 */
export function commandForVerdict(command: string, { trouble, shownBy }: CaseVerdict): string {
  return trouble === null || shownBy === "hash" ? command : `${command} --${shownBy}`;
}

function failureIn(outputs: CaseOutputs, name: OutputName): RunFailure | null {
  const output = outputs[name];
  return output?.kind === "failed" ? output.failure : null;
}

/** How the execution with an output's flag failed; undefined if it didn't, or had no such flag. */
function endingWithFlag(output: Output | undefined): string | undefined {
  return output?.kind === "failed" ? output.endingWithFlag : undefined;
}

function isFlagRejected(outputs: CaseOutputs, name: OutputName): boolean {
  return (
    failureIn(outputs, name)?.kind === "refused" && endingWithFlag(outputs[name]) !== undefined
  );
}

function decideFailedOutput(outputs: CaseOutputs, name: OutputName): CaseVerdict {
  const verdict = runFailure(name, failureIn(outputs, name) as RunFailure);
  if (name === outputs.required || !isDeclined(outputs[name])) return verdict;
  return { ...verdict, note: `the program outputs its ${name} in other cases, so it must in all` };
}

function decideUnmetRequirement(outputs: CaseOutputs, name: OutputName): CaseVerdict {
  const output = outputs[name];
  const why = output?.kind === "skipped" ? output.why : "no case of this exam compares that output";
  const { message, stderr } = failureIn(outputs, name) ?? badOutput(why);
  const what = name === "hash" ? "the hash" : `--${name}`;
  return runFailure(name, {
    kind: "refused",
    message: isFlagRejected(outputs, name)
      ? `the program rejected the required flag ${what} (exit code ${USAGE_EXIT_CODE})`
      : `${what} is required, but ${message}`,
    stderr,
  });
}

const NO_ANSWER = badOutput("missing hash or dump");

/**
 * Decides a case with neither a hash nor a dump. Reports a crash in preference to a refusal,
 * because it is more informative.
 */
function decideWithoutState(outputs: CaseOutputs, capabilities: Capabilities): CaseVerdict {
  const failed = OUTPUT_NAMES.filter((name) => failureIn(outputs, name) !== null);
  const name = failed.find((outputName) => !isDeclined(outputs[outputName])) ?? failed[0] ?? "dump";
  const failure = failureIn(outputs, name) ?? NO_ANSWER;
  const lacksFlag =
    outputs.refusesFlags && outputs.flags?.some((flag) => lacks(capabilities, flag));
  if (!lacksFlag || failure.kind === "refused") return runFailure(name, failure);
  return runFailure(name, {
    ...failure,
    kind: "refused",
    message: "the program rejected its flags",
  });
}

function decideRejection(dump: Output | undefined, { acceptsInput }: ProgramTraits): CaseVerdict {
  if (dump?.kind === "given") {
    const message = "the program accepted an invalid input; expected an error exit";
    return runFailure("dump", { kind: "accepted", message, stderr: "" });
  }
  const failure = dump?.kind === "failed" ? dump.failure : NO_ANSWER;
  if (failure.kind !== "rejected") return runFailure("dump", failure);
  // A rejection doesn't count if every valid input failed too: an interpreter that can't find its
  // script "rejects" everything.
  if (acceptsInput !== false) return PASSED;
  const message = `${failure.message}, but it didn't accept any valid input either`;
  return runFailure("dump", { ...failure, message });
}

/**
 * Decides a case whose final state is wrong. Returns null if the hash and dump are correct and
 * consistent.
 */
function decideState(
  outputs: CaseOutputs,
  capabilities: Capabilities,
  hash?: GivenOutput,
  dump?: GivenOutput,
): CaseVerdict | null {
  if (hash !== undefined && dump !== undefined && hash.sha256 !== dump.sha256) {
    return decideContradiction(hash, dump);
  }
  if (dump?.isExpected === false) return mismatch("dump", dump, noteOnWrongDump(outputs));
  if (hash?.isExpected !== false) return null;
  const failure = failureIn(outputs, "dump");
  const why = isFlagRejected(outputs, "dump")
    ? " because the program rejected --dump"
    : `: ${failure?.message}`;
  const verdict = mismatch("hash", hash, failure && `no dump was received${why}`);
  // Show the note only with --details, because the next step already suggests --dump.
  const detail_notes = verdict.note === null ? [] : [verdict.note];
  if (lacks(capabilities, "dump")) return { ...verdict, dump_fault: "unsupported", detail_notes };
  const reason = errorSummary(failure?.stderr ?? "");
  return reason === "" ? verdict : { ...verdict, note: `${verdict.note} (${reason})` };
}

/** Decides a case whose printed hash doesn't match its dump, so that at least one is wrong. */
function decideContradiction(hash: GivenOutput, dump: GivenOutput): CaseVerdict {
  const why =
    hash.sha256 === EMPTY_SHA256
      ? "it is the hash of 0 bytes"
      : "the program hashes something else, or is nondeterministic";
  if (dump.isExpected !== true) {
    const written = dump.text ? "text instead of raw bytes" : "different bytes";
    const note = hash.isExpected
      ? `the printed hash is correct, but --dump writes ${written}`
      : `the printed hash doesn't match this dump: ${why}`;
    const blame = hash.isExpected && { is_only_dump_wrong: true as const };
    return { ...mismatch("dump", dump, note), dump_fault: "other-hash", ...blame };
  }
  if (hash.varies) {
    const note =
      "the wrong field is unknown: the hash changes between runs, and the run with --dump was correct";
    return { ...mismatch("hash", hash, note), dump_fault: "other-hash" };
  }
  // The state is correct, so treat this as malformed output, like a newline after the hash.
  const message = `the program printed the hash ${hash.sha256}, but its dump hashes to ${dump.sha256}, which is correct`;
  const failure = badOutput(
    hash.sha256 === EMPTY_SHA256 ? `${message}; the printed one is the hash of 0 bytes` : message,
  );
  return { ...runFailure("hash", failure), dump_fault: "other-hash" };
}

function noteOnWrongDump({ hash, digests, required }: CaseOutputs): string | null {
  for (const output of [hash, digests]) {
    if (output?.kind === "failed" && !output.isDeclined) return output.failure.message;
  }
  // Only custom labs get a note on the digests. In a built-in lab, the diagnosis covers them.
  if (digests?.kind !== "given" || required !== "dump") return null;
  const step = digests.check?.first_step ?? null;
  if (step !== null) return `the first wrong digest is at step ${step}`;
  return digests.isExpected
    ? "every digest is correct, so the digests omit what differs in the dump"
    : null;
}

/**
 * Says why an output wasn't compared, unless the program rejected its flag with exit code 2, or
 * ignored it.
 */
function noteOnPass(outputs: CaseOutputs): string | null {
  const ending = endingWithFlag(outputs.dump);
  const endsAlike = ending !== undefined && ending === endingWithFlag(outputs.digests);
  const notes = OUTPUT_NAMES.flatMap((name) => {
    const output = outputs[name];
    if (output?.kind === "skipped") return `only the final dump was compared: ${output.why}`;
    if (output?.kind === "failed" && output.isIgnored) return [];
    const failure = failureIn(outputs, name);
    if (failure === null || failure.kind === "refused") return [];
    // Only built-in labs prescribe a digest format, so only they get a note on malformed output.
    const isPrescribed = name === "digests" && outputs.required !== "dump";
    if (failure.kind === "bad-output" && !isPrescribed) return [];
    if (endsAlike && name === "digests") return [];
    if (endsAlike && name === "dump")
      return `the dump and digests were not compared: with --dump or --digests, ${ending}`;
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
