import { expect, test } from "vitest";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { largeCaseOf, type SuiteCase } from "../../../src/cli/exam/cases.ts";
import { examineLargeRun } from "../../../src/cli/exam/examine.ts";
import { examinerOf } from "../../../src/cli/exam/examine_scenario.ts";
import { LocalChecker } from "../../../src/front_door/local_checker.ts";
import { EMPTY_TALLY } from "../../../src/front_door/verdict/decide_suite.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { findLab } from "../../../src/labs/index.ts";
import { mutantProgram, runCli, script, temporaryFolder } from "../support.ts";

const raft = findLab("raft");
const large = largeCaseOf(raft) as SuiteCase;

/** The outcome of the large run, or why it has none. */
async function outcomeOf(program: string, timeoutMilliseconds = 9000, before = "passed") {
  const examiner = examinerOf({ program, checker: new LocalChecker(), timeoutMilliseconds });
  const suite = { rows: [[{ outcome: before }]], tallies: [EMPTY_TALLY] };
  const { rows, tallies } = await examineLargeRun([examiner], suite, large);
  return rows[1][0]?.outcome ?? tallies[0].compared.large_run;
}

test("the large run is compared by its final hash", { tags: "deep" }, async () => {
  const right = await sha256Hex(simulate(large.scenario));
  expect(await outcomeOf(`printf ${right} #`)).toBe("passed");
  const wrong = await sha256Hex(new TextEncoder().encode("DSERAFT1"));
  const dumps = 'case "$*" in *--dump) printf DSERAFT1;; *) printf $0;; esac';
  expect(await outcomeOf(`sh -c '${dumps}' ${wrong}`)).toBe("failed");
});

test("only a timeout skips the large run", async () => {
  expect(await outcomeOf("false")).toBe("trouble");
  expect(await outcomeOf("sleep 600 #", 10)).toBe("timed-out");
});

test("the large run needs a program that passes everything else", async () => {
  expect(await outcomeOf("false", 9000, "failed")).toBe("not-run");
});

test.each([
  ["hangs", "exec sleep 600", 0],
  ["crashes with --dump", `case "$*" in *--dump) kill -SEGV $$ ;; esac`, 2],
  ["crashes only once", `mkdir "$0.crashed" 2>/dev/null && kill -SEGV $$`, 2],
])(
  "explain has an exam's verdict if the large run %s",
  { tags: "deep" },
  async (_, fault, expected) => {
    const sha256 = await sha256Hex(simulate(large.scenario));
    const program = script(
      temporaryFolder(),
      "large.sh",
      `case "$*" in
      *--digests | *--events* | *--no-such-flag) echo unknown flag >&2; exit 2 ;;
      "${large.scenario.flags}"*) ${fault}; case "$*" in *--dump) exit 2 ;; esac; printf ${sha256} ;;
      *) exec ${mutantProgram("raft none")} "$@" ;;
    esac`,
    );
    const { code, stdout } = await runCli([
      "explain",
      "--lab",
      "raft",
      "--budget",
      "1",
      "--program",
      program,
    ]);
    expect(code, stdout).toBe(expected);
  },
);
