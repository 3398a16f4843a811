import { createHash } from "node:crypto";
import { WorkLimitError } from "../../src/base/errors.ts";
import type { Lab, Run, Scenario } from "../../src/labs/lab.ts";
import type { MutationCoverage, Mutations } from "../../src/labs/mutations/index.ts";
import { type AbortReason, MutantAborted } from "../../src/labs/mutations/run.ts";
import { type BugVariant, bugsOf, variantsOf } from "../../src/labs/parts/bug.ts";
import { letterOf } from "../../src/labs/parts/mutation_table.ts";

/**
 * The effect of a mutation on a scenario: none, a wrong final dump, only wrong digests, a crash, or
 * an endless run.
 */
export type Outcome = "same" | "dump" | "digests" | AbortReason;

export interface MutationResult {
  readonly outcome: Outcome;
  /** Equal for two mutations that give the same dump and digests. */
  readonly signature: string;
}

/**
 * A mutant's fuel and message limit: LIMIT_FACTOR times what the correct run uses, plus
 * LIMIT_MARGIN for small runs.
 */
const LIMIT_FACTOR = 50;
const LIMIT_MARGIN = 200_000;

const SAME: MutationResult = { outcome: "same", signature: "" };

/** Runs mutations and known bugs in one scenario, and compares them with its correct run. */
export class MutationRunner {
  readonly reach: MutationCoverage;
  private readonly scenario: Scenario;
  private readonly mutations: Mutations;
  private readonly states: Uint8Array[] = [];
  private readonly dump: Uint8Array;

  constructor(scenario: Scenario, mutations: Mutations) {
    this.scenario = scenario;
    this.mutations = mutations;
    this.reach = mutations.reach(scenario);
    const run = scenario.start();
    while (run.step_index < run.steps) {
      run.step();
      this.states.push(run.digestInput());
    }
    this.dump = run.dump();
  }

  runMutation(number: number): MutationResult {
    if (!this.reach.mutations.has(number)) return SAME;
    return this.compareRun(() => this.start(number));
  }

  private start(...numbers: readonly number[]): Run {
    const { fuel, messages } = this.reach;
    const options = {
      fuel: LIMIT_FACTOR * fuel + LIMIT_MARGIN,
      message_limit: LIMIT_FACTOR * messages + LIMIT_MARGIN,
    };
    return this.mutations.startAll(this.scenario, numbers, options);
  }

  /** Whether the run changes if all these mutations are applied together. */
  isSeen(numbers: readonly number[]): boolean {
    try {
      const run = this.start(...numbers);
      for (const state of this.states) {
        run.step();
        if (!areEqual(run.digestInput(), state)) return true;
      }
      return !areEqual(run.dump(), this.dump);
    } catch (error) {
      if (error instanceof MutantAborted) return true;
      throw error;
    }
  }

  /**
   * The outcome of a mutation. Faster than {@link runMutation}, because it computes no signature.
   */
  outcomeOf(number: number): Outcome {
    if (!this.reach.mutations.has(number)) return "same";
    let digestsMatch = true;
    try {
      const run = this.start(number);
      for (let step = 0; step < this.scenario.steps; step++) {
        run.step();
        if (digestsMatch)
          digestsMatch = areEqual(run.digestInput(), this.states[step] as Uint8Array);
      }
      if (!areEqual(run.dump(), this.dump)) return "dump";
      return digestsMatch ? "same" : "digests";
    } catch (error) {
      if (error instanceof MutantAborted) return error.ending;
      throw error;
    }
  }

  /** The steps after which a mutation's state is wrong, up to the end of its run or a crash. */
  *wrongSteps(number: number): Generator<number> {
    try {
      const run = this.start(number);
      for (const [step, state] of this.states.entries()) {
        run.step();
        if (!areEqual(run.digestInput(), state)) yield step;
      }
    } catch (error) {
      if (!(error instanceof MutantAborted)) throw error;
    }
  }

  /**
   * Whether a mutation's run ends with a wrong dump. Faster than {@link outcomeOf}, because it
   * encodes no other state.
   */
  hasWrongDump(number: number): boolean {
    if (!this.reach.mutations.has(number)) return false;
    try {
      return !areEqual(this.finalDump(number), this.dump);
    } catch (error) {
      if (error instanceof MutantAborted) return false;
      throw error;
    }
  }

  /**
   * The letter for the final dump in data/<lab>/changes.json. Like a diagnosis, this encodes no
   * intermediate state: if a mutation affects the data that dumps are made from, each dump may
   * depend on earlier ones.
   */
  letterOfDump(number: number): string {
    return letterOf(createHash("sha256").update(this.finalDump(number)).digest("hex"));
  }

  private finalDump(number: number): Uint8Array {
    const run = this.start(number);
    while (run.step_index < run.steps) run.step();
    return run.dump();
  }

  runBug(bug: BugVariant): MutationResult {
    const message_limit = LIMIT_FACTOR * this.reach.messages + LIMIT_MARGIN;
    return this.compareRun(() => this.scenario.start({ bugs: [bug], message_limit }));
  }

  private compareRun(start: () => Run): MutationResult {
    let hash = 0x811c9dc5;
    let digestsMatch = true;
    try {
      const run = start();
      if (run.steps !== this.scenario.steps) throw new Error("another number of steps");
      for (let step = 0; step < this.scenario.steps; step++) {
        run.step();
        const state = run.digestInput();
        if (areEqual(state, this.states[step] as Uint8Array)) continue;
        digestsMatch = false;
        hash = hashBytes(hashNumber(hash, step), state);
      }
      const dump = run.dump();
      const isSame = areEqual(dump, this.dump);
      if (isSame && digestsMatch) return SAME;
      const outcome = isSame ? "digests" : "dump";
      return { outcome, signature: `${hashBytes(hash, dump).toString(36)}.${dump.length}` };
    } catch (error) {
      if (error instanceof MutantAborted) return { outcome: error.ending, signature: error.ending };
      // A run with a known bug may exceed the limits.
      if (error instanceof WorkLimitError) return { outcome: "endless", signature: "endless" };
      throw error;
    }
  }
}

/**
 * A hash similar to FNV-1a that takes four bytes at a time. A classification spends most of its
 * time here.
 */
function hashBytes(hash: number, bytes: Uint8Array): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const words = bytes.length - (bytes.length % 4);
  let result = Math.imul(hash ^ bytes.length, 0x01000193);
  for (let i = 0; i < words; i += 4) {
    result = Math.imul(result ^ view.getInt32(i, true), 0x01000193);
    result ^= result >>> 15;
  }
  for (let i = words; i < bytes.length; i++) {
    result = Math.imul(result ^ (bytes[i] as number), 0x01000193);
  }
  return result >>> 0;
}

/** Uses Node's native comparison, which is much faster than a loop. */
function areEqual(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && Buffer.compare(a, b) === 0;
}

function hashNumber(hash: number, number: number): number {
  return Math.imul(hash ^ number, 0x01000193) >>> 0;
}

export function protocolVariants({ bugs }: Lab): BugVariant[] {
  return bugsOf(bugs, "protocol").flatMap(variantsOf);
}
