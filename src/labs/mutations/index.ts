import { BitSet } from "../../base/bit_set.ts";
import { finished, type Work, YieldCounter } from "../../base/work.ts";
import type { Lab, RunOptions, Scenario } from "../lab.ts";
import type { BugVariant } from "../parts/bug.ts";
import type { BrokenRule } from "../parts/places.ts";
import type { ClassColumns, GeneratedLab, InstrumentedLab, TextColumn } from "./generated/index.js";
import type { LayoutBugs } from "./layout_mutations.ts";
import { joinSentence, readColumns, sumsOf } from "./mutation_columns.ts";
import { INSTRUMENTED_SLOWDOWN, MAX_FUEL, MutantAborted, MutantRun } from "./run.ts";

/** One small change to a lab's simulation, described in words. */
export interface Mutation {
  /** Counts from 1, and is only valid within one build. */
  readonly number: number;
  /** Derived from the mutated code: `node.Node.resetTimer:constant-plus-one:1x2y3z4`. */
  readonly id: string;
  /** The source file, relative to src/, and the line. */
  readonly file: string;
  readonly line: number;
  /** The mutated function, message or constant, by its name in the specification if it has one. */
  readonly where: string;
  /** The specification section, such as `zab.md, "Node state"`; null if unknown. */
  readonly section: string | null;
  /** One sentence that says exactly what is different. */
  readonly sentence: string;
  readonly rule: BrokenRule;
}

/** The mutations that can affect a correct run, and the cost of that run. */
export interface MutationCoverage {
  /** The mutations whose code the run executes. The others can't change the run. */
  readonly mutations: BitSet;
  /** The run's work in units of {@link MutantOptions.fuel}. */
  readonly fuel: number;
  readonly messages: number;
}

export interface MutantOptions extends RunOptions {
  /** The work budget, in loop iterations. Allocating eight array words also counts as one. */
  readonly fuel?: number;
}

/** Mutations that give the same dumps in all suite scenarios, so only one needs to be run. */
export interface MutationClass {
  /** The number of the mutation that represents the class. */
  readonly number: number;
  /** All mutations in the class, starting with `number`. */
  readonly members: readonly number[];
  /** Returns the class's letter in `MutationData.outcomes` for a scenario; null if unknown. */
  readonly outcomeIn: (scenario: string) => string | null;
  /** Known bugs with the same outcomes. Reports name the class after them. */
  readonly bugs: readonly BugVariant[];
}

/** Cache values, not promises: a promise from a request that the runtime killed never settles. */
const loaded = new Map<string, Mutations | null>();

/** Loads a lab's mutations on first use. Returns null if it declares no sources to mutate. */
export async function mutationsOf(lab: Lab): Promise<Mutations | null> {
  if (!loaded.has(lab.id)) {
    const mutations = await load(lab);
    // If another caller finished loading first, keep that caller's instance.
    if (!loaded.has(lab.id)) loaded.set(lab.id, mutations);
  }
  return loaded.get(lab.id) ?? null;
}

async function load(lab: Lab): Promise<Mutations | null> {
  const { GENERATED } = await import("./generated/index.js");
  const generated = GENERATED[lab.id];
  return generated === undefined ? null : new Mutations(generated, await generated.simulation());
}

/** Describes the mutations of one lab, and starts runs with some of them switched on. */
export class Mutations {
  /** Mutations are numbered 1 .. count. */
  readonly count: number;
  readonly layoutBugs: LayoutBugs | null;
  private readonly generated: GeneratedLab;
  private readonly simulation: InstrumentedLab;
  private readonly ids: readonly string[];
  private texts: readonly Mutation[] | null = null;
  private classified: readonly MutationClass[] | null = null;

  constructor(generated: GeneratedLab, simulation: InstrumentedLab) {
    this.generated = generated;
    this.simulation = simulation;
    const { name, mutator, hash } = readColumns(simulation.ids);
    this.ids = ["", ...name.map((scopeName, i) => `${scopeName}:${mutator[i]}:${hash[i]}`)];
    this.count = name.length;
    this.layoutBugs = generated.layoutBugs;
  }

  idOf(number: number): string {
    return this.ids[number] as string;
  }

  /** Ranks how likely a program is to have this mistake; 0 is the likeliest. */
  rankOf(number: number): number {
    return this.simulation.ranks[number] as number;
  }

  /** Whether a mutation changes only Assay-specific code: 32-bit halves or memory offsets. */
  isImplementationDetail(number: number, what: "halves" | "memory"): boolean {
    return this.simulation.own[what].includes(number);
  }

  numberOf(id: string): number | null {
    const number = this.ids.indexOf(id);
    return number > 0 ? number : null;
  }

  /** Loads the descriptions of all mutations. Mutation n is at index n - 1. */
  async describe(): Promise<readonly Mutation[]> {
    if (this.texts !== null) return this.texts;
    const columns = readColumns((await this.generated.texts()).texts);
    this.texts ??= this.ids
      .slice(1)
      .map((id, i) => readMutation(i + 1, id, (name) => columns[name][i] ?? ""));
    return this.texts;
  }

  /** Lists the classes worth trying, omitting mutations known to change no dump, crash or hang. */
  async classes(): Promise<readonly MutationClass[]> {
    if (this.classified !== null) return this.classified;
    const { classes } = await this.generated.classes();
    this.classified ??= classesOf(classes);
    return this.classified;
  }

  /** Runs the scenario without mutations, and records which mutations' code it executes. */
  reach(scenario: Scenario): MutationCoverage {
    return finished(this.reachInSlices(scenario));
  }

  /** Like {@link reach}, but yields regularly so that other runs can be interleaved. */
  *reachInSlices(scenario: Scenario): Work<MutationCoverage> {
    const { $ } = this.simulation;
    $.forget();
    $.watch(true);
    try {
      const run = this.startAll(scenario, []);
      const steps = scenario.after === null ? run.steps : scenario.after + 1;
      const counter = new YieldCounter();
      let spent = 0;
      while (run.step_index < steps) {
        run.step();
        const before = spent;
        spent = run.messages + run.step_index;
        if (!counter.shouldYieldAfter(INSTRUMENTED_SLOWDOWN * (spent - before))) continue;
        const savedCoverage = $.c.slice();
        $.watch(false);
        yield;
        $.watch(true);
        $.c.set(savedCoverage);
      }
      const { fuel } = run;
      run.digestInput();
      run.dump();
      const mutations = new BitSet(this.count, this.coveredMutations());
      return { mutations, fuel: MAX_FUEL - fuel, messages: run.messages };
    } finally {
      $.watch(false);
    }
  }

  /**
   * Finds the mutations whose code runs in steps `from` .. `until` - 1, or while dumping the state
   * afterwards, with the mutations in `numbers` switched on. `includesStart` adds the code that
   * runs before step `from`.
   */
  coveredInSteps(
    scenario: Scenario,
    numbers: readonly number[],
    {
      from,
      until,
      includesStart,
    }: { readonly from: number; readonly until: number; readonly includesStart: boolean },
    options: MutantOptions = {},
  ): ReadonlySet<number> {
    const { $ } = this.simulation;
    $.forget();
    $.watch(true);
    try {
      const run = this.startAll(scenario, numbers, options);
      while (run.step_index < from) run.step();
      if (!includesStart) $.forget();
      while (run.step_index < until) run.step();
      run.digestInput();
    } catch (error) {
      // Code that ran before the mutant aborted still counts.
      if (!(error instanceof MutantAborted)) throw error;
    } finally {
      $.watch(false);
    }
    return this.coveredMutations(includesStart);
  }

  private coveredMutations(includesStart = true): Set<number> {
    const { $, regions } = this.simulation;
    const mutations = new Set<number>();
    for (let number = 1; number <= this.count; number++) {
      const region = regions[number] as number;
      if (region === 0 ? includesStart : $.c[region] === 1) mutations.add(number);
    }
    return mutations;
  }

  /**
   * Starts a run with these mutations, which must satisfy {@link areCompatible}. Runs may be
   * interleaved. This method, `step` and `dump` throw MutantAborted if the mutant crashes or runs
   * out of fuel.
   */
  startAll(scenario: Scenario, numbers: readonly number[], options: MutantOptions = {}): MutantRun {
    return new MutantRun(this.simulation, scenario, numbers, options);
  }

  /** Whether these mutations can be combined, which requires them to change different code. */
  areCompatible(numbers: readonly number[]): boolean {
    return (
      new Set(numbers.map((number) => this.simulation.$.slotOf(number))).size === numbers.length
    );
  }
}

function readMutation(number: number, id: string, text: (column: TextColumn) => string): Mutation {
  const [wrong, correct] = text("values").split(" ");
  return {
    number,
    id,
    file: text("file"),
    line: Number(text("line")),
    where: text("where"),
    section: text("section") || null,
    sentence: joinSentence(text("words"), text("code"), text("where")),
    rule: {
      breaks: text("breaks"),
      place: text("place") || null,
      is_spoken: text("is_spoken") === "1",
      values: wrong === undefined || correct === undefined ? null : [wrong, correct],
    },
  };
}

function classesOf({ scenarios, sizes, members, outcomes, bugs }: ClassColumns): MutationClass[] {
  const columns = new Map(scenarios.map((id, column) => [id, column]));
  const numbers = sumsOf(members);
  return sumsOf(sizes).map((end, i, ends) => {
    const classMembers = numbers.slice(ends[i - 1] ?? 0, end);
    const letters = outcomes.slice(i * columns.size, (i + 1) * columns.size);
    const outcomeIn = (id: string) => letters[columns.get(id) ?? -1] ?? null;
    return {
      number: classMembers[0] as number,
      members: classMembers,
      outcomeIn,
      bugs: bugs[i] ?? [],
    };
  });
}
