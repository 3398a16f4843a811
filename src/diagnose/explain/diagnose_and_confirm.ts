import { InterruptedError } from "../../base/run_context.ts";
import { runKeyOf } from "../../labs/default_values.ts";
import type { Scenario } from "../../labs/lab.ts";
import { checkProgram } from "../check/check_program.ts";
import { isKnownBug } from "../findings.ts";
import { MutationRuns } from "../hypotheses/mutation_runs.ts";
import type { EvidenceDiagnosis } from "../program/diagnose_evidence.ts";
import {
  type CaseEvidence,
  coversAllSuites,
  type Evidence,
  hasAllStates,
  hasWrongHash,
  isFullyObserved,
} from "../program/evidence.ts";
import { freshScenarios } from "../program/fresh_scenarios.ts";
import { candidateKey } from "../program/outcome.ts";
import {
  cacheWorkOfCorrectRun,
  inheritMatches,
  type ReproductionOptions,
} from "../program/reproduction.ts";
import { distinguishEquivalents } from "./decide.ts";
import { type RunOutput, RunOutputChecker, UNLIMITED } from "./run_outputs.ts";

/** A program that can be run again. */
export interface RunnableProgram {
  /** Runs the program on scenarios. Omits those in which it gave no result. */
  observe(scenarios: readonly Scenario[]): Promise<readonly RunOutput[]>;
  /** Returns true when no more scenarios should be run. */
  isOver(): boolean;
}

/** Receives the provisional cause, because proving it takes much longer than finding it. */
export interface ProofListener {
  /** Called with the first diagnosis, before the program is run again. */
  onCause(diagnosis: EvidenceDiagnosis): void;
  /** Called if the new runs rule out every cause. */
  onWithdrawn(): void;
}

export interface ConfirmationOptions extends ReproductionOptions {
  /** The maximum number of steps to simulate when choosing new scenarios. Default: unlimited. */
  readonly fresh_work?: number;
  /** Whether to stop once one known bug reproduces several scenarios, without testing it further. */
  readonly acceptsKnownBug?: boolean;
}

/** The most scenarios to rerun for their events, unless a proof is possible. */
const MAX_RERUNS = 40;

/**
 * Diagnoses a program, then tests whether the cause reproduces its events and predicts its output
 * in fresh scenarios. Each round's outputs feed the next diagnosis, until a cause is proven, none
 * is left, or time runs out. Runs fresh scenarios only if the evidence covers all suites. Returns
 * null if nothing is wrong.
 */
export async function diagnoseAndConfirm(
  evidence: Evidence,
  program: RunnableProgram,
  options?: ConfirmationOptions,
  listener?: ProofListener,
): Promise<EvidenceDiagnosis | null> {
  return new Confirmation(evidence, program, options).run(listener);
}

class Confirmation {
  private readonly evidence: Evidence;
  private readonly program: RunnableProgram;
  private readonly options: ConfirmationOptions;
  private readonly checker = new RunOutputChecker(undefined, UNLIMITED);
  private readonly cases: Map<string, CaseEvidence>;
  private latest: EvidenceDiagnosis | null = null;

  constructor(evidence: Evidence, program: RunnableProgram, options: ConfirmationOptions = {}) {
    this.evidence = evidence;
    this.program = program;
    this.options = { memory: new WeakMap(), ...options };
    this.cases = new Map(
      evidence.cases.map((caseEvidence) => [caseEvidence.scenario.flags, caseEvidence]),
    );
  }

  async run(listener: ProofListener | undefined): Promise<EvidenceDiagnosis | null> {
    try {
      return await this.confirm(listener);
    } catch (error) {
      // If interrupted, return the latest diagnosis, which still holds for the runs that it covers.
      if (this.latest !== null && error instanceof InterruptedError) return this.latest;
      throw error;
    }
  }

  private async confirm(listener: ProofListener | undefined): Promise<EvidenceDiagnosis | null> {
    const { evidence, program } = this;
    let diagnosis = await this.diagnose();
    if (diagnosis === null || diagnosis.candidates.length === 0 || program.isOver()) {
      return diagnosis;
    }
    if (this.options.acceptsKnownBug && evidence.cases.length > 1 && isKnownBug(diagnosis)) {
      // A listing locates the first wrong step. The other suggestions only serve a proof.
      return diagnosis.next?.kind === "listing" ? diagnosis : { ...diagnosis, next: null };
    }
    const isProvable = coversAllSuites(evidence);
    if (isProvable) listener?.onCause(diagnosis);
    if (await this.completeEvidence(isProvable)) diagnosis = await this.diagnose();
    if (!isProvable) return diagnosis;
    const runs = await MutationRuns.of(evidence.lab);
    const { runContext, fresh_work: work } = this.options;
    const asked = new Set<string>();
    /**
     * Causes that no scenario distinguished from their equivalents. The search has a fixed seed, so
     * a retry would fail too.
     */
    const inseparable = new Set<string>();
    while (diagnosis !== null && diagnosis.candidates.length > 0 && !program.isOver()) {
      const { candidates } = diagnosis;
      const of = [...this.cases.values()].some(hasAllStates) ? "states" : "end";
      const equivalents = diagnosis.findings[0]?.changes.map(({ id }) => id);
      const key = JSON.stringify([candidates.map(candidateKey), equivalents, of]);
      const deciding = inseparable.has(key)
        ? null
        : await distinguishEquivalents(runs, diagnosis, { observedIds: asked, of }, runContext);
      if (deciding === null) inseparable.add(key);
      const drawn = await freshScenarios(this.currentEvidence, candidates, runs, {
        asked,
        runContext,
        work,
      });
      const fresh = deciding === null ? drawn : [deciding.scenario, ...drawn];
      if (fresh.length === 0 || !(await this.observe(fresh))) break;
      for (const scenario of fresh) asked.add(runKeyOf(scenario));
      diagnosis = await this.diagnose();
    }
    if (diagnosis === null || diagnosis.candidates.length === 0) listener?.onWithdrawn();
    return diagnosis;
  }

  private get currentEvidence(): Evidence {
    return { ...this.evidence, cases: [...this.cases.values()] };
  }

  private async diagnose(): Promise<EvidenceDiagnosis | null> {
    this.latest = await checkProgram(this.currentEvidence, this.options);
    return this.latest;
  }

  /**
   * Runs the program on scenarios and adds the results to the evidence. Returns false if there were
   * none.
   */
  private async observe(scenarios: readonly Scenario[]): Promise<boolean> {
    const runOutputs = await this.program.observe(scenarios);
    for (const runOutput of runOutputs) {
      const { flags } = runOutput.scenario;
      const { caseEvidence, work } = await this.checker.of(runOutput);
      const earlier = this.cases.get(flags);
      if (earlier !== undefined) inheritMatches(this.options.memory, earlier, caseEvidence);
      if (work > 0) cacheWorkOfCorrectRun(caseEvidence.scenario, work);
      this.cases.set(flags, caseEvidence);
    }
    return runOutputs.length > 0;
  }

  /**
   * Reruns the scenarios with incomplete evidence, since an exam collects no events and only a few
   * runs' states. Returns false if there are none, or the first rerun adds nothing.
   */
  private async completeEvidence(isAll: boolean): Promise<boolean> {
    const rank = (caseEvidence: CaseEvidence): number =>
      (hasAllStates(caseEvidence) ? 2 : 0) + (hasWrongHash(caseEvidence) ? 0 : 1);
    const [first, ...others] = [...this.cases.values()]
      .filter((caseEvidence) => !isFullyObserved(caseEvidence) && caseEvidence.scenario.steps > 0)
      .toSorted((a, b) => rank(a) - rank(b) || a.scenario.steps - b.scenario.steps);
    if (first === undefined || !(await this.observe([first.scenario]))) return false;
    const now = this.cases.get(first.scenario.flags) as CaseEvidence;
    const hasEvents = (now.events ?? null) !== null;
    if (!hasEvents && hasAllStates(now) === hasAllStates(first)) return false;
    const incomplete = hasEvents
      ? others
      : others.filter((caseEvidence) => !hasAllStates(caseEvidence));
    const more = incomplete
      .slice(0, isAll ? undefined : MAX_RERUNS)
      .map(({ scenario }) => scenario);
    if (more.length > 0) await this.observe(more);
    return true;
  }
}
