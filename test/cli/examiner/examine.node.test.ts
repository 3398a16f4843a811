import { describe, expect, test } from "vitest";
import { WorkLimitError } from "../../../src/base/errors.ts";
import { LIMITS } from "../../../src/base/limits.ts";
import { OracleError } from "../../../src/cli/arguments/usage.ts";
import { examineAll, planProgram } from "../../../src/cli/examiner/examine.ts";
import { customLabPlanner } from "../../../src/cli/examiner/planned_runs.ts";
import {
  examine,
  examinerOf,
  formatScenarioCommand,
} from "../../../src/cli/examiner/simulated/examine_scenario.ts";
import { shrink } from "../../../src/cli/examiner/simulated/shrink.ts";
import { FULL_EFFORT } from "../../../src/cli/program/effort.ts";
import { inParallel } from "../../../src/cli/system/in_parallel.ts";
import { LocalChecker } from "../../../src/engine/local_checker.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { findLab } from "../../../src/labs/index.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import { flip, HASH_OF_A, program, published, script, temporaryFolder, write } from "../support.ts";

const A = published("A");
const checker = new LocalChecker();

async function outcomeOf(command: string, scenario: Scenario = A) {
  const exam = { program: command, checker, timeoutMilliseconds: 30_000, without: [] };
  return examine(exam, { name: "x", scenario });
}

describe("a program that prints", () => {
  test("the correct hash for any flags passes", async () => {
    const result = await outcomeOf(`printf ${HASH_OF_A} #`);
    expect(result).toMatchObject({ outcome: "passed", trouble: null, note: null });
    expect(result.report).toMatchObject({ verdict: "match", actual: { size_bytes: null } });
    expect(result.seconds).toBeGreaterThan(0);
  });

  test.each([0, 13, 29, 365])("a dump with a wrong byte %i fails there", async (offset) => {
    const folder = temporaryFolder();
    const result = await outcomeOf(program(folder, "wrong", [A], flip(offset)));
    expect(result).toMatchObject({ outcome: "failed", note: null });
    expect(result.report?.first_divergence).toMatchObject({ offset });
  });

  test("a truncated dump fails at its end", async () => {
    const command = program(temporaryFolder(), "short", [A], (dump) => dump.subarray(0, 100));
    expect((await outcomeOf(command)).report).toMatchObject({
      verdict: "truncated",
      first_divergence: { offset: 100 },
    });
  });

  const OTHER = "0".repeat(64);
  const DUMP_OF_A = write(temporaryFolder(), "a.bin", simulate(A));
  test.each([
    [
      "a newline after the hash",
      `printf '${HASH_OF_A}\\n'`,
      "the hash is correct, but it must be printed without a trailing newline",
    ],
    [
      "CR LF after the hash",
      `printf '${HASH_OF_A}\\r\\n'`,
      "the hash is correct, but it must be printed without a trailing CR LF",
    ],
    [
      "a newline after a wrong hash",
      `printf '${OTHER}\\n'`,
      "the hash is wrong, and it must be printed without a trailing newline",
    ],
    [
      "the hash in upper case, and a newline",
      `printf '${HASH_OF_A.toUpperCase()}\\n'`,
      "the hash is correct, but it must be printed in lower case and without a trailing newline",
    ],
    [
      "the dump",
      `cat ${DUMP_OF_A}`,
      "printed 366 bytes that look like a dump; without --dump, it must print the dump's SHA-256 (the dump is correct)",
    ],
    [
      "the beginning of a dump",
      `head -c 99 ${DUMP_OF_A}`,
      "it must print the dump's SHA-256 (the dump is wrong)",
    ],
    ["two newlines after the hash", `printf '${HASH_OF_A}\\n\\n'`, "printed 66 bytes: "],
    [
      "the hash in upper case",
      `printf ${HASH_OF_A.toUpperCase()}`,
      "the hash is correct, but it must be printed in lower case",
    ],
    ["nothing", ":", "printed nothing to stdout; expected exactly 64"],
    ["63 digits", `printf ${HASH_OF_A.slice(1)}`, "printed 63 bytes"],
    ["65 digits", `printf ${HASH_OF_A}0`, "printed 65 bytes"],
    [
      "a log line before the hash",
      `printf 'x\\n${HASH_OF_A}'`,
      'must be printed alone; send debug text ("x") to stderr',
    ],
    ["random bytes", "printf '\\0\\377'", 'printed 2 bytes: "\\u0000ÿ"'],
  ])("%s is an error", async (_, body, message) => {
    const result = await outcomeOf(script(temporaryFolder(), "p.sh", `${body}; echo log >&2`));
    expect(result).toMatchObject({ outcome: "trouble", report: null });
    expect(result.trouble).toMatchObject({ kind: "bad-output", stderr: "log\n" });
    expect(result.trouble?.message).toContain(message);
  });

  test("the expected dump and a wrong hash is an error, because only its hash function is wrong", async () => {
    const folder = temporaryFolder();
    const right = program(folder, "right", [A]);
    const command = script(
      folder,
      "p.sh",
      `case "$*" in *--dump*) exec ${right} "$@" ;; esac; printf ${OTHER}`,
    );
    expect((await outcomeOf(command)).trouble?.message).toContain(
      `its dump hashes to ${HASH_OF_A}`,
    );
  });

  test("a different hash each time fails based on its dump", async () => {
    const folder = temporaryFolder();
    const command = script(
      folder,
      "p.sh",
      `echo >> ${folder}/runs
       n=$(wc -l < ${folder}/runs)
       case "$*" in *--dump*) printf $n ;; *) printf $n | sha256sum | head -c 64 ;; esac`,
    );
    expect(await outcomeOf(command)).toMatchObject({
      outcome: "failed",
      dump_fault: "other-hash",
      report: { first_divergence: { offset: 0 } },
      note: expect.stringContaining("or is nondeterministic"),
    });
  });

  test("a wrong hash that changes fails, even if the dump happens to be correct", async () => {
    const folder = temporaryFolder();
    const body = `case "$*" in *--dump*) exec ${program(folder, "right", [A])} "$@" ;; esac; printf %064d $$`;
    const result = await outcomeOf(script(folder, "p.sh", body));
    expect(result).toMatchObject({ outcome: "failed", dump_fault: "other-hash" });
  });

  test.each([
    ["refuses --dump", "exit 2", " because the program rejected --dump"],
    [
      "ignores --dump",
      `printf ${OTHER}`,
      ": with --dump, the program prints a hash; expected the dump's bytes",
    ],
    ["crashes on --dump", "kill -SEGV $$", ": with --dump, the program was killed by SIGSEGV"],
  ])("a wrong hash and %s fails without a location", async (_, onDump, why) => {
    const body = `case "$*" in *--dump*) ${onDump} ;; *) printf ${OTHER} ;; esac`;
    const result = await outcomeOf(script(temporaryFolder(), "p.sh", body));
    expect(result).toMatchObject({ outcome: "failed", note: `no dump was received${why}` });
    expect(result.report).toMatchObject({ verdict: "mismatch", first_divergence: null });
  });
});

test.each([
  ["the expected hash", HASH_OF_A, HASH_OF_A, null],
  ["a wrong hash", "0".repeat(64), HASH_OF_A, "0".repeat(64)],
  ["the program's wrong hash", "0".repeat(64), "0".repeat(64), "the program's hash"],
])("a note says if a suite file is wrong: it has %s", async (_, stated_sha256, hash, words) => {
  const program = `p() { case "$*" in *--dump) exit 2;; esac; printf ${hash}; }; p`;
  const exam = { checker, timeoutMilliseconds: 30_000, without: [], program };
  const { note } = await examine(exam, { name: "x", scenario: A, stated_sha256 });
  if (words === null) expect(note).toBeNull();
  else
    expect(note).toContain(`the suite file lists ${words}, but the expected hash is ${HASH_OF_A}`);
});

test.each([
  [
    "a Problem",
    new WorkLimitError("messages", 5, "tick 3"),
    "the scenario needs more than 5 messages",
  ],
  ["an OracleError", new OracleError("http://x answered 500"), "http://x answered 500"],
])("%s from the checker is reported as an oracle error", async (_, error, message) => {
  const refuse = async () => {
    throw error;
  };
  const unable = { verify: refuse };
  const exam = { checker: unable, timeoutMilliseconds: 30_000, without: [] };
  const result = await examine(
    { ...exam, program: `printf ${HASH_OF_A} #` },
    { name: "x", scenario: A },
  );
  expect(result).toMatchObject({ outcome: "trouble", report: null, trouble: { kind: "oracle" } });
  expect(result.trouble?.message).toContain(message);
});

test("a case's command is the program's command followed by the scenario's flags", () => {
  expect(formatScenarioCommand("./zabctl -v", published("D"))).toBe(
    "./zabctl -v --seed 1 --nodes 1 --rounds 200 --proposals 5",
  );
});

describe("inParallel", () => {
  test.each([
    [0, 4],
    [1, 4],
    [7, 1],
    [7, 3],
    [3, 100],
  ])("works on %i items, at most %i at a time, and keeps their order", async (items, jobs) => {
    let running = 0;
    let max = 0;
    const results = await inParallel(
      Array.from({ length: items }, (_, i) => i),
      jobs,
      async (item) => {
        max = Math.max(max, ++running);
        for (let turns = (item * 7) % 5; turns >= 0; turns--) await null;
        running--;
        return item * 10;
      },
    );
    expect(results).toEqual(Array.from({ length: items }, (_, i) => i * 10));
    expect(max).toBe(Math.min(items, jobs));
  });

  test("rejects if one item throws", async () => {
    const work = async (item: number) => {
      if (item === 2) throw new Error("two");
    };
    await expect(inParallel([1, 2, 3], 2, work)).rejects.toThrow("two");
  });
});

describe("shrink", () => {
  const zab = (flags: string) => scenarioOfFlags(findLab("zab"), flags);
  const kv = (flags: string) => scenarioOfFlags(findLab("kv"), flags);
  const value = ({ query }: Scenario, name: string) => new Map(query).get(name);
  const BIG =
    "--seed 18446744073709551615 --nodes 9 --rounds 3000 --proposals 77 --partition 0,1,1,0,7,8 --outage 5,9,0,1,7,9,8,2";

  test.each([
    [
      "that always fails",
      zab(BIG),
      () => true,
      "zabctl --seed 0 --nodes 1 --rounds 0 --proposals 0",
    ],
    [
      "that needs three nodes",
      zab(BIG),
      (scenario: Scenario) => Number(value(scenario, "nodes")) >= 3,
      "zabctl --seed 0 --nodes 3 --rounds 0 --proposals 0",
    ],
    [
      "that needs a broken link",
      zab(BIG),
      (scenario: Scenario) => /\b7,8\b/.test(value(scenario, "partition") ?? ""),
      "zabctl --seed 0 --nodes 9 --rounds 0 --proposals 0 --partition 7,8",
    ],
    [
      "that needs at least 70 proposals",
      zab(BIG),
      (scenario: Scenario) => Number(value(scenario, "proposals")) >= 70,
      "zabctl --seed 0 --nodes 1 --rounds 0 --proposals 70",
    ],
    [
      "that needs a seed of more than 32 bits",
      zab(BIG),
      (scenario: Scenario) => BigInt(value(scenario, "seed") ?? 0) > 0xffff_ffffn,
      "zabctl --seed 18446744073709551615 --nodes 1 --rounds 0 --proposals 0",
    ],
    [
      "of kv that needs a cut replica",
      kv("--seed 9 --ops 500 --keys 9 --scenario partition --cut 1,2,3 --cut-from 1 --replica 4"),
      (scenario: Scenario) => (value(scenario, "cut") ?? "").includes("2"),
      "kvctl --seed 0 --ops 0 --keys 1 --scenario partition --cut 2",
    ],
    ["that fails only as it is", zab(BIG), () => false, `zabctl ${BIG}`],
  ])("finds the simplest scenario %s", async (_, failing, stillFails, command) => {
    expect(
      (await shrink(failing, FULL_EFFORT.shrinkAttempts, async (scenario) => stillFails(scenario)))
        .command,
    ).toBe(command);
  });

  test("tries at most 300 scenarios, all of them valid", async () => {
    const tried: string[] = [];
    await shrink(zab(BIG), FULL_EFFORT.shrinkAttempts, async (scenario) => {
      tried.push(scenario.command);
      return tried.length % 7 === 0;
    });
    expect(tried.length).toBeLessThanOrEqual(300);
    for (const command of tried) expect(zab(command.slice("zabctl ".length)).command).toBe(command);
  });

  test("returns the last scenario that failed", async () => {
    let last = "";
    const shrunk = await shrink(zab(BIG), FULL_EFFORT.shrinkAttempts, async (scenario) => {
      const fails = Number(value(scenario, "proposals")) % 2 === 1;
      if (fails) last = scenario.command;
      return fails;
    });
    expect(shrunk.command).toBe(last);
    expect(Number(value(shrunk, "proposals"))).toBeLessThan(77);
  });
});

test("only the first failures are diagnosed, and the others say so", async () => {
  const count = LIMITS.diagnosed_cases + 2;
  const scenarios = Array.from({ length: count }, (_, seed) =>
    scenarioOfFlags(findLab("zab"), `--seed ${seed} --nodes 1 --rounds 9 --proposals 1`),
  );
  const command = program(temporaryFolder(), "wrong", scenarios, flip(13));
  const exam = { program: command, checker, timeoutMilliseconds: 30_000, without: [] };
  const named = scenarios.map((scenario, i) => ({ name: `x${i}`, scenario }));
  const planned = await planProgram(examinerOf(exam), customLabPlanner(named), { jobs: 4 });
  const [{ results }] = await examineAll([planned], named, { jobs: 4 });
  const notes = results.map(({ result }) => [result.note, result.report?.diagnosis === null]);
  const said = "not diagnosed: only the first 25 failures are diagnosed";
  expect(notes).toEqual([
    ...Array.from({ length: LIMITS.diagnosed_cases }, () => [null, false]),
    [said, true],
    [said, true],
  ]);
});
