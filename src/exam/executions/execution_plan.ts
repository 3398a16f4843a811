import { scenarioById } from "../../labs/define.ts";
import { bareFlagsOf } from "../../labs/scenario_flags.ts";
import type { OutputName } from "../exam.ts";
import {
  type CaseExecutions,
  deriveCaseOutputs,
  type ExecutionName,
  type ExecutionResult,
  isDoubtful,
  isDumpDue,
  type PlannedCase,
  REPEATS,
} from "./case_executions.ts";
import { type CaseOutputs, hasState, isDeclined } from "./outputs.ts";
import { hasTimedOut, UNKNOWN_FLAG } from "./unsupported_flags.ts";

/**
 * Plans the executions that a case needs. The CLI runs them, and the Worker turns them into
 * instructions for a job.
 */

export interface PlannedExecution {
  readonly name: ExecutionName;
  /** Excludes the flag that selects `output`, because that depends on the program's command. */
  readonly flags: string;
  /** The output to ask for and read; null if only the program's reaction matters. */
  readonly output: OutputName | null;
  readonly isPerturbed: boolean;
}

interface PlanOptions {
  /** Whether to batch all the executions that a pass needs, because each round costs a request. */
  readonly isAtOnce?: boolean;
  /**
   * An earlier case that was also run with an unknown flag. That one execution is usually enough to
   * recognise unsupported flags in every case.
   */
  readonly probed?: CaseExecutions | undefined;
  /**
   * Whether each case needs its own execution with an unknown flag, for example because the
   * program's error message echoes all its arguments.
   */
  readonly probesEveryCase?: boolean;
}

function planBareExecutions({ outputs }: PlannedCase): ExecutionName[] {
  return outputs.includes("dump")
    ? ["bare", "bare-unknown", "bare-dump"]
    : ["bare", "bare-unknown"];
}

/** Returns the executions that a case needs next, or its outputs if it needs no more. */
export function planCase(
  testCase: PlannedCase,
  executions: CaseExecutions,
  { isAtOnce = false, probed, probesEveryCase }: PlanOptions,
): PlannedExecution[] | CaseOutputs {
  const planMissing = (names: readonly ExecutionName[]) =>
    names.filter((name) => !(name in executions)).map((name) => planExecution(testCase, name));
  const [leading] = planMissing(testCase.outputs.slice(0, 1));
  if (leading !== undefined) return [leading];
  if (hasHung(executions[testCase.outputs[0] as OutputName]))
    return deriveCaseOutputs(testCase, executions, probed);
  const atOnce: ExecutionName[] = [
    ...testCase.outputs,
    ...(testCase.isProbe ? planBareExecutions(testCase) : []),
  ];
  if ((probed === undefined || probesEveryCase) && testCase.outputs.length > 1)
    atOnce.push("unknown");
  if (testCase.triesDigests) atOnce.push("tried-digests");
  const together = isAtOnce ? planMissing(atOnce) : [];
  if (together.length > 0) return together;
  const outputs = deriveCaseOutputs(testCase, executions, probed);
  const next = planMissing([...followingExecutions(testCase, executions, outputs)]);
  if (next.length === 0) return outputs;
  return isAtOnce ? next : next.slice(0, 1);
}

function* followingExecutions(
  testCase: PlannedCase,
  executions: CaseExecutions,
  outputs: CaseOutputs,
): Generator<ExecutionName> {
  const { hash, dump, flags = [] } = outputs;
  if (testCase.outputs.some((name) => wasKilled(executions[name]) && !isDeclined(outputs[name])))
    return;
  if (testCase.isProbe) yield* planBareExecutions(testCase);
  if (isDoubtful(testCase, executions, "hash") && !isDeclined(hash)) yield "unknown";
  if (testCase.dumpsIfWrong && hash?.kind === "given" && hash.isExpected === false) yield "dump";
  const wantsDigests =
    testCase.outputs.includes("digests") || (testCase.digestsIfWrong && hasWrongState(outputs));
  const isDue = {
    dump: testCase.outputs.includes("dump") && isDumpDue(testCase, hash),
    digests: wantsDigests && hasState(outputs),
  };
  for (const name of ["dump", "digests"] as const) {
    if (!isDue[name]) continue;
    yield name;
    if (isDoubtful(testCase, executions, name) && !isDeclined(outputs[name])) yield "unknown";
  }
  if (testCase.triesDigests && hasState(outputs) && !wantsDigests) yield "tried-digests";
  // Custom labs skip these extra runs. They perturb memory in every final-state execution, and the
  // exam reruns failures itself.
  if (testCase.scenario && dump?.kind === "given" && dump.isExpected) {
    // Only the hash execution perturbs memory, so a program without a hash needs an extra
    // execution.
    if (isDeclined(hash)) yield "perturbed";
    // Repeat a wrong hash, because a nondeterministic program's dump may be correct by chance.
    if (hash?.kind === "given" && !hash.isExpected && !hash.varies) yield* REPEATS;
  }
  if (hash?.kind !== "failed" || hasState(outputs) || flags.length === 0 || testCase.isLarge)
    return;
  if (["not-started", "oracle"].includes(hash.failure.kind)) return;
  yield* ["bare", "bare-unknown"] as const;
  if (dump !== undefined) yield "bare-dump";
}

/** Whether the final state is wrong, and not just the way in which one output shows it. */
function hasWrongState({ hash, dump }: CaseOutputs): boolean {
  return [hash, dump].every((output) => output?.kind !== "given" || !output.isExpected);
}

function hasHung(result: ExecutionResult | null | undefined): boolean {
  const execution = result?.execution;
  return execution?.kind === "trouble" && (hasTimedOut(execution) || execution.isOverlong === true);
}

/**
 * Whether the execution was killed, by Ctrl-C or for lack of memory. That says nothing about the
 * program's flags, and the user shouldn't have to wait for more executions.
 */
function wasKilled(result: ExecutionResult | null | undefined): boolean {
  return result?.execution.kind === "trouble" && result.execution.ending?.signal === "SIGKILL";
}

export function planExecution(testCase: PlannedCase, name: ExecutionName): PlannedExecution {
  const isPerturbed = name === testCase.outputs[0] || name === "perturbed";
  const planWith = (output: OutputName | null, flags = testCase.flags) => ({
    name,
    flags,
    output,
    isPerturbed,
  });
  const bare = () => (testCase.scenario ? bareFlagsOf(testCase.scenario) : testCase.flags);
  switch (name) {
    case "dump":
    case "perturbed":
      return planWith("dump");
    case "digests":
      return planWith("digests");
    case "tried-digests":
      return planWith(null, `${testCase.flags} --digests`);
    case "unknown":
      return planWith(null, `${flagsBesideUnknown(testCase)} ${UNKNOWN_FLAG}`.trim());
    case "bare":
      return planWith(null, bare());
    case "bare-dump":
      return planWith(null, `${bare()} --dump`);
    case "bare-unknown":
      return planWith(null, `${bare()} ${UNKNOWN_FLAG} 1`);
    default:
      return planWith("hash");
  }
}

/** Avoids the large run, in which a program that ignores unknown flags would repeat its error. */
function flagsBesideUnknown({ flags, isLarge, scenario }: PlannedCase): string {
  if (!isLarge || scenario === undefined) return flags;
  const [first] = scenario.lab.scenarios;
  return first ? scenarioById(scenario.lab, first.id).flags : flags;
}

/**
 * Runs the program or looks up a posted result, then parses and compares the output. Returns null
 * if no result is available.
 */
export type Executor = (
  planned: PlannedExecution,
  before: CaseExecutions,
) => Promise<ExecutionResult | null>;

interface CollectorOptions extends Pick<PlanOptions, "isAtOnce"> {
  /** The optional outputs that the program is never asked for. */
  readonly without?: readonly string[] | undefined;
}

/** Collects one program's outputs, case by case, by running what {@link planCase} asks for. */
export class OutputCollector {
  private readonly isAtOnce: boolean;
  private probed: CaseExecutions | undefined;
  private probesEveryCase = false;
  private readonly without: readonly string[];

  constructor({ isAtOnce = false, without = [] }: CollectorOptions = {}) {
    this.without = without;
    this.isAtOnce = isAtOnce;
  }

  /** Runs a case to completion. Executions that are already in `known` aren't repeated. */
  async collect(
    wanted: PlannedCase,
    run: Executor,
    known: CaseExecutions = {},
  ): Promise<{ readonly outputs: CaseOutputs; readonly executions: CaseExecutions }> {
    const outputs = wanted.outputs.filter(
      (name) => name === wanted.required || !this.without.includes(name),
    );
    const testCase = this.without.includes("digests")
      ? { ...wanted, outputs, digestsIfWrong: false, triesDigests: false }
      : { ...wanted, outputs };
    const executions = { ...known };
    for (;;) {
      const { isAtOnce, probed, probesEveryCase } = this;
      const next = planCase(testCase, executions, { isAtOnce, probed, probesEveryCase });
      if (!Array.isArray(next)) return { outputs: next, executions };
      for (const planned of next) executions[planned.name] = await run(planned, executions);
      if (!("unknown" in executions)) continue;
      this.probed ??= executions;
      this.probesEveryCase ||= this.probed !== executions;
    }
  }
}
