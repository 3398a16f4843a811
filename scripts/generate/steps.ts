/** The generators in dependency order: each needs the output of those before it. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { readMutationTable } from "../../src/build/build_mutants.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";

export interface StaleLab {
  readonly id: string;
  readonly hasNewHashes: boolean;
}

export interface Step {
  readonly title: string;
  /** A script and its arguments. */
  readonly command: readonly string[];
}

/**
 * How many random scenarios to classify mutations with. The default of 5000 is slower, but may
 * reveal more mutations.
 */
const RANDOM_SCENARIOS = "200";

const DATA_STEPS: readonly ((lab: StaleLab) => Step | null)[] = [
  // This must run first, because a lab may fail to load until its known bugs' results are current.
  ({ id }) => suitesStep(id, "keep", "hashes, and the results of known bugs"),
  mutationsStep,
  ({ id }) => suitesStep(id, "keep", "the suites' scores"),
  // Redraw `auto` only if hashes changed: users rely on its scenarios, and a new draw may differ.
  ({ id, hasNewHashes }) => (hasNewHashes ? suitesStep(id, "auto", "the auto suite") : null),
  ({ id }) => ({ title: `${id}: the cause index`, command: ["scripts/causes/main.ts", id] }),
];

/**
 * Each step is done for all labs before the next one begins, because most generators load every
 * lab.
 */
export function dataSteps(labs: readonly StaleLab[]): Step[] {
  return DATA_STEPS.flatMap((stepOf) => labs.flatMap((lab) => stepOf(lab) ?? []));
}

function suitesStep(id: string, task: string, what: string): Step {
  return { title: `${id}: ${what}`, command: ["scripts/suites/main.ts", task, `src/labs/${id}`] };
}

function mutationsStep({ id, hasNewHashes }: StaleLab): Step | null {
  if (!existsSync(join(PROJECT_ROOT, "src/labs", id, "simulation.ts"))) return null;
  const script = "scripts/mutants/main.ts";
  // New hashes mean new rules, which change the outcomes of existing mutations too.
  return hasNewHashes || readMutationTable(id) === null
    ? { title: `${id}: all mutations`, command: [script, "classify", id, RANDOM_SCENARIOS] }
    : { title: `${id}: new mutations`, command: [script, "update", id] };
}

/** `kept` are the labs whose golden reports must stay as they are. */
export function goldenStep(kept: readonly string[]): Step {
  return {
    title: "golden reports, and the ports' exported tests",
    command: ["scripts/golden/main.ts", ...kept.map((id) => `--keep=${id}`)],
  };
}

export const LOGS_STEP: Step = { title: "the pinned logs", command: ["scripts/logs/main.ts"] };

export const DOCS_STEP: Step = { title: "the manual", command: ["scripts/docs/main.ts"] };
