import { WorkLimitError } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import type { BrokenInvariant, DigestPart, Run, RunOptions, Scenario, ScopeValue } from "../lab.ts";
import type { WrongEncoding } from "../parts/bug.ts";
import type { Observer, SendObserver } from "../parts/events.ts";
import type { LogEntry } from "../parts/log_entry.ts";
import type { InstrumentedLab } from "./generated/index.js";
import { OutOfFuel } from "./switch.ts";

/**
 * The default fuel (work budget): about a second of CPU. Correct published scenarios need at most
 * 35,000.
 */
export const MAX_FUEL = 1 << 24;

/** Instrumented code runs up to this many times slower. */
export const INSTRUMENTED_SLOWDOWN = 4;

/** Why a mutant stopped early: it used up its fuel, or it crashed. */
export type AbortReason = "endless" | "crash";

export class MutantAborted extends Error {
  readonly ending: AbortReason;

  constructor(cause: unknown) {
    super(cause instanceof Error ? cause.message : String(cause), { cause });
    this.name = "MutantAborted";
    const isSpent = cause instanceof OutOfFuel || cause instanceof WorkLimitError;
    this.ending = isSpent ? "endless" : "crash";
  }
}

/** Whether an error means that a run with a mutation or bug has crashed or would never end. */
export function isRunAborted(error: unknown): error is MutantAborted | WorkLimitError {
  return error instanceof MutantAborted || error instanceof WorkLimitError;
}

/** A mutated run. Runs share one simulation, so each call first selects this run's mutations. */
export class MutantRun implements Run {
  /** The fuel left for the remaining steps. */
  fuel: number;
  private readonly simulation: InstrumentedLab;
  private readonly numbers: readonly number[];
  private readonly totalFuel: number;
  private readonly run: Run;

  constructor(
    simulation: InstrumentedLab,
    scenario: Scenario,
    numbers: readonly number[],
    { fuel = MAX_FUEL, ...options }: RunOptions & { readonly fuel?: number },
  ) {
    this.simulation = simulation;
    this.numbers = numbers;
    this.totalFuel = fuel;
    this.fuel = fuel;
    this.run = this.withFuel(fuel, () =>
      simulation.start(simulation.resolve(scenario.values), options),
    );
    this.fuel = simulation.$.f;
  }

  get steps(): number {
    return this.run.steps;
  }

  get step_index(): number {
    return this.run.step_index;
  }

  /** The number of messages sent, or 0 if the mutation makes the counter throw. */
  get messages(): number {
    try {
      return this.run.messages;
    } catch {
      return 0;
    }
  }

  observe(observer: Observer): void {
    this.run.observe(observer);
  }

  observeSends(observer: SendObserver | null): void {
    this.run.observeSends?.(observer);
  }

  step(): void {
    const { $ } = this.simulation;
    const { run } = this;
    const before = run.step_index;
    $.f = this.fuel;
    $.select(this.numbers);
    try {
      run.step();
      // Abort if the step counter didn't advance by one, or the run might never end.
      if (run.step_index !== before + 1) throw new OutOfFuel();
    } catch (error) {
      throw new MutantAborted(error);
    } finally {
      this.fuel = $.f;
    }
  }

  dump(encoding?: WrongEncoding): Uint8Array {
    return this.withFuel(this.totalFuel, () => this.run.dump(encoding));
  }

  digestInput(encoding?: WrongEncoding): Uint8Array {
    return this.withFuel(this.totalFuel, () => this.run.digestInput(encoding));
  }

  digestParts(encoding?: WrongEncoding): readonly DigestPart[] {
    return this.withFuel(this.totalFuel, () => this.run.digestParts(encoding));
  }

  scope(): readonly (readonly ScopeValue[])[] {
    return this.withFuel(this.totalFuel, () => this.run.scope());
  }

  hidden(): readonly (readonly ScopeValue[])[] {
    return this.withFuel(this.totalFuel, () => this.run.hidden?.() ?? []);
  }

  *log(node: number, last: string | null): Iterable<LogEntry> {
    const entries = this.withFuel(this.totalFuel, () => this.run.log?.(node, last) ?? []);
    const iterator = entries[Symbol.iterator]();
    // Cap the iteration, because a mutant's log may be endless.
    for (let count = 0; count < LIMITS.messages; count++) {
      const { done, value } = this.withFuel(this.totalFuel, () => iterator.next());
      if (done) return;
      yield value;
    }
    throw new MutantAborted(new OutOfFuel());
  }

  /** Skips the invariants, because their checker has no fuel limit and assumes a valid history. */
  violations(): readonly BrokenInvariant[] {
    return [];
  }

  private withFuel<T>(fuel: number, work: () => T): T {
    const { $ } = this.simulation;
    $.f = fuel;
    $.select(this.numbers);
    try {
      return work();
    } catch (error) {
      throw new MutantAborted(error);
    }
  }
}
