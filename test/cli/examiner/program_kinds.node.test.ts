import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { buildBroken } from "../../../scripts/exam/broken_ports.ts";
import { PORTS } from "../../../scripts/exam/ports.ts";
import { asKind, PROGRAM_KINDS } from "../../../scripts/exam/program_kinds.ts";
import { deployedSettings } from "../../../scripts/support/deployment.ts";
import { splitWords } from "../../../src/base/text/split_words.ts";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { BRIEF } from "../efforts.ts";
import { BIN_COMMAND, mutantProgram, run, runCli, script, temporaryFolder } from "../support.ts";
import { linesAt, routesOf } from "./routes.ts";

/**
 * Tests the `auto` suite, shorter runs and printed commands for each kind of program, in an exam
 * and the curl job.
 */

/**
 * Makes Put keep the old value if its first byte is REMAINDER modulo 4. No known bug or mutation
 * does this. A REMAINDER of 4 gives a correct program.
 */
const EDIT = {
  file: "internal/kv/replica.go",
  from: "\t\tr.stateMachine[op.Key] = op.Value\n",
  to: "\t\tif old := r.stateMachine[op.Key]; old == nil || old[0]%4 != REMAINDER {\n\t\t\tr.stateMachine[op.Key] = op.Value\n\t\t}\n",
};

const cwd = temporaryFolder();
let oracle: MiniflareOracle;
let right: string;
let wrong: string;
beforeAll(async () => {
  const go = PORTS.find(({ name }) => name === "go");
  const build = (remainder: string) =>
    buildBroken(go, kv, temporaryFolder(), {
      ...EDIT,
      to: EDIT.to.replace("REMAINDER", remainder),
    });
  [right, wrong, oracle] = await Promise.all([
    build("4"),
    build("3"),
    startOracle(deployedSettings()),
  ]);
});
afterAll(() => oracle.stop());

const assay = (...args: string[]) => runCli(args, { effort: BRIEF, cwd });
const shell = (line: string) =>
  run("sh", ["-ec", `assay() { ${BIN_COMMAND} "$@"; }\n${line}`], { cwd });

const ROUTES = routesOf("kv", () => oracle.url, cwd);

async function expectedHashOf(command: string): Promise<string> {
  const flags = splitWords(command.slice(command.indexOf("--seed")));
  return (await assay("expected", "--lab=kv", ...flags)).stdout.trim();
}

/** Checks that the commands in a failure report behave as the report says. */
async function expectFollowable(report: string): Promise<void> {
  const [[passes], [fails, expected], rerun] = ["passes", "fails", "rerun"].map((label) =>
    linesAt(label, report),
  );
  if (passes) expect((await shell(passes)).stdout).toBe(await expectedHashOf(passes));
  if (fails) {
    expect(expected).toBe(`expected ${await expectedHashOf(fails)}`);
    expect(expected).not.toContain((await shell(fails)).stdout);
  }
  if (rerun.length > 1) {
    const { stdout, stderr } = await shell(rerun.join("\n"));
    expect(stdout, `${rerun.join("\n")}\n${stderr}`).toMatch(/^MISMATCH/);
  } else if (rerun.length > 0) expect((await shell(rerun[0])).code).toBe(0);
}

describe.each(PROGRAM_KINDS)("a program with %s", (kind) => {
  const next = { hash: "add --replica and --stop heal", dump: "Add --digests", everything: "" }[
    kind
  ];
  const options = { tags: kind === "hash" ? [] : ["deep"] };

  test.each(Object.keys(ROUTES))("passes auto by %s", options, async (route) => {
    const { code, stdout } = await ROUTES[route](asKind(kv, right, kind), "auto");
    expect([code, linesAt("ran", stdout), linesAt("next", stdout).join()]).toEqual([
      0,
      [expect.stringContaining("200 short runs")],
      expect.stringContaining(next),
    ]);
  });

  test.each(Object.keys(ROUTES))(
    "and a bug is told the wrong operation and its rule by %s",
    options,
    async (route) => {
      const { code, stdout, stderr } = await ROUTES[route](
        asKind(kv, wrong, kind),
        route === "job" ? "auto" : "published",
      );
      const [placeLabel, words] = {
        hash: ["shows in", "commit_to"],
        dump: ["check", "a Put replaces the old value"],
        everything: ["rule", "commit_to"],
      }[kind];
      const [wrongLine, place] = ["wrong", placeLabel].map((label) => linesAt(label, stdout)[0]);
      expect([code, wrongLine, place], stdout).toEqual([
        1,
        expect.stringMatching(/^After operation \d+, .*\.value /),
        expect.stringContaining(words),
      ]);
      const event = kind === "everything" ? wrongLine : linesAt("events", stdout)[1];
      expect(event).toContain("Put ");
      expect(linesAt("passes", stdout)).toHaveLength(kind === "everything" ? 0 : 1);
      // Allow more lines with only --dump: the log shows a published case's bytes, then a shorter
      // run.
      expect(stdout.split("\n").length, stdout).toBeLessThanOrEqual(kind === "dump" ? 34 : 28);
      expect(stderr.match(/^request$/gm)?.length ?? 0).toBeLessThanOrEqual(8);
      await expectFollowable(stdout);
    },
  );

  test.each([["bisect", "--scenario=A"], ["explain"]])(
    "can follow the advice of %s",
    options,
    async (...args) => {
      const { code, stdout } = await assay(
        ...args,
        "--lab=kv",
        "--program",
        asKind(kv, wrong, kind),
      );
      expect([code, stdout]).toEqual([1, expect.stringMatching(/after operation \d+/i)]);
      await expectFollowable(stdout);
      const command = linesAt("next", stdout).find((line) => line.startsWith("assay "));
      if (command) expect((await assay(...splitWords(command).slice(1))).code).not.toBe(2);
    },
  );
});

describe.each(Object.keys(ROUTES))("auto by %s", (route) => {
  const withOwnFlags = (answer: string) =>
    script(
      cwd,
      "flags.sh",
      `if [ $# != 8 ]; then ${answer}; fi; exec ${right} "$1" "$2" "$3" "$4" "$5" "$6" "$7" "$8"`,
    );

  test("leaves out flags that are ignored like any unknown one, unless they are required", {
    tags: "deep",
  }, async () => {
    expect((await ROUTES[route](withOwnFlags(":"), "auto")).code).toBe(0);
    expect((await ROUTES[route](withOwnFlags(":"), "auto", "replica")).code).toBe(1);
  });

  test("doesn't leave out a flag with which the program crashes", async () => {
    const program = withOwnFlags(`[ "$9" != --replica ] || kill -SEGV $$; exit 2`);
    expect(await ROUTES[route](program, "auto")).toMatchObject({
      code: route === "job" ? 1 : 2,
      stdout: expect.stringContaining("SIGSEGV"),
    });
  });
});

test("the job finds the operation for a program that has only a dump", {
  tags: "deep",
}, async () => {
  const program = script(cwd, "dump.sh", `[ "$9" = --dump ] || exit 2; exec ${wrong} "$@"`);
  expect(linesAt("fails", (await ROUTES.job(program, "auto")).stdout)[0]).toMatch(
    / --dump \| sha256sum$/,
  );
});

test("a program that dumps its initial state is told so, with no cause or rule", async () => {
  const idle = `case "$*" in *--d*) exit 2 ;; esac; ${mutantProgram("zab none")} $1 $2 $3 $4 --rounds 0 --proposals 0`;
  const program = script(cwd, "idle.sh", idle);
  const { code, stdout } = await assay("exam", "--lab=zab", "--program", program);
  expect([code, ...["wrong", "rule", "cause"].map((label) => linesAt(label, stdout))]).toEqual([
    1,
    [expect.stringContaining("each run dumps the initial state")],
    [],
    [],
  ]);
});

test("--list has the cases of auto for an optional flag only if that is required", async () => {
  const list = async (...more: string[]) =>
    (await assay("exam", "--lab=paxos", "--suite=auto", "--program=P", "--list", ...more)).stdout;
  const plain = await list();
  expect(plain).toContain("paxos/S200\t");
  expect(plain).not.toMatch(/--outage|--nodes 9/);
  expect(await list("--require=outage")).toContain("--outage");
});

test("the HTTP suite routes explain that they can't serve the auto suite", async () => {
  const url = `${oracle.url}/v1/labs/kv/suites/auto`;
  const form = new FormData();
  form.set("A", kv.scenarios[0].sha256);
  const answers = [
    await (await fetch(url)).text(),
    await (await fetch(`${url}/verify`, { method: "POST", body: form })).text(),
  ];
  for (const answer of answers) expect(answer).toContain("the auto suite adapts to your program");
});
