import { hash } from "node:crypto";
import { describe, expect, test } from "vitest";
import { YieldCounter } from "../../src/base/work.ts";
import { runHypothesis } from "../../src/diagnose/dump/hypothesis_dump.ts";
import { rebuildDump } from "../../src/diagnose/dump/rebuild_dump.ts";
import { findStagedDump } from "../../src/diagnose/dump/staged_dumps.ts";
import { hypothesesOf } from "../../src/diagnose/hypotheses/hypotheses.ts";
import { recogniseDump } from "../../src/diagnose/recognition/recognise.ts";
import { verify } from "../../src/engine/verify.ts";
import { afterStep, scenarioOfFlags } from "../../src/labs/define.ts";
import { simulate } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { certaintyLabel } from "../../src/report/cause.ts";
import { progressDocument } from "../../src/report/diagnosis/progress_messages.ts";
import { reportSchema } from "../../src/report/schema.ts";
import { renderText, summarizeWithNextStep } from "../../src/report/text.ts";
import { withAnswer } from "../../src/report/with_answer.ts";
import { dumpWith, variants } from "../support/bugs.ts";
import { servedCauseIndex } from "../support/cause_index.ts";
import { integrationRows, quickIf } from "../support/deep.ts";
import { expectedOf } from "../support/diagnoses.ts";
import { published } from "../support/scenarios.ts";
import { unfinishedDump } from "../support/unfinished_zab.ts";

const runContext = {
  counter: new YieldCounter(),
  pause: async () => undefined,
  readIndex: servedCauseIndex(),
};
const COUNTER = { bug: "counter-from-zero", variant: 0 };
const sha256 = (bytes) => hash("sha256", bytes);
const A = published(zab, "A");

async function reportOn(scenario, actual, until = "diagnosis") {
  const context = { registry: REGISTRY, runContext, until };
  return reportSchema.parse(withAnswer(await verify(await expectedOf(scenario), actual, context)));
}

function listCauses(report) {
  const { causes, isAmbiguous } = summarizeWithNextStep(report);
  return isAmbiguous ? "ambiguous" : causes.map((cause) => [certaintyLabel(cause), cause.id]);
}

/**
 * The law: a rebuilt hash gets the same comparison and causes as the real dump. Only the dump can
 * be diagnosed as cut off.
 */
async function expectRebuilt(scenario, dump) {
  const report = await reportOn(scenario, sha256(dump));
  const real = await reportOn(scenario, dump, "alignment");
  if (real.verdict !== "truncated")
    expect(listCauses(report)).toEqual(listCauses(await reportOn(scenario, dump)));
  const { verdict, first_divergence, differences, nodes, leaders, origin, violations } = real;
  const { alignment: _, alignment_skipped: __, ...compared } = report.rebuilt;
  expect(compared).toEqual({
    ...{ verdict, first_divergence, differences, nodes, leaders, origin, violations },
    size_bytes: dump.length,
  });
  expect(report).toMatchObject({
    verdict: "mismatch",
    actual: { size_bytes: null },
    first_divergence: null,
    differences: null,
    violations: [],
  });
  expect(report.answer.split("\n")[0]).toBe(real.answer.split("\n")[0].replace(/\S+/, "MISMATCH"));
}

describe("a rebuilt hash has the divergence and causes of the real dump", () => {
  for (const lab of LABS) {
    for (const [stride, options] of [
      [97, quickIf(lab.id === "kv")],
      [7, { tags: "deep" }],
    ]) {
      test(`for every ${stride}th bug and mutation of ${lab.id}`, options, async () => {
        const scenario = published(lab, "A");
        const { bugs, changes } = await hypothesesOf(lab);
        const dumps = new Map();
        for (const hypothesis of [...bugs, ...changes].filter((_, i) => i % stride === 0)) {
          const { dump } = await runHypothesis(hypothesis, scenario, undefined, {
            message_limit: 5000,
          });
          // The search skips mutations that are known to exceed its limits.
          const isSearched = (hypothesis.precomputedOutcome("A") ?? "d") === "d";
          if (dump !== null && isSearched) dumps.set(sha256(dump), dump);
        }
        dumps.delete(scenario.published.sha256);
        expect(dumps.size).toBeGreaterThan(0);
        for (const dump of dumps.values()) await expectRebuilt(scenario, dump);
      });
    }
  }

  const unlisted = scenarioOfFlags(zab, "--seed 5 --nodes 1 --rounds 9 --proposals 2");
  const early = afterStep(unlisted, "7");
  integrationRows(1, [
    ["a pair of bugs", A, () => dumpWith(A, COUNTER, variants(zab, "encoding")[0])],
    ["another scenario", A, () => simulate(published(zab, "B"))],
    ["an earlier step", A, () => simulate(afterStep(A, "500"))],
    ["a stage that no cause explains", A, () => unfinishedDump(A, 4, 2)],
    ["the middle of an unlisted run", early, () => dumpWith(early, COUNTER)],
  ])("for %s", (_, scenario, dump) => expectRebuilt(scenario, dump()));
});

test("the report on a rebuilt hash says so, shows the bytes, and has the dump's label", async () => {
  const { answer, cause } = await reportOn(A, sha256(dumpWith(A, COUNTER)));
  expect(answer).toContain(
    "\n  dump      Assay rebuilt your dump from its hash: these bytes have the same SHA-256.\n",
  );
  expect(answer).toMatch(/\^\^\n\n {2}runbook {3}Row "a node's last_zxid"/);
  expect(cause).toMatchObject({ bug: COUNTER.bug, certainty: "found" });
});

test("a rebuilt hash in which only the leader differs gets no cause", {
  tags: "integration",
}, async () => {
  const B = published(zab, "B");
  const dump = simulate(B).slice();
  // All five nodes have the same size, and a node's role follows its u32 id.
  const roleOffsets = [0, 1, 2, 3, 4].map((node) => 16 + (node * (dump.length - 12)) / 5);
  const leader = roleOffsets.find((offset) => dump[offset] === 2);
  dump[leader] = 1;
  dump[roleOffsets.findLast((offset) => offset !== leader)] = 2;
  await expectRebuilt(B, dump);
  const { cause, diagnosis } = await reportOn(B, sha256(dump));
  expect(diagnosis.findings).not.toEqual([]);
  expect(cause).toBeNull();
});

describe("nothing is rebuilt", () => {
  const correct = Buffer.from(simulate(A));
  const wrong = Buffer.from(dumpWith(A, COUNTER));
  test.each([
    ["for the correct hash", sha256(correct)],
    ["for a dump", wrong],
    ["for the hash of hex text", sha256(correct.toString("hex"))],
    ["for the hash of a wrong dump's hex text", sha256(wrong.toString("hex"))],
    ["for the hash of a dump and a newline", sha256(Buffer.concat([correct, Buffer.from("\n")]))],
    ["for the hash of no input", sha256("")],
    ["for a hash whose last digit differs", `${sha256(wrong).slice(0, -1)}1`],
    ["without a diagnosis", sha256(unfinishedDump(A, 1, 1)), "place"],
  ])("%s", async (_, actual, until) => {
    expect(await reportOn(A, actual, until)).not.toHaveProperty("rebuilt");
  });

  test("from a cause whose dump has another hash, or is too large", async () => {
    const findings = [{ bugs: zab.bugs.filter(({ id }) => id === COUNTER.bug), support: {} }];
    const rebuild = async (scenario, dump) =>
      rebuildDump(await expectedOf(scenario), sha256(dump), findings, undefined);
    const large = scenarioOfFlags(zab, "--seed 1 --nodes 1 --rounds 9 --proposals 4000");
    expect(await rebuild(A, wrong)).toEqual(new Uint8Array(wrong));
    expect(await rebuild(A, unfinishedDump(A, 1, 1))).toBeNull();
    expect(await rebuild(large, dumpWith(large, COUNTER))).toBeNull();
  });
});

describe("progress", () => {
  test.each(zab.scenarios)(
    "finds the latest fitting stages of every dump of $id",
    async (listed) => {
      const scenario = published(zab, listed.id);
      for (let i = 0; i < 36; i++) {
        const [leader, followers] = [Math.floor(i / 6), i % 6];
        const dump = unfinishedDump(scenario, leader, followers);
        const staged = await findStagedDump(scenario, sha256(dump));
        // Scenario C has no proposals, so synchronizing completes it, and D has no followers.
        const latest = (stage) => (listed.id === "C" && stage >= 3 ? 5 : stage);
        const stages = {
          leader: latest(leader),
          followers: listed.id === "D" ? null : latest(followers),
        };
        expect(staged).toEqual(sha256(dump) === listed.sha256 ? null : { bytes: dump, ...stages });
      }
    },
  );

  test("applies only to the final dump of a published scenario", async () => {
    const other = scenarioOfFlags(zab, "--seed 43 --nodes 3 --rounds 1000 --proposals 5");
    for (const scenario of [other, afterStep(A, "900")])
      expect(await findStagedDump(scenario, sha256(unfinishedDump(scenario, 1, 1)))).toBeNull();
  });

  integrationRows(2, [
    [
      0,
      1,
      "the expected leader hasn't finished the election (role is Looking). The election didn't finish",
      "In words",
      false,
    ],
    [
      1,
      1,
      "the roles are correct, but no node has accepted an epoch. Discovery didn't finish",
      "In words",
      true,
    ],
    [
      4,
      2,
      "the roles and accepted epochs are correct, but the followers haven't synchronized (current_epoch is 0). Synchronization didn't finish",
      "In words",
      false,
    ],
    [
      3,
      3,
      "the roles and epochs are correct, but no node has stored a proposal. Broadcast didn't finish; it starts with the command schedule and the choice of leader",
      "Cluster loop",
      false,
    ],
    [
      4,
      3,
      "the roles and epochs are correct, but the followers haven't stored a proposal. Broadcast didn't finish",
      "In words",
      true,
    ],
    [
      4,
      5,
      "the roles, epochs and histories are correct, but the leader hasn't committed a transaction. Committing didn't finish",
      "In words",
      true,
    ],
  ])(
    "describes a leader at stage %i and followers at %i",
    async (leader, followers, text, section, hasAdvice) => {
      const dump = unfinishedDump(A, leader, followers);
      for (const actual of [dump, sha256(dump)]) {
        const { answer } = await reportOn(A, actual);
        expect(answer).toContain(`  progress  In scenario A, ${text} (zab.md, "${section}").`);
        expect(answer).not.toMatch(/ambiguous|not found|suspect/);
        expect(!answer.includes("--details shows"), answer).toBe(hasAdvice);
      }
    },
  );

  test.each([
    ["A", 0, 0, true],
    ["A", 0, 1, false],
    ["A", 1, 0, false],
    ["A", 1, 1, false],
    ["D", 0, null, false],
  ])(
    "in %s, a leader at stage %i and followers at %s suggest lost messages: %s",
    (id, leader, followers, isSuggested) => {
      for (const isStalled of [false, true]) {
        const { sentence } = progressDocument(
          published(zab, id),
          { leader, followers },
          "",
          isStalled,
        );
        expect(sentence.endsWith(" Messages may not be arriving.")).toBe(isSuggested);
      }
    },
  );

  test.each([
    [5, 4, true],
    [2, 1, true],
    [2, 0, true],
    [1, 0, false],
    [4, 4, false],
    [4, 5, false],
    [4, null, false],
  ])(
    "for a leader at %i and followers at %s, points to sending: %s",
    (leader, followers, isSaid) => {
      const { sentence } = progressDocument(A, { leader, followers }, "");
      const advice = " Check what the leader sends, and how the followers handle it.";
      expect(sentence.endsWith(advice)).toBe(isSaid);
    },
  );

  test("moves a pair of bugs to the details, and keeps it in the JSON", async () => {
    const C = published(zab, "C");
    const report = await reportOn(C, unfinishedDump(C, 1, 1), "bugs");
    expect(report.cause.bug).toBe("no-vote-reply with role-leading-first");
    expect(report.answer).not.toContain("no-vote-reply");
    expect(renderText(report, undefined, true)).toContain(report.cause.bug);
  });

  test("keeps a single bug, and the scenario that expects the dump", async () => {
    const D = published(zab, "D");
    const { answer } = await reportOn(D, unfinishedDump(D, 4, 4));
    expect(answer).toMatch(/progress .*\n {2}cause .*propose-no-try-commit/);
    expect((await reportOn(A, published(zab, "C").published.sha256)).answer).toContain(
      "This is also the expected dump of scenario C.",
    );
  });

  test.each([undefined, { ...runContext, diagnosis_work: 1000 }])(
    "assigns a dump without a scenario to one of which it is a stage (%#)",
    async (context) => {
      const { scenario, is_right } = await recogniseDump(
        unfinishedDump(A, 1, 1),
        REGISTRY,
        context,
      );
      expect(["A", "C"]).toContain(scenario.id);
      expect(is_right).toBe(false);
    },
  );
});
