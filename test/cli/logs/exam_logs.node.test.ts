import { hash } from "node:crypto";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "vitest";
import { kv } from "../../../src/labs/kv/index.ts";
import { createProgramFactory } from "../../support/sample_programs.ts";
import { runStore } from "../../support/simple_store.ts";
import { BRIEF } from "../efforts.ts";
import { servePrograms } from "../served_programs.ts";
import { runCli, temporaryFolder, write } from "../support.ts";
import { collectLog, writeScript } from "./command_logs.ts";
import { expectPinned } from "./pinned.ts";
import { SMALLER_VALUES } from "./unplanned_bugs.ts";

/** Pins the logs of exams with --details or several programs, of random runs, and of JSON suites. */

const stores = await createProgramFactory(kv);

const CORRECT = stores.build([], "No bug.");
const BUGGY = stores.build(["del-ignored"]);

/** Serves `store`, which is correct, `buggy`, and any others. Both support --dump. */
function serveStores(others = {}) {
  return servePrograms({
    store: (line) => CORRECT.run(line, ["dump"]),
    buggy: (line) => BUGGY.run(line, ["dump"]),
    ...others,
  });
}

test("the logs with --details match detailed_exams.txt", async () => {
  const cwd = await serveStores();
  const ports = "--program ./store --program ./buggy --scenario A --details";
  await expectPinned("detailed_exams", [
    await collectLog(BUGGY.title, "exam --lab kv --program ./buggy --scenario A --details", cwd),
    await collectLog(`buggy: ${BUGGY.title}`, `exam --lab kv --cross ${ports}`, cwd),
  ]);
});

/** Writes a program that adds 5% interest each year. `bias` is added before it divides by 100. */
function writeSavings(folder: string, name: string, bias: number) {
  writeScript(
    folder,
    name,
    `cents=10000 year=0
while [ $year -lt "$2" ]; do
  cents=$(((cents * 105 + ${bias}) / 100))
  [ "$3" != --digests ] || printf '%d %064x\\n' $year $cents
  year=$((year + 1))
done
[ "$3" = --digests ] || echo "{\\"cents\\": $cents}"`,
  );
}

test("the logs of several programs match several_programs.txt", async () => {
  const cwd = await serveStores();
  for (const folder of ["target", "build", "savings"]) mkdirSync(join(cwd, folder));
  writeScript(cwd, "target/kvctl", 'exec ./store "$@"');
  writeScript(cwd, "build/main", 'exec ./buggy "$@"');
  write(cwd, "savings/cases.tsv", "--years 6\tsix\n");
  writeSavings(cwd, "truncating", 0);
  writeSavings(cwd, "rounding", 50);
  await expectPinned("several_programs", [
    await collectLog(
      `buggy: ${BUGGY.title}`,
      "exam --lab kv --program ./store --program ./buggy --scenario A --details",
      cwd,
    ),
    await collectLog(
      `build/main: ${BUGGY.title}`,
      "exam --lab kv --cross --program target/kvctl --program build/main",
      cwd,
    ),
    await collectLog(
      "rounding: Interest is rounded to the nearest cent, instead of down.",
      "exam --lab ./savings --cross --program ./truncating --program ./rounding",
      cwd,
    ),
  ]);
});

test("the logs of a change that one port lacks match intended_change.txt", async () => {
  const changed = (line: string) => runStore({ has: ["dump"], porting: SMALLER_VALUES }, line);
  const cwd = await serveStores({ rust: changed, go: changed });
  const title = "rust and go: Values are r3 % 1000, on purpose. store wasn't updated.";
  const ports = "--program ./rust --program ./go --program ./store";
  await runCli(["export", "--lab=kv", "mykv"], { cwd });
  await expectPinned("intended_change", [
    await collectLog(title, `exam --lab kv ${ports}`, cwd),
    await collectLog(title, `exam --lab kv --cross ${ports}`, cwd),
    await collectLog(
      title,
      "record --lab ./mykv --program ./rust --without digests --update *",
      cwd,
    ),
    await collectLog(title, `exam --lab ./mykv ${ports}`, cwd),
  ]);
});

/** Iterates a hash map, whose order changes with each run. */
function createUnsortedStore() {
  let runs = 0;
  return (line: string) => {
    const salt = runs++;
    const rank = (key: string) => hash("sha256", `${salt} ${key}`);
    const order = (keys: string[]) => keys.toSorted((a, b) => (rank(a) < rank(b) ? -1 : 1));
    return runStore({ has: [], porting: { order } }, line);
  };
}

/** Formats each byte of the hash with %x instead of %02x. */
function hashWithoutPadding(dump: Buffer): string {
  return [...hash("sha256", dump, "buffer")].map((byte) => byte.toString(16)).join("");
}

test("the logs about a program's flags and output match program_contract.txt", async () => {
  const cwd = await serveStores({
    unsorted: createUnsortedStore(),
    unpadded: (line) => runStore({ has: [], porting: { sha256: hashWithoutPadding } }, line),
  });
  const logs = [];
  for (const [mistake, options] of [
    ["The keys are in a hash map's order.", "./unsorted"],
    ["The hash's bytes are printed without leading zeros.", "./unpadded"],
    ["The program has only the course's flags.", "./store --suite catalogue"],
    ["No bug.", "./store --suite auto --without dump"],
  ])
    logs.push(await collectLog(mistake, `exam --lab kv --program ${options}`, cwd));
  await expectPinned("program_contract", logs);
});

test("the logs of random runs match random.txt", async () => {
  const cwd = await serveStores();
  mkdirSync(join(cwd, "orchard"));
  write(cwd, "orchard/cases.tsv", "--days 30\tspring\n");
  write(cwd, "orchard/random.txt", "--days 1..400\n");
  writeScript(cwd, "old", 'echo "{\\"weeks\\": $(($2 / 7))}"');
  writeScript(cwd, "new", 'echo "{\\"weeks\\": $(($2 % 256 / 7))}"');
  await runCli(["record", "--lab=./orchard", "--program=./old"], { cwd });
  const builtIn = "random --lab kv --count 5";
  const custom = "random --lab ./orchard --reference ./old --program ./new --count 20";
  const truncated = "The number of days is stored in one byte.";
  const logs = [];
  for (const [mistake, command] of [
    [CORRECT.title, `${builtIn} --program ./store`],
    [BUGGY.title, `${builtIn} --program ./buggy`],
    [truncated, custom],
    [truncated, `${custom} --keep`],
  ])
    logs.push(await collectLog(mistake, command, cwd, { ...BRIEF, shrinkAttempts: 100 }));
  await expectPinned("random", logs);
});

const DURATION_CASES = [
  {
    name: "units",
    tests: [
      { name: "seconds", text: "45s", seconds: 45 },
      { name: "minutes", text: "2m", seconds: 120 },
      { name: "hours", text: "1h", seconds: 3600 },
      { name: "days", text: "1d", seconds: 86400 },
    ],
  },
  {
    name: "syntax",
    tests: [
      { name: "leading zero", text: "010s", seconds: 10 },
      { name: "no unit", text: "15", error: true },
      { name: "negative", text: "-5s", error: true },
    ],
  },
];

const DURATION_LAB = `assay: 1
files: cases.json
cases: "[].tests[]"
name: name
input: [text]
expected: [seconds]
rejected: error
ignore: [value spelling]
`;

/** Writes an adapter for a parser of durations, which knows these units' lengths. */
function writeParser(folder: string, units: Record<string, number>) {
  const branches = Object.entries(units).map(([unit, length]) => `*${unit}) unit=${length} ;;`);
  writeScript(
    folder,
    "adapter",
    `text=$(cut -d '"' -f 4)
case $text in ${branches.join(" ")} *) echo "unknown unit" >&2; exit 1 ;; esac
echo "{\\"seconds\\": $((\${text%?} * unit))}"`,
  );
}

test("the logs of a suite with known failures match json_suites.txt", async () => {
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, "durations"));
  write(cwd, "durations/cases.json", JSON.stringify(DURATION_CASES));
  write(cwd, "durations/lab.yaml", DURATION_LAB);
  const exam = "exam --lab ./durations --program ./adapter";
  const gate = `${exam} --known-failing known.txt`;
  const mistakes = "The parser lacks days, reads 010 as octal, and accepts a sign.";
  writeParser(cwd, { s: 1, m: 60, h: 3600 });
  const logs = [await collectLog(mistakes, exam, cwd)];
  await runCli([...gate.split(" "), "--update-known-failing"], { cwd });
  for (const command of [gate, `${gate} --details`])
    logs.push(await collectLog(`${mistakes} All three are listed.`, command, cwd));
  writeParser(cwd, { s: 1, m: 60, h: 360, d: 86400 });
  logs.push(await collectLog("An upgrade adds days, but gives an hour 360 seconds.", gate, cwd));
  await expectPinned("json_suites", logs);
});
