import { hasSmallBudget, type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { runScenario } from "../../labs/expected.ts";
import type { Scenario } from "../../labs/lab.ts";
import { isRunAborted } from "../../labs/mutations/run.ts";
import { type BugDivergence, findRunDivergence } from "../events/run_divergence.ts";
import { type Diagnosis, type Finding, isReproducing } from "../findings.ts";
import { type ChangedScenario, changedScenarios } from "./changed_scenario.ts";
import { type Harm, harmOfBug } from "./harm.ts";

/** How a bug affects Assay's simulation. The user's program may behave differently. */
export interface BugEffects {
  /** The variant of the bug that was run. */
  readonly changed: ChangedScenario;
  /** Null if the bug only changes how the dump is written, or if no difference was found. */
  readonly departure: BugDivergence | null;
  readonly harm: Harm | null;
}

interface EffectOptions {
  /**
   * The hash of the program's dump, which selects the variant. Without it, the first variant that
   * changes the run is used.
   */
  readonly sha256?: string | null;
  readonly runContext?: RunContext | undefined;
  /** The maximum number of units of work for comparing two runs; LIMITS.changed_work by default. */
  readonly max?: number;
}

/**
 * Compares a buggy run of a scenario with the correct run. `name` identifies the bug, as in
 * {@link changedScenarios}.
 */
export async function effectsOfBug(
  scenario: Scenario,
  name: string,
  { sha256 = null, runContext, max }: EffectOptions = {},
): Promise<BugEffects> {
  const variants = await changedScenarios(scenario, name);
  const matchingVariant =
    variants.length > 1 && sha256 ? await findVariantByHash(variants, sha256, runContext) : null;
  for (const changed of matchingVariant === null ? variants : [matchingVariant]) {
    if (changed.kind === "written") continue;
    const departure = await runInSlices(
      findRunDivergence(scenario, changed.simulated, max),
      runContext,
    );
    if (departure === null) continue;
    const harm =
      changed.kind === "run" ? await harmOfBug(scenario, changed.name, runContext) : null;
    return { changed, departure, harm };
  }
  return { changed: matchingVariant ?? variants[0], departure: null, harm: null };
}

/**
 * Adds the simulated effects to the first finding, if that finding explains all evidence. Skipped
 * on a small budget.
 */
export async function withEffects<D extends Diagnosis>(
  diagnosis: D,
  scenario: Scenario,
  options: EffectOptions = {},
): Promise<D> {
  const [first, ...others] = diagnosis.findings;
  const name = first && isReproducing(first) ? changeNameOf(first) : null;
  if (name === null) return diagnosis;
  if (hasSmallBudget(options.runContext)) {
    return {
      ...diagnosis,
      left_out: [...diagnosis.left_out, { what: "effects", why: "small-budget" }],
    };
  }
  try {
    const { departure, harm } = await effectsOfBug(scenario, name, options);
    if (departure === null) return diagnosis;
    const { listed, parameters } = scenario;
    const effects = { scenario: listed?.id ?? null, parameters, departure, harm };
    return { ...diagnosis, findings: [{ ...first, effects }, ...others] };
  } catch (error) {
    // Omit the effects if the mutation produces a dump but aborts when its events are read.
    if (isRunAborted(error) || isRunAborted((error as Error).cause)) return diagnosis;
    throw error;
  }
}

/**
 * The finding's name as {@link changedScenarios} takes it; null if the cause doesn't affect the run
 * itself.
 */
function changeNameOf({ bugs, changes: [change] }: Finding): string | null {
  if (bugs.length === 0) {
    if (change === undefined || change.of === "layout") return null;
    return change.of === "simulation" ? change.id : `${change.of}:${change.id}`;
  }
  const protocolBugs = bugs.filter(({ kind }) => kind === "protocol");
  return protocolBugs.map(({ id }) => id).join("+") || null;
}

async function findVariantByHash(
  variants: readonly ChangedScenario[],
  sha256: string,
  runContext: RunContext | undefined,
): Promise<ChangedScenario | null> {
  for (const variant of variants) {
    try {
      const run = await runInSlices(runScenario(variant.scenario), runContext);
      const dump = run.dump();
      run.release?.();
      if ((await sha256Hex(dump)) === sha256) return variant;
    } catch (error) {
      if (!isRunAborted(error)) throw error;
    }
  }
  return null;
}
