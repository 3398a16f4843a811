import { WorkLimitError } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { byteChangesOf } from "../../dumps/layout/byte_changes.ts";
import type { ByteChange, Layout } from "../../dumps/layout/layout.ts";
import type {
  BrokenInvariant,
  DigestPart,
  Lab,
  Run,
  RunOptions,
  Scenario,
  ScopeValue,
} from "../../labs/lab.ts";
import { type MutationCoverage, type Mutations, mutationsOf } from "../../labs/mutations/index.ts";
import {
  findLayoutBugs,
  type LayoutBugs,
  layoutChangesOf,
} from "../../labs/mutations/layout_mutations.ts";
import { isRunAborted } from "../../labs/mutations/run.ts";
import type { Bug, BugVariant, WrongEncoding } from "../../labs/parts/bug.ts";
import type { Observer, SendObserver } from "../../labs/parts/events.ts";
import type { ParameterChange } from "../../labs/parts/parameter_changes.ts";
import type { TransportBug } from "../transport/transports.ts";

/**
 * A change injected into a run. `rules` and `encoding` are known bugs, and `carrying` is a
 * transport bug.
 */
export type InjectedChange =
  | { readonly of: "rules"; readonly bugVariant: BugVariant }
  | { readonly of: "simulation"; readonly number: number }
  | { readonly of: "encoding"; readonly bugVariant: BugVariant }
  | { readonly of: "layout"; readonly change: ByteChange }
  | { readonly of: "parameters"; readonly change: ParameterChange }
  | { readonly of: "misreading"; readonly id: string }
  | { readonly of: "carrying"; readonly transportBug: TransportBug };

/**
 * Limits on the messages and loop iterations (fuel) of a changed run: `factor` times the correct
 * run's count, plus `extra` for small runs. The option `budgetFactor` multiplies them.
 */
const MESSAGE_LIMIT = { factor: 4, extra: 2_000 };
const FUEL_LIMIT = { factor: 8, extra: 20_000 };
/** Multiplies the limits for the few runs whose changes have already explained some evidence. */
export const HIGH_BUDGET_FACTOR = 10;

/** No hypothesis is tried unless the budget allows this many runs. */
export const MIN_RUNS = 20;

export interface MutationRunOptions extends RunOptions {
  /**
   * Multiplies the fuel limit; {@link HIGH_BUDGET_FACTOR} by default. If it is infinite, only the
   * usual limits of a run apply.
   */
  readonly budgetFactor?: number;
  /** Overrides the limit on loop iterations. */
  readonly fuel?: number;
  /** Whether to start the run without checking that the correct run executes the changed code. */
  readonly assumesReach?: boolean;
}

/** The limits of a changed run, scaled from the `work` of the correct run. */
export function scaledLimits(work: number, budgetFactor: number): MutationRunOptions {
  const messages = budgetFactor * (MESSAGE_LIMIT.factor * work + MESSAGE_LIMIT.extra);
  return { budgetFactor, message_limit: Math.min(LIMITS.messages, messages) };
}

/**
 * Limits for starting a mutation without first measuring the correct run. Measuring takes several
 * times as long as running. The fuel is the least that a measurement could give.
 */
export function unmeasuredLimits(work: number): MutationRunOptions {
  const fuel = HIGH_BUDGET_FACTOR * FUEL_LIMIT.extra;
  return { ...scaledLimits(work, HIGH_BUDGET_FACTOR), fuel, assumesReach: true };
}

const layoutBugsByLab = new WeakMap<Lab, LayoutBugs>();
/**
 * The mutation sites that each scenario's correct run executes, and its fuel; null if the run is
 * too large.
 */
const reaches = new WeakMap<Scenario, MutationCoverage | null>();

/**
 * Simulates a lab with known bugs or mutations applied. An instance keeps every layout that it has
 * combined, which can take megabytes, so each search creates its own.
 */
export class MutationRuns {
  readonly lab: Lab;
  readonly mutations: Mutations | null;
  /**
   * The layout mutations that are equivalent to known encoding bugs, by bug id. Computed when
   * encodings are first combined.
   */
  private changesByBug: ReadonlyMap<string, ByteChange> | null = null;
  private readonly layouts = new Map<string, WrongEncoding | null>();
  private readonly changesByLayout = new Map<Layout<never>, readonly ByteChange[]>();

  private constructor(lab: Lab, mutations: Mutations | null) {
    this.lab = lab;
    this.mutations = mutations;
  }

  static async of(lab: Lab): Promise<MutationRuns> {
    return new MutationRuns(lab, await mutationsOf(lab));
  }

  /** Whether the changes alter different things and have compatible layouts. */
  canCombine(parts: readonly InjectedChange[]): boolean {
    const numbers = mutationNumbers(parts);
    if (numbers.length > 1 && this.mutations?.areCompatible(numbers) === false) return false;
    const names = parts.flatMap(conflictKeys);
    if (new Set(names).size < names.length) return false;
    return !parts.some(isEncodingChange) || this.encodingOf(parts) !== null;
  }

  /** Starts a run with all the changes. The run throws a MutantAborted if it can't continue. */
  start(
    parts: readonly InjectedChange[],
    scenario: Scenario,
    options: MutationRunOptions = {},
  ): Run {
    const { budgetFactor = HIGH_BUDGET_FACTOR, fuel, assumesReach: _, ...others } = options;
    const effective = this.scenarioOf(parts, scenario);
    const numbers = mutationNumbers(parts);
    const changed = { ...others, ...changedRules(parts) };
    const isLimited = fuel === undefined && Number.isFinite(budgetFactor);
    const run =
      numbers.length > 0 && this.mutations !== null
        ? this.mutations.startAll(effective, numbers, {
            ...changed,
            ...(isLimited && { fuel: this.fuelOf(scenario, budgetFactor) }),
            ...(fuel !== undefined && { fuel }),
          })
        : effective.start(changed);
    const encoding = this.encodingOf(parts);
    const written = encoding === null ? run : new ReencodedRun(run, encoding);
    const transportBug = parts.find((part) => part.of === "carrying")?.transportBug;
    return transportBug === undefined ? written : new CorruptedRun(written, transportBug);
  }

  /** Whether a change can have an effect in a scenario. */
  isReached(part: InjectedChange, scenario: Scenario): boolean {
    if (part.of === "parameters") return part.change.of(scenario) !== null;
    return part.of !== "simulation" || this.reachOf(scenario)?.mutations.has(part.number) !== false;
  }

  /**
   * Caches which mutation sites a scenario executes. Works in time slices, so that the first
   * mutated run doesn't block.
   */
  async prepare(scenario: Scenario, runContext: RunContext | undefined): Promise<void> {
    if (this.mutations === null || reaches.has(scenario)) return;
    reaches.set(scenario, await runInSlices(this.mutations.reachInSlices(scenario), runContext));
  }

  /**
   * The mutations whose code a run with these changes executes before step `until`. No other
   * mutation can have an effect by then. Null if the lab has no mutations.
   */
  reachedMutations(
    parts: readonly InjectedChange[],
    scenario: Scenario,
    until: number,
  ): ReadonlySet<number> | null {
    if (this.mutations === null) return null;
    const effective = this.scenarioOf(parts, scenario);
    const range = { from: 0, until: Math.min(until, effective.steps), includesStart: true };
    const fuel = this.fuelOf(scenario, HIGH_BUDGET_FACTOR);
    const changed = { ...changedRules(parts), fuel };
    return this.mutations.coveredInSteps(effective, mutationNumbers(parts), range, changed);
  }

  private scenarioOf(parts: readonly InjectedChange[], scenario: Scenario): Scenario {
    let effective = scenario;
    for (const part of parts) {
      if (part.of === "parameters") effective = part.change.of(effective) ?? effective;
    }
    return effective;
  }

  private fuelOf(scenario: Scenario, budgetFactor: number): number {
    return (
      budgetFactor * (FUEL_LIMIT.factor * (this.reachOf(scenario)?.fuel ?? 0) + FUEL_LIMIT.extra)
    );
  }

  private reachOf(scenario: Scenario): MutationCoverage | null {
    const cached = reaches.get(scenario);
    if (cached !== undefined) return cached;
    const reach = this.computeReach(scenario);
    reaches.set(scenario, reach);
    return reach;
  }

  private computeReach(scenario: Scenario): MutationCoverage | null {
    try {
      return this.mutations?.reach(scenario) ?? null;
    } catch (error) {
      if (!(error instanceof WorkLimitError)) throw error;
      return null;
    }
  }

  /**
   * The known encoding bug that is equivalent to a layout mutation, or null. If the build stored no
   * table, the first call simulates.
   */
  bugOf(change: ByteChange): Bug | null {
    const { lab, mutations } = this;
    const layoutBugs = layoutBugsByLab.get(lab) ?? mutations?.layoutBugs ?? findLayoutBugs(lab);
    layoutBugsByLab.set(lab, layoutBugs);
    return lab.bugs.find((bug) => bug.id === layoutBugs[change.id]) ?? null;
  }

  /** Combines the encoding changes in `parts`. Returns null if there are none or they conflict. */
  encodingOf(parts: readonly InjectedChange[]): WrongEncoding | null {
    const encodingChanges = parts.filter(isEncodingChange);
    const [only, second] = encodingChanges;
    if (only === undefined) return null;
    if (second === undefined) return ownEncoding(only);
    const key = encodingChanges.map(nameOfPart).join(" ");
    const cached = this.layouts.get(key);
    if (cached !== undefined) return cached;
    const made = this.makeEncoding(encodingChanges);
    this.layouts.set(key, made);
    return made;
  }

  private makeEncoding(parts: readonly InjectedChange[]): WrongEncoding | null {
    this.changesByBug ??= this.mapBugsToChanges();
    const { changesByBug, lab } = this;
    // Start with a change that supplies a whole layout, and apply the layout mutations on top.
    const rankOf = (part: InjectedChange): number => {
      if (part.of === "encoding") return changesByBug.has(part.bugVariant.bug) ? 1 : 0;
      return part.of === "layout" && lab.layout_changes?.includes(part.change) ? 0 : 2;
    };
    const [first, ...others] = parts.toSorted((a, b) => rankOf(a) - rankOf(b));
    let encoding: WrongEncoding | null = ownEncoding(first as InjectedChange);
    for (const part of others)
      encoding = encoding && this.applyToLayout(this.layoutOf(encoding), part);
    return encoding;
  }

  private mapBugsToChanges(): Map<string, ByteChange> {
    return new Map(
      layoutChangesOf(this.lab).flatMap((change) => {
        const bug = this.bugOf(change);
        return bug === null ? [] : [[bug.id, change] as const];
      }),
    );
  }

  private layoutOf(encoding: WrongEncoding): Layout<never> {
    return "layout" in encoding ? encoding.layout : this.lab.encodedLayout(encoding);
  }

  private applyToLayout(layout: Layout<never>, part: InjectedChange): ByteChange | null {
    const change =
      part.of === "layout"
        ? part.change
        : part.of === "encoding"
          ? this.changesByBug?.get(part.bugVariant.bug)
          : undefined;
    if (change === undefined) return null;
    const changes = this.changesByLayout.get(layout) ?? byteChangesOf(layout);
    this.changesByLayout.set(layout, changes);
    return changes.find(({ id }) => id === change.id) ?? null;
  }
}

function mutationNumbers(parts: readonly InjectedChange[]): number[] {
  return parts.flatMap((part) => (part.of === "simulation" ? [part.number] : []));
}

/** The run options for known bugs and for the misreading, of which there is at most one. */
function changedRules(parts: readonly InjectedChange[]): Pick<RunOptions, "bugs" | "misreading"> {
  const bugs = parts.flatMap((part) => (part.of === "rules" ? [part.bugVariant] : []));
  const misread = parts.find((part) => part.of === "misreading");
  return {
    ...(bugs.length > 0 && { bugs }),
    ...(misread !== undefined && { misreading: misread.id }),
  };
}

/** Whether a change only affects how a state is encoded. */
export function isEncodingChange(part: InjectedChange): boolean {
  return part.of === "encoding" || part.of === "layout";
}

function ownEncoding(part: InjectedChange): WrongEncoding | null {
  if (part.of === "layout") return part.change;
  return part.of === "encoding" ? part.bugVariant : null;
}

/** Lists what a change alters. Changes that share a key can't be combined. */
function conflictKeys(part: InjectedChange): string[] {
  switch (part.of) {
    case "rules":
    case "encoding":
      return [`${part.of} ${part.bugVariant.bug}`];
    case "parameters":
      return [`parameters ${part.change.parameter}`];
    case "misreading":
    case "carrying":
      return [part.of];
    default:
      return [nameOfPart(part)];
  }
}

function nameOfPart(part: InjectedChange): string {
  switch (part.of) {
    case "rules":
    case "encoding":
      return `${part.bugVariant.bug}/${part.bugVariant.variant}`;
    case "simulation":
      return `mutant ${part.number}`;
    case "misreading":
      return `misreading ${part.id}`;
    case "carrying":
      return `carrying ${part.transportBug.id}`;
    default:
      return `${part.of} ${part.change.id}`;
  }
}

/** A run whose states are written in another encoding. */
class ReencodedRun implements Run {
  protected readonly run: Run;
  private readonly encoding: WrongEncoding | undefined;

  constructor(run: Run, encoding?: WrongEncoding) {
    this.run = run;
    this.encoding = encoding;
  }

  get steps(): number {
    return this.run.steps;
  }

  get step_index(): number {
    return this.run.step_index;
  }

  get messages(): number {
    return this.run.messages;
  }

  observe(observer: Observer | null): void {
    this.run.observe(observer);
  }

  observeSends(observer: SendObserver | null): void {
    this.run.observeSends?.(observer);
  }

  step(): void {
    this.run.step();
  }

  dump(): Uint8Array {
    return this.run.dump(this.encoding);
  }

  digestInput(): Uint8Array {
    return this.run.digestInput(this.encoding);
  }

  digestParts(): readonly DigestPart[] {
    return this.run.digestParts(this.encoding);
  }

  scope(): readonly (readonly ScopeValue[])[] {
    return this.run.scope();
  }

  violations(): readonly BrokenInvariant[] {
    return this.run.violations();
  }

  release(): void {
    this.run.release?.();
  }
}

/** A run with a transport bug, which corrupts the final dump and perhaps every digest's input. */
class CorruptedRun extends ReencodedRun {
  private readonly transportBug: TransportBug;
  private readonly corrupted = new WeakMap<Uint8Array, Uint8Array>();

  constructor(run: Run, transportBug: TransportBug) {
    super(run);
    this.transportBug = transportBug;
  }

  override dump(): Uint8Array {
    return this.corrupt(this.run.dump());
  }

  override digestInput(): Uint8Array {
    const state = this.run.digestInput();
    return this.transportBug.affectsDigests ? this.corrupt(state) : state;
  }

  /** Corrupts bytes. Returns the same array for the same input, so that it is hashed only once. */
  private corrupt(bytes: Uint8Array): Uint8Array {
    const made = this.corrupted.get(bytes) ?? this.transportBug.corrupt(bytes);
    this.corrupted.set(bytes, made);
    return made;
  }
}

/** Calls `work`, and returns null if the mutated run crashes or exceeds a limit. */
export function tryMutationRun<T>(work: () => T): T | null {
  try {
    return work();
  } catch (error) {
    if (isRunAborted(error)) return null;
    throw error;
  }
}
