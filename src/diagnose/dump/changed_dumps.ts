import { LIMITS } from "../../base/limits.ts";
import { releaseLarge } from "../../base/memory.ts";
import { hasSmallBudget, type RunContext } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { unitsOfDump } from "../../base/work.ts";
import { type Expected, workOf } from "../../labs/expected.ts";
import type { Run } from "../../labs/lab.ts";
import { type Hypothesis, hypothesesOf } from "../hypotheses/hypotheses.ts";
import { MIN_RUNS } from "../hypotheses/mutation_runs.ts";
import type { Matches, SkippedSearch } from "./budget.ts";
import { dumpOfHypothesis } from "./hypothesis_dump.ts";

interface MutationResult {
  /** The hash of the mutation's dump; null if it produces none, or the expected one. */
  readonly sha256: string | null;
  readonly work: number;
  readonly bytes: number;
}

/**
 * The average memory of a result. Most of it is the hash, which V8 stores as a chain of
 * concatenated parts.
 */
const RESULT_BYTES = 400;

/** Finds mutations that reproduce a wrong dump. Results are kept for later submissions. */
export class ChangedDumps {
  private readonly expected: Expected;
  private readonly results = new Map<Hypothesis, MutationResult>();

  constructor(expected: Expected) {
    this.expected = expected;
  }

  get estimatedBytes(): number {
    return this.results.size * RESULT_BYTES;
  }

  /**
   * Finds the mutations whose dump has this hash. `correctRun` must be finished, or null if it was
   * too large to run.
   */
  async findMatches(
    sha256: string,
    correctRun: Run | null,
    runContext?: RunContext,
  ): Promise<Matches<Hypothesis>> {
    const matching: Hypothesis[] = [];
    let tried = 0;
    const stopEarly = (what: "every-change" | "more-changes", why: SkippedSearch["why"]) => {
      return { matching, tried, leftOut: [{ what, why }] };
    };
    // Skip the search on a reduced budget, because it takes hundreds of runs.
    if (hasSmallBudget(runContext)) return stopEarly("every-change", "small-budget");
    const budgetFactor = runContext?.budgetFactor ?? 1;
    let work = budgetFactor * LIMITS.changed_work;
    let bytes = budgetFactor * LIMITS.changed_bytes;
    if (correctRun === null || workOf(correctRun) * MIN_RUNS > work) {
      return stopEarly("every-change", "large-run");
    }
    const { changes } = await hypothesesOf(this.expected.scenario.lab);
    for (const change of changes) {
      if (this.mayGive(change, sha256)) {
        if (work < workOf(correctRun)) return stopEarly("more-changes", "work-spent");
        if (bytes < 0) return stopEarly("more-changes", "bytes-spent");
        // Charge cached results too, so that a submission always gets the same diagnosis.
        const result =
          this.results.get(change) ?? (await this.runMutation(change, correctRun, runContext));
        this.results.set(change, result);
        work -= result.work;
        bytes -= result.bytes;
        if (result.sha256 === sha256) matching.push(change);
      }
      tried += change.changes;
    }
    return { matching, tried, leftOut: [] };
  }

  /** The hash of the wrong dump that a mutation produces, or null. */
  async hashOf(change: Hypothesis, correctRun: Run): Promise<string | null> {
    const outcome = this.tableId === null ? null : change.precomputedOutcome(this.tableId);
    if (outcome !== null && outcome !== "d") return null;
    return (await this.runMutation(change, correctRun, undefined)).sha256;
  }

  /** The scenario's id in the precomputed tables; null if they don't cover this dump. */
  private get tableId(): string | null {
    const { listed, after } = this.expected.scenario;
    return after === null ? (listed?.id ?? null) : null;
  }

  private mayGive(change: Hypothesis, sha256: string): boolean {
    return this.tableId === null || (change.mayGive?.(this.tableId, sha256) ?? true);
  }

  private async runMutation(
    change: Hypothesis,
    correctRun: Run,
    runContext: RunContext | undefined,
  ): Promise<MutationResult> {
    // Raise the message limit only for mutations known to finish with a wrong dump. Many others
    // keep the cluster from settling, and send dozens of times as many messages.
    const isKnown = this.tableId !== null && change.precomputedOutcome(this.tableId) === "d";
    const limits = isKnown ? { message_limit: LIMITS.changed_work } : undefined;
    const { dump, work } = await dumpOfHypothesis(
      change,
      this.expected.scenario,
      correctRun,
      runContext,
      limits,
    );
    if (dump === null) return { sha256: null, work, bytes: 0 };
    const bytes = dump.length;
    if (runContext?.counter.shouldYieldAfter(unitsOfDump(bytes))) await runContext.pause();
    const sha256 = await sha256Hex(dump);
    releaseLarge(dump);
    return { sha256: sha256 === this.expected.sha256 ? null : sha256, work, bytes };
  }
}
