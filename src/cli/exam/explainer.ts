import { LIMITS } from "../../base/limits.ts";
import { plural } from "../../base/text/plural.ts";
import { eventsSha256 } from "../../diagnose/events/events_of_run.ts";
import type { Observation } from "../../diagnose/explain/observations.ts";
import { caseEvidence } from "../../diagnose/program/evidence.ts";
import { wrongRunOf } from "../../engine/divergence_finder.ts";
import { findUnbegunRun } from "../../engine/shorter_runs/unbegun_run.ts";
import type { HashedScenario } from "../../engine/verdict/ignored_flags.ts";
import { findIgnoredFlags } from "../../engine/verdict/ignored_flags.ts";
import { lacks, missingFlags, untriedOffers, withAnswer } from "../../engine/verdict/offers.ts";
import { listedScenarios, scenarioOfSuite } from "../../labs/define.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { SCHEMA_VERSION } from "../../labs/version.ts";
import type { ContractCheck } from "../../report/contract.ts";
import { summarizeDumpCause } from "../../report/exam/advice.ts";
import type {
  ExplainReport,
  ExplainResponse,
  RunDivergence,
} from "../../report/explain/explain_schema.ts";
import type { Effort } from "../effort.ts";
import type { Interruption } from "../interruption.ts";
import {
  type ExplainOracle,
  type ExplainQueryOptions,
  explainOracleOf,
} from "../oracles/explain_oracle.ts";
import { runContractChecks } from "../program/contract_checks.ts";
import { contractScenarios, findBadScenario, withBadScenario } from "../program/contract_suite.ts";
import { findDifferingRunsAmong } from "../program/differing_runs.ts";
import { ProgramObserver } from "../program/program_observer.ts";
import { logProgress, suggestInterrupt } from "../progress.ts";
import { brokenRuleOf, firstEventOf, quotedSections } from "../quoted_rules.ts";
import { NoResponseError, UsageError } from "../usage.ts";
import { isCrash, summariseCrashes } from "./crashes.ts";
import { DivergenceSearch } from "./divergence_search.ts";
import { differsFromSuite, findEarlyDivergence } from "./early_divergence.ts";
import { commandOf, type Examination, examine, examineAndDiagnose } from "./examine_scenario.ts";
import { failedLargeRun, isWrong, runExtraScenarios, substitutesFor } from "./extra_scenarios.ts";
import { shrinkFailure } from "./shrink.ts";

/** The limit on rounds of asking the oracle and running the program. The first few are the most useful. */
const MAX_ROUNDS = 12;
/** How many failing scenarios are rerun to detect nondeterminism. */
const RERUN_SCENARIOS = 3;

export interface ExplainInput {
  readonly lab: Lab;
  /** A scenario to look at beside the suites, because the user says that the program fails it. */
  readonly own: Scenario | null;
  readonly examination: Examination;
  readonly oracle: ExplainOracle;
  readonly jobs: number;
  readonly seconds: number;
  readonly interruption: Interruption;
}

/** The report on a program that can't be examined. */
const EMPTY_REPORT = {
  spent_budget: null,
  beyond_suites: 0,
  unweighed: 0,
  faults: [],
  rules: {},
  smallest: null,
  first_event: null,
  differing_runs: null,
  crash: null,
  has_other_events: false,
  rule: null,
  answer: null,
};
/** The searches for divergences and crashes each get extra time: the budget divided by this. */
const EXTRA_TIME_DIVISOR = 4;

/** Runs `assay explain`: checks the contract, runs the program, and looks for the cause. */
export class Explainer {
  private readonly input: ExplainInput;
  private readonly effort: Effort;
  private deadline = Number.POSITIVE_INFINITY;
  private hasTimeForProof = false;
  private smallest: ExplainReport["smallest"] = null;
  /** The first mismatch in the smallest scenario; null if it isn't known. */
  private smallestMismatch: Pick<ExplainResponse, "first_wrong" | "page"> | null = null;
  /** The built-in engine, once the remote oracle has failed. */
  private fallback: ExplainOracle | null = null;
  private unbegun: RunDivergence | null = null;
  private finder: DivergenceSearch | null = null;
  private differing_runs: ExplainReport["differing_runs"] = null;
  /** How many scenarios beyond the suites were run; null before that. */
  private extraScenarioCount: number | null = null;
  private failedLargeRun: Scenario | null = null;
  /** How many scenarios were run after the last answer, with no time left to use them. */
  private unweighed = 0;

  constructor(input: ExplainInput) {
    this.input = input;
    this.effort = input.examination.effort;
  }

  async run(): Promise<ExplainReport> {
    const { lab, examination, interruption } = this.input;
    const { program, without } = examination;
    const newObserver = (): ProgramObserver =>
      new ProgramObserver(examination, untriedOffers(examination), () => this.isOver);
    const first = newObserver();
    logProgress("explain", "looks for the first wrong scenario");
    const lines = await findEarlyDivergence(this.input, first);
    if (lines.length > 0)
      logProgress("explain", ["found what goes wrong first:", ...lines].join("\n"));
    // After a run failure, a new observer runs all scenarios again in their usual order.
    const observer = first.trouble.length === 0 ? first : newObserver();
    logProgress("explain", `checks the contract of ${lab.program}`);
    const checks = await runContractChecks(examination, contractScenario(lab));
    const hash = checks.find(({ id }) => id === "hash");
    for (const { id, outcome } of checks) {
      if (outcome === "absent") observer.offers = withAnswer(observer.offers, id, true);
    }
    const facts = {
      schema_version: SCHEMA_VERSION,
      program,
      contract: summariseContract(checks),
      lacks: missingFlags(observer.offers, without).lacks,
    } as const;
    if (hash?.outcome !== "kept") {
      const isRunFailure = hash?.outcome === "trouble" && !interruption.isOver;
      const trouble = isRunFailure ? [{ command: hash.command, message: hash.message ?? "" }] : [];
      return { ...facts, is_ended: interruption.isOver, trouble, ...EMPTY_REPORT };
    }
    const random = checks.find(({ id, outcome }) => id === "deterministic" && outcome === "broken");
    if (random !== undefined) {
      const differing_runs = { message: random.message ?? "", command: random.command };
      return { ...facts, ...(await this.reportNondeterminism(observer)), differing_runs };
    }
    this.finder = new DivergenceSearch(examination, observer.offers);
    // Shows the first mismatch of the smallest scenario. The oracle picks the one that is quickest to simulate, which may have a
    // long list of outages.
    const answer = { ...(await this.findCause(observer)), ...this.smallestMismatch };
    if (answer.status === "right") await this.lookForWrongEvents(observer);
    // The search has only seen hashes and digests. A pass needs every output.
    const isPassSoFar = answer.status === "right" && observer.trouble.length === 0;
    const scenarios = contractScenarios(lab).concat(this.failedLargeRun ?? []);
    const bad = isPassSoFar ? await findBadScenario(examination, scenarios, this.input) : null;
    const differing_runs = bad?.uninitialised ?? this.differing_runs;
    if (differing_runs !== null) {
      return { ...facts, ...(await this.reportNondeterminism(observer)), differing_runs };
    }
    // For a program that passes all suites the result is complete, even if time ran out for random scenarios.
    const is_ended = interruption.isOver || (answer.status !== "right" && this.isOver);
    const { smallest } = this;
    const faults = this.unbegun ? [this.unbegun] : [...this.finder.divergences];
    const first_event = firstEventOf(faults);
    const rules = quotedSections(faults, answer);
    const trouble = observer.trouble.map(({ flags, trouble: { message } }) => ({
      command: `${program} ${flags}`,
      message,
    }));
    if (bad?.check.outcome === "trouble")
      trouble.push({ command: bad.check.command, message: bad.check.message ?? "" });
    if (this.failedLargeRun && isPassSoFar && bad === null && !interruption.isOver) {
      const message = "the large run didn't pass at first, and running it again didn't show why";
      trouble.push({ command: commandOf(program, this.failedLargeRun), message });
    }
    const contract = summariseContract(withBadScenario(checks, bad));
    const hasOtherHash = contract.broken.some(({ id }) => id === "dump");
    const isUnexplained = answer.explanations.length === 0 && !faults[0]?.is_foundation;
    const dumpFindings = isUnexplained ? await this.diagnoseDump(observer, bad?.scenario) : {};
    return {
      ...facts,
      contract,
      ...missingFlags(observer.offers, without),
      ...(await findIgnoredFlags(lab, listedHashes(observer))),
      ...((hasOtherHash || summarizeDumpCause(dumpFindings.dump) !== null) && dumpFindings),
      is_ended,
      spent_budget: is_ended && !interruption.isOver ? this.input.seconds : null,
      trouble,
      differing_runs,
      crash: await this.reportCrashes(observer),
      beyond_suites: this.extraScenarioCount ?? 0,
      unweighed: this.unweighed,
      faults,
      rules,
      smallest,
      first_event,
      has_other_events: answer.closest?.has_other_events ?? false,
      rule: brokenRuleOf(lab, faults, answer),
      answer,
    };
  }

  /** Finds the first divergences in the program's output. Runs before the diagnosis, so they are reported even if that is cut short. */
  private async findDivergences(
    observer: ProgramObserver,
    scenarios: readonly Scenario[],
  ): Promise<void> {
    if (scenarios.length === 0) return;
    const { interruption, seconds, jobs } = this.input;
    logProgress("explain", "looks for what goes wrong first");
    const shouldContinue = interruption.startTimeLimit(seconds / EXTRA_TIME_DIVISOR);
    const wrong = scenarios
      .map((one) => observer.fullObservation(one))
      .filter((one) => one !== null);
    const onNew = (sentence: string): void => logProgress("explain", `wrong: ${sentence}`);
    await this.finder?.search(wrong.map(wrongRunOf), { jobs, shouldContinue, onNew });
  }

  /** Reruns the shortest failing scenarios. If their runs differ, no simulated bug can explain them. */
  private async isNondeterministic(wrong: readonly Scenario[]): Promise<boolean> {
    const { examination, interruption } = this.input;
    this.differing_runs = await findDifferingRunsAmong(
      examination,
      wrong,
      RERUN_SCENARIOS,
      interruption,
    );
    return this.differing_runs !== null;
  }

  /** Reports on a nondeterministic program. The divergences and the dump of single runs hint at what varies. */
  private async reportNondeterminism(observer: ProgramObserver) {
    const { lab, examination, interruption } = this.input;
    await observer.observe([contractScenario(lab)], 1);
    const wrong = wrongObservations(observer)
      .slice(0, RERUN_SCENARIOS)
      .flatMap(({ scenario }) => observer.fullObservation(scenario) ?? []);
    const finder = new DivergenceSearch(examination, observer.offers);
    const shouldContinue = (): boolean => !interruption.isOver;
    await finder.search(wrong.map(wrongRunOf), { jobs: 1, shouldContinue, shortens: false });
    const dump = await this.diagnoseDump(observer);
    return {
      is_ended: false,
      trouble: [],
      ...EMPTY_REPORT,
      faults: [...finder.divergences],
      ...dump,
      lacks: missingFlags(observer.offers, examination.without).lacks,
    };
  }

  /** Diagnoses a wrong dump as an exam does, for a program whose hashes don't lead to the cause. */
  private async diagnoseDump(
    observer: ProgramObserver,
    // A short dump may look like that of another bug by chance.
    scenario = wrongObservations(observer).at(-1)?.scenario,
  ): Promise<Partial<Pick<ExplainReport, "dump">>> {
    const { lab, examination, interruption } = this.input;
    if (scenario === undefined || interruption.isOver || lacks(observer.offers, "dump")) return {};
    const { report, dump_fault } = await examineAndDiagnose(examination, {
      name: lab.id,
      scenario,
    });
    // The contract's checks don't try --dump on a nondeterministic program.
    observer.offers = withAnswer(observer.offers, "dump", dump_fault === "unsupported");
    return report?.first_divergence ? { dump: report } : {};
  }

  /** Describes the program's crashes, if any, with the smallest command that shows one. */
  private async reportCrashes(observer: ProgramObserver): Promise<ExplainReport["crash"]> {
    const { examination, interruption, seconds } = this.input;
    if (!observer.trouble.some(isCrash)) return null;
    logProgress("explain", "looks for the smallest scenario in which the program crashes");
    return summariseCrashes(
      examination,
      observer,
      interruption.startTimeLimit(seconds / EXTRA_TIME_DIVISOR),
    );
  }

  /** Asks the oracle. If it fails after the program was found wrong, the built-in engine goes on, so that the verdict isn't lost. */
  private async ask(
    observer: ProgramObserver,
    observations: readonly Observation[],
  ): Promise<ExplainResponse | null> {
    const { lab, oracle } = this.input;
    try {
      return await (this.fallback ?? oracle).ask(lab, observations, this.queryOptions());
    } catch (error) {
      if (!(error instanceof NoResponseError && observer.observations.some(differsFromSuite)))
        throw error;
      logProgress("explain", `goes on with the built-in engine: ${error.message}`);
      this.fallback = explainOracleOf(undefined);
      return this.fallback.ask(lab, observations, this.queryOptions());
    }
  }

  /** Asks the oracle which scenarios to run, runs them, and asks again until it has no more questions. */
  private async findCause(observer: ProgramObserver): Promise<ExplainResponse> {
    const { lab, oracle, jobs } = this.input;
    const isOver = (): boolean => this.isOver;
    let answer = (await this.ask(observer, [])) as ExplainResponse;
    for (let i = 0; i < MAX_ROUNDS; i++) {
      const { next } = answer;
      // Once there is a cause, it is tested on new scenarios, as in an exam.
      if (answer.explanations.length > 0) this.giveTimeForProof();
      if (isOver()) break;
      if (next === null) {
        if (answer.status !== "right" || !(await this.tryExtraScenarios(observer))) break;
        answer = (await this.ask(observer, observer.observations)) ?? answer;
        continue;
      }
      const scenarios = next.scenarios.map(({ query }) =>
        lab.scenario(new Map(Object.entries(query))),
      );
      logProgress("explain", `runs the program on ${next.why}`);
      // findEarlyDivergence() has already run some of the first scenarios.
      const before = i === 0 ? 0 : observer.observations.length;
      const isOfSuites = scenarios.some(({ listed }) => listed !== null);
      if (isOfSuites) await observer.observe(scenarios, jobs);
      else await this.observeInTime(observer, scenarios);
      if (i === 0)
        await observer.observe(await substitutesFor(lab, observer.offers, "basic"), jobs);
      const hasShown = next.ask === "listings" && observer.includeDigests(scenarios);
      if (observer.observations.length === before && !hasShown) break;
      if (this.deadline === Number.POSITIVE_INFINITY) {
        const wrong = observer.observations.filter(differsFromSuite).map((one) => one.scenario);
        wrong.push(...(await this.failingUserScenario(observer)));
        if (await this.isNondeterministic(wrong)) break;
        this.unbegun = await findUnbegunRun(this.input.examination.program, listedHashes(observer));
        if (this.unbegun === null) await this.findDivergences(observer, wrong);
        // A defect in the simulation's foundations may cause all other divergences.
        if (this.unbegun || this.finder?.divergences[0]?.is_foundation) break;
        this.deadline = this.effort.now() + 1000 * this.input.seconds;
        await this.shrink(observer, wrong);
        // Send the digests of several scenarios: in a single scenario, one bug may hide another.
        const cheapest = wrong.toSorted((a, b) => a.weight - b.weight);
        observer.includeDigests(cheapest.slice(0, oracle.maxDigestLists));
      }
      const limitText = i === 0 ? `, for up to ${this.input.seconds} s` : "";
      logProgress(
        "explain",
        `looks for the cause in ${plural(observer.observations.length, "scenario")}${limitText}`,
      );
      const later = await this.ask(observer, observer.observations);
      if (later === null && answer.explanations.length === 0) {
        return { ...answer, seen: countObservations(observer.observations) };
      }
      // An interrupted search may find less than the previous one. Keep that answer, and count the scenarios that it doesn't cover.
      if (later === null || (isOver() && later.explanations.length < answer.explanations.length)) {
        this.unweighed = observer.observations.length - before;
        break;
      }
      answer = later;
    }
    return answer;
  }

  /** The user's scenario, if the program is wrong in it and no suite has it. */
  private async failingUserScenario(observer: ProgramObserver): Promise<Scenario[]> {
    const { own, jobs } = this.input;
    if (own === null || observer.fullObservation(own) !== null) return [];
    logProgress("explain", `runs the program with ${own.flags}`);
    await observer.observe([own], jobs);
    const seen = observer.fullObservation(own);
    if (seen !== null && (await isWrong(seen))) return [own];
    if (seen !== null) {
      const isLong = own.steps > LIMITS.kept_lines;
      const more = isLong
        ? " by its hash; the run is too long to compare every state here, so use assay bisect"
        : "";
      const isRight = await hasExpectedEvents(seen);
      logProgress(
        "explain",
        isRight
          ? `the program is correct in that scenario${more}`
          : "every state is correct in that scenario, but not every event",
      );
    }
    return [];
  }

  /** Looks for the shortest scenario with correct states but a wrong event. */
  private async lookForWrongEvents(observer: ProgramObserver): Promise<void> {
    const { interruption, seconds } = this.input;
    const shouldContinue = interruption.startTimeLimit(seconds / EXTRA_TIME_DIVISOR);
    for (const seen of observer.observations.toSorted(
      (a, b) => a.scenario.steps - b.scenario.steps,
    )) {
      if (!shouldContinue()) return;
      if (await hasExpectedEvents(seen)) continue;
      await this.findDivergences(observer, [seen.scenario]);
      return;
    }
  }

  private queryOptions(): ExplainQueryOptions {
    return {
      timer_fits: this.finder?.timer_fits,
      several_work: this.effort.combinationWork,
      fresh_work: this.effort.proofWork,
      isOver: () => this.isOver,
      isEnded: () => this.input.interruption.isOver,
      onSeveral: () => {
        const seconds = Math.ceil((this.deadline - this.effort.now()) / 1000);
        const limitText = Number.isFinite(seconds) ? ` for up to ${seconds} s` : "";
        logProgress(
          "explain",
          `no single mistake fits: tries two and three at once${limitText}${suggestInterrupt("see what is known")}`,
        );
      },
    };
  }

  /** Gives the whole budget again from now on, but only once. */
  private giveTimeForProof(): void {
    if (this.hasTimeForProof) return;
    this.hasTimeForProof = true;
    this.deadline = Math.max(this.deadline, this.effort.now() + 1000 * this.input.seconds);
  }

  private get isOver(): boolean {
    return this.input.interruption.isOver || this.effort.now() > this.deadline;
  }

  /** Runs the program for up to half of the remaining time. The other half is for evaluating the results. */
  private async observeInTime(
    observer: ProgramObserver,
    scenarios: readonly Scenario[],
  ): Promise<void> {
    const { jobs } = this.input;
    const end = (this.effort.now() + this.deadline) / 2;
    for (let i = 0; i < scenarios.length && this.effort.now() < end; i += jobs) {
      await observer.observe(scenarios.slice(i, i + jobs), jobs);
    }
  }

  /**
   * Runs a program that passes all suites on other scenarios. Returns whether it fails some; these are then among the
   * observations.
   */
  private async tryExtraScenarios(observer: ProgramObserver): Promise<boolean> {
    // A program with a run failure hasn't passed all suites.
    if (this.extraScenarioCount !== null || observer.trouble.length > 0) return false;
    const { lab, examination, interruption, jobs, seconds } = this.input;
    logProgress("explain", "all suites pass: tries random scenarios");
    this.failedLargeRun = await failedLargeRun(lab, examination);
    const isInTime = interruption.startTimeLimit(seconds / 2);
    const other = observer.fork();
    const shouldContinue = (): boolean => isInTime() && observer.trouble.length === 0;
    const { scenarios, wrong } = await runExtraScenarios(lab, other, {
      count: this.effort.extraScenarios,
      jobs,
      shouldContinue,
      first: this.failedLargeRun,
      instead: await substitutesFor(lab, observer.offers, "short"),
    });
    this.extraScenarioCount = scenarios;
    if (wrong.length === 0 || (await this.isNondeterministic(wrong))) return false;
    await observer.observe(wrong, jobs);
    observer.includeDigests(wrong);
    await this.findDivergences(observer, wrong);
    await this.shrink(observer, wrong);
    return true;
  }

  /** Shrinks the smallest wrong scenario of the suites, and observes the result. */
  private async shrink(observer: ProgramObserver, wrong: readonly Scenario[]): Promise<void> {
    const { lab, interruption, seconds } = this.input;
    const [scenario] = wrong.toSorted((a, b) => a.steps - b.steps);
    if (scenario === undefined) return;
    const { digestChecker, ...others } = this.input.examination;
    // Comparing the digests of a long run would hash millions of states per attempt.
    const isLong = scenario.steps > LIMITS.kept_lines;
    const examination = isLong || digestChecker === undefined ? others : this.input.examination;
    logProgress("explain", "shrinks the smallest failing scenario");
    const isInTime = interruption.startTimeLimit(seconds / 4);
    // A run without steps has no first wrong step.
    const mayTry = ({ steps }: Scenario): boolean => steps > 0 && isInTime();
    const original = { name: lab.id, scenario };
    const failed = await examine(examination, original);
    const found =
      failed.outcome === "failed"
        ? await shrinkFailure(examination, original, failed, mayTry)
        : original;
    const command = commandOf(examination.program, found.scenario);
    const from = commandOf(examination.program, scenario);
    this.smallest = { command, shrunk_from: command === from ? null : from };
    await observer.observe([found.scenario], 1);
    observer.includeDigests([found.scenario]);
    const { flags } = found.scenario;
    const seen = observer.observations.find(({ scenario: one }) => one.flags === flags);
    if (seen !== undefined) {
      const answer = await this.ask(observer, [seen]);
      if (answer?.first_wrong)
        this.smallestMismatch = { first_wrong: answer.first_wrong, page: answer.page };
    }
    if (found !== original) await this.findDivergences(observer, [found.scenario]);
  }
}

function summariseContract(checks: readonly ContractCheck[]): ExplainReport["contract"] {
  return {
    kept: checks.filter(({ outcome }) => outcome === "kept").length,
    broken: checks
      .filter(({ outcome }) => outcome === "broken")
      .map(({ id, message, command }) => ({ id, message: message ?? "", command })),
  };
}

/** The program's hashes in the scenarios of the suites. */
function listedHashes({ observations }: ProgramObserver): HashedScenario[] {
  return observations.flatMap(({ scenario, sha256 }) =>
    sha256 === null || scenario.listed === null
      ? []
      : caseEvidence(scenario, sha256, sha256 === scenario.listed.sha256),
  );
}

/** The wrong runs in the suites, the shortest first. */
function wrongObservations({ observations }: ProgramObserver): Observation[] {
  return observations
    .filter(differsFromSuite)
    .toSorted((a, b) => a.scenario.steps - b.scenario.steps);
}

/** Whether the program printed the expected events, or none. */
async function hasExpectedEvents({ scenario, events_sha256: events = null }: Observation) {
  return (
    events === null || events === (await eventsSha256(scenario.lab, scenario.start(), undefined))
  );
}

/** Counts the observed scenarios, for a report without a diagnosis. */
function countObservations(observations: readonly Observation[]): ExplainResponse["seen"] {
  const wrong_scenarios = observations.filter(differsFromSuite).length;
  const whole = observations.filter((one) => one.digests_sha256 !== null).length;
  return { scenarios: observations.length, wrong_scenarios, whole };
}

/** The scenario for checking the contract: the lab's first with a step. */
function contractScenario(lab: Lab): Scenario {
  const all = listedScenarios(lab).map((one) => scenarioOfSuite(lab, one));
  const found = all.find(({ steps }) => steps > 0);
  if (found === undefined) throw new UsageError(`${lab.id} has no scenario to run the program on`);
  return found;
}
