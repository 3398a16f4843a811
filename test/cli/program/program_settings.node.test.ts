import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { build, PORTS, programOf } from "../../../scripts/exam/ports.ts";
import { BRIEF } from "../efforts.ts";
import { mutantProgram, runCli, script, temporaryFolder } from "../support.ts";

/**
 * Tests --without in every command that runs a program. planned_runs.node.test.ts covers the
 * built-in suites.
 */

const go = PORTS.find(({ name }) => name === "go");
const FULL = programOf(go, "zabctl");
const CORRECT = `exec ${FULL} "$@"`;
const WRONG = `first="$1 $2 $3 $4 $5 $6"; shift 8; exec ${FULL} $first --proposals 2 "$@"`;

let exported: string;
beforeAll(async () => {
  expect(await build(go)).toBeNull();
  exported = await exportedLab();
});

async function exportedLab(): Promise<string> {
  const lab = join(temporaryFolder(), "mine");
  expect((await runCli(["export", "--lab=zab", lab])).code).toBe(0);
  return lab;
}

/** A program that logs its arguments, then runs `body`. */
function logging(body: string) {
  const folder = temporaryFolder();
  const program = script(folder, "program.sh", `echo "$*" >>${folder}/starts; ${body}`);
  return { program, words: () => readFileSync(join(folder, "starts"), "utf8").split(/\s/) };
}

/**
 * Runs a command with --without. `tried` lists the excluded flags that the program still received.
 */
async function runWithout(without: string, body: string, [name = "", ...args]: readonly string[]) {
  const { program, words } = logging(body);
  const { code, stdout, stderr } = await runCli(
    [name, `--program=${program}`, `--without=${without}`, "--format=json", ...args],
    { effort: BRIEF },
  );
  expect(stdout, stderr).not.toBe("");
  const tried = without.split(",").filter((flag) => words().includes(`--${flag}`));
  return { code, tried, report: JSON.parse(stdout) };
}

describe("in a built-in lab", () => {
  const ALL = "dump,dump-after,digests,events,outage";

  test.each([
    ["bisect --scenario=D", "digests", CORRECT, 0],
    ["bisect --scenario=D", "digests", WRONG, 1],
    ["bisect --scenario=D", ALL, WRONG, 1],
    ["contract --scenario=A", ALL, CORRECT, 0],
    ["events --scenario=A", "digests", WRONG, 1],
    ["explain", ALL, CORRECT, 0],
    [`exam --scenario=D --program=${FULL}`, ALL, WRONG, 1],
  ])("%s --without %s never tries those flags: case %#", async (line, without, body, code) => {
    const result = await runWithout(without, body, [...line.split(" "), "--lab=zab"]);
    expect(result).toMatchObject({ code, tried: [] });
  });

  test.each([
    ["contract", ALL, CORRECT, 0],
    ["explain", ALL, WRONG, 1],
    ["explain", "dump-after,events", WRONG, 1],
    ["bisect --scenario=D", "dump-after", WRONG, 1],
  ])(
    "%s --without %s never tries them in a search: case %#",
    { tags: "deep" },
    async (line, without, body, code) => {
      const result = await runWithout(without, body, [...line.split(" "), "--lab=zab"]);
      expect(result).toMatchObject({ code, tried: [] });
    },
  );

  test("explain doesn't say that the program lacks a flag that it never got", async () => {
    const { report } = await runWithout("digests,outage", "exit 3", ["explain", "--lab=zab"]);
    expect(report).toMatchObject({ lacks: [], without: ["--digests", "--outage"] });
  });

  test.each([
    ["bisect --scenario=T28 --without=outage", "needs --outage"],
    ["explain --scenario=T28 --without=outage", "needs --outage"],
    ["contract --scenario=T28 --without=outage", "needs --outage"],
    ["events --scenario=A --without=events", "nothing to compare"],
    ["bisect --scenario=A --without=digest", "digests"],
  ])("%s is refused", async (line, why) => {
    const result = await runCli([...line.split(" "), "--lab=zab", "--program=false"]);
    expect(result).toMatchObject({ code: 2, stdout: "", stderr: expect.stringContaining(why) });
  });
});

describe("in a folder", () => {
  const ALL = "dump,dump-after,digests";
  const REFERENCE = `--reference=${FULL}`;
  const FLAGS = "--count=3 -- --seed 1..4 --nodes 3 --rounds 400 --proposals 2";

  test.each([
    ["exam --scenario=D", ALL, WRONG, 1],
    [`exam --scenario=D --cross --program=${FULL}`, ALL, CORRECT, 0],
    [`bisect --scenario=D ${REFERENCE}`, "dump,digests", CORRECT, 0],
    [`bisect --scenario=D ${REFERENCE}`, "dump,dump-after", WRONG, 1],
    [`random ${REFERENCE} ${FLAGS}`, ALL, CORRECT, 0],
    [`random --cross --program=${FULL} ${FLAGS}`, ALL, CORRECT, 0],
  ])("never tries those flags: case %#", async (line, without, body, code) => {
    const [name = "", ...args] = line.split(" ");
    const result = await runWithout(without, body, [name, `--lab=${exported}`, ...args]);
    const flags = without.split(",").map((flag) => `--${flag}`);
    expect(result).toMatchObject({ code, tried: [], report: { without: flags } });
  });

  test("record stores only hashes without --dump", async () => {
    const lab = await exportedLab();
    const args = ["record", `--lab=${lab}`, "--scenario=D", "--update=D"];
    expect(await runWithout(ALL, WRONG, args)).toMatchObject({ code: 0, tried: [] });
    const { cases } = JSON.parse(readFileSync(join(lab, "golden/manifest.json"), "utf8"));
    expect(cases.D).toMatchObject({ size_bytes: null, digests_sha256: null });
  });

  test("the reference keeps all its flags", async () => {
    const { program, words } = logging(CORRECT);
    const args = ["exam", `--lab=${exported}`, "--scenario=A", `--reference=${program}`];
    expect(await runWithout(ALL, CORRECT, args)).toMatchObject({ code: 0, tried: [] });
    expect(words()).toEqual(expect.arrayContaining(["--dump", "--digests"]));
  });

  test("--without dump doesn't apply if fields may differ, because a hash covers them", async () => {
    const args = ["exam", `--lab=${exported}`, `--program=${mutantProgram("zab none")}`];
    const { code, stderr } = await runCli([...args, "--ignore=nodes[].role", "--without=dump"]);
    expect(code).toBe(0);
    expect(stderr).toContain("ignoring --without dump");
  });
});
