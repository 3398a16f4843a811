import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { zipSync } from "fflate";
import { simulate } from "../../../src/labs/expected.ts";
import { flip, mutantProgram, published } from "../support.ts";

/** The commands, inputs and results on which every report format must agree with the text. */

export interface Situation {
  readonly name: string;
  readonly files: Record<string, string | Uint8Array | { link: string }>;
  /** Whether to record `lab` with `old.sh` first. */
  readonly isRecorded?: true;
  readonly command: string;
  readonly code: number;
  /** What every format for people must mention. */
  readonly essentials: readonly string[];
  /** The field, expected and actual cells of the first failing row. */
  readonly cells?: readonly [string, string, string];
  /** What the printed reruns must write to stderr, if the case crashed. */
  readonly crash?: string;
  readonly isSlow?: true;
}

export function writeFiles(folder: string, files: Situation["files"]): void {
  for (const [name, content] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    if (typeof content === "string" || content instanceof Uint8Array) writeFileSync(path, content);
    else symlinkSync(content.link, path);
  }
}

const bytes = (text: string) => new TextEncoder().encode(text);
const zipped = (text: string) => zipSync({ "state.json": bytes(text) }, { mtime: "2020-01-01" });
const LONG = "x".repeat(120);
const DUMP_OF_A = simulate(published("A"));

/** Two files that `assay diff` compares. The actual one is called `south`. */
function pair(
  name: string,
  [expected, actual]: readonly (string | Uint8Array)[],
  cells?: Situation["cells"],
  options = "",
): Situation {
  const files = { north: expected, south: actual, "points.ksy": LAYOUT };
  const command = `diff north south ${options}`;
  return { name, files, command, code: cells ? 1 : 0, essentials: ["south"], cells };
}

const LAYOUT = `meta: {id: points, endian: le}
seq:
  - {id: count, type: u1}
  - {id: points, type: u2, repeat: expr, repeat-expr: count}
`;

const TWO_FILES: Situation[] = [
  pair("equal files", ["a\n", "a\n"]),
  pair("files that differ in an ignored field", ['{"t":1}', '{"t":2}'], undefined, "--ignore t"),
  pair("a wrong line", ["a\nb\n", "a\nc\n"], ["line[2]", '"b"', '"c"']),
  pair(
    "a line that differs near its end",
    [`${LONG} status=200\n`, `${LONG} status=500\n`],
    ["line[1]", '... status=200"', '... status=500"'],
  ),
  pair("a missing member", ['{"a":1,"b":2}', '{"b":2}'], ["a", "1", "missing"]),
  pair("an added member", ['{"b":2}', '{"b":2,"c":[]}'], ["c", "nothing", "[]"]),
  pair(
    "a wrong value after an ignored line",
    ['{\n"t": 1,\n"sum": 5\n}\n', '{\n"t": 22,\n"sum": 6\n}\n'],
    ["sum", "5", "6"],
    "--ignore t",
  ),
  pair("a table's cell", ["id,hp\n1,5\n2,7\n", "id,hp\n1,5\n2,8\n"], ["line[3].hp", "7", "8"]),
  pair(
    "reordered members",
    ['{"a":1,"b":2}', '{"b":2,"a":1}'],
    [
      "",
      "",
      'the values are the same, but the fields of the file are in another order: "a" should come before "b"',
    ],
  ),
  pair("gzipped JSON", [gzipSync('{"a":1,"b":2}'), gzipSync('{"a":1,"b":3}')], ["b", "2", "3"]),
  pair(
    "JSON in a zip archive",
    [zipped('{"hp":2}'), zipped('{"hp":3}')],
    ['[name="state.json"].content.hp', "2", "3"],
  ),
  pair(
    "a layout's field",
    [Uint8Array.of(2, 1, 0, 2, 0), Uint8Array.of(2, 1, 0, 9, 0)],
    ["points[1]", "2", "9"],
    "--layout points.ksy",
  ),
  pair("a lab's equal dumps", [DUMP_OF_A, DUMP_OF_A]),
  pair(
    "a lab's different dumps",
    [DUMP_OF_A, flip(29)(DUMP_OF_A, published("A"))],
    ["nodes[0].last_zxid.counter", "5", "4"],
  ),
];

const SEVERAL = { "want/alpha.txt": "1\n", "want/same.txt": "s\n", "got/same.txt": "s\n" };

const MORE_FILES: Situation[] = [
  {
    name: "three equal files",
    files: { north: "1\n", south: "1\n", west: "1\n" },
    command: "diff north south west",
    code: 0,
    essentials: ["north", "south", "west"],
  },
  {
    name: "three files, of which one differs",
    files: { north: "1\n", south: "1\n", west: "2\n" },
    command: "diff north south west",
    code: 1,
    essentials: ["west"],
  },
  {
    name: "equal folders",
    files: { ...SEVERAL, "got/alpha.txt": "1\n" },
    command: "diff want got",
    code: 0,
    essentials: ["got", "2 files agree"],
  },
  {
    name: "folders with a wrong file",
    files: { ...SEVERAL, "got/alpha.txt": "2\n" },
    command: "diff want got",
    code: 1,
    essentials: ["alpha.txt"],
    cells: ["line[1]", '"1"', '"2"'],
  },
  {
    name: "a file that one folder lacks",
    files: SEVERAL,
    command: "diff want got",
    code: 1,
    essentials: ["alpha.txt is only in want"],
  },
  {
    name: "an unreadable file in a folder",
    files: { ...SEVERAL, "got/alpha.txt": { link: "alpha.txt" } },
    command: "diff want got",
    code: 2,
    essentials: ["alpha.txt", "not compared"],
  },
  {
    name: "a dangling link in a folder",
    files: { ...SEVERAL, "got/alpha.txt": { link: "nowhere" } },
    command: "diff want got",
    code: 1,
    essentials: ["alpha.txt is a dangling link to nowhere"],
  },
];

const CRASH = (who: string) => `{ echo "${who} crashed" >&2; kill -SEGV $$; }`;

/** Prints `level` after each of `--steps N` steps. `bug` is shell code that may change it. */
function counter(bug = ""): string {
  return `steps=$2
case $3 in --dump) t=$((steps - 1)) ;; --dump-after) t=$4 ;; *) exit 2 ;; esac
level=$((3 * t)); ${bug || ":"}
echo "{\\"level\\": $level}"`;
}

const LATE = '[ "$t" -lt 4 ] || level=$((level + 1))';
const CASES = { "lab/cases.tsv": "--steps 2\tshort\n--steps 9\tlong\n" };
const BOTH = "--lab ./lab --reference 'sh old.sh' --program 'sh port.sh'";
const RANDOM = `random ${BOTH} --count 12 --seed 4242`;

function custom(old: string, port: string) {
  return { ...CASES, "old.sh": counter(old), "port.sh": counter(port) };
}

/** Refuses to overwrite its folder, and names a file after its contents. */
const saver = (value: number) => `mkdir "$1" && echo ${value} > "$1/sum" && echo > "$1/$3.log"`;
const SAVERS = { ...CASES, "old.sh": saver(1), "port.sh": saver(2) };
const SAVED = "--reference 'sh old.sh {dump}' --program 'sh port.sh {dump}'";

const CUSTOM_LABS: Situation[] = [
  {
    name: "a correct port",
    files: custom("", ""),
    command: `exam ${BOTH}`,
    code: 0,
    essentials: ["2 passed, 0 failed"],
  },
  {
    name: "a wrong port of a custom lab",
    files: custom("", LATE),
    isRecorded: true,
    command: "exam --lab ./lab --program 'sh port.sh'",
    code: 1,
    essentials: ["lab/long", "1 passed, 1 failed"],
    cells: ["level", "24", "25"],
  },
  {
    name: "a port that crashes",
    files: custom("", `[ "$t" -lt 4 ] || ${CRASH("port")}`),
    command: `exam ${BOTH}`,
    code: 2,
    essentials: ["lab/long"],
    crash: "port crashed",
  },
  {
    name: "a reference that crashes",
    files: custom(`[ "$t" -lt 4 ] || ${CRASH("reference")}`, ""),
    command: `exam ${BOTH}`,
    code: 2,
    essentials: ["lab/long"],
    crash: "reference crashed",
  },
  {
    name: "two ports, of which one is wrong",
    files: custom("", LATE),
    command: `exam ${BOTH} --program 'sh old.sh' --names port,old`,
    code: 1,
    essentials: ["lab/long"],
    isSlow: true,
  },
  {
    name: "ports that disagree",
    files: custom("", LATE),
    command: "exam --lab ./lab --cross --program 'sh old.sh' --program 'sh port.sh'",
    code: 1,
    essentials: ["lab/long"],
  },
  {
    name: "a folder as the dump",
    files: SAVERS,
    command: `exam --lab ./lab ${SAVED}`,
    code: 1,
    essentials: ["lab/short"],
    cells: ['[name="sum"].content.line[1]', '"1"', '"2"'],
  },
  {
    name: "folders as the dumps of ports that disagree",
    files: SAVERS,
    command: `exam --lab ./lab --cross ${SAVED.replace("reference", "program")}`,
    code: 1,
    essentials: ["lab/short"],
    isSlow: true,
  },
  {
    name: "a crash after creating the dump's folder",
    files: { ...SAVERS, "port.sh": `mkdir "$1" || exit 3; ${CRASH("port")}` },
    command: `exam --lab ./lab ${SAVED}`,
    code: 2,
    essentials: ["lab/short"],
    crash: "port crashed",
  },
  {
    name: "a submitted dump",
    files: { ...custom("", ""), "mine.json": '{"level": 4}\n' },
    isRecorded: true,
    command: "verify --lab ./lab --scenario short mine.json",
    code: 1,
    essentials: ["short"],
    cells: ["level", "3", "4"],
  },
  {
    name: "random runs that agree or fail in both programs",
    files: custom('[ "$t" -lt 4 ] || exit 1', '[ "$t" -lt 4 ] || exit 1'),
    command: `${RANDOM} -- --steps 1..12`,
    code: 0,
    essentials: ["4 of 12 random runs agree; both programs failed in 8; seed 4242"],
  },
  {
    name: "random runs that differ",
    files: custom("", LATE),
    command: `${RANDOM} -- --steps 1..12`,
    code: 1,
    essentials: ["4 of 12 random runs agree; 8 differ, in 1 way; seed 4242", "--steps 5"],
    cells: ["level", "12", "13"],
  },
  {
    name: "random runs in which the reference crashes",
    files: custom(`[ "$t" -lt 4 ] || ${CRASH("reference")}`, ""),
    command: `${RANDOM} -- --steps 1..12`,
    code: 1,
    essentials: ["seed 4242", "--steps 5"],
    crash: "reference crashed",
    isSlow: true,
  },
  {
    name: "random runs that compare nothing",
    files: custom("exit 1", "exit 1"),
    command: `${RANDOM} -- --steps 1..12`,
    code: 2,
    essentials: ["Nothing was compared", "--seed 4242"],
    isSlow: true,
  },
  {
    name: "random runs of two correct ports",
    files: custom("", ""),
    command: `${RANDOM} --program 'sh old.sh' --names port,old -- --steps 1..12`,
    code: 0,
    essentials: ["port: 12 of 12 random runs agree; seed 4242"],
    isSlow: true,
  },
  {
    name: "random runs of ports that disagree",
    files: custom("", LATE),
    command: `${RANDOM.replace("reference", "program")} --cross -- --steps 1..12`,
    code: 1,
    essentials: ["4242"],
    isSlow: true,
  },
  {
    name: "a bisection",
    files: custom("", LATE),
    command: `bisect ${BOTH} --scenario long --steps 9`,
    code: 1,
    essentials: ["the first wrong step is 4"],
    cells: ["level", "12", "13"],
  },
  {
    name: "a bisection that finds nothing",
    files: custom("", ""),
    command: `bisect ${BOTH} --scenario long --steps 9`,
    code: 0,
    essentials: ["the states after all 9 steps are correct"],
    isSlow: true,
  },
  {
    name: "a bisection in which one step crashes",
    files: custom("", `[ "$t" != 3 ] || ${CRASH("port")}`),
    command: `bisect ${BOTH} --scenario long --steps 9`,
    code: 2,
    essentials: ["--dump-after 3"],
    crash: "port crashed",
  },
];

/** A built-in lab's situation. `port.sh` runs the sample program with `bug`, after `guard`. */
function builtIn(
  name: string,
  [bug, guard = ""]: readonly string[],
  command: string,
  rest: Pick<Situation, "code" | "essentials" | "cells" | "crash">,
): Situation {
  return {
    name,
    get files() {
      return { "port.sh": `${guard}\nexec ${mutantProgram(`zab ${bug}`)} "$@"` };
    },
    command: `${command} --lab zab --program 'sh port.sh'`,
    isSlow: true,
    ...rest,
  };
}

const WRONG_COUNTER = ["nodes[0].last_zxid.counter", "5", "4"] as const;
const ONLY_HASHES = 'case "$*" in *--dump* | *--digests* | *--events*) exit 2 ;; esac';

const BUILT_IN_LABS: Situation[] = [
  {
    name: "a built-in lab's dump",
    files: { "mine.bin": flip(29)(DUMP_OF_A, published("A")) },
    command: "verify --lab zab --scenario A --no-cause mine.bin",
    code: 1,
    essentials: ["zab"],
    cells: WRONG_COUNTER,
  },
  builtIn("a passing exam", ["none"], "exam --scenario A", { code: 0, essentials: ["1 passed"] }),
  builtIn("a failing exam", ["counter-from-zero"], "exam --scenario A", {
    code: 1,
    essentials: ["zab/A", "counter-from-zero"],
    cells: WRONG_COUNTER,
  }),
  builtIn("an exam of hashes", ["counter-from-zero", ONLY_HASHES], "exam --scenario A", {
    code: 1,
    essentials: ["zab/A"],
  }),
  builtIn(
    "an exam in which --dump crashes",
    ["none", `case "$*" in *--dump) ${CRASH("port")} ;; esac`],
    "exam --scenario A",
    { code: 2, essentials: ["zab/A"], crash: "port crashed" },
  ),
  builtIn("passing random scenarios", ["none"], "random --count 3 --seed 4242", {
    code: 0,
    essentials: ["3 passed", "4242"],
  }),
  builtIn("failing random scenarios", ["counter-from-zero"], "random --count 2 --seed 4242", {
    code: 1,
    essentials: ["4242"],
  }),
  builtIn("a built-in lab's bisection", ["counter-from-zero"], "bisect --scenario A", {
    code: 1,
    essentials: ["the first state that is wrong"],
  }),
  builtIn("a bisection by hashes", ["counter-from-zero", ONLY_HASHES], "bisect --scenario A", {
    code: 1,
    essentials: ["Assay shortened this or another failing run"],
  }),
];

/** A situation in which the user's files have the names that printed commands would use. */
function collision(
  name: string,
  files: Situation["files"],
  command: string,
  rest: Partial<Situation> = {},
): Situation {
  return { name, files, command, code: 1, essentials: [], ...rest };
}

const [OLD, WRONG] = [counter(), counter(LATE)];
const CRASHING = counter(`[ "$t" -lt 4 ] || ${CRASH("port")}`);
const NAMED = "--lab ./lab --reference 'sh dump.bin' --program 'sh ./expected.bin'";
const CROSS = "exam --lab ./lab --cross --program 'sh rust.bin' --program 'sh go.bin'";
const INPUTS = {
  "lab.yaml": 'assay: 1\ninput: "*.txt"\nexpected: "*.bin"\nskip: ["assay-*"]\n',
  ...{ "input.txt": "1\n", "input.bin": "1\n", "dump.txt": "2\n", "dump.bin": "2\n" },
  ...{ "my case.txt": "3\n", "my case.bin": "4\n" },
};
const IS_SLOW = { isSlow: true } as const;

const COLLISIONS: Situation[] = [
  collision(
    "programs named like the dumps",
    { ...CASES, "dump.bin": OLD, "expected.bin": WRONG },
    `exam ${NAMED}`,
  ),
  collision(
    "a crash beside a reference named like the dump",
    { ...CASES, "dump.bin": OLD, "expected.bin": CRASHING },
    `exam ${NAMED}`,
    { code: 2, crash: "port crashed", ...IS_SLOW },
  ),
  collision(
    "a bisection of programs named like the dumps",
    { ...CASES, "dump.bin": OLD, "expected.bin": WRONG },
    `bisect ${NAMED} --scenario long --steps 9`,
    IS_SLOW,
  ),
  collision(
    "ports named like their dumps",
    { ...CASES, "rust.bin": OLD, "go.bin": WRONG },
    CROSS,
    IS_SLOW,
  ),
  collision(
    "ports that write folders, and flags that name the dump",
    {
      "lab/cases.tsv": "--steps 2 --map=dump.bin\tshort\n",
      ...{ "rust.bin": saver(1), "go.bin": saver(2), "dump.bin": "a map" },
    },
    CROSS.replaceAll(".bin", ".bin {dump}"),
    IS_SLOW,
  ),
  collision(
    "inputs named like the copy and the dump",
    INPUTS,
    `exam --lab . --program "sh -c 'cat {input}'"`,
  ),
  collision(
    "a submitted dump named like the expected one",
    { ...custom("", ""), "expected.bin": '{"level": 4}\n' },
    "verify --lab ./lab --scenario short expected.bin",
    { isRecorded: true, ...IS_SLOW },
  ),
  collision(
    "a built-in lab's dump named like the expected one",
    { "expected.bin": flip(29)(DUMP_OF_A, published("A")) },
    "verify --lab zab --scenario A --no-cause expected.bin",
    IS_SLOW,
  ),
  {
    name: "a built-in lab's program named like the dumps",
    get files() {
      const port = `exec ${mutantProgram("zab counter-from-zero")} "$@"`;
      return { "dump.bin": '. "./$1"', "expected.bin": `shift; ${port}` };
    },
    command: "exam --lab zab --scenario A --program 'sh dump.bin expected.bin'",
    code: 1,
    essentials: ["zab/A"],
    isSlow: true,
  },
  {
    name: "a command with a line break and a joiner",
    files: { ...CASES, "old.sh": OLD, "po\u200drt.sh": WRONG },
    isRecorded: true,
    command: "exam --lab ./lab --program 'cd .\nsh po\u200drt.sh'",
    code: 1,
    essentials: ["lab/long"],
    isSlow: true,
  },
];

export const SITUATIONS = [
  ...TWO_FILES,
  ...MORE_FILES,
  ...CUSTOM_LABS,
  ...BUILT_IN_LABS,
  ...COLLISIONS,
];
