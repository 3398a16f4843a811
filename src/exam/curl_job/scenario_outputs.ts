import { latin1Text } from "../../base/text/byte_characters.ts";
import { writesFile } from "../../custom_labs/cases/case_output.ts";
import { optionalFlagsOf } from "../../labs/scenario_flags.ts";
import type { Case, DigestsCheck, OutputName } from "../exam.ts";
import { type ExecutionResult, firstComparedStep } from "../executions/case_executions.ts";
import { OutputCollector, type PlannedExecution } from "../executions/execution_plan.ts";
import {
  badOutput,
  type CaseOutputs,
  checkedDigests,
  type Execution,
  failedOutput,
  isCut,
  type Output,
  uncheckedOutput,
} from "../executions/outputs.ts";
import {
  PrintedDigests,
  readPrintedDigests,
  recheckFromStep,
} from "../executions/printed_digests.ts";
import {
  digestsByHash,
  readFailedExecution,
  readHash,
  readOptionalDump,
} from "../executions/read_outputs.ts";
import type { CasePlan, SuitePlan } from "../plan/plan_suite.ts";
import type { ListedCase } from "../plan/suite_case.ts";
import { TimeoutLimit } from "../verdict/timeouts.ts";
import {
  dumpRequest,
  executionName,
  expectedHashIn,
  type NumberedCase,
  plannedRequest,
  requestFor,
  toExecution,
  withPostedParts,
} from "./posted_executions.ts";
import type { ExecutionRequest, PostedSuite } from "./posted_suite.ts";
import type { SimulatedContext } from "./suite_exam.ts";

/** Compares the posted outputs of a built-in suite with the suite's hashes. */

export interface ScenarioCase extends NumberedCase, ListedCase {}

export interface ReadCase extends ScenarioCase {
  readonly outputs: CaseOutputs;
}

export interface ScenarioResult extends ReadCase {
  readonly shownBy: OutputName | null;
  readonly result: Case;
}

/** Sorts the shortest run first. Runs with no steps reveal little, so they go last. */
export function byLength(
  a: Pick<ScenarioCase, "scenario">,
  b: Pick<ScenarioCase, "scenario">,
): number {
  return (
    Number(a.scenario.steps === 0) - Number(b.scenario.steps === 0) ||
    a.scenario.steps - b.scenario.steps
  );
}

function decidingRequest(posted: PostedSuite, testCase: ScenarioCase): ExecutionRequest {
  const request = dumpRequest(posted, testCase);
  const perturbed = { ...request, name: executionName(testCase.index, "perturbed") };
  return posted.has(perturbed) ? perturbed : request;
}

/** Requests the dump that shows a case's failure; null if another output shows it. */
export function requestDump(posted: PostedSuite, failure: ScenarioResult): Uint8Array | null {
  return failure.shownBy === "dump" ? posted.requestBytes(decidingRequest(posted, failure)) : null;
}

/**
 * Returns the size of the dump that decides the case, without requesting its bytes; null if
 * unknown.
 */
export function decidingDumpSize(posted: PostedSuite, testCase: ScenarioCase): number | null {
  return posted.find(decidingRequest(posted, testCase).name)?.output?.size ?? null;
}

/**
 * Passes posted executions to the shared readers. It requests a full output only if the hash and
 * the first bytes aren't enough.
 */
export class ScenarioReader {
  readonly timeouts = new TimeoutLimit();
  private readonly collector: OutputCollector;
  private readonly indexes: ReadonlyMap<ListedCase, number>;
  private readonly done = new Map<ListedCase, ReadCase>();
  private readonly context: SimulatedContext;
  private readonly posted: PostedSuite;
  /**
   * Whether the program prints digests in exactly the contract's format. A wrong hash of the output
   * might only mean different line endings, so outputs are read in full until one proves `exact`.
   * After that, a wrong hash means wrong digests.
   */
  private form: "unknown" | "awaited" | "exact" | "other" = "unknown";

  /** Executions are named by the position of their case in `all`. */
  constructor(context: SimulatedContext, all: readonly ListedCase[], without: readonly string[]) {
    this.context = context;
    this.posted = context.posted;
    this.indexes = new Map(all.map((testCase, index) => [testCase, index]));
    this.collector = new OutputCollector({ isAtOnce: true, without });
  }

  /** Returns the cases in plan order. Skips the remaining cases once too many have timed out. */
  async readAll(plan: SuitePlan<ListedCase>): Promise<ReadCase[]> {
    // Start with a short case that has few flags for the program to reject, because the first case
    // is also run with an unknown flag.
    const sorted = [...plan].sort(
      ([a], [b]) => a.scenario.query.length - b.scenario.query.length || byLength(a, b),
    );
    for (const [listed, casePlan] of sorted) {
      if (this.done.has(listed) || this.timeouts.isReached) continue;
      const testCase = {
        ...listed,
        index: this.indexes.get(listed) as number,
        flags: listed.scenario.flags,
      };
      const outputs = this.lookUp(testCase, casePlan) ?? (await this.collect(testCase, casePlan));
      this.done.set(listed, { ...testCase, outputs });
      if (this.posted.isJob) this.timeouts.add(outputs);
    }
    return [...plan.keys()].flatMap((testCase) => this.done.get(testCase) ?? []);
  }

  /**
   * A fast path for a case that needs only its hash. Returns its outputs if the hash is correct,
   * otherwise null.
   */
  private lookUp({ index, listed, scenario }: ScenarioCase, plan: CasePlan): CaseOutputs | null {
    const hash =
      plan.outputs.length === 1 ? expectedHashIn(this.posted, index, listed.sha256) : null;
    return (
      hash && { required: "either", flags: optionalFlagsOf(scenario), refusesFlags: false, hash }
    );
  }

  private async collect(testCase: ScenarioCase, plan: CasePlan): Promise<CaseOutputs> {
    const { flags, scenario } = testCase;
    const { outputs } = await this.collector.collect(
      {
        ...plan,
        flags,
        scenario,
        required: "either",
        outputs: plan.outputs.filter((name) => name !== "digests" || scenario.steps > 0),
        writesFile: writesFile(this.posted.program, testCase),
      },
      (planned, before) => this.read(testCase, planned, firstComparedStep(plan, before)),
    );
    return withPostedParts(this.posted, outputs);
  }

  private async read(
    testCase: ScenarioCase,
    planned: PlannedExecution,
    firstStep: number,
  ): Promise<ExecutionResult | null> {
    const request = plannedRequest(this.posted, testCase, planned);
    const postedExecution = this.posted.execute(request);
    if (postedExecution === undefined) return null;
    const execution = toExecution(postedExecution);
    if (planned.output === null) return { execution };
    if (planned.output === "digests") {
      const whole = await this.readDigests(testCase, request, execution);
      const check = whole?.kind === "given" && firstStep > 0 ? whole.check : undefined;
      if (check?.verdict !== "mismatch") return { execution, output: whole };
      return { execution, output: await this.recheckDigests(testCase, check, firstStep) };
    }
    const output = await (planned.output === "hash"
      ? this.readHash(testCase, request, execution)
      : readOptionalDump(execution));
    if (output?.kind !== "given") return { execution, output };
    return {
      execution,
      output: { ...output, isExpected: output.sha256 === testCase.listed.sha256 },
    };
  }

  private async readHash(testCase: ScenarioCase, request: ExecutionRequest, execution: Execution) {
    const { posted } = this;
    const findExpected = async () => testCase.listed.sha256;
    if (execution.kind === "trouble" || !isCut(execution))
      return readHash(execution, testCase.scenario, findExpected);
    if (execution.sha256 === testCase.listed.sha256)
      return failedOutput(badOutput("the program prints its dump instead of the hash"), true);
    return posted.compareOnce(request, () =>
      posted.withBytes(request, (stdout) =>
        readHash({ ...execution, stdout }, testCase.scenario, findExpected),
      ),
    );
  }

  private async readDigests(
    testCase: ScenarioCase,
    request: ExecutionRequest,
    execution: Execution,
  ) {
    const { posted } = this;
    if (execution.kind === "trouble") return readFailedExecution(execution, "--digests");
    const [expected, { sha256 = "" }] = [testCase.listed.digests_sha256, execution];
    if (sha256 === expected) this.form = "exact";
    if (sha256 === expected || execution.size === null) return digestsByHash(expected, sha256);

    const compare = async (stdout: Uint8Array): Promise<Output> => {
      const { output } = await readPrintedDigests({ ...execution, stdout });
      return output.kind === "given" ? digestsByHash(expected, output.sha256) : output;
    };
    if (!isCut(execution) || beginsWrongly(execution.stdout)) return compare(execution.stdout);
    if (this.form === "exact" || this.form === "awaited") return digestsByHash(expected, sha256);
    const output = await posted.compareOnce(request, () => posted.withBytes(request, compare));
    if (posted.note(request.name) !== undefined)
      this.form = output?.kind === "given" && output.sha256 === sha256 ? "exact" : "other";
    else if (this.form === "unknown") this.form = "awaited";
    return output;
  }

  /** Decides wrong digests by their lines from step `from` on, which takes a simulation. */
  private async recheckDigests(testCase: ScenarioCase, whole: DigestsCheck, from: number) {
    const { verifyDigests } = await import("../../engine/verify_digests.ts");
    const options = { runContext: this.context.runContext, diagnoses: false };
    const all = { from: 0, until: testCase.scenario.steps, stride: 1 };
    const check = await this.posted.analyseOnce(requestFor(testCase, "digests"), (digests) =>
      recheckFromStep(from, whole, digests, (feed) =>
        verifyDigests(testCase.scenario, all, feed, options),
      ),
    );
    return check ? checkedDigests(check) : uncheckedOutput("the digests are too long to compare");
  }
}

function beginsWrongly(head: Uint8Array): boolean {
  const digests = new PrintedDigests();
  digests.push(head);
  return digests.parseError !== null || !/[0-9a-f]{16}/i.test(latin1Text(head));
}
