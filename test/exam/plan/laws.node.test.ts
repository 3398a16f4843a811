import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { expectedHash } from "../../../src/engine/expected.ts";
import { verifySimulatedSuite } from "../../../src/exam/curl_job/simulated_suite.ts";
import { commonCapabilities } from "../../../src/exam/executions/capabilities.ts";
import { loadAutoSuite } from "../../../src/exam/plan/auto_suite.ts";
import { readFlagSettings } from "../../../src/exam/plan/flag_settings.ts";
import { casesOf } from "../../../src/exam/plan/suite_case.ts";
import { requestSuite } from "../../../src/exam/plan/suite_request.ts";
import { suiteOutcome } from "../../../src/exam/verdict/decide_suite.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { findLab } from "../../../src/labs/index.ts";
import { playJob } from "../curl_job/played_job.ts";

const WRONG = "e".repeat(64);

describe.each([
  ["zab", ["outage"]],
  ["kv", ["cut", "cut-from", "cut-until", "replica", "stop"]],
])("the plan of a suite in %s", async (id, ownFlags) => {
  const lab = findLab(id);
  const auto = await loadAutoSuite(lab);
  const OPTIONAL = ["dump", "digests", ...ownFlags];
  const known = new Map(
    auto.cases.toReversed().map(({ scenario, listed }) => [scenario.flags, listed]),
  );
  const casesIn = (suite) => suite.cases ?? casesOf(lab, suite);

  /**
   * Simulates a program that supports the optional flags in `has`, and rejects the others unless
   * `ignores` is set. `fault` can override the output for a command line.
   */
  async function answerOf({ has, ignores = false, fault }, line: string) {
    const faulty = fault?.(line);
    if (faulty) return faulty;
    const lacked = [...OPTIONAL.filter((name) => !has.includes(name)), "no-such-flag"];
    const taken = line
      .split(/ (?=--)/)
      .filter((pair) => !lacked.includes(pair.split(" ")[0].slice(2)))
      .join(" ");
    if (taken !== line && !ignores) return { code: 2, stderr: "unknown flag" };
    const [, flags, output] = /^(.*?)(?: --(dump|digests))?$/.exec(taken);
    if (!known.has(flags)) known.set(flags, { sha256: await hashOf(flags) });
    const { sha256, digests_sha256 = WRONG } = known.get(flags);
    return printing(output, output === "digests" ? digests_sha256 : sha256);
  }

  /**
   * Returns a wrong hash if the flags are invalid, as they may be once ignored flags are removed.
   */
  async function hashOf(flags: string) {
    try {
      return await expectedHash(scenarioOfFlags(lab, flags));
    } catch {
      return WRONG;
    }
  }

  const printing = (output: string | undefined, sha256: string) =>
    output ? { standsFor: { sha256, size: null } } : { stdout: sha256 };

  async function examine(
    program,
    suite,
    { selected = casesIn(suite), required = [], without = [] } = {},
  ) {
    const settings = { required, without };
    const request = await requestSuite(lab, suite === auto ? auto : null, selected, settings);
    const executions: string[] = [];
    const { result: exam, requests } = await playJob(
      (line) => {
        executions.push(line);
        return answerOf(program, line);
      },
      (posted) =>
        verifySimulatedSuite(lab, suite, request, { ...settings, posted, located: 0, origin: "" }),
    );
    return {
      exam,
      requests,
      executions,
      passes: suiteOutcome(exam.totals, exam.not_run > 0) === "passed",
    };
  }

  const capabilities = fc.subarray(OPTIONAL);
  const selections = fc.constantFrom(auto, auto, ...lab.suites).chain((suite) =>
    fc.record({
      suite: fc.constant(suite),
      selected: fc.subarray(casesIn(suite), { minLength: 1, maxLength: 2 }),
    }),
  );

  test("a program that fails a case of a fixed suite fails auto, if auto has that case", async () => {
    const shared = lab.suites.flatMap((suite) =>
      casesIn(suite).map((testCase) => ({ suite, testCase })),
    );
    const outputs = fc.constantFrom(undefined, "dump", "digests");
    let failures = 0;
    const property = fc.property(
      fc.constantFrom(...shared),
      capabilities,
      outputs,
      fc.boolean(),
      async ({ suite, testCase }, has, output, crashes) => {
        const start = testCase.scenario.flags + (output ? ` --${output}` : "");
        const fault = (line) =>
          line === start && (crashes ? { code: 139 } : printing(output, WRONG));
        if ((await examine({ has, fault }, suite, { selected: [testCase] })).passes) return;
        const selected = auto.cases.filter(
          ({ name }) => name === testCase.name || name.endsWith("S001"),
        );
        const { exam, passes } = await examine({ has, fault }, auto, { selected });
        if (!exam.cases.some(({ name }) => name === testCase.name)) return;
        failures++;
        expect(passes).toBe(false);
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 60 });
    expect(failures).toBeGreaterThan(20);
  });

  test("a program that lacks a required flag never passes", async () => {
    const property = fc.property(
      selections,
      capabilities,
      fc.constantFrom(...OPTIONAL),
      fc.boolean(),
      async ({ suite, selected }, some, missing, ignores) => {
        const has = some.filter((name) => name !== missing);
        expect(
          (await examine({ has, ignores }, suite, { selected, required: [missing] })).passes,
        ).toBe(false);
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 100 });
  });

  test("requiring a supported flag never fails a correct program", async () => {
    const property = fc.property(
      selections,
      capabilities,
      capabilities,
      async ({ suite, selected }, required, more) => {
        const program = { has: [...required, ...more] };
        fc.pre((await examine(program, suite, { selected })).passes);
        expect((await examine(program, suite, { selected, required })).passes).toBe(true);
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 60 });
  });

  test.each([
    ["refuses unknown flags", { has: [] }],
    ["ignores unknown flags", { has: OPTIONAL, ignores: true }],
    [
      "panics with all its arguments",
      {
        has: [],
        fault: (line) =>
          / --(d|no-)/.test(line) && {
            code: 101,
            stderr: `thread 'main' panicked at a.rs:1:1:\n${line}`,
          },
      },
    ],
  ])("a program that %s passes auto in three requests", async (_, program) => {
    expect(await examine(program, auto, { required: program.has })).toMatchObject({
      passes: true,
      requests: 3,
    });
  });

  test.each(["dump", "digests", ownFlags.at(-1)])(
    "a crash on an optional flag suggests --without %s, which skips that flag",
    async (name) => {
      const hasFlag = (line: string) => line.split(" ").includes(`--${name}`);
      const program = {
        has: [],
        fault: (line) => hasFlag(line) && !line.includes("--cut") && { code: 139 },
      };
      const clashing = await examine(program, auto);
      expect([clashing.passes, clashing.exam.notes]).toEqual([
        false,
        [expect.stringContaining(`--without ${name} `)],
      ]);
      const { passes, executions, exam } = await examine(program, auto, { without: [name] });
      expect([passes, executions.filter(hasFlag), exam.without]).toEqual([true, [], [`--${name}`]]);
    },
  );

  test("a program that ignores --dump passes, and is reported as lacking it", async () => {
    const fault = (line) =>
      line.endsWith(" --dump") && { stdout: known.get(line.slice(0, -7)).sha256 };
    expect(await examine({ has: [], fault }, lab.suites[0])).toMatchObject({
      passes: true,
      exam: { lacks: expect.arrayContaining(["--dump"]) },
    });
  });

  test("a hanging program is started five times, and rules out no bug", async () => {
    const suite = lab.suites.find((candidate) => candidate.id === "thorough");
    const { exam, executions } = await examine({ fault: () => ({ code: 124 }) }, suite);
    expect([executions.length, exam.totals.trouble, exam.not_run]).toEqual([
      5,
      5,
      suite.scenarios.length - 5,
    ]);
    expect(exam.score.bugs.flatMap(({ ruled_out }) => ruled_out)).toEqual([]);
  });
});

test("several programs together support only what all of them support", () => {
  const all = [
    { hash: "offered", dump: "missing", outage: "offered" },
    { hash: "offered", dump: "offered" },
  ];
  expect(commonCapabilities(all)).toEqual({ hash: "offered", dump: "missing" });
});

test.each([
  [{ without: ["hash"] }, findLab("zab"), /leave out "hash"/],
  [{ without: ["dump"], require: ["--dump"] }, findLab("zab"), /both require dump/],
  [{ without: ["dump"] }, { cases: [{}] }, /leave out "dump"/],
])("the flag settings %j are rejected", (given, lab, message) => {
  expect(() => readFlagSettings((option) => given[option], lab)).toThrow(message);
});
