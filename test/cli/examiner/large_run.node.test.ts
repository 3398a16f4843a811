import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { largeCaseOf, type SuiteCase } from "../../../src/cli/examiner/cases.ts";
import { examineAfter, planProgram } from "../../../src/cli/examiner/examine.ts";
import { customLabPlanner } from "../../../src/cli/examiner/planned_runs.ts";
import { examinerOf } from "../../../src/cli/examiner/simulated/examine_scenario.ts";
import { LocalChecker } from "../../../src/engine/local_checker.ts";
import { classifyLargeRun, EMPTY_TALLY } from "../../../src/exam/verdict/decide_suite.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { findLab } from "../../../src/labs/index.ts";
import { BRIEF } from "../efforts.ts";
import { mutantProgram, published, runCli, script, temporaryFolder, write } from "../support.ts";

const raft = findLab("raft");
const large = largeCaseOf(raft) as SuiteCase;

let hashing: Promise<string> | undefined;

function largeHash(): Promise<string> {
  hashing ??= sha256Hex(simulate(large.scenario));
  return hashing;
}

/** The outcome of the large run, or why it has none. */
async function outcomeOf(program: string) {
  const examiner = examinerOf({
    program,
    checker: new LocalChecker(),
    timeoutMilliseconds: 600_000,
    without: [],
    effort: BRIEF,
  });
  const planned = await planProgram(examiner, customLabPlanner([large]), { jobs: 1 });
  const result = await examineAfter(planned, EMPTY_TALLY, large);
  return classifyLargeRun(result) === "refused" ? "refused" : result.outcome;
}

test("the large run is compared by its final hash", { tags: "deep" }, async () => {
  const right = await largeHash();
  expect(await outcomeOf(`printf ${right} #`)).toBe("passed");
  const wrong = await sha256Hex(new TextEncoder().encode("DSERAFT1"));
  const dumps = 'case "$*" in *--dump) printf DSERAFT1;; *) printf $0;; esac';
  expect(await outcomeOf(`sh -c '${dumps}' ${wrong}`)).toBe("failed");
});

test("only a plain refusal skips the large run", async () => {
  expect(await outcomeOf("kill -SEGV $$ #")).toBe("trouble");
  expect(await outcomeOf("echo too many rounds >&2; exit 1 #")).toBe("refused");
});

test("a timeout in the large run is trouble, and says how to skip it", async () => {
  const selection = ["--lab", "raft", "--scenario", "large", "--timeout", "1"];
  const { code, stdout } = await runCli(["exam", ...selection, "--program", "sh -c 'sleep 600'"]);
  expect(code).toBe(2);
  expect(stdout).toMatch(/didn't finish within 1 s; .* --skip large/);
});

describe.each([
  ["one program", 1, []],
  ["--cross", 2, ["--cross"]],
])("with %s, after a case that crashes", (_, count, options) => {
  const folder = temporaryFolder();
  const program = script(folder, "crash.sh", "kill -SEGV $$");
  const thorough = raft.suites.find(({ id }) => id === "thorough");
  const others = thorough.scenarios.map(({ id }) => id).filter((id) => id !== "A");

  async function examine(list: string, ...more: string[]) {
    const file = write(temporaryFolder(), "known.txt", list);
    const programs = [program, `${program} `.repeat(2)].slice(0, count);
    const { code, stdout } = await runCli([
      ...["exam", "--lab", "raft", "--suite", "thorough", "--skip", others.join(",")],
      ...programs.flatMap((command) => ["--program", command]),
      ...["--known-failing", file, "--format", "json", ...options, ...more],
    ]);
    const outcomes = JSON.parse(stdout).cases.map(({ name, outcome }) => `${name} ${outcome}`);
    return [code, ...outcomes];
  }

  test("the large run doesn't start if that failure is new", async () => {
    expect(await examine("")).toEqual([2, "raft/A trouble"]);
  });

  test("the large run starts if that failure is known", async () => {
    const outcomes = [2, "raft/A known-failing", "raft/large trouble"];
    expect(await examine("A (SIGSEGV)")).toEqual(outcomes);
  });

  test("--skip large omits it, and keeps its entry", async () => {
    const list = "A (SIGSEGV)\nlarge (SIGSEGV)";
    expect(await examine(list, "--skip", "large")).toEqual([0, "raft/A known-failing"]);
  });
});

test("an update of the list runs the large run too", { tags: "integration" }, async () => {
  const folder = temporaryFolder();
  const program = script(
    folder,
    "partly.sh",
    `case "$*" in
      "${published("A", "raft").flags}"* | "${large.scenario.flags}"*) kill -SEGV $$ ;;
      *) exec ${mutantProgram("raft none")} "$@" ;;
    esac`,
  );
  const file = write(folder, "known.txt", "");
  const { code } = await runCli([
    ...["exam", "--lab", "raft", "--suite", "thorough", "--without", "dump,digests"],
    ...["--program", program, "--known-failing", file, "--update-known-failing"],
  ]);
  expect([code, readFileSync(file, "utf8")]).toEqual([
    0,
    "raft/A (SIGSEGV)\nraft/large (SIGSEGV)\n",
  ]);
});

test.each([
  ["hangs", "exec sleep 600", /the large run timed out; continuing.*running random scenarios/s],
  ["crashes with --dump", `case "$*" in *--dump) kill -SEGV $$ ;; esac`, /SIGSEGV/],
  ["crashes only once", `mkdir "$0.crashed" 2>/dev/null && kill -SEGV $$`, /SIGSEGV/],
])(
  "explain gives the same verdict as an exam if the large run %s",
  { tags: "deep" },
  async (_, fault, expected) => {
    const sha256 = await largeHash();
    const program = script(
      temporaryFolder(),
      "large.sh",
      `case "$*" in
      *--digests | *--events* | *--no-such-flag) echo unknown flag >&2; exit 2 ;;
      "${large.scenario.flags}"*) ${fault}; case "$*" in *--dump) exit 2 ;; esac; printf ${sha256} ;;
      *) exec ${mutantProgram("raft none")} "$@" ;;
    esac`,
    );
    const args = ["explain", "--lab", "raft", "--program", program, "--timeout", "20"];
    const { code, stdout, stderr } = await runCli(args, { effort: BRIEF });
    expect(code, stdout).toBe(2);
    expect(stderr + stdout).toMatch(expected);
  },
);
