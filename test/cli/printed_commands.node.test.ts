import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { build, PORTS, programOf } from "../../scripts/exam/ports.ts";
import { splitWords } from "../../src/base/text/split_words.ts";
import { BRIEF } from "./efforts.ts";
import { runCli, script, temporaryFolder, write } from "./support.ts";

/**
 * Runs the commands that logs print. A rerun must give the logged result, and a suggested next step
 * must be accepted and must not repeat an earlier command.
 */

const go = PORTS.find(({ name }) => name === "go");
const FULL = programOf(go, "zabctl");
beforeAll(async () => expect(await build(go)).toBeNull());

const assay = (args: readonly string[]) => runCli(args, { effort: BRIEF });
const shell = (body: string) => script(temporaryFolder(), "program.sh", body);

/** Returns the arguments of each command in `log` that is one of `names`. */
function commandsIn(log: string, names = "exam|random|bisect|explain"): string[][] {
  const matches = log.matchAll(new RegExp(`\\bassay ((?:${names}) --lab .*)$`, "gm"));
  return [...matches].map(([, line = ""]) => splitWords(line));
}

const REFUSE = '{ echo "unknown flag" >&2; exit 2; }';
const refusing = (pattern: string) => `case "$* " in ${pattern}) ${REFUSE} ;; esac`;
/** Shell code that makes --digests print something other than digests. */
const OWN_DIGESTS = 'case "$*" in *--digests*) echo "md5 sha256"; exit ;; esac';
const CORRECT = `exec ${FULL} "$@"`;
const WRONG = `first="$1 $2 $3 $4 $5 $6"; shift 8; exec ${FULL} $first --proposals 2 "$@"`;
/** No known bug explains this program's states. */
const RESEEDED = `shift 2; exec ${FULL} --seed 5 "$@"`;

/**
 * A program that counts for `--steps N`. `bug` is awk code that may change `level` or `digest` in
 * step `t`.
 */
function counter(bug = ""): string {
  return shell(`
case $3 in --dump | --digests | --dump-after) ;; *) ${REFUSE} ;; esac
awk -v steps="$2" -v mode="$3" -v after="$4" 'BEGIN {
  if (mode == "--dump") after = steps - 1
  for (t = 0; t < steps; t++) {
    level = 3 * t; digest = ""; ${bug}
    if (mode == "--digests") print t, (digest == "" ? "h" level : digest)
    else if (t == after) print "{\\"level\\": " level "}"
  }
}'`);
}
const LATE = "if (t >= 40) level++";

async function counterLab(reference = counter()): Promise<string> {
  const lab = join(temporaryFolder(), "counter");
  mkdirSync(lab);
  write(lab, "cases.tsv", "--steps 50\tlong\n");
  expect((await assay(["record", `--lab=${lab}`, `--program=${reference}`])).code).toBe(0);
  return lab;
}

async function exportedLab(): Promise<string> {
  const lab = join(temporaryFolder(), "mine");
  expect((await assay(["export", "--lab=zab", lab])).code).toBe(0);
  return lab;
}

describe("a logged rerun command gives the same result", () => {
  /** Examines both programs, and checks that the logged rerun of `bad` fails the same way. */
  async function expectSameEnd(args: readonly string[], good: string, bad: string) {
    const file = join(temporaryFolder(), "report.json");
    const programs = [`--program=${good}`, `--program=${bad}`, "--names=good,bad"];
    const formats = ["--format=text", "--format=json", `--output=${file}`];
    const first = await assay(["exam", ...args, ...programs, ...formats]);
    const { cases } = JSON.parse(readFileSync(file, "utf8")).programs[1].exam;
    const { name, outcome, command } = cases.find((testCase) => testCase.outcome !== "passed");
    const [rerun = []] = commandsIn(first.stdout, "exam").filter((words) => words.includes(bad));
    const again = await assay([...rerun, "--format=json"]);
    expect(again.code, again.stderr).toBe(first.code);
    expect(JSON.parse(again.stdout).cases).toContainEqual(
      expect.objectContaining({ name, outcome, command }),
    );
  }

  test.each([
    ["--scenario=A --require=dump", `${refusing('*"--dump "*')}; ${CORRECT}`],
    ["--scenario=A --require=outage", `${refusing("*--outage*")}; ${CORRECT}`],
    ["--scenario=D --without=digests", `${OWN_DIGESTS}; ${WRONG}`],
    ["--suite=thorough --scenario=?", `${refusing('"--seed 42 "*--digests*')}; ${CORRECT}`],
    ["--suite=thorough --scenario=D", `case "$*" in *--digests) kill -SEGV $$ ;; esac; ${CORRECT}`],
  ])("with %s", (options, body) =>
    expectSameEnd(["--lab=zab", ...options.split(" ")], FULL, shell(body)),
  );

  test("after a timeout", { tags: "deep" }, () =>
    expectSameEnd(["--lab=zab", "--scenario=A", "--timeout=2"], FULL, shell(`sleep 9; ${CORRECT}`)),
  );

  test("for a case that --require adds to a suite file", () => {
    const file = write(temporaryFolder(), "s.txt", "--seed 9 --nodes 3 --rounds 9 --proposals 2");
    const bad = shell(`${refusing("*--outage*")}; ${CORRECT}`);
    return expectSameEnd(["--lab=zab", `--suite=${file}`, "--require=outage"], FULL, bad);
  });

  test("in a folder, with --require", async () => {
    const good = counter();
    const bad = shell(`${refusing("*--digests*")}; exec ${good} "$@"`);
    await expectSameEnd([`--lab=${await counterLab()}`, "--require=digests"], good, bad);
  });

  test("in a folder, with a suite file", async () => {
    const file = write(temporaryFolder(), "more.tsv", "--steps 45\tother\n");
    const args = [`--lab=${await counterLab()}`, `--suite=${file}`, `--reference=${counter()}`];
    await expectSameEnd(args, counter(), counter(LATE));
  });
});

describe("a suggested next step is accepted, and doesn't repeat an earlier command", () => {
  /** Runs a command, then the first one in its log, and so on. Returns names and exit codes. */
  async function follow(first: readonly string[], max = 3): Promise<string[]> {
    const ran: string[] = [];
    const seen: (readonly string[])[] = [];
    let args: readonly string[] | undefined = first;
    while (args !== undefined && ran.length < max) {
      expect(seen).not.toContainEqual(args);
      const { code, stdout, stderr } = await assay(args);
      expect(stdout, stderr).not.toBe("");
      seen.push(args);
      ran.push(`${args[0]} ${code}`);
      [args] = commandsIn(stdout);
    }
    return ran;
  }

  test.each([
    ["wrong states", LATE, []],
    ["wrong states", LATE, ["--without=digests"]],
    ["one wrong digest", 'if (t == 20) digest = "other"', []],
  ])("after %s in a folder: case %#", async (_, bug, more) => {
    const args = ["exam", `--lab=${await counterLab()}`, `--program=${counter(bug)}`, ...more];
    expect(await follow(args)).toEqual(["exam 1", "bisect 1"]);
  });

  test("after a case of a suite file in a folder", async () => {
    const file = write(temporaryFolder(), "more.tsv", "--steps 45\tother\n");
    const args = [`--lab=${await counterLab()}`, `--suite=${file}`, `--reference=${counter()}`];
    expect(await follow(["exam", ...args, `--program=${counter(LATE)}`])).toEqual([
      "exam 1",
      "bisect 1",
    ]);
  });

  test.each([
    // The second exam is that of the built-in lab.
    ["exam", ["exam 1", "exam 1"]],
    ["bisect", ["bisect 1"]],
  ])("%s doesn't treat an exported lab as having a reference program", async (name, steps) => {
    const args = [`--lab=${await exportedLab()}`, "--scenario=D", `--program=${shell(WRONG)}`];
    expect(await follow([name, ...args], 2)).toEqual(steps);
  });

  test("a program that changed after recording isn't compared with itself", async () => {
    const folder = temporaryFolder();
    const program = script(folder, "own.sh", `exec ${counter()} "$@"`);
    const lab = await counterLab(program);
    script(folder, "own.sh", `exec ${counter(LATE)} "$@"`);
    expect(await follow(["exam", `--lab=${lab}`, `--program=${program}`])).toEqual(["exam 1"]);
  });

  test("bisect gives both digests if the dumps of their step are equal", async () => {
    const program = counter('if (t == 20) digest = "other"');
    const args = [
      `--lab=${await counterLab()}`,
      `--reference=${counter()}`,
      `--program=${program}`,
    ];
    const { stdout } = await assay(["bisect", ...args]);
    expect(stdout).toMatch(/step 20\b.*\n +expected +h60\n +actual +other\n/);
    expect((await assay(["bisect", ...args, "--without=digests"])).code).toBe(0);
  });

  test("record accepts the option that it suggests", async () => {
    const hex = `case "$* " in *"--dump "*) ${FULL} "$@" | od -An -tx1; exit ;; esac`;
    const args = [`--lab=${await exportedLab()}`, `--program=${shell(`${hex}; ${CORRECT}`)}`];
    const record = ["record", ...args, "--scenario=A", "--update=A"];
    const advice = /--without [\w,-]+/.exec((await assay(record)).stdout)?.[0].split(" ") ?? [];
    expect(advice).toEqual(["--without", "dump"]);
    expect((await assay([...record, ...advice])).code).toBe(0);
    expect((await assay(["exam", ...args, ...advice])).code).toBe(0);
  });

  test.each(["bisect", "events"])("%s passes its program and settings on", async (name) => {
    const program = `${shell(`shift; ${RESEEDED}`)} --own`;
    const settings = ["--program", program, "--without", "outage", "--timeout", "90"];
    const { stdout } = await assay([name, "--lab=zab", "--scenario=A", ...settings]);
    expect(commandsIn(stdout).map((words) => [words[0], ...words.slice(-6)])).toEqual([
      ["explain", ...settings],
    ]);
  });

  test.each(["bisect", "events"])("from %s to explain", { tags: "deep" }, async (name) => {
    const args = ["--lab=zab", "--scenario=A", `--program=${shell(RESEEDED)}`];
    expect(await follow([name, ...args, "--without=outage"], 2)).toEqual([
      `${name} 1`,
      "explain 1",
    ]);
  });

  test("from a pass to a larger suite", { tags: "deep" }, async () => {
    const program = shell(`${OWN_DIGESTS}; ${CORRECT}`);
    const args = ["exam", "--lab=zab", "--suite=basic", `--program=${program}`];
    expect(await follow([...args, "--without=digests", "--require=dump"], 2)).toEqual([
      "exam 0",
      "exam 0",
    ]);
  });
});
