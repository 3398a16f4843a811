import { areEqual } from "../../base/bytes.ts";
import { WorkLimitError } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { unitsOfDump, type Work, YieldCounter } from "../../base/work.ts";
import { advance, type Expected, runScenario, workOf } from "../../labs/expected.ts";
import type { Run, RunOptions, Scenario } from "../../labs/lab.ts";
import {
  estimateBufferBytes,
  estimateRunBytes,
  estimateScenarioBytes,
} from "../../labs/memory_estimates.ts";
import { type Bug, type BugVariant, bugsOf } from "../../labs/parts/bug.ts";
import { isKnownToPass } from "../../labs/parts/suite.ts";
import { Budget, type SearchPart, type SkippedSearch } from "./budget.ts";
import { ChangedDumps } from "./changed_dumps.ts";

/** A dump that a program with a known bug would have written. */
export interface SuspectDump {
  /** One bug, or a protocol bug followed by an encoding bug. */
  readonly bugs: readonly Bug[];
  /** The variant of the last bug in `bugs`. */
  readonly variant: number;
  /** The variant of the encoding bug, if there is one. It is needed to decode the dump. */
  readonly encoding: BugVariant | null;
  readonly bytes: Uint8Array;
}

/** The expected dump of a related scenario, which a user may submit by mistake. */
export interface RelatedDump {
  /** The lab's description of the scenario: "replica 3, of the same run". */
  readonly what: string;
  readonly scenario: Scenario;
  readonly bytes: Uint8Array;
}

/** A state of the correct run: after a step, or before the first (-1). */
export interface StepDump {
  readonly step: number;
  readonly bytes: Uint8Array;
}

/** All suspects of one kind, excluding the expected dump, and what was skipped. */
export interface SuspectGroup<T> {
  readonly suspects: readonly T[];
  readonly leftOut: readonly SkippedSearch[];
}

interface BuggyRun extends SuspectDump {
  /** The finished run, kept until `pairs()` re-encodes it. Null if it is too large to keep. */
  run: Run | null;
}

/** The memory of a suspect's own objects, without its dump. */
const SUSPECT_BYTES = 80;

/**
 * The wrong dumps that a user might submit instead of an expected dump. Each group is generated on
 * first use.
 */
export class Suspects {
  private readonly expected: Expected;
  private readonly budget: Budget;
  private readonly groups = new Map<string, SuspectGroup<unknown>>();
  /** The hashes of the dumps that the lab's mutations produce. */
  readonly changed: ChangedDumps;
  /** The known bugs of which at least one variant was tried. */
  readonly triedBugs = new Set<Bug>();
  private correctRun: Run | null = null;
  private readonly counter = new YieldCounter();
  /** Messages and steps of the retained runs. */
  private retainedWork = 0;
  private isBufferFull = false;
  private retainedBytes = 0;

  constructor(expected: Expected, work?: number, changed = new ChangedDumps(expected)) {
    this.expected = expected;
    this.changed = changed;
    this.budget = new Budget(work);
  }

  /** The estimated memory of all suspects generated so far. */
  get estimatedBytes(): number {
    return this.retainedBytes + this.changed.estimatedBytes;
  }

  /** The correct final state, written with each encoding bug. */
  encodings(): Work<SuspectGroup<SuspectDump>> {
    return this.cacheGroup("encodings", () => this.encodeCorrectRun());
  }

  /** The final dumps of runs with each protocol bug. */
  protocols(): Work<SuspectGroup<BuggyRun>> {
    return this.cacheGroup("protocols", () => this.runsWithBugs());
  }

  /** The final state of each protocol bug, written with each encoding bug. */
  *pairs(): Work<SuspectGroup<SuspectDump>> {
    const { suspects } = yield* this.protocols();
    return yield* this.cacheGroup("pairs", () => this.encodeBuggyRuns(suspects));
  }

  /** The expected dumps of scenarios that are easily confused with this one. */
  relatedDumps(): Work<SuspectGroup<RelatedDump>> {
    return this.cacheGroup("mistaken", () => this.dumpsOfRelatives());
  }

  /** The correct states one step before and one step after the expected one. */
  neighbours(): Work<SuspectGroup<StepDump>> {
    const { after, steps } = this.expected.scenario;
    const step = after ?? steps - 1;
    return this.cacheGroup("neighbours", () => this.statesAfter(step - 1, step + 1));
  }

  /** The correct states before the first step, after each one, and after one too many. */
  states(): Work<SuspectGroup<StepDump>> {
    return this.cacheGroup("states", () => this.allStates());
  }

  private *encodeCorrectRun(): Work<SuspectDump[]> {
    const run = yield* this.getCorrectRun();
    return run === null ? [] : yield* this.applyEncodingBugs(run, [], this.expected.dump);
  }

  private *encodeBuggyRuns(suspects: readonly BuggyRun[]): Work<SuspectDump[]> {
    const dumps: SuspectDump[] = [];
    if (yield* this.isLarge()) this.budget.skip("pairs", "large-dump");
    for (const suspect of suspects) {
      const { bugs, run, bytes } = suspect;
      if (run === null) continue;
      dumps.push(...(yield* this.applyEncodingBugs(run, bugs, bytes)));
      this.retainedBytes -= estimateRunBytes(this.expected.scenario, run);
      run.release?.();
      suspect.run = null;
    }
    return dumps;
  }

  private *dumpsOfRelatives(): Work<RelatedDump[]> {
    const { scenario, dump } = this.expected;
    const { after } = scenario;
    const dumps: RelatedDump[] = [];
    for (const { what, scenario: whole } of scenario.relatives()) {
      const part = { scenario: what };
      const other = { ...whole, after };
      const run = yield* this.run(part, other, {});
      const bytes = run && this.attempt(part, () => run.dump());
      run?.release?.();
      if (bytes === null || !this.budget.spendBytes(bytes.length, "more-scenarios")) continue;
      if (areEqual(bytes, dump)) continue;
      dumps.push({ what, scenario: other, bytes });
      this.retainedBytes += estimateScenarioBytes(other);
    }
    return dumps;
  }

  private *allStates(): Work<StepDump[]> {
    const { steps } = this.expected.scenario;
    if (steps > LIMITS.diagnosed_states) {
      this.budget.skip("states", "many-steps");
      return [];
    }
    return yield* this.statesAfter(-1, steps);
  }

  private *statesAfter(first: number, last: number): Work<StepDump[]> {
    const dumps: StepDump[] = [];
    if ((yield* this.getCorrectRun()) === null || !this.hasWorkFor("near-states")) return dumps;
    const run = this.expected.scenario.start();
    yield* advance(run, Math.max(0, first));
    for (let step = run.step_index - 1; step <= last; step++) {
      if (step >= run.step_index && this.attempt("extra-step", () => run.step() ?? true) === null) {
        break;
      }
      if (step < first) continue;
      const bytes = run.dump();
      if (this.counter.shouldYieldAfter(unitsOfDump(bytes.length))) yield;
      if (!this.budget.spendBytes(bytes.length, "more-states")) break;
      if (!areEqual(bytes, this.expected.dump)) dumps.push({ step, bytes });
    }
    this.budget.work -= workOf(run);
    run.release?.();
    return dumps;
  }

  private *runsWithBugs(): Work<BuggyRun[]> {
    const buggyRuns: BuggyRun[] = [];
    if ((yield* this.getCorrectRun()) === null) return buggyRuns;
    for (const bug of bugsOf(this.expected.scenario.lab.bugs, "protocol")) {
      if (bug.is_observable) buggyRuns.push(...(yield* this.runVariants(bug)));
    }
    return buggyRuns;
  }

  private *runVariants(bug: Bug): Work<BuggyRun[]> {
    const buggyRuns: BuggyRun[] = [];
    for (let variant = 0; variant < bug.variants; variant++) {
      const what = { bugs: [bug.id], reading: bug.variants === 1 ? null : variant };
      const bugVariant = { bug: bug.id, variant };
      if (this.isKnownToPass(bugVariant)) {
        this.triedBugs.add(bug);
        continue;
      }
      const options = { bugs: [bugVariant] };
      const run = yield* this.run(what, this.expected.scenario, options);
      const bytes = run && this.attempt(what, () => run.dump());
      if (bytes !== null) this.triedBugs.add(bug);
      if (run === null || bytes === null || areEqual(bytes, this.expected.dump)) continue;
      if (!this.budget.spendBytes(bytes.length, what)) continue;
      const isRetained = !(yield* this.isLarge()) && this.tryRetain(workOf(run));
      if (isRetained) this.retainedBytes += estimateRunBytes(this.expected.scenario, run);
      else run.release?.();
      buggyRuns.push({ bugs: [bug], variant, encoding: null, bytes, run: isRetained ? run : null });
    }
    return buggyRuns;
  }

  /** Whether a bug is known not to change this dump, so that it needn't be run. */
  private isKnownToPass(variant: BugVariant): boolean {
    const { lab, listed, after } = this.expected.scenario;
    return listed !== null && after === null && isKnownToPass(lab.suites, listed.id, variant);
  }

  /** Reserves capacity to retain a run, or records the skipped pairs and returns false. */
  private tryRetain(work: number): boolean {
    if (this.retainedWork + work <= LIMITS.kept_work) {
      this.retainedWork += work;
      return true;
    }
    if (!this.isBufferFull) this.budget.skip("more-pairs", "beyond-limit");
    this.isBufferFull = true;
    return false;
  }

  private *applyEncodingBugs(
    run: Run,
    bugs: readonly Bug[],
    plain: Uint8Array,
  ): Work<SuspectDump[]> {
    const dumps: SuspectDump[] = [];
    for (const bug of bugsOf(this.expected.scenario.lab.bugs, "encoding")) {
      const both = [...bugs, bug];
      for (let variant = 0; variant < bug.variants; variant++) {
        const encoding = { bug: bug.id, variant };
        if (!this.budget.spendBytes(plain.length, "more-pairs")) return dumps;
        const what = { bugs: both.map(({ id }) => id), reading: null };
        const bytes = this.attempt(what, () => run.dump(encoding));
        if (this.counter.shouldYieldAfter(unitsOfDump(plain.length))) yield;
        if (bytes !== null) this.triedBugs.add(bug);
        if (bytes !== null && !areEqual(bytes, plain))
          dumps.push({ bugs: both, variant, encoding, bytes });
      }
    }
    return dumps;
  }

  private *isLarge(): Work<boolean> {
    const run = yield* this.getCorrectRun();
    const work = run === null ? 0 : workOf(run);
    return this.expected.dump.length > LIMITS.weighed_dump_bytes || work > LIMITS.paired_work;
  }

  /** The correct run at its end; null if it is too large. */
  *getCorrectRun(): Work<Run | null> {
    if (this.correctRun !== null) return this.correctRun;
    const { scenario } = this.expected;
    this.correctRun = yield* this.run("every-bug", scenario, {});
    if (this.correctRun !== null) this.retainedBytes += estimateRunBytes(scenario, this.correctRun);
    return this.correctRun;
  }

  /**
   * Runs a scenario to its end. If the budget doesn't allow that, records `what` as skipped and
   * returns null.
   */
  private *run(what: SearchPart, scenario: Scenario, options: RunOptions): Work<Run | null> {
    if (!this.hasWorkFor(what)) return null;
    const message_limit = Math.min(this.budget.work, LIMITS.messages);
    let run: Run | null = null;
    try {
      run = yield* runScenario(scenario, { ...options, message_limit });
    } catch (error) {
      if (!(error instanceof WorkLimitError)) throw error;
      this.budget.skip(what, message_limit < LIMITS.messages ? "work-spent" : "beyond-limit");
    }
    const spent = run === null ? message_limit : workOf(run);
    this.budget.work -= spent;
    // A long run has its own yield points, but a series of short runs needs this one.
    if (this.counter.shouldYieldAfter(spent)) yield;
    return run;
  }

  private hasWorkFor(what: SearchPart): boolean {
    // Estimate a run's cost from the correct run.
    const needed = this.correctRun === null ? 1 : workOf(this.correctRun);
    if (this.budget.work >= needed) return true;
    this.budget.skip(what, "work-spent");
    return false;
  }

  /** Calls `work`. If it exceeds a limit, records `what` as skipped and returns null. */
  private attempt<T>(what: SearchPart, work: () => T): T | null {
    try {
      return work();
    } catch (error) {
      if (!(error instanceof WorkLimitError)) throw error;
      this.budget.skip(what, "beyond-limit");
      return null;
    }
  }

  private *cacheGroup<T extends { readonly bytes: Uint8Array }>(
    name: string,
    make: () => Work<T[]>,
  ): Work<SuspectGroup<T>> {
    const cached = this.groups.get(name) as SuspectGroup<T> | undefined;
    if (cached !== undefined) return cached;
    const before = this.budget.leftOut.length;
    const suspects = yield* make();
    const group = { suspects, leftOut: this.budget.leftOut.slice(before) };
    this.groups.set(name, group);
    this.retainedBytes += suspects.length * SUSPECT_BYTES;
    // Count each buffer once: steps that change nothing share a dump.
    for (const dump of new Set(suspects.map(({ bytes }) => bytes)))
      this.retainedBytes += estimateBufferBytes(dump);
    return group;
  }
}
