import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { namesOfCommands } from "../../../src/cli/examiner/program_names.ts";
import { programsExamSchema } from "../../../src/exam/exam.ts";
import {
  eventually,
  expectEnded,
  flip,
  program,
  published,
  runCli,
  script,
  temporaryFolder,
  waitForPid,
  withoutProgress,
  write,
} from "../support.ts";

/** Tests exams of several programs. */

const folder = temporaryFolder();
const ALL = ["A", "B", "C", "D", "E", "F"].map((id) => published(id));
const wrongIn = (name: string, ids: string, offset: number) =>
  program(folder, name, ALL, (dump, scenario) =>
    ids.includes(scenario.published?.id ?? "") ? flip(offset)(dump, scenario) : dump,
  );
const RIGHT = program(folder, "right", ALL);
const HALF = wrongIn("half", "BD", 0x1d);
/** Wrong only in D, in the same way as `half`. */
const OTHER = wrongIn("other", "D", 0x1d);

const exam = (commands: readonly string[], ...more: readonly string[]) =>
  runCli([
    "exam",
    "--lab",
    "zab",
    ...commands.flatMap((command) => ["--program", command]),
    ...more,
  ]);

test("an exam prints the answer for each program, then a table and the totals", async () => {
  const { code, stdout, stderr } = await exam([RIGHT, HALF, OTHER], "--names", "rust,go,c++");
  expect([code, withoutProgress(stderr)]).toEqual([1, ""]);
  const lines = stdout.split("\n");
  const table = lines.findIndex((line) => line.startsWith("case "));
  expect(lines.slice(0, table).filter((line) => /^(go|c\+\+|FAILED|alone)\W/.test(line))).toEqual([
    "go: 2 of 6 cases failed: B, D",
    "FAILED  go:zab/D",
    `alone     assay exam --lab zab --scenario D --program '${HALF}'`,
    "c++: 1 of 6 cases failed: D",
    "FAILED  c++:zab/D",
    `alone     assay exam --lab zab --scenario D --program '${OTHER}'`,
  ]);
  expect(lines.slice(table)).toEqual([
    "case   rust    go               c++",
    "zab/A  passed  passed           passed",
    "zab/B  passed  failed, byte 29  passed",
    "zab/C  passed  passed           passed",
    "zab/D  passed  failed, byte 29  failed, byte 29",
    "zab/E  passed  passed           passed",
    "zab/F  passed  passed           passed",
    "",
    expect.stringMatching(/^agree {5}go and c\+\+ give the same wrong bytes in zab\/D\. /),
    expect.stringMatching(/^compared {2}rust: .*; not compared: digests$/),
    "",
    "rust  6 passed, 0 failed, 0 in trouble",
    "go    4 passed, 2 failed, 0 in trouble",
    "c++   5 passed, 1 failed, 0 in trouble",
    "15 passed, 3 failed, 0 in trouble",
    "",
  ]);
});

test("one exam writes every format, and exits with the worst program's code", async () => {
  const file = (format: string) => join(folder, `programs.${format}`);
  const crashing = script(folder, "crashing.sh", "exit 1");
  const formats = ["json", "junit", "tap", "github", "sarif", "markdown", "html"];
  const outputs = formats.flatMap((format) => ["--format", format, "--output", file(format)]);
  const { code } = await exam([HALF, crashing, RIGHT], "--scenario", "B", ...outputs);
  expect(code).toBe(2);
  const text = (format: string) => readFileSync(file(format), "utf8");
  const { programs } = programsExamSchema.parse(JSON.parse(text("json")));
  expect(programs.map(({ name, exam: { cases } }) => [name, cases[0]?.outcome])).toEqual([
    ["half", "failed"],
    ["crashing", "trouble"],
    ["right", "passed"],
  ]);
  expect(text("junit").match(/<testsuite name="\S+/g)).toEqual([
    '<testsuite name="half',
    '<testsuite name="crashing',
    '<testsuite name="right',
  ]);
  expect(text("tap").match(/^(not )?ok .*$/gm)).toEqual([
    "not ok 1 - half:zab/B",
    "not ok 2 - crashing:zab/B",
    "ok 3 - right:zab/B",
  ]);
  expect(text("github")).toMatch(/^::error title=half%3Azab\/B%3A failed::/);
  const categories = JSON.parse(text("sarif")).runs.map((run) => run.automationDetails.id);
  expect(new Set(categories).size).toBe(3);
  expect(text("markdown")).toMatch(/^## Assay: half and crashing did not pass\n/);
  expect(text("html")).toContain("<summary>trouble: crashed</summary>");
});

test("an exam of one program has the same report with and without --names", async () => {
  const line = ["--scenario", "B", "--format", "json"];
  const masked = ({ stdout }: { stdout: string }) => stdout.replace(/"seconds": .*/g, "");
  expect(masked(await exam([HALF], "--names", "go", ...line))).toBe(
    masked(await exam([HALF], ...line)),
  );
});

test("--fail-fast still runs the failing case on every program", async () => {
  const { code, stdout } = await exam([HALF, RIGHT], "--fail-fast", "--jobs", "1");
  expect(code).toBe(1);
  expect(stdout.match(/^zab\/.*$/gm)).toEqual([
    "zab/A  passed           passed",
    "zab/B  failed, byte 29  passed",
  ]);
  expect(stdout).toMatch(
    /\nright +2 passed, 0 failed, 0 in trouble, 4 not run\n\d+ passed, 1 failed, .*\n$/,
  );
});

test("Ctrl-C ends all programs and reports the cases that didn't run", async () => {
  const slow = script(folder, "slow.sh", `echo $$ > ${folder}/pid; exec sleep 60`);
  const quick = script(folder, "quick.sh", `echo "$*" >> ${folder}/runs; exec ${RIGHT} "$@"`);
  const ended = exam([quick, slow], "--jobs", "2", "--names", "right,slow");
  const pid = await waitForPid(`${folder}/pid`);
  // Wait until the second case starts, which means that the first has been checked.
  const { flags } = published("B");
  await eventually(() => expect(readFileSync(`${folder}/runs`, "utf8")).toContain(flags));
  process.emit("SIGINT", "SIGINT");
  const { code, stdout } = await ended;
  expect(code).toBe(2);
  expect(stdout).toMatch(/^zab\/A {2}passed {2}not run$/m);
  expect(stdout).toMatch(/\nslow +0 passed, 0 failed, 0 in trouble, 6 not run\n\d+ passed, .*\n$/);
  await expectEnded(pid);
});

test("--list prints a command for each program", async () => {
  const { stdout } = await exam(["./a", "./b"], "--list", "--scenario", "A");
  expect(stdout.match(/^zab\/A\t\S+/gm)).toEqual(["zab/A\t./a", "zab/A\t./b"]);
});

test("a known failure may name its program", async () => {
  const list = write(folder, "known", "half:B # bug 1\nD\nright:F\n");
  const { code, stdout, stderr } = await exam([RIGHT, HALF], "--known-failing", list);
  expect(code).toBe(1);
  expect(stdout).toContain("\nzab/D  passed               known failing, byte 29\n");
  expect(stdout).toContain("\nzab/F  unexpectedly passed  passed\n");
  expect(withoutProgress(stderr)).toBe(
    "\n# Pass --update-known-failing to save this list, and to add any new failures.\n# The known-failing list, updated by this run\nhalf:B # bug 1\nD\n",
  );
});

test.each([
  [["./a", "./b", " ./a"], [], "--program ./a was passed twice; each program must be different"],
  [["./a", "./b", ""], [], "missing --program; expected the command"],
  [["", "./b"], [], "--program number 1 is empty or a comment; expected a command"],
  [["./a", "./b"], ["--names", "a"], "--names has 1 name for 2 programs; pass one per program"],
  [["./a", "./b"], ["--names", "a,a"], 'duplicate name "a" in --names'],
  [["./a", "./b"], ["--names", "a,b:c"], 'invalid name "b:c" in --names; use up to 40 letters'],
  [["./a", "./b"], ["--names", "a,"], 'invalid name "" in --names; use up to 40 letters'],
])("programs %j with %j are refused before anything runs", async (commands, more, message) => {
  const ended = await exam(commands, ...more);
  expect(ended).toMatchObject({ code: 2, stdout: "" });
  expect(ended.stderr).toContain(message);
});

describe("programs get short names", () => {
  test.each([
    ["./rust/sim ./go/sim ./cpp/sim", ["rust", "go", "cpp"]],
    ["./rust/target/release/sim ./go/build/sim", ["rust", "go"]],
    ["../build/a ../build/b", ["a", "b"]],
    ["./a.py ./a.js", ["a.py", "a.js"]],
    ["./a.py ./b.js ./c-1.2", ["a", "b", "c-1.2"]],
  ])("%s: %j", (commands, names) => {
    expect(namesOfCommands(commands.split(" "))).toEqual(names);
  });

  test.each([
    [
      ["python3 sim.py", "node sim.mjs", "./port"],
      ["sim.py", "sim.mjs", "port"],
    ],
    [
      ["python tools/x.py", "node js/main.js", "ruby rb/sim.rb", "./go/sim"],
      ["x", "js", "rb", "go"],
    ],
    [
      ["./sim --fast", "./sim"],
      ["fast", "sim"],
    ],
    [
      ["BUG=late-damage ./sim.py", "./sim.py"],
      ["BUG-late-damage", "sim"],
    ],
    [
      ["./a/x", "./a/y", "./b/x"],
      ["a/x", "a/y", "b/x"],
    ],
    [
      ["'my sim' a", "'my sim' b"],
      ["a", "b"],
    ],
    [
      ["a b", "b a"],
      ["b", "a"],
    ],
    [
      ["./:", "./#"],
      ["program-1", "program-2"],
    ],
  ])("%j: %j", (commands, names) => {
    expect(namesOfCommands(commands)).toEqual(names);
  });
});
