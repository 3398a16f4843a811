/**
 * `npm run planted` builds each bug in conformance/planted into its port, runs it on the suites and
 * on random scenarios, and compares the diagnosis with the real bug. It fails if a wrong
 * explanation was called proven, if a bug can't be built, or if the sample in planted_sample.ts
 * scores below its minimums. Results are cached in build/planted, and the curl job's logs are saved
 * in build/planted/logs.
 *   -- sample: only that sample, as in `.ci/run --all`. With any other argument, the minimums don't
 *      apply.
 *   -- PATTERN…: only bugs whose id contains one of these words; `kv/` selects a lab.
 *   -- jobs: runs only the curl job, for each of the three kinds of program.
 *   -- jobs pairs: the same, for programs with two bugs.
 *   -- jobs published: the same, with the default suite instead of `auto`.
 *   -- course: runs the job with the default suite on a ZAB port whose rules differ from Assay's,
 *      with and without --dump. Fails if a log suggests a command that doesn't reveal the bug.
 *   -- dumps: posts up to three wrong dumps per bug from each of the published and basic suites,
 *      one at a time. Counts how often the first cause is right, for each label.
 *   -- mechanical: instead of the patches, runs the default exam on seeded mutants of two Go
 *      ports, and scores each log's first lead. Its only option is `every`.
 *   -- porting: instead of the patches, counts which bugs in porting_bugs.ts the suites catch. Its
 *      only option is `every`.
 *   -- every N: only every Nth bug.
 *   -- seek N: for each undetected bug, finds the first of N random scenarios whose digests
 *      reveal it.
 */

import { availableParallelism } from "node:os";
import { shellWord } from "../../src/base/text/shell_word.ts";
import { buildMutants } from "../../src/build/build_mutants.ts";
import { randomCases } from "../../src/cli/examiner/cases.ts";
import { startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { inParallel } from "../../src/cli/system/in_parallel.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import { PROGRAM_KINDS } from "../exam/program_kinds.ts";
import { deployedSettings } from "../support/deployment.ts";
import { type BuiltProgram, buildSequentially } from "./planted_builds.ts";
import { CachedEngine } from "./planted_claims.ts";
import { findMisleadingCommands, withOtherRules } from "./planted_course.ts";
import { plantedDumpsText, postPlantedDumps } from "./planted_dumps.ts";
import { examine, type PlantedResult, planScenarios, type ScenarioPlan } from "./planted_exam.ts";
import {
  plantedJobsText,
  runPlantedJobs,
  savePlantedLogs,
  startUnlimitedOracle,
} from "./planted_jobs.ts";
import { filesOf, type PlantedBug, pairsOf, readPlantedBugs } from "./planted_patches.ts";
import { measurePorting } from "./planted_porting.ts";
import { ExpectedHashes, outputHashes } from "./planted_runs.ts";
import { describeSampleScore, isBelowMinimum, isInSample, scoreSample } from "./planted_sample.ts";
import { plantedText } from "./planted_text.ts";

const RANDOM_SCENARIOS = 100;
const SEED = 1;

const words = process.argv.slice(2);
const hasMinimums = words.every((word) => word === "sample");
/**
 * Removes an option and its number from `words`. Returns the number, or 0 if the option is absent.
 */
function takeNumber(option: string): number {
  const at = words.indexOf(option);
  return at < 0 ? 0 : Number(words.splice(at, 2)[1]);
}

const [seekCount, stride] = [takeNumber("seek"), takeNumber("every") || 1];
await buildMutants();

if (words.includes("mechanical") || words.includes("porting")) {
  if (words.length > 1 || seekCount > 0) {
    console.error("usage: npm run planted -- mechanical|porting [every N]");
    process.exit(2);
  }
  // Import this only now, because it needs a module that buildMutants generates.
  const { measureMechanical } = await import("./planted_mechanical.ts");
  console.log(await (words.includes("porting") ? measurePorting : measureMechanical)(stride));
  process.exit();
}

const MODES = ["jobs", "pairs", "published", "course", "dumps", "sample"];
const patterns = words.filter((word) => !MODES.includes(word));
const isDumps = words.includes("dumps");
const isCourse = words.includes("course");
const suite = isCourse || words.includes("published") ? "published" : "auto";
// `course` omits the `everything` kind, whose digests and events must follow Assay's rules.
const kinds = PROGRAM_KINDS.filter((kind) => !isCourse || kind !== "everything");

const plants = isCourse ? withOtherRules(readPlantedBugs()) : readPlantedBugs();
const selected = plants
  .filter((plant) => !words.includes("sample") || isInSample(plant))
  .filter(({ id }) => patterns.length === 0 || patterns.some((pattern) => id.includes(pattern)));
if (selected.length === 0) {
  console.error(`no bug in conformance/planted matches: ${words.join(" ")}`);
  process.exit(2);
}
const wanted = (words.includes("pairs") ? pairsOf(selected) : selected).filter(
  (_, i) => i % stride === 0,
);
const expectedHashes = new ExpectedHashes();
const engine = new CachedEngine();
/**
 * A sort key that puts bugs in the same file next to each other, so that only this file is
 * recompiled.
 */
const sortKey = (plant: PlantedBug): string => [plant.port, ...filesOf(plant)].join(" ");
const buildOrder = wanted.toSorted((a, b) => sortKey(a).localeCompare(sortKey(b), "en"));
const builds = buildSequentially(buildOrder, ({ lab }) => findLab(lab));
const programOf = (plant: PlantedBug): Promise<BuiltProgram> =>
  builds.get(plant) as Promise<BuiltProgram>;
const trials = new Map(
  LABS.map((lab) => {
    const random = randomCases(lab, new Draws({ hi: 0, lo: SEED }), RANDOM_SCENARIOS);
    return [
      lab.id,
      planScenarios(
        lab,
        random.map(({ scenario }) => scenario),
      ),
    ] as const;
  }),
);
const runsRandomScenarios = !isCourse && !isDumps && !words.includes("jobs");
console.log(`planted bugs: ${wanted.length}`);
if (runsRandomScenarios) console.log(`seed of the random scenarios: ${SEED}`);
const examined = new Map<PlantedBug, PlantedResult>();
const programs = new Map<PlantedBug, string>();
// Work in parallel, so that one program runs while the engine explains another.
await inParallel(buildOrder, availableParallelism(), async (plant) => {
  const trial = trials.get(plant.lab) as ScenarioPlan;
  // Carry on if a patch no longer compiles. It is reported at the end.
  const built = await programOf(plant).catch((error: Error) => {
    console.error(`\n${plant.id} can't be built: ${error.message}`);
    return null;
  });
  if (built === null) return;
  programs.set(plant, shellWord(built.program));
  if (!runsRandomScenarios) return;
  examined.set(plant, await examine(plant, built, trial, expectedHashes, engine));
  // Save now, in case the script is stopped.
  expectedHashes.save();
  engine.save();
  process.stderr.write(`\r\u001b[K${examined.size} of ${wanted.length}: ${plant.id}`);
});
const all = wanted.flatMap((plant) => examined.get(plant) ?? []);
process.stderr.write("\r\u001b[K");

if (seekCount > 0) await seek(seekCount);
else if (isDumps) await scoreDumps();
else {
  if (all.length > 0) console.log(plantedText(LABS, all));
  const oracle = await startOracle(deployedSettings());
  const outcomes = await runPlantedJobs(oracle.url, programs, suite, kinds).finally(() =>
    oracle.stop(),
  );
  savePlantedLogs(outcomes, isCourse ? "course" : suite);
  console.log(plantedJobsText(outcomes));
  const misleading = isCourse ? await findMisleadingCommands(outcomes, programs) : [];
  for (const line of misleading) console.log(line);
  const isWrong = all.some(({ wronglyProven }) => wronglyProven.length > 0);
  const scores = hasMinimums ? scoreSample(all, outcomes) : [];
  for (const score of scores) console.log(describeSampleScore(score));
  if (isWrong || misleading.length > 0 || scores.some(isBelowMinimum)) process.exitCode = 1;
}
for (const { id } of wanted.filter((plant) => !programs.has(plant))) {
  console.log(`not built: ${id}`);
  process.exitCode = 1;
}

async function scoreDumps(): Promise<void> {
  const built = new Map<PlantedBug, BuiltProgram>();
  for (const plant of wanted) if (programs.has(plant)) built.set(plant, await programOf(plant));
  const oracle = await startUnlimitedOracle();
  const outcomes = await postPlantedDumps(oracle.url, built, expectedHashes).finally(() =>
    oracle.stop(),
  );
  savePlantedLogs(outcomes, "dumps");
  console.log(plantedDumpsText(outcomes));
}

/**
 * Searches for a scenario that reveals each undetected bug. Runs one scenario at a time, because
 * most bugs show early.
 */
async function seek(count: number): Promise<void> {
  for (const lab of LABS) {
    const hidden = all.filter(({ plant, isDetected }) => plant.lab === lab.id && !isDetected);
    const scenarios = randomCases(lab, new Draws({ hi: 0, lo: SEED }), count);
    for (const { plant } of hidden) {
      let revealingFlags: string | null = null;
      for (const { scenario } of scenarios) {
        const [printed] = await outputHashes(await programOf(plant), [scenario], "digests");
        if (printed === (await expectedHashes.get(scenario, "digests"))) continue;
        revealingFlags = scenario.flags;
        break;
      }
      expectedHashes.save();
      console.log(`${plant.id}: ${revealingFlags ?? `not seen in ${count} random scenarios`}`);
    }
  }
}
