import { describe, expect, test } from "vitest";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { asText, expected as expectedDump, verify } from "../../../src/library.ts";
import { integrationRows } from "../../support/deep.ts";
import { runStore, SLIPS, WRONG_REPLAYS } from "../../support/simple_store.ts";
import { AUTO, examineStore } from "../store_job.ts";

const BOTH = ["replica", "stop"];
const OTHER_CUT = { cut: [1, 2], cutDivisor: 3 };
const WITH_DIGESTS = { require: ["digests"] };
const EXCUSES = /may be correct|course may differ|without/i;
const BASIC = kv.suites.find(({ id }) => id === "basic");
const SHORT_PARTITION = { ...BASIC, scenarios: BASIC.scenarios.filter(({ id }) => id === "B04") };

/** Runs the curl job without the `auto` suite's short runs, which don't test heal(). */
async function examine(store, suite = AUTO, options = {}) {
  const { exam, log } = await examineStore(store, { suite, options, without: "short" });
  return { exam, log, healRuns: exam.auto?.parts.find(({ part }) => part === "heal")?.cases ?? 0 };
}

describe("a correct store", () => {
  integrationRows(3, [
    [{ has: [] }, 0, "never", ["--replica", "--stop heal"]],
    [{ has: ["stop"] }, 0, "never", ["--replica"]],
    [{ has: ["replica"] }, 0, "later", ["--stop heal"]],
    [{ has: [], ignoresUnknown: true }, 0, "never", ["--replica", "--stop heal"]],
    [{ has: ["stop"], ignoresUnknown: true }, 20, "unknown", ["--replica"]],
    [{ has: BOTH, ignoresUnknown: true }, 20, "unknown", ["--replica"]],
    [{ has: ["digests"] }, 0, "later", ["--replica", "--stop heal"]],
  ])(
    "%j passes the auto suite, but bugs in heal() aren't ruled out",
    async (store, runs, seen, flags) => {
      const { exam, healRuns, log } = await examine(store);
      expect([exam.totals.passed, healRuns]).toEqual([exam.cases.length, runs]);
      expect(exam.untested_heal).toMatchObject({ followers_seen: seen, needs_flags: flags });
      expect(exam.score.bugs[0].possible).toContain("heal-forgotten");
      expect(log.match(/^(untested|next) .*/gm)).toEqual([
        expect.stringMatching(/^untested +heal\(\) was/),
        expect.stringContaining(flags.join(" and ")),
      ]);
    },
  );

  integrationRows(2, [{ has: BOTH }, { has: BOTH, ...OTHER_CUT }, { has: [...BOTH, "digests"] }])(
    "%j passes the runs that end when heal() returns",
    async (store) => {
      const { exam, healRuns, log } = await examine(store, AUTO, { require: ["stop"] });
      expect([exam.totals.passed, healRuns]).toEqual([exam.cases.length, 20]);
      expect(exam.untested_heal).toBeUndefined();
      expect(/^untested +(.*)/m.exec(log)?.[1]).toBe(
        store.has.includes("digests")
          ? undefined
          : "The partition wasn't tested: Assay saw no follower fall behind. The result for the heal assumes that one did.",
      );
      expect(exam.score.bugs[0].ruled_out).toContain("heal-forgotten");
    },
  );

  test("is told, after the default suite, to test heal() with the auto suite and two flags", async () => {
    const { log } = await examine({ has: [] }, kv.suites[0]);
    expect(log.match(/^(untested|next) .*/gm)).toEqual([
      "untested  heal() wasn't tested: no follower's snapshot was compared after it.",
      "next      To test heal(), run the auto suite (it needs --replica and --stop heal): SUITE=auto",
    ]);
  });

  test("isn't run with --stop under --without stop, and must support it under --require stop", async () => {
    const { healRuns, log } = await examine({ has: BOTH }, AUTO, { without: ["stop"] });
    expect([healRuns, /^next .*--stop/m.test(log)]).toEqual([0, false]);
    const { exam } = await examine({ has: ["replica"] }, kv.suites[0], { require: ["stop"] });
    expect(exam.refused_flags).toEqual(["--stop"]);
  });
});

describe("a wrong store", () => {
  const stores = Object.keys(SLIPS).flatMap((slip) => [
    { slip, has: BOTH },
    { slip, has: [...BOTH, "digests"], ...OTHER_CUT },
  ]);

  integrationRows(1, stores)(
    "%j has its wrong follower identified from hashes, with no course caveat",
    async (store) => {
      const { exam, log } = await examine(store);
      const { kind, case: name } = exam.conclusion.catch_up;
      const { replica } = exam.cases.find((testCase) => testCase.name === name).report.parameters;
      expect([kind, store.cut ?? [3, 4]]).toEqual(["follower", expect.arrayContaining([replica])]);
      expect(log).toMatch(
        new RegExp(`^wrong +Replica ${replica} hasn't converged after heal`, "m"),
      );
      expect(log).toMatch(/^check .*heal\(\).*truncate_and_replay/m);
      expect(log).toContain(`FAILED  ${name}`);
      expect(log).not.toMatch(EXCUSES);
    },
  );

  integrationRows(2, [
    [["replica"], AUTO, "follower", {}],
    [["digests"], SHORT_PARTITION, "digests", {}],
    [["digests"], kv.suites[0], "digests", {}],
  ])(
    "that supports only %j is caught if its bug outlasts the heal",
    async (has, suite, kind, options) => {
      const { exam, log } = await examine({ has, slip: "the states are merged" }, suite, options);
      expect(exam.conclusion.catch_up.kind).toBe(kind);
      expect(log).not.toMatch(EXCUSES);
    },
  );

  integrationRows(3, [
    ["proposals stop at a quorum", BOTH, "laterAdvice"],
    ["the cut isn't cleared", BOTH, "laterAdvice"],
    ["the cut isn't cleared", ["replica"], "advice"],
    ...Object.keys(WRONG_REPLAYS).map((slip) => [slip, BOTH, "advice"]),
  ])(
    "gets advice beyond heal() only if heal() was seen to work: %s, %j",
    async (slip, has, advice) => {
      const { log } = await examine({ has, slip });
      expect(log).toContain(kv.catch_up[advice]);
      expect(log.includes("is correct in every case that ends when heal() returns")).toBe(
        advice === "laterAdvice",
      );
    },
  );

  test.each([
    [{ slip: "proposals stop at a quorum" }, undefined],
    [OTHER_CUT, true],
  ])(
    "whose digests differ before the heal gets a course caveat only if they end correctly: %j",
    async (store, isExcused) => {
      const { exam } = await examine({ has: ["digests"], ...store }, SHORT_PARTITION);
      expect([exam.conclusion.beyond_course, exam.conclusion.catch_up]).toEqual([
        isExcused,
        undefined,
      ]);
    },
  );

  test("names the replay first only if the failing workload wasn't compared at the heal", {
    tags: "integration",
  }, async () => {
    const heal = (healed, { log, commit }) => {
      const state = [...new Map(log.slice(1))].filter(([, value]) => value !== null);
      for (const replica of healed)
        Object.assign(replica, { log: [...log], commit, state: new Map(state) });
    };
    const { replayAdvice, laterAdvice } = kv.catch_up;
    const { log } = await examine({ has: BOTH, heal });
    expect(log).toContain(`${replayAdvice} ${laterAdvice}`);
    expect(log).not.toContain("wrong later");
    expect((await examine({ has: BOTH, slip: "the cut isn't cleared" })).log).not.toContain(
      replayAdvice,
    );
  });

  test("that stops too late is told where the run must end", async () => {
    const { exam, log } = await examine({ has: BOTH, slip: "the stop comes after the proposal" });
    expect(exam.conclusion.catch_up.kind).toBe("stop");
    expect(log).toContain("In E003, the run must end after heal() in operation 0.");
    expect(log).not.toMatch(/converged|may be correct/);
  });
});

test("a store whose digests differ only by cutting off other replicas gets the course caveat", {
  tags: "integration",
}, async () => {
  const { exam, log } = await examine(
    { has: ["digests"], ...OTHER_CUT },
    kv.suites[0],
    WITH_DIGESTS,
  );
  expect(exam.conclusion.catch_up).toBeUndefined();
  expect(log).toContain("may be correct if you followed the course");
});

test.each([
  ...Object.keys(WRONG_REPLAYS).map((slip) => [slip, { stop: "heal" }]),
  ["applies nothing", {}],
  ["skips deletes", {}],
])("the dump after a replay that %s keeps the catch-up advice, with %j", async (slip, stop) => {
  const run = { seed: 7, ops: 80, keys: 32, scenario: "partition", replica: 4, ...stop };
  const flags = Object.entries(run).map(([name, value]) => `--${name} ${value}`);
  const { stdout } = runStore({ has: [...BOTH, "dump"], slip }, `${flags.join(" ")} --dump`);
  expect(asText(await verify({ lab: "kv", parameters: run }, stdout))).toContain(
    kv.catch_up.advice,
  );
});

describe("one dump of scenario B", () => {
  const B = "--seed 7 --ops 2000 --keys 128 --scenario partition --stop heal --dump";
  const request = (replica: number) => ({
    lab: "kv",
    scenario: "B",
    parameters: { replica, stop: "heal" },
  });
  const dumpOf = (replica: number, slip?: string) =>
    runStore({ has: [...BOTH, "dump"], slip }, `${B} --replica ${replica}`).stdout;

  test.each([0, 1, 2, 3, 4])("is the same on replica %i when heal() returns", async (replica) => {
    expect((await expectedDump(request(replica))).sha256).toMatch(/^0b1a11b8.*3ac8f9f7$/);
    expect((await verify(request(replica), dumpOf(replica))).verdict).toBe("match");
  });

  integrationRows(1, Object.keys(SLIPS))("points to the catch-up if %s", async (slip) => {
    const report = await verify(request(4), dumpOf(4, slip));
    expect(report.first_divergence.culprit.id).toBe("catch-up");
    expect(report.diagnosis.findings.map(({ bug }) => bug)).not.toContain("wrong-step");
    expect(asText(report)).toContain("truncate_and_replay");
    expect(asText(report)).not.toMatch(/quorum|course/i);
  });

  test("doesn't blame the catch-up for the leader's dump", { tags: "integration" }, async () => {
    const report = await verify(request(0), dumpOf(4, "nobody is replayed"));
    expect(report.first_divergence.culprit.id).toBe("commit-count");
  });
});

test("a bug in what followers receive points to replication, not to the workload", async () => {
  const store = { has: [...BOTH, "dump"], slip: "followers store other values" };
  const { exam, log } = await examine(store);
  expect(log).toMatch(/^wrong +Only followers are wrong.*\ncheck +Check replication.*try_append/m);
  expect(log).toContain(`FAILED  ${exam.conclusion.replication.case}`);
  expect(renderExamText(exam, { isDetailed: true })).not.toMatch(/^shows in/m);
});
