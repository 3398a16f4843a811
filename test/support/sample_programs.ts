import { hash } from "node:crypto";
import { streamEventLog } from "../../src/diagnose/events/events_of_run.ts";
import { MutationRuns } from "../../src/diagnose/hypotheses/mutation_runs.ts";
import { scenarioById, scenarioOfFlags } from "../../src/labs/define.ts";
import { runScenarioSync } from "../../src/labs/expected.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { MutantAborted } from "../../src/labs/mutations/run.ts";
import type { Answer } from "../exam/verdict/drawn_program.ts";
import { memoize } from "./memoize.ts";

/** In-process programs with known bugs or mutations. They accept only the course's flags. */

export type Outputs = readonly ("dump" | "events")[];

export interface SampleProgram {
  readonly lab: Lab;
  /** The bug that the program really has. */
  readonly title: string;
  readonly lacksEvents?: true;
  /** Whether only the `auto` suite shows the bug. */
  readonly needsAutoSuite?: true;
  /** Answers a command line. `outputs` lists the optional flags that the program supports. */
  run(line: string, outputs: Outputs): Answer;
}

/** Builds a lab's programs from the ids of known bugs and mutations. */
export async function createProgramFactory(lab: Lab) {
  const runs = await MutationRuns.of(lab);
  const mutations = await runs.mutations.describe();
  const changes = new Map([
    ...lab.bugs.map(({ id, kind, title }) => {
      const of = kind === "protocol" ? "rules" : "encoding";
      return [id, { of, bugVariant: { bug: id, variant: 0 }, title: `${title} (${id}).` }];
    }),
    ...mutations.map(({ id, number, sentence }) => [
      id,
      { of: "simulation", number, title: sentence },
    ]),
  ]);
  const findChange = (id: string) => {
    if (!changes.has(id)) throw new Error(`${lab.id} has no bug or mutation ${id}`);
    return changes.get(id);
  };
  const describe = (ids: readonly string[]) => ids.map((id) => findChange(id).title).join(" And: ");
  return {
    bugIds: shuffle(lab.bugs.map(({ id }) => id)),
    mutationIds: shuffle(mutations.map(({ id }) => id)),
    describe,
    canCombine: (ids: readonly string[]) => runs.canCombine(ids.map(findChange)),
    /** `edit` changes each run before its first step, to add a bug that has no id. */
    build(ids: readonly string[], title = describe(ids), edit?): SampleProgram {
      const parts = ids.map(findChange);
      const start = (scenario, options) => {
        const run = runs.start(parts, scenario, options);
        edit?.(run, scenario.values);
        return run;
      };
      return { lab, title, run: memoize((line, outputs) => answer(lab, start, line, outputs)) };
    },
  };
}

/** Sorts ids by their hash, so that adding or moving code barely changes a sample. */
function shuffle(ids: readonly string[]): string[] {
  const byHash = new Map(ids.map((id) => [hash("sha256", id), id]));
  return [...byHash.keys()].sort().map((key) => byHash.get(key));
}

function answer(lab: Lab, start, line: string, outputs: Outputs): Answer {
  const output = outputs.find((name) => line.endsWith(` --${name}`));
  const flags = output ? line.slice(0, line.lastIndexOf(" ")) : line;
  const isPublished = (word: string) =>
    Object.values(lab.parameters).some(({ flag, extension }) => flag === word && !extension);
  if (!flags.match(/--\S+/g).every(isPublished)) return { code: 2, stderr: "unknown flag" };

  const correct = scenarioOfFlags(lab, flags);
  const scenario = { ...correct, start: (options) => start(correct, options) };
  try {
    if (output === "events") {
      const lines = streamEventLog(scenario, { from: 0, until: scenario.steps }, {});
      return { stdout: [...lines].join("") };
    }
    const dump = runScenarioSync(scenario).dump().slice();
    return { stdout: output === "dump" ? dump : hash("sha256", dump) };
  } catch (error) {
    if (error instanceof MutantAborted) return { code: 139 };
    throw error;
  }
}

/** Yields a program's wrong dumps of the published scenarios. Stops if the program crashes. */
export function* listWrongDumps({ lab, run }: SampleProgram) {
  for (const published of lab.scenarios) {
    const scenario = scenarioById(lab, published.id);
    const dump = run(`${scenario.flags} --dump`, ["dump"]).stdout;
    if (dump === undefined) return;
    const sha256 = hash("sha256", dump);
    if (sha256 !== published.sha256) yield { scenario, dump, sha256 };
  }
}
