import { describe, expect, test } from "vitest";
import { expected as computeExpected } from "../../../src/engine/expected.ts";
import { verify } from "../../../src/engine/verify.ts";
import { chooseAnswer } from "../../../src/exam/answer/choose_answer.ts";
import { REPORT_FORMATS } from "../../../src/exam/formats/formats.ts";
import { examOfReport } from "../../../src/exam/verdict/exam_of.ts";
import { scenarioById, scenarioOfFlags } from "../../../src/labs/define.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { paxos } from "../../../src/labs/paxos/index.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { renderText } from "../../../src/report/text.ts";
import { dumpOf, partsOf } from "../../support/dump_parts.ts";
import { runStore } from "../../support/simple_store.ts";

const ORIGIN = "http://127.0.0.1:8787";

async function check(scenario, change: (dump: Buffer) => Buffer, context = {}) {
  const expected = await computeExpected(scenario);
  const dump = change(Buffer.from(expected.dump));
  return verify(expected, dump, { registry: REGISTRY, until: "alignment", ...context });
}

/** Wraps a report as the only case of a program's exam. */
function examOf(report) {
  return { ...examOfReport(report, `${report.lab}/case`, "./port"), program: "./port", suite: "s" };
}

test("a wrong zxid counter gets the value to reset it to", async () => {
  const report = await check(scenarioById(zab, "A"), (dump) =>
    dump.fill(6, 0x1d, 0x1e).fill(6, 0x109, 0x10a),
  );
  expect(renderText(report)).toMatch(/runbook .*reset its counter to 0.* has counter 1/);
});

/** The offsets of each node's last_committed.counter in scenario A, whose leader is node 2. */
const COMMITTED = [0x25, 0x9b, 0x111];

test.each([
  ["only followers lag", COMMITTED.slice(0, 2), /runbook .*leader's last_committed is correct/],
  ["the leader lags too", COMMITTED, /runbook .*Check the quorum/],
])("the advice on last_committed fits if %s", async (_, offsets, advice) => {
  const report = await check(scenarioById(zab, "A"), (dump) => {
    for (const offset of offsets) dump[offset] = 4;
    return dump;
  });
  expect(report.first_divergence.field).toBe("nodes[0].last_committed.counter");
  expect(renderText(report)).toMatch(advice);
});

test("if only a Raft follower's commit_index lags, the advice omits the leader's rule", async () => {
  const report = await check(scenarioById(raft, "A"), (dump) => dump.fill(1, 0x21, 0x22));
  expect(report.first_divergence.field).toBe("nodes[0].commit_index");
  expect(renderText(report)).toMatch(/runbook .*leader's commit_index is correct/);
});

describe.each([
  { lab: zab, leader: 2, list: 0, field: "history" },
  { lab: raft, leader: 1, list: 0, field: "log" },
  { lab: paxos, leader: 1, list: 0, field: "accepts" },
  { lab: paxos, leader: 1, list: 1, field: "learned" },
])("if the last entry of $field is missing in $lab.id", ({ lab, leader, list, field }) => {
  async function adviceIfMissingIn(ids: number[]) {
    const report = await check(scenarioById(lab, "A"), (dump) => {
      const parts = partsOf(lab, dump);
      const nodes = parts.find(({ elements }) => elements).elements;
      for (const id of ids) nodes[id].filter(({ elements }) => elements)[list].elements.pop();
      return dumpOf(parts);
    });
    return report.first_divergence.corrected_advice;
  }

  test("only in a follower, the advice omits what the leader does", async () => {
    const advice = await adviceIfMissingIn([0]);
    expect(advice).toContain(`The leader's ${field} is correct.`);
    expect(advice).not.toMatch(/schedule|quorum|propose\(\)/);
  });

  test("in the leader too, the row keeps its advice", async () => {
    expect(await adviceIfMissingIn([0, leader])).toBeUndefined();
  });
});

test.each([
  ["too low", [0], "The leader's current_epoch is correct."],
  ["too high", [2], "An epoch that is too high"],
  ["byte-swapped", [0, 0, 0, 1], undefined],
])("a follower's epoch that is %s gets the advice that fits", async (_, bytes, start) => {
  const report = await check(scenarioById(zab, "A"), (dump) => {
    dump.set(bytes, 0x11);
    return dump;
  });
  expect(report.first_divergence.corrected_advice?.slice(0, start?.length)).toBe(start);
});

test.each([
  ["zeros", Buffer.alloc(146), false],
  ["more fields", Buffer.from("DSEZAB01\x03\0\0\0"), false],
  ["a message", Buffer.from("finished in 3 ms\n"), true],
])("%s after a correct dump are reported as extra bytes", async (_, extra, isText) => {
  const report = await check(scenarioById(zab, "A"), (dump) => Buffer.concat([dump, extra]));
  expect(renderText(report)).toContain("The dump is correct, but has extra bytes at the end");
  expect(renderText(report).includes("all other output to stderr")).toBe(isText);
});

test("if only the leader differs, a report and an exam mention the order of a broadcast", async () => {
  const [SECOND_ROLE, THIRD_ROLE] = [0x86, 0xfc];
  const report = await check(scenarioById(zab, "A"), (dump) => {
    [dump[SECOND_ROLE], dump[THIRD_ROLE]] = [dump[THIRD_ROLE], dump[SECOND_ROLE]];
    return dump;
  });
  const texts = Object.values(REPORT_FORMATS).map(({ render }) => render(examOf(report)));
  for (const text of [renderText(report), ...texts])
    expect(text).toContain("broadcast goes to the peers in ascending id order");
});

test.each([0, 5])("an extra key with an empty value is named, after %i operations", async (ops) => {
  const scenario = scenarioOfFlags(kv, `--seed 1 --ops ${ops} --keys 8 --scenario default`);
  const report = await check(scenario, (dump) => {
    dump.writeUInt32LE(dump.readUInt32LE(24) + 1, 24);
    return Buffer.concat([dump, Buffer.from("\x02\0\0\0k9\0\0\0\0")]);
  });
  expect(report.first_divergence.shift).toBeUndefined();
  expect(renderText(report)).toContain('the key "k9" is extra');
});

test("a suggested command has only the flags with which the case ran", async () => {
  const flags = "--seed 1 --ops 8 --keys 8 --scenario partition --replica 4";
  const { stdout } = runStore({ has: ["dump", "replica"] }, `${flags.replace("1", "2")} --dump`);
  const report = await check(scenarioOfFlags(kv, flags), () => stdout);
  const { next } = chooseAnswer(examOf(report));
  expect(next[0].lines.at(-1)).toBe(
    "assay explain --lab kv --seed 1 --ops 8 --keys 8 --workload partition --replica 4 --program ./port",
  );
});

test("an oracle's withheld advice is behind details=1, not behind a link", async () => {
  const scenario = scenarioOfFlags(kv, "--seed 1 --ops 8 --keys 8 --scenario partition");
  const { stdout } = runStore({ has: ["dump", "stop"] }, `${scenario.flags} --stop heal --dump`);
  const report = await check(scenario, () => stdout, { origin: ORIGIN, until: "bugs" });
  expect(renderText(report)).toMatch(/runbook +Row "commit_index"; details=1 .*shows its advice/);
  expect(renderText(report, undefined, true)).toContain("count every committed operation");
  const guessed = { ...report, progress: undefined, guess: { others: [], is_unconfirmed: true } };
  expect(renderText(guessed)).toContain(`${ORIGIN}/docs/reference/runbooks#kv`);
});
