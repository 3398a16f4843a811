import { describeMissingFlags } from "../../../exam/answer/advice/advice.ts";
import { afterSecondRun, decideCross } from "../../../exam/cross/decide_cross.ts";
import { isCheckStopped } from "../../../exam/cross/shared_invariants.ts";
import type { Case, Compared, Exam, GroupDifference, OutputName } from "../../../exam/exam.ts";
import {
  type Capabilities,
  commonCapabilities,
  missingFlags,
} from "../../../exam/executions/capabilities.ts";
import type { CaseOutputs } from "../../../exam/executions/outputs.ts";
import type { NamedCase } from "../../../exam/plan/case_names.ts";
import {
  type CasePlan,
  EVERY_OUTPUT,
  HASH_AND_DUMP,
  type SuitePlan,
} from "../../../exam/plan/plan_suite.ts";
import { decideCase } from "../../../exam/verdict/decide_case.ts";
import type { SuiteTally } from "../../../exam/verdict/decide_suite.ts";
import {
  createTally,
  knownCapabilities,
  summarizeTally,
} from "../../../exam/verdict/decide_suite.ts";
import { enforceKnownResults } from "../../../exam/verdict/known_results.ts";
import { pickMemorySuspect } from "../../../exam/verdict/perturbation.ts";
import type { CommandLine } from "../../arguments/options.ts";
import { UsageError } from "../../arguments/usage.ts";
import { countProgress } from "../../output/progress.ts";
import type { Collected } from "../../program/collect_scenario.ts";
import type { DifferingRuns } from "../../program/differing_runs.ts";
import { UserProgram } from "../../program/user_program.ts";
import { inParallel } from "../../system/in_parallel.ts";
import type { Interruption } from "../../system/interruption.ts";
import type { ExamSchedule } from "../examine.ts";
import { PlannedRuns, type Planner } from "../planned_runs.ts";
import { type NamedProgram, parsePrograms } from "../program_names.ts";
import type { CrossLab, CrossRunner, InvariantChecker, ProgramRun } from "./cross_lab.ts";

interface Participant<TCase extends NamedCase> extends NamedProgram {
  readonly program: UserProgram;
  readonly runner: PlannedRuns<TCase, Collected>;
  /** Totals of the cases that have run so far. */
  tally: SuiteTally;
  /** Undefined until the program has been checked for nondeterminism. */
  differingRuns?: DifferingRuns | null;
  ignored?: Pick<Exam, "ignored_flags"> | undefined;
}

/** Each program's outputs in one case. */
interface CollectedRow {
  readonly runs: readonly Collected[];
  readonly seconds: number;
}

/** Runs several programs on the cases of a lab, and groups them by their output. */
export class CrossExaminer<TCase extends NamedCase> implements CrossRunner<TCase> {
  readonly lab: CrossLab<TCase>;
  readonly programs: readonly Participant<TCase>[];
  readonly checkInvariants: InvariantChecker<TCase> | undefined;
  private readonly planner: Planner<TCase>;
  /** Whether a known-failing list will be checked against the results. */
  private readonly needsFields: boolean;
  private plan: SuitePlan<TCase> = new Map();
  /** The cases in which two programs computed their digests differently. */
  private readonly withOtherDigests = new Set<TCase>();

  /** Throws a UsageError unless the command line has several programs and no reference. */
  constructor(
    lab: CrossLab<TCase>,
    commandLine: CommandLine,
    planner: Planner<TCase>,
    interruption: Interruption,
  ) {
    if (commandLine.text("reference") !== undefined) {
      throw new UsageError("--cross doesn't use a reference; pass that program with --program");
    }
    this.lab = lab;
    this.checkInvariants = lab.createInvariantChecker?.(interruption);
    this.planner = planner;
    this.needsFields = commandLine.text("known-failing") !== undefined;
    this.programs = parsePrograms(commandLine).map((named) => {
      const program = new UserProgram(named.command, lab.settings, named.stream);
      const runner = new PlannedRuns(
        planner,
        (testCase, plan) => lab.collect(program, testCase, plan),
        interruption,
      );
      return { ...named, program, runner, tally: createTally(lab.settings) };
    });
    if (this.programs.length < 2) {
      throw new UsageError("--cross needs at least two programs; repeat --program");
    }
  }

  get capabilities(): Capabilities {
    return commonCapabilities(this.programs.map(({ tally }) => knownCapabilities(tally)));
  }

  get plannedAlone(): Planner<TCase> {
    return { ...this.planner, plan: () => this.plan };
  }

  /** The programs that were seen to be nondeterministic. */
  get differingRuns(): (DifferingRuns & { name: string })[] {
    return this.programs.flatMap(({ name, differingRuns }) =>
      differingRuns ? { name, ...differingRuns } : [],
    );
  }

  /** Runs the suite's probes and returns the plan shared by all programs. */
  async open({ jobs }: ExamSchedule): Promise<SuitePlan<TCase>> {
    for (const participant of this.programs)
      participant.tally = await participant.runner.open(jobs);
    this.plan = this.planner.plan(this.capabilities);
    return this.plan;
  }

  /** Returns the results in the order of the cases, without the cases that didn't run. */
  examineAll(suite: SuitePlan<TCase>, schedule: ExamSchedule): Promise<Map<TCase, Case>> {
    return countProgress(suite.size, (advance) => this.examineBatch(suite, schedule, advance));
  }

  /** Like `examineAll`, for a part of a longer run. Calls `advance` after each case. */
  async examineBatch(
    suite: SuitePlan<TCase>,
    schedule: ExamSchedule,
    advance: () => void,
  ): Promise<Map<TCase, Case>> {
    const { jobs, interruption, shouldStopAfter, onRow } = schedule;
    const isInterrupted = () => interruption?.isOver === true;
    const cases = [...suite];
    // Defer --require to the end: only the whole suite shows whether it is met.
    for (const participant of this.programs)
      participant.tally = { ...participant.tally, required: [] };
    let isStopped = false;
    const examine = async ([testCase, plan]: [TCase, CasePlan]) => {
      const collected = isStopped ? null : await this.collect(testCase, plan);
      if (collected === null) return [];
      let result = await this.group(testCase, collected);
      if (isInterrupted() && isCheckStopped(result)) return [];
      if (result.outcome === "failed" && plan.dumpsIfWrong)
        result = afterSecondRun(result, await this.examine(testCase, HASH_AND_DUMP));
      onRow?.([result]);
      isStopped ||= shouldStopAfter?.([result]) === true;
      advance();
      return { testCase, plan, result, outputs: collected.runs.map(({ outputs }) => outputs) };
    };
    const ended = () => inParallel(this.programs, 1, ({ program }) => program.endStreams());
    const all = await inParallel(cases, jobs, examine).finally(ended);
    const ran = all.flat();
    const revised = new Set<(typeof ran)[number]>();
    for (const [i, participant] of this.programs.entries()) {
      const isRevised = await participant.program.endStreams();
      for (const run of ran.filter(({ testCase }) => isRevised(this.lab.caseOf(testCase)))) {
        const collected = await this.lab.collect(participant.program, run.testCase, run.plan);
        run.outputs[i] = collected.outputs;
        revised.add(run);
      }
      const outputsByCase = new Map(
        ran.map(({ testCase, outputs }) => [testCase, outputs[i] as CaseOutputs]),
      );
      const before = participant.tally;
      const { required } = this.planner.settings;
      if (!isInterrupted())
        participant.ignored = await this.lab.findIgnoredFlags?.(participant.program, outputsByCase);
      const { verdicts, tally } = await this.lab.decideAll(
        participant.program,
        [...outputsByCase.values()],
        {
          ...before,
          required,
          ignored: required.filter((name) =>
            participant.ignored?.ignored_flags?.includes(`--${name}`),
          ),
          isStopped: participant.runner.isStopped,
        },
      );
      participant.tally = tally;
      for (const [at, run] of ran.entries()) {
        if (verdicts[at]?.outcome !== decideCase(run.outputs[i] as CaseOutputs, before).outcome)
          revised.add(run);
      }
      if (!isInterrupted()) await this.lookForDifferingRuns(participant, ran, outputsByCase);
    }
    // Regroup the cases whose verdict changed. Dumps aren't kept, so this reruns the programs.
    await inParallel([...revised], jobs, async (run) => {
      const collected = await this.collect(run.testCase, run.plan, run.outputs);
      if (collected !== null) run.result = await this.group(run.testCase, collected);
    });
    return new Map(ran.map(({ testCase, result }) => [testCase, result]));
  }

  /** Runs every program on a case, and groups them. Returns null if the exam has stopped. */
  async examine(testCase: TCase, plan = EVERY_OUTPUT): Promise<Case | null> {
    const collected = await this.collect(testCase, plan);
    return collected && this.group(testCase, collected);
  }

  async comparePair(testCase: TCase, from: string, name: string): Promise<GroupDifference | null> {
    const pair = [from, name].flatMap((wanted) =>
      this.programs.filter((other) => other.name === wanted),
    );
    const runs = await inParallel(pair, 1, ({ program }) =>
      this.lab.collect(program, testCase, HASH_AND_DUMP),
    );
    return (await this.group(testCase, { runs, seconds: 0 }, pair)).cross?.differences[0] ?? null;
  }

  /** Collects the notes on each program, and counts the outputs that were compared for all. */
  findings(suite: string): { notes: string[]; compared: Compared } {
    const { programs } = this;
    const notes = programs.flatMap(({ name, tally, ignored }) => [
      ...(summarizeTally(tally).notes ?? []).map((note) => `${name}: ${note}`),
      ...describeMissingFlags(
        { ...missingFlags(tally.capabilities, tally.without, tally.refusals), ...ignored, suite },
        name,
      ),
    ]);
    const min = (key: OutputName | "cases" | "rejections") =>
      Math.min(...programs.map(({ tally }) => tally.compared[key]));
    const digests = Math.max(0, min("digests") - this.withOtherDigests.size);
    const compared = {
      ...programs[0]?.tally.compared,
      cases: min("cases"),
      hash: min("hash"),
      dump: min("dump"),
      digests,
      rejections: min("rejections"),
    };
    return { notes: [...new Set(notes)], compared };
  }

  /**
   * Checks a program for nondeterminism, once. Prefers a case where it is outside the largest
   * group.
   */
  private async lookForDifferingRuns(
    participant: Participant<TCase>,
    ran: readonly { readonly testCase: TCase; readonly result: Case }[],
    outputs: ReadonlyMap<TCase, CaseOutputs>,
  ): Promise<void> {
    const { name, program } = participant;
    const outvoted = ran.filter(({ result }) => !result.cross?.groups[0]?.includes(name));
    const suspect = pickMemorySuspect([...outvoted, ...ran]);
    if (suspect === undefined || participant.differingRuns !== undefined) return;
    participant.differingRuns = await this.lab.findDifferingRuns(
      program,
      suspect.testCase,
      suspect.result,
      outputs.get(suspect.testCase) as CaseOutputs,
    );
  }

  /**
   * Runs every program on one case. A program with a run failure in `earlier` isn't rerun. Returns
   * null after Ctrl-C or too many timeouts.
   */
  private async collect(
    testCase: TCase,
    plan: CasePlan,
    earlier: readonly CaseOutputs[] = [],
  ): Promise<CollectedRow | null> {
    if (!this.planner.probes.has(testCase) && this.programs.some(({ runner }) => runner.isStopped))
      return null;
    const start = performance.now();
    const runs: Collected[] = [];
    for (const [i, { runner, tally }] of this.programs.entries()) {
      const outputs = earlier[i];
      const stands = outputs !== undefined && decideCase(outputs, tally).trouble !== null;
      const run = stands
        ? { outputs, dump: null, digests: null }
        : await runner.run(testCase, plan);
      if (run === null) return null;
      runs.push(run);
    }
    return { runs, seconds: (performance.now() - start) / 1000 };
  }

  private async group(
    testCase: TCase,
    { runs, seconds }: CollectedRow,
    programs = this.programs,
  ): Promise<Case> {
    const { lab } = this;
    const customCase = lab.caseOf(testCase);
    const peers = programs.map(
      ({ name, program, tally }, i): ProgramRun => ({
        ...(runs[i] as Collected),
        name,
        program,
        traits: tally,
      }),
    );
    const { result, hasOtherDigests } = await decideCross(peers, {
      name: testCase.name,
      flags: customCase.input ? undefined : customCase.flags,
      must_reject: customCase.isRejected,
      stepName: lab.stepName,
      hasSpecifiedDigests: lab.hasSpecifiedDigests,
      needsFields: this.needsFields,
      compare: (a, b) => lab.compare(testCase, a, b),
      baselineOf: (outputs) => lab.baselineOf(testCase, outputs),
      commandOf: ({ program, verdict }) => lab.commandOf(program, testCase, verdict),
      digestsCommandOf: ({ program }) => program.digestsCommand(customCase),
    });
    if (hasOtherDigests) this.withOtherDigests.add(testCase);
    const checked = (await this.checkInvariants?.(testCase, result, peers)) ?? result;
    const shown = await lab.showCase?.(testCase, enforceKnownResults(checked).outcome === "passed");
    return { ...checked, ...shown, seconds };
  }
}
