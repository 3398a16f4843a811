import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { findLab } from "../../src/labs/index.ts";
import { PORTS, programOf } from "../exam/ports.ts";
import { buildPlanted } from "../planted/planted_builds.ts";
import { readPlantedBugs } from "../planted/planted_patches.ts";
import { fullOrShort } from "./bench_size.ts";
import { buildForBench } from "./built_ports.ts";
import { cpuSeconds, measureExam } from "./measured_exam.ts";

const CASES = fullOrShort(1_000, 10);
const ROUNDS = fullOrShort(3, 1);
const SUITE = fullOrShort("thorough", "published");
const RECOMMENDED = fullOrShort("auto", "published");

/**
 * Measures the CPU time of exams. The failing exam uses the planted `bug`, which also determines
 * the lab and port.
 */
export async function benchExam(bug = "zab/go/counter-after-use"): Promise<void> {
  if (!existsSync("/proc/self/stat")) {
    console.log("assay exam: left out, because its CPU time is read from /proc");
    return;
  }
  execFileSync(process.execPath, ["scripts/support/build_commands.js"], { cwd: PROJECT_ROOT });
  const folder = mkdtempSync(join(tmpdir(), "assay-bench-"));
  try {
    benchInputFiles(folder);
    benchRecording(folder);
    await benchSuite(folder, bug);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * Compares an exam of small input files with a bash loop that runs cmp. The program is `cat`, so
 * nearly all the time is overhead.
 */
function benchInputFiles(lab: string): void {
  writeFileSync(join(lab, "lab.yaml"), "assay: 1\ninput: case*.in\nexpected: case*.out\n");
  for (let i = 0; i < CASES; i++) {
    for (const end of ["in", "out"]) writeFileSync(join(lab, `case${i}.${end}`), `{"n":${i}}\n`);
  }
  const loop = cpuSeconds(lab, `for f in *.in; do cat <$f | cmp - \${f%.in}.out; done`);
  const { seconds } = measureExam(lab, ["--lab", ".", "--program", "cat"]);
  console.log(`assay exam, ${CASES} input files`);
  printRow("a bash loop with cmp", loop);
  printRow("the exam", seconds, `${times(seconds, loop)} the loop (goal: at most 1.5)`);
}

/** Measures how the CPU time of `assay record` grows with ten times as many cases. */
function benchRecording(folder: string): void {
  const secondsFor = (cases: number): number => {
    const lab = mkdtempSync(join(folder, "recorded-"));
    writeFileSync(join(lab, "lab.yaml"), "assay: 1\ninput: case*.in\n");
    for (let i = 0; i < cases; i++) writeFileSync(join(lab, `case${i}.in`), `{"n":${i}}\n`);
    const assay = [process.execPath, join(PROJECT_ROOT, "build/commands/start.js")];
    return cpuSeconds(lab, `"$@" record --lab . --program cat --update '*'`, assay);
  };
  const [few, many] = [secondsFor(CASES), secondsFor(10 * CASES)];
  console.log("assay record");
  printRow(`${CASES} input files`, few);
  printRow(`${10 * CASES} input files`, many, `${times(many, few)} (goal: at most 12)`);
}

/**
 * Compares a port's passing exam with a bash loop that runs the same commands, and with the exam of
 * a buggy version.
 */
async function benchSuite(folder: string, bug: string): Promise<void> {
  const plant = readPlantedBugs().find(({ id }) => id === bug);
  const port = PORTS.find(({ name }) => name === plant?.port);
  if (plant === undefined || port === undefined) throw new Error(`there is no planted bug ${bug}`);
  const lab = findLab(plant.lab);
  const correct = programOf(port, lab.program);
  if (!(await buildForBench(port))) return;
  const wrong = (await buildPlanted(plant, lab)).program;
  const optionsFor = (suite: string) => ["--lab", lab.id, "--suite", suite, "--program"];
  const options = optionsFor(SUITE);
  // This first exam also fills Node's compile cache.
  const { starts } = measureExam(folder, [...options, correct]);
  // An exam rejects duplicate commands, so spell the same path in different ways.
  const others = [1, 2].map((n) => `--program=${correct.replace("/", "/.".repeat(n).concat("/"))}`);
  const crossing = [...optionsFor(RECOMMENDED), correct, ...others, "--cross", "--names=a,b,c"];
  const rounds = Array.from({ length: ROUNDS }, () => ({
    bare: cpuSeconds(folder, 'for line; do eval "$line"; done', starts),
    hashing: cpuSeconds(folder, 'for line; do eval "$line" | sha256sum; done', starts),
    passing: measureExam(folder, [...options, correct]).seconds,
    recommended: measureExam(folder, [...optionsFor(RECOMMENDED), correct]).seconds,
    cross: measureExam(folder, crossing).seconds,
    failing: measureExam(folder, [...options, wrong], 1),
    failingRecommended: measureExam(folder, [...optionsFor(RECOMMENDED), wrong], 1).seconds,
  }));
  const [bare, hashing, passing] = [
    median(rounds, (round) => round.bare).bare,
    median(rounds, (round) => round.hashing).hashing,
    median(rounds, (round) => round.passing).passing,
  ];
  const { failing } = median(rounds, (round) => round.failing.seconds);
  const { seconds, causeSeconds, output } = failing;
  console.log(`assay exam --suite ${SUITE}, without and with ${bug}; medians of ${ROUNDS}`);
  printRow(`passing, ${starts.length} starts`, passing);
  const beside = (loop: number): string => `the exam takes ${times(passing, loop)} as much`;
  printRow("a bash loop that hashes their output", hashing, beside(hashing));
  printRow("a bash loop that discards it", bare, `${beside(bare)} (goal: at most 2)`);
  const { recommended } = median(rounds, (round) => round.recommended);
  printRow(
    `passing ${RECOMMENDED}`,
    recommended,
    `${times(recommended, passing)} (goal: at most 2)`,
  );
  const { cross } = median(rounds, (round) => round.cross);
  printRow(
    "the same with --cross, three programs",
    cross,
    `${times(cross, recommended)} that (goal: at most 3.5)`,
  );
  const goal = `${times(seconds, passing)} the passing exam (goal: 5)`;
  printRow(`failing, ${failing.starts.length} starts`, seconds, goal);
  if (causeSeconds !== null)
    printRow("until it shows the cause", causeSeconds, times(causeSeconds, passing));
  console.log(`  ${/^cause .*/m.exec(output)?.[0] ?? "it names no cause"}`);
  const { failingRecommended } = median(rounds, (round) => round.failingRecommended);
  printRow(
    `failing ${RECOMMENDED}`,
    failingRecommended,
    `${times(failingRecommended, recommended)} the passing one`,
  );
}

function median<T>(items: readonly T[], by: (item: T) => number): T {
  return items.toSorted((a, b) => by(a) - by(b))[items.length >> 1] as T;
}

function times(seconds: number, baseline: number): string {
  return `${(seconds / baseline).toFixed(2)} times`;
}

function printRow(what: string, seconds: number, ratio = ""): void {
  console.log(`  ${what.padEnd(38)}${seconds.toFixed(2).padStart(6)} s of CPU  ${ratio}`.trimEnd());
}
