import { hash } from "node:crypto";
import { describe, expect, test } from "vitest";
import { YieldCounter } from "../../../src/base/work.ts";
import { checkDumps } from "../../../src/diagnose/check/check_dumps.ts";
import { expected } from "../../../src/engine/expected.ts";
import { verify } from "../../../src/engine/verify.ts";
import { chooseAnswer } from "../../../src/exam/answer/choose_answer.ts";
import { examSchema } from "../../../src/exam/exam.ts";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { afterStep, scenarioById } from "../../../src/labs/define.ts";
import { LABS } from "../../../src/labs/index.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { paxos } from "../../../src/labs/paxos/index.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { buildDumpPairReport } from "../../../src/report/build.ts";
import { chooseAdvice } from "../../../src/report/dump/dump_advice.ts";
import { pointsToEncoding } from "../../../src/report/dump/encoding_evidence.ts";
import { EMPTY_SUMMARY, plainCause } from "../../../src/report/report_summary.ts";
import { renderText, summarizeWithNextStep } from "../../../src/report/text.ts";
import { causeDocument } from "../../../src/report/with_answer.ts";
import { expectSameAdvice, expectSameAdviceInExam } from "../../exam/answer/advice_law.ts";
import { examineProgram } from "../../exam/store_job.ts";
import { dumpWith } from "../../support/bugs.ts";
import { servedCauseIndex } from "../../support/cause_index.ts";
import { changedDump } from "../../support/changed_dump.ts";
import { createProgramFactory } from "../../support/sample_programs.ts";
import { runStore } from "../../support/simple_store.ts";

/** @module-tag integration */

const context = {
  registry: REGISTRY,
  origin: "http://127.0.0.1:8787",
  runContext: {
    counter: new YieldCounter(),
    pause: async () => undefined,
    readIndex: servedCauseIndex(),
  },
};

const [zabs, paxoses] = await Promise.all([zab, paxos].map(createProgramFactory));

const check = async (scenario, dump) => verify(await expected(scenario), dump, context);
const dumpOf = (scenario, ...bugs) =>
  dumpWith(scenario, ...bugs.map((bug) => ({ bug, variant: 0 }))).slice();
const listCauses = (report) => summarizeWithNextStep(report).causes.map(({ id }) => id);

async function examine(lab, program) {
  const { exam } = await examineProgram(lab, program, { suite: lab.suites[0], context });
  expectSameAdviceInExam(exam);
  const saved = examSchema.parse(exam);
  return { exam: saved, answer: chooseAnswer(saved), log: renderExamText(saved) };
}

/** Makes a program from a function that returns its dump, and optionally another for --dump. */
const programOf =
  (hashed, written = hashed) =>
  (line) => {
    const isDump = line.endsWith(" --dump");
    const answer = (isDump ? written : hashed)(isDump ? line : `${line} --dump`);
    return isDump || !answer.stdout ? answer : { stdout: hash("sha256", answer.stdout) };
  };
const dumpsOf =
  ({ run }) =>
  (line) =>
    run(line, ["dump"]);
const edited = (dumps, edit) => (line) => {
  const answer = dumps(line);
  return answer.stdout ? { stdout: edit(Buffer.from(answer.stdout), line) } : answer;
};
const isScenario = (lab, id, line) => line === `${scenarioById(lab, id).flags} --dump`;

describe("the evidence points to the encoding", () => {
  const cause = (id, kind, more = {}) => ({ ...plainCause(id, id), kind, ...more });
  const WIDTH = cause("vote-i32", "encoding");
  test.each([
    ["for an encoding bug", { causes: [WIDTH] }, true],
    ["for damage in transit", { causes: [cause("hex-text", "transport"), WIDTH] }, true],
    ["if only --dump is wrong", { isOnlyDumpWrong: true }, true],
    ["not without a cause", {}, false],
    ["not for a partial fit", { causes: [{ ...WIDTH, certainty: "consistent" }] }, false],
    ["not for another step", { causes: [cause("wrong-step", "transport")] }, false],
    ["not for another scenario", { causes: [WIDTH, cause("wrong-scenario", "transport")] }, false],
    ["not beside a protocol bug", { causes: [WIDTH, cause("no-commit", "protocol")] }, false],
    ["not if no cause is shown", { causes: [WIDTH], isAmbiguous: true }, false],
  ])("%s", (_, summary, isEncoding) => {
    expect(pointsToEncoding({ ...EMPTY_SUMMARY, ...summary })).toBe(isEncoding);
  });
});

describe("the runbook's advice on one dump", () => {
  test.each(
    [
      [raft, "vote-i32", "encoding"],
      [raft, "role-from-one", "encoding"],
      [zab, "magic-digit", "encoding"],
      [paxos, "ballots-swapped", "details"],
      [zab, "counter-from-zero", "advice"],
    ].map(([lab, ...rest]) => [lab.id, ...rest, lab]),
  )("%s %s gets %s", async (_, bug, extent, lab) => {
    const scenario = scenarioById(lab, "A");
    const report = await check(scenario, dumpOf(scenario, bug));
    const { text, encoding_text } = report.first_divergence.culprit;
    expect(chooseAdvice(report, summarizeWithNextStep(report)).runbook).toBe(extent);
    if (extent === "encoding") expect(renderText(report)).toContain(`: ${encoding_text}\n`);
    expect(renderText(report, undefined, true)).toContain(text);
    expectSameAdvice(report);
  });

  test("never mentions the protocol in its part on the encoding", () => {
    const texts = LABS.flatMap(({ runbook }) =>
      runbook.flatMap(({ culprit, encoding }) => (encoding === true ? culprit : (encoding ?? []))),
    );
    expect(texts.length).toBeGreaterThan(20);
    expect(texts.filter((text) => /quorum|timer|elect|deliver|schedule|draws/.test(text))).toEqual(
      [],
    );
  });
});

test("the errata's link is a detail beside a layout mutation, but not beside another step", async () => {
  const scenario = scenarioById(raft, "A");
  const report = await check(scenario, await changedDump(scenario, "layout", /log_len .* u16le/));
  expect(renderText(report)).not.toContain("errata");
  expect(renderText(report, undefined, true)).toContain("errata");
  const early = await check(scenario, dumpOf(afterStep(scenario, "500")));
  expect(pointsToEncoding(summarizeWithNextStep(early))).toBe(false);
});

describe("a program whose printed hashes are correct", () => {
  const correct = dumpsOf(zabs.build([]));
  const withoutNuls = edited(correct, (dump) => dump.filter((byte) => byte !== 0));
  const scrambled = edited(correct, (dump) => dump.fill(7, 29, 31));
  const buggy = dumpsOf(zabs.build(["counter-from-zero"]));

  test("is told to check --dump, and nothing else", async () => {
    const { answer, log } = await examine(zab, programOf(correct, scrambled));
    expect(log).toContain(`
wrong     Every printed hash is correct, so only the output of --dump is wrong.
check     Check how --dump is written and passed on: it must be exactly the bytes that you hash.
`);
    expect(answer.next).toEqual([]);
    expect(answer.rows.map(({ advice }) => advice?.runbook)).not.toContain("advice");
    expect(answer.exam.notes).toEqual([expect.stringContaining("--without dump")]);
  });

  test("learns of lost NULs, although curl -d fits only some of its dumps", async () => {
    const { answer } = await examine(zab, programOf(correct, withoutNuls));
    expect(answer.leadKind).toBe("dump");
    expect(answer.lead.causes).toMatchObject([{ title: expect.stringContaining("NUL") }]);
  });

  test("keeps the advice on the magic", async () => {
    const misspelt = edited(correct, (dump) => dump.fill("X", 5, 6));
    const { answer, log } = await examine(zab, programOf(correct, misspelt));
    expect(answer.leadKind).toBe("dump");
    const { encoding_text } = answer.failure.report.first_divergence.published_row;
    expect(encoding_text).toContain("DSEZAB01");
    expect(log).toContain(encoding_text);
  });

  const onlyIn = (id, dumps, others) => (line) =>
    (isScenario(zab, id, line) ? dumps : others)(line);
  let runs = 0;
  test.each([
    ["a protocol bug reproduces its dumps", programOf(correct, buggy)],
    ["a protocol bug reproduces one dump", programOf(correct, onlyIn("A", buggy, correct))],
    ["another hash is wrong", programOf(onlyIn("E", scrambled, correct), scrambled)],
    [
      "its dumps vary",
      programOf(
        correct,
        edited(correct, (dump) => dump.fill(++runs, 30, 32)),
      ),
    ],
  ])("isn't told so if %s", async (_, program) => {
    const { answer } = await examine(zab, program);
    expect(answer.status).toBe("failed");
    expect(answer.leadKind).not.toBe("dump");
    expect(pointsToEncoding(answer.lead)).toBe(false);
  });
});

test("the errata are a detail beside damage that fits every diagnosed failure", async () => {
  const encoded = edited(dumpsOf(paxoses.build([])), (dump) =>
    Buffer.from(dump.toString("base64")),
  );
  const { exam, answer } = await examine(paxos, programOf(encoded));
  expect(exam.conclusion.in_common).toMatchObject([{ bug: "base64-text" }]);
  expect(answer.errata).toMatchObject({ isDetail: true });
});

describe("a dump that can't be parsed", () => {
  const A = scenarioById(kv, "A");
  const store = (dump) => (line) => runStore({ has: ["dump"], porting: { dump } }, line);
  const dumpWrittenBy = (write) => store(write)(`${A.flags} --dump`).stdout;
  /** Writes a wrong commit_index, whose runbook row is about the protocol. */
  const miscount = (dump) => dump.fill(7, 9, 12);
  /** Also garbles the lengths of the first entry, if there is one. */
  const garble = (dump) => miscount(dump).fill(7, 28, Math.min(dump.length, 40));

  test("gets no advice on the protocol in any case of an exam, whose log says why", async () => {
    const { answer, log } = await examine(kv, store(garble));
    expect(answer.rows.map(({ advice }) => advice.runbook)).not.toContain("advice");
    expect(log).toContain("The dump can't be parsed: entries[].key at byte 32 overruns the dump.");
    expect(answer.lead.divergence.shorter_runs).toBeDefined();
  });

  test.each([
    ["gets none", garble, "details"],
    ["unlike one that parses, which gets it", miscount, "advice"],
  ])("%s without a diagnosis, or beside another program's dump", async (_, write, extent) => {
    const [correct, dump] = [await expected(A), dumpWrittenBy(write)];
    const alone = await verify(correct, dump, { ...context, until: "place" });
    const pair = buildDumpPairReport(
      await checkDumps(kv, [correct.dump, dump]),
      alone.versions,
      "",
    );
    for (const report of [alone, pair])
      expect(chooseAdvice(report, EMPTY_SUMMARY).runbook).toBe(extent);
  });

  test("keeps the advice beside a protocol bug that helps to reproduce it", async () => {
    const report = await verify(await expected(A), dumpWrittenBy(garble), {
      ...context,
      until: "place",
    });
    const causes = [{ ...plainCause("pair", "A pair of bugs", "reproduces"), kind: "protocol" }];
    const lead = { namesBug: false, needsRunbook: true };
    expect(chooseAdvice(report, { ...EMPTY_SUMMARY, causes }, lead).runbook).toBe("advice");
  });
});

describe("an integer in reverse order", () => {
  /** Reverses node 0's promised.round, and adds a bug that nothing reproduces. */
  const reverse = (dump) => {
    dump.subarray(16, 20).reverse();
    return dump.fill(9, 20, 21);
  };
  const correct = dumpsOf(paxoses.build([]));

  test("is the cause in an exam, which then leaves the errata to the details", async () => {
    const { exam, answer, log } = await examine(paxos, programOf(edited(correct, reverse)));
    expect(log).toContain(`
cause     likely: This integer must be little-endian
what      In scenario A, nodes[0].promised.round has the expected bytes in reverse order.
`);
    expect(answer.errata).toMatchObject({ isDetail: true });
    expect(log).not.toMatch(/^(errata|next)/m);
    expect(renderExamText(exam, { isDetailed: true })).toMatch(/^errata/m);
  });

  test("replaces the claim that a count is impossible", async () => {
    const scenario = scenarioById(raft, "A");
    const dump = dumpOf(scenario).fill(9, 16, 17);
    dump.subarray(8, 12).reverse();
    const report = await check(scenario, dump);
    expect(report.diagnosis.findings).toMatchObject([{ breaks_id: "impossible" }]);
    expect(listCauses(report)).toEqual(["byte-order"]);
  });

  test("gets its row's advice if the log leads with something else", async () => {
    const scenario = scenarioById(paxos, "A");
    const report = await check(scenario, reverse(dumpOf(scenario)));
    expect(chooseAdvice(report, summarizeWithNextStep(report)).runbook).toBe("name");
    expect(chooseAdvice(report, EMPTY_SUMMARY).runbook).toBe("advice");
  });

  test("isn't seen in a field that three extra zeros have moved", async () => {
    const scenario = scenarioById(zab, "A");
    const report = await check(scenario, dumpOf(scenario, "role-u32").fill(9, 40, 41));
    expect(report.first_divergence.culprit.id).toBe("byte-order");
    expect(renderText(report)).not.toContain("little-endian");
  });
});

test("a dump that is wrong with zero operations says so, and gets no request for --events", async () => {
  const porting = { dump: (dump) => dump.fill(3, 20, 22) };
  const { log } = await examine(kv, (line) => runStore({ has: ["dump"], porting }, line));
  expect(log).toContain(
    "The dump is wrong even with zero operations, so check the initial state and the dump's encoding.",
  );
  expect(log).toMatch(/^fails .* --ops 0 /m);
  expect(log).toMatch(/^broken /m);
  expect(log).not.toMatch(/--events|^suspect/m);
});

test("the smallest of several field orders comes first", async () => {
  const scenario = scenarioById(zab, "A");
  const swapped = /last_committed.counter is written before/;
  const { diagnosis } = await check(scenario, await changedDump(scenario, "layout", swapped));
  expect(diagnosis.findings.map(({ changes }) => changes[0].id)).toEqual([
    "nodes[].last_committed.epoch:exchanged-with-counter",
    "nodes[].last_committed:exchanged-with-history_len",
    "nodes[].last_zxid:after-history_len",
  ]);
});

test("a partial fit is a detail only if the origin has a check", async () => {
  const scenario = scenarioById(kv, "A");
  const shift = (value, bits) => BigInt.asUintN(64, BigInt.asIntN(64, value) >> bits);
  const { stdout } = runStore({ has: ["dump"], porting: { shift } }, `${scenario.flags} --dump`);
  const { diagnosis, ...rest } = await check(scenario, stdout);
  // Keep the encoding bug, because a protocol bug that fits in part is always a detail.
  const findings = diagnosis.findings.filter(({ bug }) => bug === "tombstones");
  const report = { ...rest, diagnosis: { ...diagnosis, findings } };
  expect(listCauses(report)).toEqual([]);
  expect(renderText(report, undefined, true)).toContain("in part: ");
  expect(causeDocument(report)).toMatchObject({ bug: "tombstones", is_weak: true });
  const unchecked = { ...report, origin: { ...report.origin, check: [] } };
  expect(listCauses(unchecked)).toEqual(["tombstones"]);
  expect(causeDocument(unchecked)).not.toHaveProperty("is_weak");
});
