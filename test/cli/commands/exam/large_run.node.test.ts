import { expect, test } from "vitest";
import { sha256Hex } from "../../../../src/base/sha256.ts";
import { largeCaseOf, type SuiteCase } from "../../../../src/cli/commands/exam/cases.ts";
import { examineLargeRun, planProgram } from "../../../../src/cli/commands/exam/examine.ts";
import { examinerOf } from "../../../../src/cli/commands/exam/examine_scenario.ts";
import { customLabPlanner } from "../../../../src/cli/commands/exam/planned_runs.ts";
import { LocalChecker } from "../../../../src/engine/local_checker.ts";
import { EMPTY_TALLY } from "../../../../src/exam/verdict/decide_suite.ts";
import { simulate } from "../../../../src/labs/expected.ts";
import { findLab } from "../../../../src/labs/index.ts";
import { BRIEF } from "../../efforts.ts";
import { mutantProgram, runCli, script, temporaryFolder } from "../../support.ts";

const raft = findLab("raft");
const large = largeCaseOf(raft) as SuiteCase;
/** A tiny timeout, to keep tests of hanging programs fast. */
const IMPATIENT = { ...BRIEF, largeRunSeconds: 0.01 };

let hashing: Promise<string> | undefined;

function largeHash(): Promise<string> {
  hashing ??= sha256Hex(simulate(large.scenario));
  return hashing;
}

/** The outcome of the large run, or why it has none. */
async function outcomeOf(program: string, effort = BRIEF, before = "passed") {
  const examiner = examinerOf({
    program,
    checker: new LocalChecker(),
    timeoutMilliseconds: 600_000,
    without: [],
    effort,
  });
  const planned = await planProgram(examiner, customLabPlanner([large]), { jobs: 1 });
  const suite = { rows: [[{ outcome: before }]], tallies: [EMPTY_TALLY] };
  const { rows, tallies } = await examineLargeRun([planned], [large], suite, large);
  return rows[1][0]?.outcome ?? tallies[0].compared.large_run;
}

test("the large run is compared by its final hash", { tags: "deep" }, async () => {
  const right = await largeHash();
  expect(await outcomeOf(`printf ${right} #`)).toBe("passed");
  const wrong = await sha256Hex(new TextEncoder().encode("DSERAFT1"));
  const dumps = 'case "$*" in *--dump) printf DSERAFT1;; *) printf $0;; esac';
  expect(await outcomeOf(`sh -c '${dumps}' ${wrong}`)).toBe("failed");
});

test("only a timeout or a plain refusal skips the large run", async () => {
  expect(await outcomeOf("kill -SEGV $$ #")).toBe("trouble");
  expect(await outcomeOf("echo too many rounds >&2; exit 1 #")).toBe("refused");
  expect(await outcomeOf("sleep 600 #", IMPATIENT)).toBe("timed-out");
});

test("the large run is skipped if another case failed", async () => {
  expect(await outcomeOf("false", BRIEF, "failed")).toBe("not-run");
});

test.each([
  ["hangs", "exec sleep 600", 0, IMPATIENT],
  ["crashes with --dump", `case "$*" in *--dump) kill -SEGV $$ ;; esac`, 2, BRIEF],
  ["crashes only once", `mkdir "$0.crashed" 2>/dev/null && kill -SEGV $$`, 2, BRIEF],
])(
  "explain gives the same verdict as an exam if the large run %s",
  { tags: "deep" },
  async (_, fault, expected, effort) => {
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
    const { code, stdout } = await runCli(["explain", "--lab", "raft", "--program", program], {
      effort,
    });
    expect(code, stdout).toBe(expected);
  },
);
