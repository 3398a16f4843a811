import type { Scenario } from "../../labs/lab.ts";
import { optionalFlagsOf } from "../../labs/scenario_flags.ts";
import { needsDumpFlag, requiredOutput, writesFile } from "../../recorded/case_output.ts";
import type { RecordedCase } from "../../recorded/read_cases.ts";
import type { OutputName } from "../../report/exam/exam.ts";
import { isBinary, isPlainRefusal, isSameAnswer, isSameOutput } from "./answers.ts";
import { mayBeMissingFlag } from "./former_rules.ts";
import {
  badOutput,
  type CaseOutputs,
  failedOutput,
  hasState,
  isDeclined,
  isEmpty,
  type Output,
  type Start,
  sizeOfOutput,
} from "./outputs.ts";

/** Derives a case's outputs from its executions, which start_plan.ts chooses. */

export interface PlannedCase extends Pick<CaseOutputs, "required" | "input" | "assumesDumpFlag"> {
  readonly flags: string;
  /** The outputs to ask for, with the required one. */
  readonly outputs: readonly OutputName[];
  /** Whether to ask for the dump too if the hash is wrong. */
  readonly dumpsIfWrong?: boolean;
  /** Whether the case is to show if the program has the scenario's optional flags. It may also ignore them. */
  readonly isProbe?: boolean;
  /** Missing in a user's own lab. */
  readonly scenario?: Scenario;
  /** Whether the command or the flags have `{dump}`. The program may then send all output there, as `sim > {dump}` does. */
  readonly writesFile?: boolean;
  /** Whether a crash without --dump only shows that the program has no hash. */
  readonly mayNeedDump?: boolean | undefined;
  /** Whether the program may refuse the case for its size. */
  readonly isLarge?: boolean | undefined;
}

/** A case of a user's own lab. A program gets no flags for an input file, so it has no digests there. */
export function planRecordedCase(
  testCase: RecordedCase,
  wantsDigests: boolean,
  command: string,
): PlannedCase {
  const required = requiredOutput(command, testCase);
  const input = testCase.input && (testCase.isRejected ? "invalid" : "valid");
  const outputs: OutputName[] = required === "either" ? ["hash", "dump"] : [required];
  if (wantsDigests && !input) outputs.push("digests");
  return {
    flags: testCase.flags,
    required,
    input,
    outputs,
    writesFile: writesFile(command, testCase),
    mayNeedDump: required === "either" && (testCase.mayNeedDump || testCase.mayHaveFormerRules),
    assumesDumpFlag: needsDumpFlag(command, testCase),
  };
}

/** Repeats of the hash execution. Two runs of a nondeterministic program may agree by chance. */
export const REPEATS = ["again", "again2", "again3", "again4"] as const;

export type StartName =
  | OutputName
  | (typeof REPEATS)[number]
  /** The dump once more, with perturbed memory. */
  | "perturbed"
  /** With a flag that no program has. */
  | "unknown"
  /** Without the scenario's optional flags: plain, with --dump, and with an unknown flag that has a value. */
  | "bare"
  | "bare-dump"
  | "bare-unknown";

/** An execution and its output, interpreted without regard to the case's other executions. */
export interface StartResult {
  readonly start: Start;
  readonly output?: Output | undefined;
}

/** An entry is null if the runner can't provide that execution, or can't yet. */
export type CaseStarts = Readonly<Partial<Record<StartName, StartResult | null>>>;

/** The execution that reveals the most about the final state. */
export function stateIn({ dump, hash }: CaseStarts): StartResult | null | undefined {
  return [dump, hash].find((result) => result?.output?.kind === "given") ?? dump ?? hash;
}

/**
 * Derives a case's outputs from its executions so far. `probed` is another case of the same program
 * that has an execution with an unknown flag.
 */
export function deriveCaseOutputs(
  testCase: PlannedCase,
  starts: CaseStarts,
  probed?: CaseStarts,
): CaseOutputs {
  const optional = (name: OutputName): Output | undefined => {
    const result = starts[name];
    const isUnknown =
      isDoubtful(testCase, starts, name) &&
      [starts, probed].some((other) => answersAsToUnknownFlag(testCase, starts, name, other));
    const isRedirected = testCase.writesFile && name === "digests" && isEmpty(result?.start);
    // The program may have a flag of that name for another purpose, such as saving a file.
    const changesNothing =
      result &&
      starts.hash?.output?.kind === "given" &&
      isSameOutput(result.start, starts.hash.start);
    const output =
      isUnknown || isRedirected || changesNothing ? declined(name, result?.output) : result?.output;
    return testCase.isLarge ? withRefusedSize(result, output) : output;
  };
  const hash = hashOf(testCase, starts);
  const dump = isDumpDue(testCase, hash)
    ? (starts.perturbed?.output ?? optional("dump"))
    : undefined;
  const flags = testCase.scenario ? optionalFlagsOf(testCase.scenario) : [];
  const outputs = {
    required: testCase.required,
    input: testCase.input,
    isProbe: testCase.isProbe,
    flags,
    hash,
    dump,
  };
  return hasState(outputs)
    ? {
        ...outputs,
        digests: withIgnoredDigests(starts, optional("digests")),
        refusesFlags: ignoresFlags(starts),
      }
    : {
        ...outputs,
        refusesFlags: refusesFlags(starts, flags),
        assumesDumpFlag: testCase.assumesDumpFlag,
      };
}

/** After a malformed hash, the dump may still show a wrong field. After a crash, it would only crash again. */
export function isDumpDue({ required }: PlannedCase, hash: Output | undefined): boolean {
  if (hash?.kind !== "failed") return true;
  return hash.isDeclined ? required === "either" : hash.failure.kind === "bad-output";
}

/** Whether an answer to an optional flag may be what the program does for any unknown flag, such as a panic or its usage. */
export function isDoubtful(testCase: PlannedCase, starts: CaseStarts, name: OutputName): boolean {
  const { start, output } = starts[name] ?? {};
  if (name === testCase.required || start === undefined) return false;
  if (output?.kind === "failed") return !output.isDeclined && output.failure.kind !== "oracle";
  if (output?.kind !== "given" || name !== "dump" || output.isExpected) return false;
  const hash = starts.hash?.output;
  // In a user's own lab, a dump may be text, from a program that ignores --dump.
  if (testCase.scenario === undefined && hash?.kind !== "given") return false;
  return !isBinary(start) && !(hash?.kind === "given" && hash.sha256 === output.sha256);
}

function answersAsToUnknownFlag(
  testCase: PlannedCase,
  starts: CaseStarts,
  name: OutputName,
  probed: CaseStarts | undefined,
): boolean {
  const [result, unknown] = [starts[name], probed?.unknown?.start];
  if (!result || !probed || !unknown) return false;
  if (isSameAnswer(result.start, `--${name}`, unknown)) return true;
  if (testCase.scenario !== undefined)
    return (
      isSameOutput(result.start, starts.hash?.start) && isSameOutput(unknown, probed.hash?.start)
    );
  // In a user's own lab, a program that ignores a flag may print something new in each run, such as the time.
  const acceptsUnknown = unknown.kind === "output" && sizeOfOutput(unknown) !== 0;
  return acceptsUnknown && result.output?.kind === "failed" && result.output.isUnrelated === true;
}

function declined(name: OutputName, output: Output | undefined): Output {
  if (output?.kind === "failed") return { ...output, isDeclined: true };
  const message = `with --${name}, the program prints the same as for an unknown flag`;
  return failedOutput(badOutput(message), true);
}

/** A program that declines --digests and prints its final state has no digests. They aren't unreadable. */
function withIgnoredDigests(starts: CaseStarts, output: Output | undefined): Output | undefined {
  const { digests } = starts;
  if (!digests || output?.kind !== "failed" || !output.isDeclined) return output;
  const printed = (["hash", "dump"] as const).find(
    (name) =>
      starts[name]?.output?.kind === "given" && isSameOutput(digests.start, starts[name].start),
  );
  if (printed === undefined) return output;
  const message = `with --digests, the program prints its ${printed}; expected a line for each step`;
  return { ...output, failure: { ...output.failure, message }, isIgnored: true };
}

function hashOf(testCase: PlannedCase, starts: CaseStarts): Output | undefined {
  if (!starts.hash) return undefined;
  const { start, output } = starts.hash;
  if (output?.kind === "given") {
    const other = REPEATS.map((name) => starts[name]?.output).find(
      (again) => again && (again.kind !== "given" || again.sha256 !== output.sha256),
    );
    return other?.kind === "given" ? { ...output, varies: true } : (other ?? output);
  }
  if (testCase.mayNeedDump && mayBeMissingFlag(start)) return declined("hash", output);
  // A program that always writes its dump has no hash, however wrong that dump is.
  if (isSameOutput(start, starts.dump?.start) && isBinary(start)) return declined("hash", output);
  return testCase.isLarge ? withRefusedSize(starts.hash, output) : output;
}

function withRefusedSize(result: StartResult | null | undefined, output: Output | undefined) {
  if (output?.kind !== "failed" || !result || !isPlainRefusal(result.start)) return output;
  return failedOutput({ ...output.failure, kind: "refused" }, true);
}

/** Whether a program without a final state declines the scenario's optional flags, and does run without them. */
function refusesFlags(starts: CaseStarts, flags: readonly string[]): boolean | undefined {
  const bare = [starts.bare, starts["bare-dump"]].flatMap((result) => result?.start ?? []);
  const failsAnyway = bare.length > 0 && bare.every(({ kind }) => kind === "trouble");
  if (failsAnyway || !(starts.hash ?? starts.dump)) return undefined;
  const unknown = starts["bare-unknown"]?.start;
  const declines = (result?: StartResult | null, bare?: StartResult | null): boolean => {
    if (!result || bare?.start.kind === "trouble" || isSameOutput(result.start, bare?.start))
      return false;
    const { start } = result;
    return flags.some(
      (flag) => isPlainRefusal(start) || (unknown && isSameAnswer(start, `--${flag}`, unknown)),
    );
  };
  const mayLackHash = !starts.hash || isDeclined(starts.hash.output);
  return (
    declines(starts.hash, starts.bare) ||
    (mayLackHash && declines(starts.dump, starts["bare-dump"]))
  );
}

/** Whether the scenario's optional flags have the effect of an unknown one, which is none. */
function ignoresFlags({
  hash,
  dump,
  "bare-dump": bareDump,
  "bare-unknown": unknown,
}: CaseStarts): boolean {
  if (!hash || !isSameOutput(hash.start, unknown?.start)) return false;
  return hash.output?.kind === "given" || (!!dump && isSameOutput(dump.start, bareDump?.start));
}
