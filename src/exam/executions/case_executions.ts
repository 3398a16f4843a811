import { areEqual } from "../../base/bytes.ts";
import { needsDumpFlag, requiredOutput, writesFile } from "../../custom_labs/cases/case_output.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import { LARGE } from "../../labs/expand_scenario.ts";
import type { Scenario } from "../../labs/lab.ts";
import { assayFlagsOf, optionalFlagsOf } from "../../labs/scenario_flags.ts";
import type { OutputName } from "../exam.ts";
import {
  badOutput,
  type CaseOutputs,
  type Execution,
  failedOutput,
  hasState,
  isDeclined,
  isEmpty,
  type Output,
  sizeOfOutput,
} from "./outputs.ts";
import { beginsWithDigest } from "./printed_digests.ts";
import { mayBeMissingFlag } from "./read_outputs.ts";
import {
  hasTimedOut,
  isBinary,
  isPlainError,
  isPlainRefusal,
  isSameAnswer,
  isSameOutput,
} from "./unsupported_flags.ts";

/** Derives a case's outputs from its executions, which execution_plan.ts chooses. */

export interface PlannedCase extends Pick<CaseOutputs, "required" | "input" | "assumesDumpFlag"> {
  readonly flags: string;
  /** The outputs to ask for, including the required one. */
  readonly outputs: readonly OutputName[];
  readonly dumpsIfWrong?: boolean;
  /** Whether to ask for the digests too, once the hash or the dump has turned out wrong. */
  readonly digestsIfWrong?: boolean;
  /** The first step whose digest decides the case. See {@link firstComparedStep}. */
  readonly digestsFrom?: number;
  /** Whether to find out if the program prints digests, although they don't decide the case. */
  readonly triesDigests?: boolean;
  /**
   * Whether the case tests if the program supports, rejects or ignores the scenario's optional
   * flags.
   */
  readonly isProbe?: boolean;
  /** Absent in a custom lab. */
  readonly scenario?: Scenario;
  /**
   * Whether the command or the flags have `{dump}`. The program may then send all output there, as
   * `sim > {dump}` does.
   */
  readonly writesFile?: boolean;
  /**
   * Whether the program may require --dump, so that failing without it only means that it prints no
   * hash.
   */
  readonly mayNeedDump?: boolean | undefined;
  /** Whether this is the large run, which the program may reject. */
  readonly isLarge?: boolean | undefined;
  /** Whether the case has no expected digests, so that only its output can show that it has any. */
  readonly mayLackDigests?: boolean;
}

/** Plans a case in a custom lab. A case with an input file takes no flags, so it has no digests. */
export function planCustomCase(
  testCase: CustomCase,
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

/**
 * Repeats of the hash execution. There are several, because two runs of a nondeterministic program
 * may agree by chance.
 */
export const REPEATS = ["again", "again2", "again3", "again4"] as const;

export type ExecutionName =
  | OutputName
  | (typeof REPEATS)[number]
  /** The dump once more, with perturbed memory. */
  | "perturbed"
  /** With --digests, only to see whether the program prints any. */
  | "tried-digests"
  /** With a flag that no program has. */
  | "unknown"
  /**
   * Without the scenario's optional flags: plain, with --dump, and with an unknown flag that has a
   * value.
   */
  | "bare"
  | "bare-dump"
  | "bare-unknown";

/** An execution and its output, interpreted without regard to the case's other executions. */
export interface ExecutionResult {
  readonly execution: Execution;
  readonly output?: Output | undefined;
}

/** An entry is null if the runner can't provide that execution, or can't yet. */
export type CaseExecutions = Readonly<Partial<Record<ExecutionName, ExecutionResult | null>>>;

/** The execution that reveals the most about the final state. */
export function stateIn({ dump, hash }: CaseExecutions): ExecutionResult | null | undefined {
  return [dump, hash].find((result) => result?.output?.kind === "given") ?? dump ?? hash;
}

/** The first step whose digest is compared. It takes all of them to locate a wrong final state. */
export function firstComparedStep(
  { digestsFrom = 0 }: Pick<PlannedCase, "digestsFrom">,
  executions: CaseExecutions,
): number {
  const state = stateIn(executions)?.output;
  return state?.kind === "given" && state.isExpected ? digestsFrom : 0;
}

/**
 * Derives a case's outputs from its executions so far. `probed` is another case of the same program
 * that has an execution with an unknown flag.
 */
export function deriveCaseOutputs(
  testCase: PlannedCase,
  executions: CaseExecutions,
  probed?: CaseExecutions,
): CaseOutputs {
  const optional = (name: OutputName): Output | undefined => {
    const result = executions[name];
    if (name === "digests" && testCase.mayLackDigests && repeatsDump(executions))
      return { ...failedOutput(badOutput(describeIgnoredDigests("dump")), true), isExcused: true };
    const isUnknown = isTreatedAsUnknown(testCase, executions, name, probed);
    const isRedirected = testCase.writesFile && name === "digests" && isEmpty(result?.execution);
    // If the flag leaves stdout unchanged, treat it as declined. The program may use it for
    // something else, such as saving a file.
    const changesNothing =
      result &&
      executions.hash?.output?.kind === "given" &&
      isSameOutput(result.execution, executions.hash.execution);
    const output =
      isUnknown || isRedirected || changesNothing ? declined(name, result?.output) : result?.output;
    return testCase.isLarge ? inLargeRun(executions, name, output) : output;
  };
  const hash = hashOf(testCase, executions, probed);
  const dump = isDumpDue(testCase, hash)
    ? (executions.perturbed?.output ?? optional("dump"))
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
        digests: withIgnoredDigests(executions, optional("digests")),
        refusesFlags: ignoresFlags(executions),
        ...(beginsWithDigest(executions["tried-digests"]?.execution) && { hasUnusedDigests: true }),
      }
    : {
        ...outputs,
        refusesFlags: refusesFlags(testCase, executions, flags, hash),
        assayFlags: testCase.scenario ? assayFlagsOf(testCase.scenario) : [],
        assumesDumpFlag: testCase.assumesDumpFlag,
      };
}

/**
 * Whether to ask for the dump. After a malformed hash it may still reveal a wrong field, but after
 * a crash the program would only crash again.
 */
export function isDumpDue({ required }: PlannedCase, hash: Output | undefined): boolean {
  if (hash?.kind !== "failed") return true;
  return hash.isDeclined ? required === "either" : hash.failure.kind === "bad-output";
}

/**
 * Whether the program's response, such as a panic or usage text, might be how it treats any unknown
 * flag.
 */
export function isDoubtful(
  testCase: PlannedCase,
  executions: CaseExecutions,
  name: OutputName,
): boolean {
  const { execution, output } = executions[name] ?? {};
  if (execution === undefined || hasTimedOut(execution)) return false;
  if (name === "hash") {
    const isOptional = testCase.required === "either" || testCase.isLarge === true;
    return isOptional && isPlainError(execution) && !isPlainRefusal(execution);
  }
  if (name === testCase.required) return false;
  if (output?.kind === "failed") return !output.isDeclined && output.failure.kind !== "oracle";
  if (output?.kind !== "given" || name !== "dump" || output.isExpected) return false;
  const hash = executions.hash?.output;
  // A custom lab's dump may legitimately be text, so don't doubt it unless the program also printed
  // a hash.
  if (testCase.scenario === undefined && hash?.kind !== "given") return false;
  return !isBinary(execution) && !(hash?.kind === "given" && hash.sha256 === output.sha256);
}

function isTreatedAsUnknown(
  testCase: PlannedCase,
  executions: CaseExecutions,
  name: OutputName,
  probed: CaseExecutions | undefined,
): boolean {
  return (
    isDoubtful(testCase, executions, name) &&
    [executions, probed].some((other) => answersAsToUnknownFlag(testCase, executions, name, other))
  );
}

function answersAsToUnknownFlag(
  testCase: PlannedCase,
  executions: CaseExecutions,
  name: OutputName,
  probed: CaseExecutions | undefined,
): boolean {
  const [result, unknown] = [executions[name], probed?.unknown?.execution];
  if (!result || !probed || !unknown) return false;
  if (isSameAnswer(result.execution, `--${name}`, unknown, testCase.flags)) return true;
  if (testCase.scenario !== undefined)
    return (
      isSameOutput(result.execution, executions.hash?.execution) &&
      isSameOutput(unknown, probed.hash?.execution)
    );
  // In a custom lab, don't require identical output: a program that ignores the flag may print a
  // timestamp.
  const acceptsUnknown = unknown.kind === "output" && sizeOfOutput(unknown) !== 0;
  return acceptsUnknown && result.output?.kind === "failed" && result.output.isUnrelated === true;
}

function declined(name: OutputName, output: Output | undefined): Output {
  if (output?.kind === "failed") return { ...output, isDeclined: true };
  const message = `with --${name}, the program prints the same as for an unknown flag`;
  return failedOutput(badOutput(message), true);
}

/** Whether --digests printed the dump, which may well parse as digests: `20 degrees`. */
function repeatsDump({ dump, digests }: CaseExecutions): boolean {
  if (dump?.output?.kind !== "given" || digests?.execution.kind !== "output") return false;
  return (
    dump.execution.kind === "output" && areEqual(dump.execution.stdout, digests.execution.stdout)
  );
}

function describeIgnoredDigests(printed: "hash" | "dump"): string {
  return `with --digests, the program prints its ${printed}; expected a line for each step`;
}

/**
 * Marks --digests as ignored, rather than malformed, if the program just printed its hash or dump
 * again.
 */
function withIgnoredDigests(
  executions: CaseExecutions,
  output: Output | undefined,
): Output | undefined {
  const { digests } = executions;
  if (!digests || output?.kind !== "failed" || !output.isDeclined) return output;
  const printed = (["hash", "dump"] as const).find(
    (name) =>
      executions[name]?.output?.kind === "given" &&
      isSameOutput(digests.execution, executions[name].execution),
  );
  if (printed === undefined) return output;
  const message = describeIgnoredDigests(printed);
  return { ...output, failure: { ...output.failure, message }, isIgnored: true };
}

function hashOf(
  testCase: PlannedCase,
  executions: CaseExecutions,
  probed: CaseExecutions | undefined,
): Output | undefined {
  if (!executions.hash) return undefined;
  const { execution, output } = executions.hash;
  if (output?.kind === "given") {
    const other = REPEATS.map((name) => executions[name]?.output).find(
      (again) => again && (again.kind !== "given" || again.sha256 !== output.sha256),
    );
    return other?.kind === "given" ? { ...output, varies: true } : (other ?? output);
  }
  if (testCase.mayNeedDump && mayBeMissingFlag(execution)) return declined("hash", output);
  // If the program writes its dump even without --dump, it has declined the hash, whether or not
  // the dump is correct.
  if (isSameOutput(execution, executions.dump?.execution) && isBinary(execution))
    return declined("hash", output);
  const isUnknown = isTreatedAsUnknown(testCase, executions, "hash", probed);
  const hash = isUnknown ? declined("hash", output) : output;
  return testCase.isLarge ? inLargeRun(executions, "hash", hash) : hash;
}

/**
 * Rereads a failure in the large run. A program may refuse that run as it refuses a flag, but not
 * with a panic. A correct program may be too slow for it, so a timeout says how to skip it.
 */
function inLargeRun(executions: CaseExecutions, name: OutputName, output: Output | undefined) {
  const execution = executions[name]?.execution;
  if (output?.kind !== "failed" || !execution) return output;
  const { failure } = output;
  if (hasTimedOut(execution)) {
    const message = `${failure.message}, or pass --skip ${LARGE} to assay exam`;
    return { ...output, failure: { ...failure, message } };
  }
  const isRefused = output.isDeclined && isPlainError(execution);
  return isRefused ? failedOutput({ ...failure, kind: "refused" }, true) : output;
}

/**
 * Whether a program that gave no final state declined the scenario's optional flags. Undefined if
 * it also fails without them.
 */
function refusesFlags(
  testCase: PlannedCase,
  executions: CaseExecutions,
  flags: readonly string[],
  hash: Output | undefined,
): boolean | undefined {
  const bare = [executions.bare, executions["bare-dump"]].flatMap(
    (result) => result?.execution ?? [],
  );
  const failsAnyway = bare.length > 0 && bare.every(({ kind }) => kind === "trouble");
  if (failsAnyway || !(executions.hash ?? executions.dump)) return undefined;
  const unknown = executions["bare-unknown"]?.execution;
  const declines = (result?: ExecutionResult | null, bare?: ExecutionResult | null): boolean => {
    if (
      !result ||
      bare?.execution.kind === "trouble" ||
      isSameOutput(result.execution, bare?.execution)
    )
      return false;
    const { execution } = result;
    return flags.some(
      (flag) =>
        isPlainRefusal(execution) ||
        (unknown && isSameAnswer(execution, `--${flag}`, unknown, testCase.flags)),
    );
  };
  const mayLackHash = !executions.hash || isDeclined(hash);
  return (
    declines(executions.hash, executions.bare) ||
    (mayLackHash && declines(executions.dump, executions["bare-dump"]))
  );
}

/**
 * Whether the program prints the same with the scenario's optional flags as with an unknown flag
 * instead.
 */
function ignoresFlags({
  hash,
  dump,
  "bare-dump": bareDump,
  "bare-unknown": unknown,
}: CaseExecutions): boolean {
  if (!hash || !isSameOutput(hash.execution, unknown?.execution)) return false;
  return (
    hash.output?.kind === "given" || (!!dump && isSameOutput(dump.execution, bareDump?.execution))
  );
}
