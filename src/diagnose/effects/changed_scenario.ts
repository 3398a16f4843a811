import { Problem } from "../../base/errors.ts";
import { withoutFullStop } from "../../base/text/sentences.ts";
import type { Scenario } from "../../labs/lab.ts";
import { layoutChangesOf } from "../../labs/mutations/layout_mutations.ts";
import { type Bug, type BugVariant, variantsOf } from "../../labs/parts/bug.ts";
import { parameterChangesOf } from "../../labs/parts/parameter_changes.ts";
import {
  type InjectedChange,
  isEncodingChange,
  MutationRuns,
} from "../hypotheses/mutation_runs.ts";
import { displayableRun } from "./displayable_run.ts";
import { scenarioOfName } from "./other_scenario.ts";

/** A scenario that simulates a wrong program, with one change or two. */
export interface ChangedScenario {
  /** The name for {@link changedScenarios}, including the variant. */
  readonly name: string;
  readonly title: string;
  readonly explanation: string;
  /** Whether the program runs wrongly, only writes its state wrongly, or runs another scenario. */
  readonly kind: "run" | "written" | "scenario";
  /** Simulates the wrong program. */
  readonly scenario: Scenario;
  /** Like `scenario`, but correctly encoded, so that it can be shown beside the correct run. */
  readonly simulated: Scenario;
}

interface NamedChange extends Pick<ChangedScenario, "name" | "title" | "explanation"> {
  readonly parts: readonly InjectedChange[];
}

/** A mutation's id follows the simulation's code, so an old link may name one that is gone. */
const MUTATION_ID = /^\w+\.[\w.]+:[a-z-]+:[0-9a-z]{7}(-\d+)?$/;

/**
 * Simulates a wrong program, given by its name. Returns one scenario for each variant. A name is
 * one of:
 * - a known bug, `ID` or `ID:VARIANT`, or two of them, `ID+ID`
 * - the id of a mutation of the simulation
 * - another mutation, `layout:ID`, `parameters:ID` or `misreading:ID`
 * - another scenario (other_scenario.ts)
 *
 * Throws a Problem for an unknown name.
 */
export async function changedScenarios(
  scenario: Scenario,
  name: string,
): Promise<readonly [ChangedScenario, ...ChangedScenario[]]> {
  const other = await resolveOtherScenario(scenario, name);
  if (other !== null) return [other];
  const runs = await MutationRuns.of(scenario.lab);
  const bugChanges = resolveBugs(scenario, name);
  const change = bugChanges.length > 0 ? null : await resolveMutation(runs, name);
  const [first, ...rest] = change === null ? bugChanges : [change];
  if (first !== undefined) {
    return [
      applyChange(runs, scenario, first),
      ...rest.map((otherChange) => applyChange(runs, scenario, otherChange)),
    ];
  }
  const detail = MUTATION_ID.test(name)
    ? `the mutation ${name} no longer exists in Assay's simulation of ${scenario.lab.id}. To find the cause again, verify your dump`
    : `unknown bug ${JSON.stringify(name)}; expected a known bug or mutation of ${scenario.lab.id}`;
  throw new Problem("invalid-parameters", [{ parameter: "bug", detail }]);
}

function applyChange(
  runs: MutationRuns,
  scenario: Scenario,
  { parts, ...words }: NamedChange,
): ChangedScenario {
  const of = (some: readonly InjectedChange[]): Scenario => {
    // A program that misreads a parameter runs another scenario, unless the mistake has no effect
    // on this one.
    const [misreadScenario] = some.flatMap((part) =>
      part.of === "parameters" ? (part.change.of(scenario) ?? []) : [],
    );
    if (misreadScenario !== undefined) return withSameStop(misreadScenario, scenario);
    if (some.length === 0) return scenario;
    // This is a single run, not a search, so only the usual limits apply.
    const budgetFactor = Number.POSITIVE_INFINITY;
    return {
      ...scenario,
      start: (options) => runs.start(some, scenario, { budgetFactor, ...options }),
    };
  };
  const behaviourChanges = parts.filter((part) => !isEncodingChange(part));
  const kind = behaviourChanges.length === 0 ? "written" : "run";
  const run = of(behaviourChanges);
  const isMutant = behaviourChanges.some((part) => part.of === "simulation");
  const simulated: Scenario = isMutant
    ? { ...run, start: (options) => displayableRun(run.start(options)) }
    : run;
  return { ...words, kind, scenario: of(parts), simulated };
}

function resolveBugs(scenario: Scenario, name: string): NamedChange[] {
  const parts = name.split("+").map((part) => bugVariantsOf(scenario, part));
  const [first = [], second] = parts;
  if (parts.length > 2) return [];
  if (second === undefined) return first.flatMap((variant) => combineVariants([variant]));
  return first.flatMap((a) => second.flatMap((b) => combineVariants([a, b])));
}

interface VariantWithBug extends BugVariant {
  readonly of: Bug;
}

function bugVariantsOf({ lab }: Scenario, name: string): VariantWithBug[] {
  const [id, bugVariant] = name.split(":");
  const of = lab.bugs.find((bug) => bug.id === id);
  if (of === undefined) return [];
  return variantsOf(of)
    .filter(({ variant }) => bugVariant === undefined || bugVariant === String(variant))
    .map((variant) => ({ ...variant, of }));
}

function combineVariants(variants: readonly VariantWithBug[]): NamedChange[] {
  // Two encoding bugs can't be combined.
  if (variants.filter(({ of }) => of.kind !== "protocol").length > 1) return [];
  return [
    {
      name: variants.map(({ bug, variant }) => `${bug}:${variant}`).join("+"),
      title: variants.map(({ of }) => of.title).join(" + "),
      explanation: variants.map(({ of }) => of.description).join(" Also: "),
      parts: variants.map(({ of, ...bugVariant }) => {
        return { of: of.kind === "protocol" ? "rules" : "encoding", bugVariant };
      }),
    },
  ];
}

/** Resolves the name of a mutation or misreading, or returns null. */
async function resolveMutation(
  { lab, mutations }: MutationRuns,
  name: string,
): Promise<NamedChange | null> {
  const layout = layoutChangesOf(lab).find(({ id }) => name === `layout:${id}`);
  if (layout !== undefined) {
    const { title, sentence } = { title: withoutFullStop(layout.sentence), ...layout };
    return { name, title, explanation: sentence, parts: [{ of: "layout", change: layout }] };
  }
  const change = parameterChangesOf(lab.parameters).find(({ id }) => name === `parameters:${id}`);
  if (change !== undefined) {
    const title = `A misreading of ${change.parameter}`;
    return { name, title, explanation: change.sentence, parts: [{ of: "parameters", change }] };
  }
  const [, misread = ""] = /^misreading:(.+)$/.exec(name) ?? [];
  const misreading =
    lab.misreadings?.find(({ id }) => id === misread) ?? lab.timer_constants?.misreading(misread);
  if (misreading) {
    const { id, sentence, where } = misreading;
    const title = `A misreading of ${where}`;
    return { name, title, explanation: sentence, parts: [{ of: "misreading", id }] };
  }
  const number = mutations?.numberOf(name) ?? null;
  if (mutations === null || number === null) return null;
  const text = (await mutations.describe())[number - 1];
  const title = `A mutation of ${text?.where}`;
  return { name, title, explanation: text?.sentence ?? "", parts: [{ of: "simulation", number }] };
}

async function resolveOtherScenario(
  scenario: Scenario,
  name: string,
): Promise<ChangedScenario | null> {
  const other = await scenarioOfName(scenario.lab, name);
  if (other === null) return null;
  const stopped = withSameStop(other, scenario);
  return {
    name,
    title: other.listed === null ? "Another scenario" : `Scenario ${other.listed.id}`,
    explanation: `Runs ${other.command} instead of ${scenario.command}.`,
    kind: "scenario",
    scenario: stopped,
    simulated: stopped,
  };
}

/** Makes `other` stop at the same step as the requested scenario, unless it is shorter. */
function withSameStop(other: Scenario, { after }: Scenario): Scenario {
  return { ...other, after: after === null || after >= other.steps ? null : after };
}
