import { LIMITS } from "../../base/limits.ts";
import {
  type ExecutionResult,
  firstComparedStep,
  type PlannedCase,
} from "../../exam/executions/case_executions.ts";
import { type Executor, OutputCollector } from "../../exam/executions/execution_plan.ts";
import {
  type CaseOutputs,
  type Execution,
  OUTPUT_NAMES,
  type Output,
} from "../../exam/executions/outputs.ts";
import { readPrintedDigests } from "../../exam/executions/printed_digests.ts";
import {
  type ExpectedHashLookup,
  readHash,
  readOptionalDump,
} from "../../exam/executions/read_outputs.ts";
import { answersAsWithoutFlag, isBinary } from "../../exam/executions/unsupported_flags.ts";
import type { CasePlan } from "../../exam/plan/plan_suite.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { DigestChecker } from "./digest_checker.ts";
import { runProgram, type TimedProgram } from "./program.ts";

/** Runs a scenario's planned executions, leaving the verdict to the caller. */

/** A case's outputs, plus the raw dump and digests (null where unavailable). */
export interface Collected {
  readonly outputs: CaseOutputs;
  readonly dump: Uint8Array | null;
  readonly digests: DigestList | null;
  /** Empty --digests output in a custom lab. It counts only if the case is known to have steps. */
  readonly emptyDigests?: Output | undefined;
}

/** An upper bound on a digest line, for estimating whether a run's digests fit in memory. */
const MAX_DIGEST_LINE_BYTES = 80;

interface CollectOptions extends Partial<CasePlan>, Pick<PlannedCase, "isLarge"> {
  /** Share this between a program's cases to avoid repeating executions. */
  readonly collector?: OutputCollector;
  /** Without this, outputs can only be compared with each other. */
  readonly findExpected?: ExpectedHashLookup;
  /** If set, digests are compared as they stream in, and aren't kept. */
  readonly digestChecker?: DigestChecker | undefined;
}

export async function collectScenario(
  timed: TimedProgram,
  scenario: Scenario,
  options: CollectOptions = {},
): Promise<Collected> {
  const { collector = new OutputCollector(timed), findExpected, digestChecker, ...plan } = options;
  const { flags, steps } = scenario;
  const fits = digestChecker !== undefined || steps * MAX_DIGEST_LINE_BYTES <= LIMITS.file_bytes;
  const hasDigests = steps > 0 && fits && !plan.isLarge;
  const wanted = (plan.outputs ?? OUTPUT_NAMES).filter((name) => name !== "digests" || hasDigests);
  let digests: DigestList | null = null;

  const executeForDigests = async (): Promise<ExecutionResult> => {
    const execution = await runProgram(timed, `${flags} --digests`, LIMITS.file_bytes);
    const { output, list } = await readPrintedDigests(execution);
    digests = list;
    return { execution, output };
  };
  const run: Executor = async ({ flags, output: name, isPerturbed }, before) => {
    if (name === "digests")
      return (
        digestChecker?.compare(scenario, firstComparedStep(plan, before)) ?? executeForDigests()
      );
    const execution = await runProgram(
      { ...timed, isPerturbed },
      name === "dump" ? `${flags} --dump` : flags,
    );
    if (name === null) return { execution };
    const output = await (name === "dump"
      ? readOptionalDump(execution)
      : readHash(execution, scenario, findExpected));
    if (output.kind !== "given" || findExpected === undefined) return { execution, output };
    const isExpected = (await findExpected(output.sha256)) === output.sha256;
    return { execution, output: { ...output, isExpected } };
  };
  const plannedCase = { ...plan, flags, scenario, required: "hash", outputs: wanted } as const;
  const { outputs, executions } = await collector.collect(plannedCase, run);
  const dump = outputs.dump?.kind === "given" ? executions.dump?.execution.stdout : null;
  return { outputs, dump: dump ?? null, digests };
}

/**
 * Checks whether the program lacks `flag`, given an execution that produced no usable output when
 * `flag` was appended to the scenario's `flags`.
 */
export function lacksFlag(
  timed: TimedProgram,
  flags: string,
  flag: string,
  execution: Execution,
): Promise<boolean> {
  return answersAsWithoutFlag(
    (more) => runProgram(timed, `${flags} ${more}`.trim()),
    flag,
    execution,
  );
}

export async function lacksDumpAfter(
  timed: TimedProgram,
  { flags }: Pick<Scenario, "flags">,
): Promise<boolean> {
  const flag = "--dump-after 0";
  const execution = await runProgram(timed, `${flags} ${flag}`);
  return !isBinary(execution) && lacksFlag(timed, flags, flag, execution);
}

export function describeMissingDumpAfter({ without }: TimedProgram): string {
  return without.includes("dump-after")
    ? "--dump-after is excluded"
    : "the program doesn't support --dump-after";
}
