import { plural } from "../../base/text/plural.ts";
import { findUnbegunRun } from "../../engine/shorter_runs/unbegun_run.ts";
import { wrongRunOf } from "../../engine/wrong_runs.ts";
import type { Scenario } from "../../labs/lab.ts";
import type {
  ExplainReport,
  ExplainResponse,
  RunDivergence,
} from "../../report/explain/explain_schema.ts";
import { DivergenceSearch } from "../exam/divergence_search.ts";
import { differsFromSuite } from "../exam/early_divergence.ts";
import { failedLargeRun, runExtraScenarios, substitutesFor } from "../exam/extra_scenarios.ts";
import { findDifferingRunsAmong } from "../program/differing_runs.ts";
import type { ProgramObserver } from "../program/program_observer.ts";
import { logProgress } from "../progress.ts";
import type { ExplainBudget } from "./explain_budget.ts";
import type { ExplainInput } from "./explain_input.ts";
import { countRunOutputs, hasExpectedEvents, listedHashes } from "./observed_runs.ts";
import { OracleQuestions } from "./oracle_questions.ts";
import { RERUN_SCENARIOS } from "./reports_without_cause.ts";
import { findSmallestFailure } from "./smallest_failure.ts";
import { failingUserScenario } from "./user_scenario.ts";

/** The limit on rounds of asking the oracle and running the program. The first few are the most useful. */
const MAX_ROUNDS = 12;

/** Looks for the cause of a program that keeps the contract, and keeps what it finds on the way. */
export class CauseSearch {
  smallest: ExplainReport["smallest"] = null;
  differing_runs: ExplainReport["differing_runs"] = null;
  /** How many scenarios beyond the suites were run; null before that. */
  extraScenarioCount: number | null = null;
  failedLargeRun: Scenario | null = null;
  /** How many scenarios were run after the last answer, with no time left to use them. */
  unweighed = 0;
  private readonly input: ExplainInput;
  private readonly budget: ExplainBudget;
  private readonly observer: ProgramObserver;
  private readonly finder: DivergenceSearch;
  private readonly questions: OracleQuestions;
  /** The first mismatch in the smallest scenario; null if it isn't known. */
  private smallestMismatch: Pick<ExplainResponse, "first_wrong" | "page"> | null = null;
  private unbegun: RunDivergence | null = null;

  constructor(input: ExplainInput, budget: ExplainBudget, observer: ProgramObserver) {
    this.input = input;
    this.budget = budget;
    this.observer = observer;
    this.finder = new DivergenceSearch(input.examConfig, observer.capabilities);
    this.questions = new OracleQuestions(input, budget, observer, this.finder);
  }

  get divergences(): RunDivergence[] {
    return this.unbegun ? [this.unbegun] : [...this.finder.divergences];
  }

  async run(): Promise<ExplainResponse> {
    // The report shows the smallest scenario's first mismatch. The oracle would pick the scenario that is quickest to simulate, and
    // that one may have a long list of outages.
    const answer = { ...(await this.findCause()), ...this.smallestMismatch };
    if (answer.status === "right") await this.lookForWrongEvents();
    return answer;
  }

  /** Asks the oracle which scenarios to run, runs them, and asks again until it has no more questions. */
  private async findCause(): Promise<ExplainResponse> {
    const { lab, oracle, jobs } = this.input;
    const { budget, observer } = this;
    let answer = (await this.questions.ask([])) as ExplainResponse;
    for (let i = 0; i < MAX_ROUNDS; i++) {
      const { next } = answer;
      // Once there is a cause, it is tested on new scenarios, as in an exam.
      if (answer.explanations.length > 0) budget.giveTimeForProof();
      if (budget.isOver) break;
      if (next === null) {
        if (answer.status !== "right" || !(await this.tryExtraScenarios())) break;
        answer = (await this.questions.ask(observer.runOutputs)) ?? answer;
        continue;
      }
      const scenarios = next.scenarios.map(({ query }) =>
        lab.scenario(new Map(Object.entries(query))),
      );
      logProgress("explain", `runs the program on ${next.why}`);
      // findEarlyDivergence() has already run some of the first scenarios.
      const before = i === 0 ? 0 : observer.runOutputs.length;
      const isOfSuites = scenarios.some(({ listed }) => listed !== null);
      if (isOfSuites) await observer.observe(scenarios, jobs);
      else await this.observeInTime(scenarios);
      if (i === 0)
        await observer.observe(await substitutesFor(lab, observer.capabilities, "basic"), jobs);
      const hasShown = next.ask === "listings" && observer.includeDigests(scenarios);
      if (observer.runOutputs.length === before && !hasShown) break;
      if (!budget.hasBegun) {
        const wrong = observer.runOutputs
          .filter(differsFromSuite)
          .map((runOutput) => runOutput.scenario);
        wrong.push(...(await failingUserScenario(this.input, observer)));
        if (await this.isNondeterministic(wrong)) break;
        this.unbegun = await findUnbegunRun(this.input.examConfig.program, listedHashes(observer));
        if (this.unbegun === null) await this.findDivergences(wrong);
        // A defect in the simulation's foundations may cause all other divergences.
        if (this.unbegun || this.finder.divergences[0]?.is_foundation) break;
        budget.begin();
        await this.shrink(wrong);
        // Send the digests of several scenarios: in a single scenario, one bug may hide another.
        const cheapest = wrong.toSorted((a, b) => a.weight - b.weight);
        observer.includeDigests(cheapest.slice(0, oracle.maxDigestLists));
      }
      const limitText = i === 0 ? `, for up to ${this.input.seconds} s` : "";
      logProgress(
        "explain",
        `looks for the cause in ${plural(observer.runOutputs.length, "scenario")}${limitText}`,
      );
      const later = await this.questions.ask(observer.runOutputs);
      if (later === null && answer.explanations.length === 0) {
        return { ...answer, seen: countRunOutputs(observer.runOutputs) };
      }
      // An interrupted search may find less than the previous one. Keep that answer, and count the scenarios that it doesn't cover.
      if (
        later === null ||
        (budget.isOver && later.explanations.length < answer.explanations.length)
      ) {
        this.unweighed = observer.runOutputs.length - before;
        break;
      }
      answer = later;
    }
    return answer;
  }

  /** Finds the first divergences in the program's output. Runs before the diagnosis, so they are reported even if that is cut short. */
  private async findDivergences(scenarios: readonly Scenario[]): Promise<void> {
    if (scenarios.length === 0) return;
    const { jobs } = this.input;
    logProgress("explain", "looks for what goes wrong first");
    const shouldContinue = this.budget.startExtraTime();
    const wrong = scenarios
      .map((scenario) => this.observer.fullRunOutput(scenario))
      .filter((runOutput) => runOutput !== null);
    const onNew = (sentence: string): void => logProgress("explain", `wrong: ${sentence}`);
    await this.finder.search(wrong.map(wrongRunOf), { jobs, shouldContinue, onNew });
  }

  /** Reruns the shortest failing scenarios. If their runs differ, no simulated bug can explain them. */
  private async isNondeterministic(wrong: readonly Scenario[]): Promise<boolean> {
    const { examConfig, interruption } = this.input;
    this.differing_runs = await findDifferingRunsAmong(
      examConfig,
      wrong.flatMap((scenario) => this.observer.fullRunOutput(scenario) ?? []),
      RERUN_SCENARIOS,
      interruption,
    );
    return this.differing_runs !== null;
  }

  /** Looks for the shortest scenario with correct states but a wrong event. */
  private async lookForWrongEvents(): Promise<void> {
    const shouldContinue = this.budget.startExtraTime();
    for (const runOutput of this.observer.runOutputs.toSorted(
      (a, b) => a.scenario.steps - b.scenario.steps,
    )) {
      if (!shouldContinue()) return;
      if (await hasExpectedEvents(runOutput)) continue;
      await this.findDivergences([runOutput.scenario]);
      return;
    }
  }

  /** Runs the program for up to half of the remaining time. The other half is for evaluating the results. */
  private async observeInTime(scenarios: readonly Scenario[]): Promise<void> {
    const { jobs } = this.input;
    const isInTime = this.budget.startHalfOfRest();
    for (let i = 0; i < scenarios.length && isInTime(); i += jobs) {
      await this.observer.observe(scenarios.slice(i, i + jobs), jobs);
    }
  }

  /**
   * Runs a program that passes all suites on other scenarios. Returns whether it fails some; these are then among the
   * run outputs.
   */
  private async tryExtraScenarios(): Promise<boolean> {
    // A program with a run failure hasn't passed all suites.
    if (this.extraScenarioCount !== null || this.observer.trouble.length > 0) return false;
    const { lab, examConfig, interruption, jobs, seconds } = this.input;
    logProgress("explain", "all suites pass: tries random scenarios");
    this.failedLargeRun = await failedLargeRun(lab, examConfig);
    const isInTime = interruption.startTimeLimit(seconds / 2);
    const other = this.observer.fork();
    const shouldContinue = (): boolean => isInTime() && this.observer.trouble.length === 0;
    const { scenarios, wrong } = await runExtraScenarios(lab, other, {
      count: examConfig.effort.extraScenarios,
      jobs,
      shouldContinue,
      first: this.failedLargeRun,
      instead: await substitutesFor(lab, this.observer.capabilities, "short"),
    });
    this.extraScenarioCount = scenarios;
    if (wrong.length === 0 || (await this.isNondeterministic(wrong))) return false;
    await this.observer.observe(wrong, jobs);
    this.observer.includeDigests(wrong);
    await this.findDivergences(wrong);
    await this.shrink(wrong);
    return true;
  }

  /** Shrinks the smallest wrong scenario of the suites, and observes the result. */
  private async shrink(wrong: readonly Scenario[]): Promise<void> {
    const smallest = await findSmallestFailure(this.input, wrong);
    if (smallest === null) return;
    this.smallest = smallest.commands;
    await this.observer.observe([smallest.scenario], 1);
    this.observer.includeDigests([smallest.scenario]);
    const { flags } = smallest.scenario;
    const runOutput = this.observer.runOutputs.find(
      ({ scenario: observed }) => observed.flags === flags,
    );
    if (runOutput !== undefined) {
      const answer = await this.questions.ask([runOutput]);
      if (answer?.first_wrong)
        this.smallestMismatch = { first_wrong: answer.first_wrong, page: answer.page };
    }
    if (smallest.isShrunk) await this.findDivergences([smallest.scenario]);
  }
}
