import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { runStore } from "../../support/simple_store.ts";
import { examByJob, IN_ONE_TICK } from "../answer/drawn_ports.ts";
import { AUTO, examineProgram, examineStore } from "../store_job.ts";

/** Tests the curl job's reports on bugs outside the simulation, such as in parsing or hashing. */

const EXCUSE = /^course /m;

const linesOf = (log: string, labels: string) =>
  log.match(new RegExp(`(?<=^(${labels}) +)\\S.*`, "gm"));

/** A SHA-256 that is wrong whenever the padding needs a second block. */
const oneBlockOfPadding = (dump: Buffer) => hash("sha256", dump.length % 64 < 56 ? dump : "x");

test("if --keys overflows an int, the log reports the 2^31 threshold from hashes alone", async () => {
  const number = (flag, text) =>
    flag === "keys" ? BigInt.asUintN(64, BigInt.asIntN(32, BigInt(text))) : BigInt(text);
  const { exam, log } = await examineStore({ has: [], porting: { number } });
  const { failed, passed } = exam.totals;
  expect(exam.shared_property).toMatchObject({ flag: "--keys", bits: 31, failing: failed });
  expect(linesOf(log, "wrong|check|cause|next")).toEqual([
    `All ${failed} failing cases have --keys of 2^31 or more; the ${passed} cases with smaller values pass.`,
    "Check how --keys is parsed, stored and mixed in.",
  ]);
  expect(log).not.toMatch(EXCUSE);
});

test("if SHA-256 padding is wrong, the log reports the failing lengths from hashes alone", async () => {
  const { exam, log } = await examineStore({ has: [], porting: { sha256: oneBlockOfPadding } });
  const { failing, lacking } = exam.shared_property;
  expect(linesOf(log, "wrong|check|cause|next")).toEqual([
    `All ${failing} failing cases have a dump whose length is 55 to 63 modulo 64; the ${lacking} cases with other lengths pass.`,
    "Check your SHA-256 padding: if the last block has 56 bytes or more, the length needs an extra block.",
  ]);
  expect(log).not.toMatch(EXCUSE);
});

test("if a correct dump has a wrong hash, the log blames SHA-256 rather than a rule", async () => {
  const sha256 = (dump) => hash("sha256", dump.length % 3 === 0 ? "x" : dump);
  const { log } = await examineStore({ has: ["dump"], porting: { sha256 } });
  expect(linesOf(log, "wrong|check|cause|rule|shows in")).toEqual([
    expect.stringMatching(
      /^The dump of \w+ is correct, but the printed hash doesn't match it\. So your simulation is correct there\.$/,
    ),
    "Check your SHA-256, and that you hash exactly the dump's bytes.",
  ]);
  expect(log).not.toMatch(EXCUSE);
});

test("unsorted keys are detected from hashes alone", async () => {
  const order = (keys) => keys.toSorted((a, b) => (hash("md5", a) < hash("md5", b) ? -1 : 1));
  const { log } = await examineStore({ has: [], porting: { order } });
  expect(linesOf(log, "evidence")).toEqual([
    expect.stringMatching(
      /^After \d+ operations, your hash matches the correct dump with its keys reordered\.$/,
    ),
  ]);
  expect(log).not.toMatch(EXCUSE);
});

test("inserted bytes that change between runs are blamed on padding, not on a hash map", async () => {
  let runs = 0;
  const dump = (correct) =>
    Buffer.concat([
      correct.subarray(0, 24),
      Buffer.alloc(4, 1 + (runs++ % 251)),
      correct.subarray(24),
    ]);
  const { exam, log } = await examineStore(
    { has: ["dump"], porting: { dump } },
    { without: "short" },
  );
  expect(exam.differing_runs).toBeDefined();
  expect(linesOf(log, "next")).toEqual([
    expect.stringContaining("The inserted bytes may be uninitialised struct padding."),
  ]);
});

test.each([
  ["correct", (dump: Buffer) => dump],
  ["wrong", (dump: Buffer) => Buffer.concat([dump, Buffer.alloc(3)])],
])("uninitialised memory isn't blamed on hashing if the dump is %s", async (_, write) => {
  const program = (line: string, isPerturbed: boolean) => {
    const isFilled = isPerturbed && line.includes("partition");
    const dump = isFilled ? (bytes: Buffer) => write(bytes).fill(0x5a, 8, 9) : write;
    return runStore({ has: ["dump"], porting: { dump } }, line);
  };
  const { exam, log } = await examineProgram(kv, program, { suite: kv.suites[0] });
  expect(exam.differing_runs?.is_uninitialised).toBe(true);
  expect(log).not.toMatch(/hashes something else|SHA-256/);
});

const cutShort = (dump: Buffer) => dump.subarray(0, 12);

test.each([
  ["is cut short", true, cutShort, /--dump$/],
  ["is cut short and wrong", false, (dump) => Buffer.from(cutShort(dump)).fill(9, 11), /--dump$/],
  ["is cut short before it is hashed", false, cutShort, /./],
])("if a dump %s on some runs, truncation is the cause: %s", async (_, isCause, dump, affected) => {
  let runs = 0;
  const program = (line: string) => {
    const isDamaged = affected.test(line) && runs++ % 3 === 0;
    return runStore({ has: ["dump"], porting: isDamaged ? { dump } : {} }, line);
  };
  const { exam, log } = await examineProgram(kv, program, { suite: AUTO, without: "short" });
  expect(exam.differing_runs).toBeDefined();
  expect(/^cause .*\(truncated\)$/m.test(log)).toBe(isCause);
  expect(log.includes("hash map")).toBe(!isCause);
});

test.each([
  ["a possible state", /^course /m, true],
  [
    "an impossible state",
    /^broken +The dump of \w+ after tick 2 violates the \S+ invariant/m,
    false,
  ],
  [
    "a digest",
    /^wrong +The dump after tick 2 is correct, but the printed digest doesn't match it\./m,
    false,
  ],
])("%s that is wrong for one tick gets %s", async (what, line, isExcused) => {
  const outputs = ["dump", "digests", "dump-after"];
  const log = renderExamText(
    await examByJob({ rules: "assay", mistake: IN_ONE_TICK[what], outputs }),
  );
  expect(log).toMatch(line);
  expect(EXCUSE.test(log)).toBe(isExcused);
});

test.each([
  [[], /^Add --dump /],
  [["dump"], /^Add --events /],
])(
  "if the wrong field is unknown and --without is %j, the next step is %s",
  async (without, step) => {
    const sha256 = (dump) => hash("sha256", dump.length % 64 === 55 ? "x" : dump);
    const { log } = await examineStore({ has: [], porting: { sha256 } }, { options: { without } });
    expect(linesOf(log, "next")).toEqual([expect.stringMatching(step)]);
  },
);
