import { type Diagnosis, isReproducing } from "../../../diagnose/findings.ts";
import { allRunsOf, type Evidence, hasWrongHash } from "../../../diagnose/program/evidence.ts";
import type { Capabilities } from "../../../exam/executions/capabilities.ts";
import {
  explainRunOutputs,
  type ProgramExplanation,
  toDiagnosis,
} from "../../../exam/explain/find_explanation.ts";
import { instantiateScenario, listedScenarios } from "../../../labs/define.ts";
import { suggestInterrupt } from "../../output/progress.ts";
import { LOCAL_BUDGET } from "../../program/effort.ts";
import { ProgramObserver } from "../../program/program_observer.ts";
import type { ExplainInput } from "./explain_input.ts";

/** The limit on rounds of diagnosing and running the program. The first few are the most useful. */
const MAX_ROUNDS = 12;
/**
 * How many failing scenarios contribute all their digests. One isn't enough: a bug may mask
 * another.
 */
const DIGEST_LISTS = 16;

/** The search that `explain` adds to an exam: combinations of bugs, and runs that test them. */
export class LongerSearch {
  /** The result of the last round that finished; null before the first. */
  latest: ProgramExplanation | null = null;
  /** Whether --budget has cut a search or a proof short. */
  isBudgetSpent = false;
  private readonly input: ExplainInput;
  private readonly capabilities: Capabilities;
  private readonly memory = { observed: new Map(), reproductions: new WeakMap() };

  constructor(input: ExplainInput, capabilities: Capabilities) {
    this.input = input;
    this.capabilities = capabilities;
  }

  /** Returns a function that is true until --budget runs out, or the user interrupts. */
  startBudget(): () => boolean {
    const { interruption, seconds } = this.input;
    const isInTime = interruption.startTimeLimit(seconds);
    return () => {
      if (isInTime()) return true;
      this.isBudgetSpent ||= !interruption.isOver;
      return false;
    };
  }

  /** Diagnoses the program, runs the scenarios that the diagnosis asks for, and repeats. */
  async run(evidence: Evidence): Promise<Diagnosis | null> {
    const { lab, examConfig, interruption, jobs, log } = this.input;
    let isInTime = () => !interruption.isOver;
    const observer = new ProgramObserver(examConfig, this.capabilities, () => !isInTime());
    const cheapest = evidence.cases
      .filter(hasWrongHash)
      .map(({ scenario }) => scenario)
      .toSorted((a, b) => a.weight - b.weight)
      .slice(0, DIGEST_LISTS);
    log("longer", "starting a longer search");
    await observer.observe(
      listedScenarios(lab).map((listed) => instantiateScenario(lab, listed)),
      jobs,
    );
    await observer.observe(cheapest, jobs);
    observer.includeDigests(cheapest);
    isInTime = this.startBudget();
    for (let round = 0; round < MAX_ROUNDS; round++) {
      const later = await this.diagnose(observer, evidence, isInTime);
      const [before, after] = [countCauses(this.latest), countCauses(later)];
      // Keep the previous result: a round that was cut short may have missed a known cause.
      if (later === null || (after < before && !isInTime())) break;
      this.latest = later;
      // Testing a cause takes as long as finding it, so it gets the budget again.
      if (before === 0 && after > 0) isInTime = this.startBudget();
      if (later.next === null || !isInTime()) break;
      const { kind, scenarios } = later.next;
      if (after > 0) log("proof", "testing the cause on new scenarios");
      const known = observer.runOutputs.length;
      await observer.observe(scenarios, jobs);
      const hasNewDigests = kind === "listings" && observer.includeDigests(scenarios);
      if (observer.runOutputs.length === known && !hasNewDigests) break;
    }
    return this.latest && toDiagnosis(this.latest);
  }

  /** Diagnoses the observed runs together with the exam's other runs. Returns null after Ctrl-C. */
  private diagnose(observer: ProgramObserver, exam: Evidence, isInTime: () => boolean) {
    const { lab, examConfig, interruption, seconds, log } = this.input;
    const advice = suggestInterrupt("see the results so far");
    return interruption.unlessInterrupted(() =>
      explainRunOutputs(lab, observer.runOutputs, {
        further: allRunsOf(exam).filter(({ scenario }) => !observer.fullRunOutput(scenario)),
        timer_fits: exam.timer_fits,
        runContext: interruption.runContext,
        memory: this.memory,
        single: LOCAL_BUDGET,
        several_work: examConfig.effort.combinationWork,
        fresh_work: examConfig.effort.proofWork,
        isOver: () => !isInTime(),
        onSeveral: () => log("sets", `trying combinations of bugs for up to ${seconds} s${advice}`),
      }),
    );
  }
}

function countCauses(explanation: ProgramExplanation | null): number {
  const findings = explanation && toDiagnosis(explanation)?.findings;
  return findings?.filter(isReproducing).length ?? 0;
}
