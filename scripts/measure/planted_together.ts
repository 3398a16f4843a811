/**
 * `node scripts/measure/planted_together.ts` builds the programs in conformance/planted/together.txt, which have two or three planted bugs each,
 * and runs `assay explain` on them. It prints a line for each and totals, and fails if a wrong explanation was called proven.
 * build/planted keeps the builds for the next run.
 *   -- PATTERN…: only programs whose line contains one of these words.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { buildMutants } from "../../src/build/build_mutants.ts";
import { findLab } from "../../src/labs/index.ts";
import { buildPlanted } from "../planted/planted_builds.ts";
import {
  nameOf,
  namesAllBugs,
  namesOnlyPlantedBugs,
  runExplain,
} from "../planted/planted_explained.ts";
import { combined, PLANTED, type PlantedBug, readPlantedBugs } from "../planted/planted_patches.ts";

const BUDGET_SECONDS = 120;

/** What `explain` found: all planted bugs, only some of them, something else, or nothing. */
type Outcome = "all" | "some" | "other" | "nothing";

interface Result {
  readonly outcome: Outcome;
  readonly isProven: boolean;
  readonly names: string;
}

await buildMutants();
const plants = readPlantedBugs();
const patterns = process.argv.slice(2);
const programs = readFileSync(join(PLANTED, "together.txt"), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"))
  .filter((line) => patterns.length === 0 || patterns.some((pattern) => line.includes(pattern)));

const counts: Record<Outcome, number> = { all: 0, some: 0, other: 0, nothing: 0 };
let wronglyProven = 0;
for (const line of programs) {
  const planted = plantsOf(line);
  const start = performance.now();
  const { outcome, isProven, names } = await resultOf(planted);
  const seconds = Math.round((performance.now() - start) / 1000);
  counts[outcome]++;
  if (outcome === "other" && isProven) wronglyProven++;
  console.log(
    `${outcome.padEnd(7)} ${isProven ? "proven" : "      "} ${seconds} s  ${line}: ${names}`,
  );
}
const figures = Object.entries(counts).map(([outcome, count]) => `${outcome} ${count}`);
console.log(`${programs.length} programs: ${figures.join(", ")}; wrongly proven ${wronglyProven}`);
process.exitCode = wronglyProven > 0 ? 1 : 0;

function plantsOf(line: string): PlantedBug[] {
  const [place = "", ...names] = line.split(" ");
  return names.map((name) => {
    const plant = plants.find(({ id }) => id === `${place}/${name}`);
    if (plant === undefined) throw new Error(`together.txt: there is no plant ${place}/${name}`);
    return plant;
  });
}

async function resultOf(planted: readonly PlantedBug[]): Promise<Result> {
  const all = combined(planted);
  const lab = findLab(all.lab);
  const { program } = await buildPlanted(all, lab);
  const { answer } = runExplain(lab.id, program, BUDGET_SECONDS);
  const explanations = answer?.explanations ?? [];
  const names = explanations.map(({ changes }) => changes.map(nameOf).join(" + ")).join(" | ");
  const isProven = explanations.some(({ certainty }) => certainty === "proven");
  const sets = explanations.map(({ changes }) => changes);
  const outcome = sets.some((set) => namesAllBugs(planted, set))
    ? "all"
    : sets.length === 0
      ? "nothing"
      : sets.some((set) => namesOnlyPlantedBugs(planted, set))
        ? "some"
        : "other";
  const nearest = answer?.closest
    ? `nearest ${answer.closest.changes.map(nameOf).join(" + ")}`
    : "";
  return { outcome, isProven, names: names || nearest };
}
