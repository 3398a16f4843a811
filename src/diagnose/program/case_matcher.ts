import { mixHash } from "../../base/bytes.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { unitsOfDump } from "../../base/work.ts";
import type { StateKind } from "../../labs/digests/search.ts";
import { hashDigestsOf, stateSha256 } from "../../labs/digests/state_hashes.ts";
import { advance, workOf } from "../../labs/expected.ts";
import type { Run, Scenario } from "../../labs/lab.ts";
import { isRunAborted } from "../../labs/mutations/run.ts";
import {
  HIGH_BUDGET_FACTOR,
  type InjectedChange,
  isEncodingChange,
  type MutationRuns,
  scaledLimits,
} from "../hypotheses/mutation_runs.ts";
import { type CaseEvidence, hasWrongHash } from "./evidence.ts";

/** A state hash that the program printed. */
interface Checkpoint {
  readonly step: number;
  readonly of: StateKind;
  readonly sha256: string;
  /**
   * Whether this is the program's final state. If so, it is compared with the end of the simulated
   * run, however long that is.
   */
  readonly isEnd?: boolean;
}

/** How many of the program's states in one scenario a set of changes reproduces. */
export interface Agreement {
  /** The number of matching states before the first mismatch. */
  readonly agreeing: number;
  /** The number of observed states. The hash of all digests counts as one more. */
  readonly total: number;
  /** The step of the first mismatch; null if all states match. */
  readonly step: number | null;
}

/**
 * An agreement plus fingerprints of the run's states, which let later runs be compared with it
 * without SHA-256.
 */
export interface AgreementProfile extends Agreement {
  /** The {@link fingerprint} of the run's state at each checkpoint. */
  readonly fingerprints: readonly number[];
}

/** The remaining work, in messages and steps. Encoded and hashed bytes are converted to those. */
export interface WorkBudget {
  left: number;
}

/**
 * Only a tenth of each state's cost is charged: most states repeat an earlier run's, and aren't
 * written or hashed again.
 */
const STATE_COST_DIVISOR = 10;
/** The fixed cost of starting a run. */
const UNITS_PER_RUN = 50;

/** Tests sets of changes against the program's hashes in one scenario. */
export class CaseMatcher {
  readonly scenario: Scenario;
  readonly isWrong: boolean;
  /** The work of the correct run. */
  readonly work: number;
  private readonly checkpoints: readonly Checkpoint[];
  private readonly digestsHash: string | null;
  private readonly runs: MutationRuns;
  private readonly budget: WorkBudget;
  private readonly runContext: RunContext | undefined;

  constructor(
    caseEvidence: CaseEvidence,
    work: number,
    context: {
      readonly runs: MutationRuns;
      readonly budget: WorkBudget;
      readonly runContext: RunContext | undefined;
    },
  ) {
    const { scenario, states, final, digestsHash } = caseEvidence;
    this.scenario = scenario;
    this.isWrong = hasWrongHash(caseEvidence);
    this.work = work;
    const { after, steps } = scenario;
    const end = { step: after ?? steps - 1, of: "dump" as const, isEnd: after === null };
    const finalCheckpoints = final === null ? [] : [{ ...final, ...end }];
    this.checkpoints = [...states, ...finalCheckpoints].toSorted((a, b) => a.step - b.step);
    this.digestsHash = digestsHash?.sha256 ?? null;
    this.runs = context.runs;
    this.budget = context.budget;
    this.runContext = context.runContext;
  }

  /** Whether more than one state was observed, so that the first difference can be located. */
  get hasIntermediateStates(): boolean {
    return this.checkpoints.length > 1;
  }

  /**
   * Starts a run with high limits, because a wrong program may send many more messages. Runs that
   * differ are abandoned long before the limit.
   */
  private start(parts: readonly InjectedChange[]): Run {
    return this.runs.start(parts, this.scenario, scaledLimits(this.work, HIGH_BUDGET_FACTOR));
  }

  /** Compares a run with these changes up to the first state that differs. */
  async profile(parts: readonly InjectedChange[]): Promise<AgreementProfile> {
    const fingerprints: number[] = [];
    const { agreeing, total, step } = await this.compareRun(parts, null, fingerprints);
    return { agreeing, total, step, fingerprints };
  }

  /** Whether a run with these changes matches more states than `base`. */
  async improvesOn(parts: readonly InjectedChange[], base: AgreementProfile): Promise<boolean> {
    return (await this.compareRun(parts, base, null)).agreeing > base.agreeing;
  }

  /** Whether a run with these changes reproduces all observations. */
  async reproduces(parts: readonly InjectedChange[]): Promise<boolean> {
    return (await this.compareRun(parts, null, null)).step === null;
  }

  /**
   * Returns the `encodings` that, together with `parts`, reproduce the first state that `base` gets
   * wrong. Returns none if `parts` alone give the same state as `base`, because they then
   * contribute nothing.
   */
  async matchingEncodings(
    parts: readonly InjectedChange[],
    encodings: readonly InjectedChange[],
    base: AgreementProfile,
  ): Promise<InjectedChange[]> {
    const checkpoint = this.checkpoints[base.agreeing];
    if (checkpoint === undefined) return [];
    const matching: InjectedChange[] = [];
    let [run, units]: [Run | null, number] = [null, 0];
    try {
      const behaviourChanges = parts.filter((part) => !isEncodingChange(part));
      run = this.start(behaviourChanges);
      if (!(await this.advanceTo(run, checkpoint))) return [];
      const encode = (encodingChange: InjectedChange | null): Uint8Array => {
        const encoding =
          this.runs.encodingOf(encodingChange === null ? parts : [...parts, encodingChange]) ??
          undefined;
        const state = run as Run;
        return checkpoint.of === "dump" ? state.dump(encoding) : state.digestInput(encoding);
      };
      if (fingerprint(encode(null)) === base.fingerprints[base.agreeing]) return [];
      for (const encodingChange of encodings) {
        if (!this.runs.canCombine([...parts, encodingChange])) continue;
        const state = encode(encodingChange);
        units += await this.stateCost(state);
        if ((await sha256Hex(state)) === checkpoint.sha256) matching.push(encodingChange);
      }
    } catch (error) {
      if (!isRunAborted(error)) throw error;
    } finally {
      await this.end(run, units);
    }
    return matching;
  }

  private async compareRun(
    parts: readonly InjectedChange[],
    base: AgreementProfile | null,
    fingerprints: number[] | null,
  ): Promise<Agreement> {
    const total = this.checkpoints.length + (this.digestsHash === null ? 0 : 1);
    let agreeing = 0;
    let run: Run | null = null;
    let units = 0;
    const divergedAt = (step: number): Agreement => ({ agreeing, total, step });
    try {
      run = this.start(parts);
      for (const checkpoint of this.checkpoints) {
        const { step, of, sha256 } = checkpoint;
        if (!(await this.advanceTo(run, checkpoint))) return divergedAt(step);
        const state = of === "dump" ? run.dump() : run.digestInput();
        units += await this.stateCost(state);
        const known = base?.fingerprints[agreeing];
        if (known !== undefined || fingerprints !== null) {
          const stateFingerprint = fingerprint(state);
          fingerprints?.push(stateFingerprint);
          if (known !== undefined && agreeing < (base as AgreementProfile).agreeing) {
            if (stateFingerprint !== known) return divergedAt(step);
            agreeing++;
            continue;
          }
          // Skip hashing if this run repeats the wrong state of `base`.
          if (known !== undefined && stateFingerprint === known) return divergedAt(step);
        }
        if ((await stateSha256(state)) !== sha256) return divergedAt(step);
        agreeing++;
      }
      if (this.digestsHash !== null) {
        run.release?.();
        units += this.work;
        if ((await hashDigestsOf(this.start(parts), this.runContext)) !== this.digestsHash)
          return divergedAt(this.scenario.steps - 1);
        agreeing++;
      }
      return { agreeing, total, step: null };
    } catch (error) {
      // The simulated run crashed or hung, but the program did neither.
      if (isRunAborted(error)) {
        return divergedAt(run?.step_index ?? 0);
      }
      throw error;
    } finally {
      await this.end(run, units);
    }
  }

  /**
   * Releases a run and charges the budget for it. `units` is the cost of encoding and hashing its
   * states.
   */
  private async end(run: Run | null, units: number): Promise<void> {
    const work = run === null ? 0 : workOf(run);
    const spent = work + Math.ceil(units / STATE_COST_DIVISOR);
    this.budget.left -= spent + UNITS_PER_RUN;
    run?.release?.();
    if (this.runContext?.counter.shouldYieldAfter(work + UNITS_PER_RUN))
      await this.runContext.pause();
  }

  /** Returns the cost of encoding and hashing a state, and pauses if a pause is due. */
  private async stateCost(state: Uint8Array): Promise<number> {
    const units = unitsOfDump(state.length);
    if (this.runContext?.counter.shouldYieldAfter(Math.ceil(units / STATE_COST_DIVISOR)))
      await this.runContext.pause();
    return units;
  }

  /** Runs up to a checkpoint. Returns false if the changes make the run end before it. */
  private async advanceTo(run: Run, { step, isEnd }: Checkpoint): Promise<boolean> {
    if (!isEnd && step >= run.steps) return false;
    const until = isEnd ? run.steps : step + 1;
    if (until - run.step_index === 1) run.step();
    else if (until > run.step_index) await runInSlices(advance(run, until), this.runContext);
    return true;
  }
}

const fingerprints = new WeakMap<Uint8Array, number>();

/** A fast 32-bit hash. It may collide, so results are confirmed with SHA-256. */
function fingerprint(state: Uint8Array): number {
  const known = fingerprints.get(state);
  if (known !== undefined) return known;
  const hash = mixHash(0x811c9dc5 ^ state.length, state);
  fingerprints.set(state, hash);
  return hash;
}
