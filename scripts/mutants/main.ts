/**
 * `node scripts/mutants/main.ts` regenerates the instrumented simulations if their sources are
 * newer. Commands:
 *   measure: prints the number of mutations, their run time and their code size.
 *   classify [LAB] [RANDOM [LISTED]]: runs the mutations in the listed scenarios and in RANDOM
 *     random ones (5000), writes the outcomes to data/<lab>/changes.json, and prints how many are
 *     visible. --seconds N (3600) limits each lab's random scenarios.
 *   update [LAB]: after a small edit, classifies only new mutations, known bugs and listed
 *     scenarios.
 *   scores: recalculates the suites' scores from the existing tables.
 * All commands skip a lab without a simulation.ts, which has no mutations.
 */

import { execFileSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";
import { minifySync } from "vite";
import {
  buildMutants,
  GENERATED_FOLDER,
  readMutationTable,
} from "../../src/build/build_mutants.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { scenarioById } from "../../src/labs/define.ts";
import { runScenarioSync } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { type Mutations, mutationsOf } from "../../src/labs/mutations/index.ts";
import { MutantAborted } from "../../src/labs/mutations/run.ts";
import type { MutationTable } from "../../src/labs/parts/mutation_table.ts";
import { suiteFileOf, writeScores } from "../suites/suite_files.ts";
import { classify, scoresOf } from "./classify.ts";
import { writeTable } from "./mutation_file.ts";
import { updateTable } from "./update_table.ts";

const SEED = 1;
const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { seconds: { type: "string", default: "3600" } },
});
const [command, ...words] = positionals;
/** The lab to classify; all if undefined. */
const only = LABS.find(({ id }) => id === words[0]);
const numbers = only === undefined ? words : words.slice(1);
const isCount = (text: string): boolean => /^[0-9]{1,6}$/.test(text);
const isValidUsage =
  command === undefined ||
  (["measure", "scores"].includes(command) && words.length === 0) ||
  (command === "update" && words.length === (only === undefined ? 0 : 1)) ||
  (command === "classify" &&
    numbers.length <= 2 &&
    numbers.every(isCount) &&
    isCount(options.seconds));
if (!isValidUsage) {
  console.error(
    "usage: node scripts/mutants/main.ts [measure | scores | update [LAB] | classify [LAB] [RANDOM [LISTED]] [--seconds N]]",
  );
  process.exit(2);
}

await buildMutants();
if (command === "measure") {
  for await (const [lab, mutations] of mutatedLabs(LABS)) await measure(lab, mutations);
}
if (command === "classify") await classifyAll();
if (command === "update") await updateAll();
if (command === "scores") await writeAllScores();

async function* mutatedLabs(labs: readonly Lab[]): AsyncGenerator<[Lab, Mutations]> {
  for (const lab of labs) {
    const mutations = await mutationsOf(lab);
    if (mutations !== null) yield [lab, mutations];
    else console.log(`${lab.id}: no mutations, because src/labs/${lab.id} has no simulation.ts`);
  }
}

async function measure(lab: Lab, mutations: Mutations): Promise<void> {
  const classes = await mutations.classes();
  console.log(`${lab.id}: ${mutations.count} mutants, ${classes.length} to be tried`);
  for (const id of ["A", "B"]) {
    const scenario = scenarioById(lab, id);
    const correct = timed(() => runScenarioSync(scenario).dump());
    const instrumented = timed(() => mutations.reach(scenario));
    const reach = mutations.reach(scenario);
    const all = Array.from({ length: mutations.count }, (_, i) => i + 1);
    const chosen = classes.map(({ number }) => number);
    const run = (list: readonly number[]) => () => {
      for (const number of list) {
        try {
          const options = { fuel: 10 * reach.fuel + 10_000, message_limit: 100_000 };
          const mutant = mutations.startAll(scenario, [number], options);
          while (mutant.step_index < mutant.steps) mutant.step();
          mutant.dump();
        } catch (error) {
          if (!(error instanceof MutantAborted)) throw error;
        }
      }
    };
    const reached = (list: readonly number[]) =>
      list.filter((number) => reach.mutations.has(number));
    console.log(
      [
        `  ${id}: right ${correct.toFixed(1)} ms, right and instrumented ${instrumented.toFixed(1)} ms`,
        `all ${timed(run(all)).toFixed(0)} ms`,
        `the ${reached(all).length} reached ${timed(run(reached(all))).toFixed(0)} ms`,
        `of each class, the ${reached(chosen).length} reached ${timed(run(reached(chosen))).toFixed(0)} ms`,
      ].join("; "),
    );
  }
  const files = globSync("**/*.js", { cwd: join(GENERATED_FOLDER, lab.id) });
  for (const isText of [false, true]) {
    const source = files
      .filter((file) => (file === "texts.js") === isText)
      .map((file) => readFileSync(join(GENERATED_FOLDER, lab.id, file), "utf8"));
    const minified = source.map((code) => minifySync("m.js", code).code).join("\n");
    const sizes = [source.join("\n"), minified].map(
      (code) => `${kilobytes(code.length)} (gzip ${kilobytes(gzipSync(code).length)})`,
    );
    const what = isText ? "sentences" : "simulation";
    console.log(`  ${what}: source ${sizes[0]}, minified ${sizes[1]}`);
  }
}

function kilobytes(bytes: number): string {
  return `${(bytes / 1000).toFixed(0)} kB`;
}

/** Milliseconds of the faster of two calls, because the first one also compiles. */
function timed(call: () => unknown): number {
  const times = [0, 1].map(() => {
    const start = performance.now();
    call();
    return performance.now() - start;
  });
  return Math.min(...times);
}

/** Returns a logger that prefixes each line with the seconds since this call. */
function progressLogger(): (text: string) => void {
  const start = performance.now();
  return (text) =>
    console.error(`${((performance.now() - start) / 1000).toFixed(0).padStart(5)} s  ${text}`);
}

async function updateAll(): Promise<void> {
  for await (const [lab, mutations] of mutatedLabs(only === undefined ? LABS : [only])) {
    writeTable(lab, updateTable(lab, mutations, tableOf(lab), { progress: progressLogger() }));
  }
  rewriteScores();
}

async function classifyAll(): Promise<void> {
  const [random = "5000", listed = "1000"] = numbers;
  for await (const [lab, mutations] of mutatedLabs(only === undefined ? LABS : [only])) {
    const table = classify(lab, mutations, {
      random: Number(random),
      listed: Number(listed),
      seed: SEED,
      seconds: Number(options.seconds),
      progress: progressLogger(),
    });
    writeTable(lab, table);
  }
  rewriteScores();
}

/** Writes the scores from a new process, because this one has already loaded the old tables. */
function rewriteScores(): void {
  execFileSync("node", [import.meta.filename, "scores"], { stdio: "inherit" });
}

function tableOf(lab: Lab): MutationTable {
  const table = readMutationTable(lab.id);
  if (table === null)
    throw new Error(`${lab.id} has no table yet: node scripts/mutants/main.ts classify`);
  return table;
}

async function writeAllScores(): Promise<void> {
  for await (const [lab, mutations] of mutatedLabs(LABS)) {
    const table = tableOf(lab);
    console.log(`${lab.id}: ${describeCoverage(mutations.count, table)}`);
    const file = suiteFileOf(join(PROJECT_ROOT, "src/labs", lab.id));
    writeScores(file, scoresOf(lab, mutations.count, table));
  }
}

function describeCoverage(count: number, { classes, unseen, broken }: MutationTable): string {
  const seen = classes.reduce((sum, { members }) => sum + members.length, 0);
  return `${count} mutations: ${seen} seen in ${classes.length} classes, ${unseen.length} seen nowhere, ${broken.length} never run to the end`;
}
