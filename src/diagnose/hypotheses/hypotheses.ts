import type { RunContext } from "../../base/run_context.ts";
import { ALL_FIELDS, type ByteChange } from "../../dumps/layout/layout.ts";
import type { Lab, Run, Scenario } from "../../labs/lab.ts";
import type { MutationClass, Mutations } from "../../labs/mutations/index.ts";
import { layoutChangesOf } from "../../labs/mutations/layout_mutations.ts";
import type { Misreading } from "../../labs/parts/bug.ts";
import { type Bug, variantsOf } from "../../labs/parts/bug.ts";
import { isWrongDumpLetter, letterOf } from "../../labs/parts/mutation_table.ts";
import { type ParameterChange, parameterChangesOf } from "../../labs/parts/parameter_changes.ts";
import type { BrokenRule } from "../../labs/parts/places.ts";
import { PROGRAM_TRANSPORT_BUGS } from "../transport/transports.ts";
import { type InjectedChange, type MutationRunOptions, MutationRuns } from "./mutation_runs.ts";

export interface MutationDescription {
  /** Made of the location and the kind of change. */
  readonly id: string;
  /**
   * The change applies to the simulation, the dump's layout, the parameters, or a rule that the lab
   * declares easy to misread.
   */
  readonly of: "simulation" | "layout" | "parameters" | "misreading";
  /** One sentence that describes the change. */
  readonly sentence: string;
  /** The name of the function, kind of field or parameter. */
  readonly where: string;
  /** The specification section with the rule (null if none), and the word to look for in it. */
  readonly section: string | null;
  readonly word: string;
  /** The rule that a change of the simulation breaks; null for other changes. */
  readonly rule: BrokenRule | null;
  /** The mutated line in Assay's source, as `src/FILE:LINE`, if any. */
  readonly source: string | null;
}

/**
 * A way in which a program may deviate from the specification: a known bug's variant, or a
 * mutation. It is tested by simulation.
 */
export interface Hypothesis {
  /** `bug:ID/VARIANT`, or the mutation's id. */
  readonly id: string;
  /** The known bugs that this hypothesis is a variant of, or is equivalent to in all suites. */
  readonly bugs: readonly Bug[];
  /** The number of equivalent mutations that this hypothesis represents; 0 for a known bug. */
  readonly changes: number;
  readonly part: InjectedChange;
  /**
   * The precomputed outcome in a suite scenario: `d` wrong dump, `l` only wrong digests, `e` never
   * ends, `c` crashes, `.` no difference; null if unknown. Only used to skip runs.
   */
  precomputedOutcome(scenario: string): string | null;
  /**
   * The precomputed one-letter hash of the final dump in a suite scenario: `.` for the expected
   * dump; null if unknown.
   */
  dumpLetterIn?(scenario: string): string | null;
  /**
   * Whether the precomputed outcome in a suite scenario is compatible with this hash. Absent if
   * nothing is precomputed.
   */
  mayGive?(scenario: string, sha256: string): boolean;
  /** Does the setup for `start` in time slices. Otherwise `start` does it without pausing. */
  prepare?(scenario: Scenario, runContext: RunContext | undefined): Promise<void>;
  /**
   * Starts a run with only this change; null if it has no effect here. The run throws a
   * MutantAborted if it can't continue.
   */
  start(scenario: Scenario, options?: MutationRunOptions): Run | null;
  /**
   * Whether the mutation only affects the memory management of Assay's simulation. Other programs
   * can't have such a bug.
   */
  readonly isMemoryOnly?: boolean;
  /** Describes the mutations that this hypothesis represents. */
  describe(): Promise<readonly MutationDescription[]>;
  /** The individual mutations of a class. Scenarios outside the suites may distinguish them. */
  readonly members?: ClassMembers;
}

/** Mutations that are equivalent in all suites, but must be run separately in other scenarios. */
export interface ClassMembers {
  readonly each: readonly Hypothesis[];
  /** Narrows the class to a non-empty subset. Its first mutation runs on behalf of the rest. */
  only(remaining: readonly Hypothesis[]): Hypothesis;
}

/** Every hypothesis of a lab: variants of known bugs, and mutations, the likeliest first. */
export interface Hypotheses {
  readonly bugs: readonly Hypothesis[];
  readonly changes: readonly Hypothesis[];
}

const hypothesesByLab = new WeakMap<Lab, Hypotheses>();

export async function hypothesesOf(lab: Lab): Promise<Hypotheses> {
  const runs = await MutationRuns.of(lab);
  const classes = (await runs.mutations?.classes()) ?? [];
  const hypotheses = hypothesesByLab.get(lab) ?? buildHypotheses(runs, classes);
  hypothesesByLab.set(lab, hypotheses);
  return hypotheses;
}

/**
 * The hypotheses to combine when no single one explains a program. Includes transport bugs that may
 * occur inside a program, before it hashes. Omits mutations that duplicate a known bug.
 */
export async function combinableHypotheses(
  lab: Lab,
  timer_fits: readonly string[] = [],
): Promise<readonly Hypothesis[]> {
  const runs = await MutationRuns.of(lab);
  const { bugs, changes } = await hypothesesOf(lab);
  const transportBugs = PROGRAM_TRANSPORT_BUGS.map((transportBug) =>
    createHypothesis(
      runs,
      `bug:${transportBug.id}`,
      { of: "carrying", transportBug },
      { bugs: [transportBug.bug] },
    ),
  );
  const unnamed = changes.filter(
    (hypothesis) => hypothesis.bugs.length === 0 && !hypothesis.isMemoryOnly,
  );
  return [...bugs, ...(await timerHypotheses(lab, timer_fits)), ...transportBugs, ...unnamed];
}

/** Builds hypotheses for the timer constants fitted to an event log, by misreading id. */
export async function timerHypotheses(lab: Lab, ids: readonly string[]): Promise<Hypothesis[]> {
  const runs = await MutationRuns.of(lab);
  return [...new Set(ids)]
    .flatMap((id) => lab.timer_constants?.misreading(id) ?? [])
    .map((misreading) => misreadingHypothesis(runs, misreading));
}

function buildHypotheses(runs: MutationRuns, classes: readonly MutationClass[]): Hypotheses {
  const { lab, mutations } = runs;
  const simulation = classes
    // Skip mutations of the code that splits 64-bit numbers into halves, which other programs don't
    // have. The misreadings cover their arithmetic mistakes.
    .filter(({ number }) => !mutations?.isImplementationDetail(number, "halves"))
    .map((mutationClass) => new SimulationChange(runs, mutations as Mutations, mutationClass))
    .toSorted((a, b) => a.rank - b.rank);
  return {
    bugs: lab.bugs.filter((bug) => bug.is_observable).flatMap((bug) => bugVariantsOf(runs, bug)),
    changes: [
      ...parameterChangesOf(lab.parameters).map((change) => parameterHypothesis(runs, change)),
      ...layoutChangesOf(lab).map((change) => layoutHypothesis(runs, change)),
      ...(lab.misreadings ?? []).map((misreading) => misreadingHypothesis(runs, misreading)),
      ...simulation,
    ],
  };
}

function createHypothesis(
  runs: MutationRuns,
  id: string,
  part: InjectedChange,
  { bugs = [], change }: { readonly bugs?: readonly Bug[]; readonly change?: MutationDescription },
): Hypothesis {
  return {
    id,
    bugs,
    changes: change === undefined ? 0 : 1,
    part,
    precomputedOutcome: () => null,
    start: (scenario, options) => startAlone(runs, part, scenario, options),
    describe: async () => (change === undefined ? [] : [change]),
  };
}

function startAlone(
  runs: MutationRuns,
  part: InjectedChange,
  scenario: Scenario,
  options: MutationRunOptions = {},
): Run | null {
  if (!options.assumesReach && !runs.isReached(part, scenario)) return null;
  return runs.start([part], scenario, { budgetFactor: 1, ...options });
}

/** The change that injects each variant of a protocol or encoding bug, in order. */
export function injectedVariantsOf(bug: Bug): InjectedChange[] {
  const of = bug.kind === "protocol" ? "rules" : "encoding";
  return variantsOf(bug).map((bugVariant) => ({ of, bugVariant }));
}

function bugVariantsOf(runs: MutationRuns, bug: Bug): Hypothesis[] {
  return injectedVariantsOf(bug).map((part, variant) =>
    createHypothesis(runs, `bug:${bug.id}/${variant}`, part, { bugs: [bug] }),
  );
}

function layoutHypothesis(runs: MutationRuns, change: ByteChange): Hypothesis {
  const { id, kind, sentence } = change;
  const bug = runs.bugOf(change);
  return createHypothesis(
    runs,
    `layout:${id}`,
    { of: "layout", change },
    {
      bugs: bug === null ? [] : [bug],
      change: {
        id,
        of: "layout",
        sentence,
        where: kind || ALL_FIELDS,
        section: runs.lab.layout_section ?? null,
        // Use the last path segment: the specification's table lists `history_len`, not
        // `nodes[].history_len`.
        word: kind.split(".").at(-1) as string,
        source: null,
        rule: null,
      },
    },
  );
}

function parameterHypothesis(runs: MutationRuns, change: ParameterChange): Hypothesis {
  const { id, parameter, sentence } = change;
  const { lab } = runs;
  const reported: MutationDescription = {
    id,
    of: "parameters",
    sentence,
    where: parameter,
    section: `${lab.id}.md, "Parameters"`,
    word: `\`${lab.parameters[parameter]?.flag}`,
    source: null,
    rule: null,
  };
  return createHypothesis(
    runs,
    `parameters:${id}`,
    { of: "parameters", change },
    { change: reported },
  );
}

function misreadingHypothesis(
  runs: MutationRuns,
  { id, sentence, where, section }: Misreading,
): Hypothesis {
  const reported = { id, of: "misreading", sentence, where, section, word: where } as const;
  const change = { ...reported, source: null, rule: null };
  return createHypothesis(runs, `misreading:${id}`, { of: "misreading", id }, { change });
}

/** A class of equivalent mutations of the simulation. The first runs on behalf of the rest. */
class SimulationChange implements Hypothesis {
  readonly id: string;
  readonly bugs: readonly Bug[];
  readonly changes: number;
  readonly part: InjectedChange;
  readonly rank: number;
  private readonly runs: MutationRuns;
  private readonly mutations: Mutations;
  private readonly of: MutationClass;

  constructor(runs: MutationRuns, mutations: Mutations, of: MutationClass) {
    this.runs = runs;
    this.mutations = mutations;
    this.of = of;
    this.id = mutations.idOf(of.number);
    const bugs = new Set(of.bugs.map(({ bug }) => bug));
    this.bugs = bugs.size === 0 ? [] : runs.lab.bugs.filter(({ id }) => bugs.has(id));
    this.changes = of.members.length;
    this.part = { of: "simulation", number: of.number };
    this.rank = Math.min(...of.members.map((number) => mutations.rankOf(number)));
  }

  get isMemoryOnly(): boolean {
    return this.of.members.every((number) =>
      this.mutations.isImplementationDetail(number, "memory"),
    );
  }

  get members(): ClassMembers {
    const of = (numbers: readonly number[]): SimulationChange => {
      const [number = this.of.number] = numbers;
      const subclass = { ...this.of, number, members: numbers };
      return new SimulationChange(this.runs, this.mutations, subclass);
    };
    const each = this.of.members.map((number) => of([number]));
    return {
      each,
      only: (remaining) =>
        of(this.of.members.filter((_, i) => remaining.includes(each[i] as Hypothesis))),
    };
  }

  precomputedOutcome(scenario: string): string | null {
    const letter = this.of.outcomeIn(scenario);
    return letter !== null && isWrongDumpLetter(letter) ? "d" : letter;
  }

  dumpLetterIn(scenario: string): string | null {
    const letter = this.of.outcomeIn(scenario);
    return letter === "l" ? "." : letter;
  }

  mayGive(scenario: string, sha256: string): boolean {
    const letter = this.of.outcomeIn(scenario);
    return letter === null || letter === letterOf(sha256);
  }

  /** Whether the run is known to finish, because it has a precomputed wrong dump. */
  private isKnownToEnd({ listed, after }: Scenario): boolean {
    return listed !== null && after === null && this.precomputedOutcome(listed.id) === "d";
  }

  async prepare(scenario: Scenario, runContext: RunContext | undefined): Promise<void> {
    if (!this.isKnownToEnd(scenario)) await this.runs.prepare(scenario, runContext);
  }

  start(scenario: Scenario, options?: MutationRunOptions): Run | null {
    if (!this.isKnownToEnd(scenario)) return startAlone(this.runs, this.part, scenario, options);
    return this.runs.start([this.part], scenario, {
      ...options,
      budgetFactor: Number.POSITIVE_INFINITY,
    });
  }

  async describe(): Promise<readonly MutationDescription[]> {
    const texts = await this.mutations.describe();
    return this.of.members
      .map((number) => texts[number - 1])
      .filter((text) => text !== undefined)
      .toSorted((a, b) => this.mutations.rankOf(a.number) - this.mutations.rankOf(b.number))
      .map(({ id, file, line, where, section, sentence, rule }) => {
        const place = this.runs.lab.places?.[rule.place ?? ""];
        return {
          id,
          of: "simulation",
          sentence,
          where,
          section: place?.section ?? section,
          word: place?.word ?? where,
          source: `src/${file}:${line}`,
          rule,
        };
      });
  }
}
