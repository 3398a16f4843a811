import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { firstDifference } from "../../src/base/bytes.ts";
import { shellWord } from "../../src/base/text/shell_word.ts";
import { inParallel } from "../../src/cli/system/in_parallel.ts";
import { instantiateScenario, scenarioById } from "../../src/labs/define.ts";
import { simulate } from "../../src/labs/expected.ts";
import { findLab } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { columnLines } from "../../src/report/text_parts/labelled.ts";
import { asKind } from "../exam/program_kinds.ts";
import { diffWholeFile } from "./edited_port.ts";
import { scoreFirstLead } from "./first_lead.ts";
import { type GoMutant, listMutants } from "./go_mutator.ts";
import { findBrokenRules } from "./mutant_rules.ts";
import {
  type BuiltProgram,
  buildPlanted,
  buildSequentially,
  CACHE_FOLDER,
  cacheKey,
  patchPort,
} from "./planted_builds.ts";
import { OTHER_RULES } from "./planted_course.ts";
import {
  findLabelled,
  type PlantedLog,
  runPlantedJob,
  savePlantedLogs,
  startUnlimitedOracle,
} from "./planted_jobs.ts";
import type { PlantedBug } from "./planted_patches.ts";
import { outputHashes, RUN_FAILED } from "./planted_runs.ts";

/**
 * Measures the diagnosis on bugs that nobody chose: a seeded sample of mutants of two Go ports.
 * Each takes the default exam in the curl job, with only the published flags and --dump. It then
 * takes it again without --dump, to see whether the log still reports the first wrong byte.
 */

const PORT = "go";
const SEED = "1";
/** Enough for about 100 wrong dumps in total. kv has fewer mutants, so all of them are tried. */
const MUTANTS_PER_LAB = 130;
/** A run that takes more CPU time counts as hung. A correct one takes milliseconds. */
const CPU_SECONDS = 2;

/** The files to mutate, under internal/. Those for flags and event logs are left out. */
const TARGETS = [
  {
    lab: "zab",
    diff: OTHER_RULES,
    files: "zab/node zab/messages zab/dump cluster/cluster kernel/message_queue kernel/splitmix64",
  },
  { lab: "kv", diff: "", files: "kv/cluster kv/replica kv/dump kernel/splitmix64" },
];

const WITHOUT_LOG = ["didn't compile", "crashed or hung", "exam passed"] as const;
const SCORES = ["first lead right", "first lead wrong", "no lead"] as const;

interface MutantOutcome extends PlantedLog {
  readonly result: (typeof WITHOUT_LOG | typeof SCORES)[number];
  /** The same exam without --dump. */
  readonly hashOnly: HashOnlyOutcome | undefined;
}

interface HashOnlyOutcome {
  readonly result: "byte from hash" | "only the hash";
  readonly log: string;
}

/** Tries every `stride`th mutant of the sample, saves the logs, and returns a table. */
export async function measureMechanical(stride: number): Promise<string> {
  const plants: PlantedBug[] = [];
  for (const target of TARGETS) {
    await checkUnmutatedPort(findLab(target.lab), target.diff);
    plants.push(...sampleMutants(target).filter((_, i) => i % stride === 0));
  }
  const oracle = await startUnlimitedOracle();
  const builds = [...buildSequentially(plants, ({ lab }) => findLab(lab))];
  const outcomes = await inParallel(builds, availableParallelism(), async ([plant, build], i) => {
    const built = await build.catch(ignoreCompileError);
    const { result, log = "", hashOnly } = await examineMutant(oracle.url, plant, built);
    process.stderr.write(`\r\u001b[K${i + 1} of ${plants.length}: ${plant.id}`);
    return { plant, kind: "dump", result, hashOnly, log: `${plant.title}\n${log}` };
  }).finally(() => oracle.stop());
  process.stderr.write("\r\u001b[K");
  rmSync(join(CACHE_FOLDER, "logs/mechanical"), { recursive: true, force: true });
  const hashLogs = outcomes.flatMap(({ plant, hashOnly }) =>
    hashOnly ? { plant, kind: "hash", ...hashOnly } : [],
  );
  savePlantedLogs([...outcomes, ...hashLogs], "mechanical");
  return formatOutcomes(outcomes);
}

async function checkUnmutatedPort(lab: Lab, diff: string): Promise<void> {
  const result = await runPublished(lab, await buildPlanted({ port: PORT, diff }, lab));
  if (result !== "exam passed") throw new Error(`${lab.program} fails even without a mutation`);
}

function sampleMutants({ lab, diff, files }: (typeof TARGETS)[number]): PlantedBug[] {
  const sources = patchPort({ port: PORT, diff });
  const sourceOf = (file: string) => sources.get(file) as string;
  // Rank by hash instead of shuffling, so that editing one function keeps the others' mutants.
  const rankOf = ({ key }: GoMutant): string => cacheKey([SEED, key]);
  return files
    .split(" ")
    .map((name) => `internal/${name}.go`)
    .flatMap((file) => listMutants(file, sourceOf(file)))
    .sort((a, b) => rankOf(a).localeCompare(rankOf(b), "en"))
    .slice(0, MUTANTS_PER_LAB)
    .map((mutant) => ({
      id: `${lab}/${mutant.owner}-${mutant.key}`,
      lab,
      port: PORT,
      title: `\`${mutant.before}\` ${mutant.after === "" ? "is deleted" : `becomes \`${mutant.after}\``}.`,
      rules: findBrokenRules(lab, mutant),
      is: [],
      shown_by: null,
      diff: diff + diffWholeFile(mutant.file, sourceOf(mutant.file), mutant.text),
    }));
}

/** Rethrows any other failure, such as a full disk, so that it isn't blamed on the mutant. */
function ignoreCompileError(error: Error): null {
  if (!/\.go:\d+:\d+: /.test(error.message)) throw error;
  return null;
}

async function examineMutant(
  origin: string,
  plant: PlantedBug,
  built: BuiltProgram | null,
): Promise<{ result: MutantOutcome["result"]; log?: string; hashOnly?: HashOnlyOutcome }> {
  if (built === null) return { result: "didn't compile" };
  const lab = findLab(plant.lab);
  const result = await runPublished(lab, built);
  if (result !== "wrong hash") return { result };
  const command = asKind(lab, shellWord(built.program), "hash", ["--dump"]);
  const { log } = await runPlantedJob(origin, plant, command, "published");
  const hashOnly = await examineWithoutDump(origin, plant, built);
  return { result: scoreFirstLead(plant, log), log, hashOnly };
}

/** Throws if the log reports a byte other than the first wrong one in the mutant's real dump. */
async function examineWithoutDump(
  origin: string,
  plant: PlantedBug,
  { program }: BuiltProgram,
): Promise<HashOnlyOutcome> {
  const lab = findLab(plant.lab);
  const command = asKind(lab, shellWord(program), "hash");
  const { log } = await runPlantedJob(origin, plant, command, "published");
  const [, id, offset] = /^MISMATCH .* scenario (\w+): .*?\(byte (\d+)\)/m.exec(log) ?? [];
  if (id === undefined) return { result: "only the hash", log };
  const scenario = scenarioById(lab, id);
  const dump = execFileSync(program, [...scenario.flags.split(" "), "--dump"]);
  if (firstDifference(dump, simulate(scenario)) !== Number(offset))
    throw new Error(`the log for ${plant.id} reports the wrong byte:\n${log}`);
  return { result: "byte from hash", log };
}

/** Runs the default exam's scenarios directly, which is much faster than the job. */
async function runPublished(lab: Lab, built: BuiltProgram) {
  let isWrong = false;
  for (const listed of lab.scenarios) {
    const [hash] = await outputHashes(
      built,
      [instantiateScenario(lab, listed)],
      "hash",
      CPU_SECONDS,
    );
    if (hash === RUN_FAILED) return "crashed or hung";
    isWrong ||= hash !== listed.sha256;
  }
  return isWrong ? "wrong hash" : "exam passed";
}

function formatOutcomes(outcomes: readonly MutantOutcome[]): string {
  const groups = [...Map.groupBy(outcomes, ({ plant }) => plant.lab), ["both", outcomes] as const];
  const rows = groups.map(([name, group]) => {
    const count = (...results: readonly string[]): string =>
      String(group.filter(({ result }) => results.includes(result)).length);
    return [
      name,
      String(group.length),
      ...WITHOUT_LOG.map((result) => count(result)),
      count(...SCORES),
      ...SCORES.map((score) => count(score)),
      String(group.filter(({ hashOnly }) => hashOnly?.result === "byte from hash").length),
      // A `progress` line isn't scored as a lead, so these logs also count under one of SCORES.
      String(group.filter(({ log }) => findLabelled(log, "progress").length > 0).length),
    ];
  });
  const heading = [
    "lab",
    "mutants",
    ...WITHOUT_LOG,
    "wrong dump",
    ...SCORES,
    "byte from hash",
    "progress line",
  ];
  return columnLines([heading, ...rows]).join("\n");
}
