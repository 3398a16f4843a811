import { describe, expect, test } from "vitest";
import { customLabDocument } from "../../../src/api/labs/custom_documents.ts";
import { LIMITS } from "../../../src/base/limits.ts";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { hashInsteadOf } from "../../../src/base/text/sent_instead.ts";
import { checkCustomOutput } from "../../../src/custom_labs/check/check_custom.ts";
import { checkServed } from "../../../src/custom_labs/check/check_served.ts";
import { customCase, openCustomLab } from "../../../src/custom_labs/custom_lab.ts";
import { reportInOneLine } from "../../../src/exam/answer/case_summary.ts";
import { shownDivergence } from "../../../src/exam/divergence/shown_divergence.ts";
import { compareInMemory } from "../../../src/files/compare/compare_bytes.ts";
import { certaintyLabel, isSure } from "../../../src/report/cause.ts";
import { summarizeReport } from "../../../src/report/report_summary.ts";
import { type Report, reportSchema } from "../../../src/report/schema.ts";
import { renderText, reportBlocks } from "../../../src/report/text.ts";
import { selectBlocks } from "../../../src/report/text_parts/block.ts";

const META = "meta: {id: book, endian: le}\n";
const BOOK = `
seq:
  - {id: num_bids, type: u2, -assay-culprit: Remove filled bids.}
  - {id: bids, type: bid, repeat: expr, repeat-expr: num_bids}
types:
  bid:
    seq:
      - {id: price, type: u2, -assay-culprit: The best bid comes first.}
      - {id: lots, type: u2}
`;
const listLayout = (type: string) =>
  `seq: [{id: lots, type: ${type}, repeat: eos, -assay-culprit: Count every lot.}]`;

const words = (...values: number[]) => Buffer.from(Uint16Array.from(values).buffer);
const CORRECT = words(4, 900, 10, 700, 2, 500, 3, 300, 4);
const REVERSED = words(4, 300, 4, 500, 3, 700, 2, 900, 10);
const EXTRA_BID = words(5, 900, 10, 700, 2, 500, 3, 300, 4, 100, 1);
const STRIPPED = CORRECT.filter((byte) => ![0, 10, 13].includes(byte));

function openLab(layout: string | null) {
  const files = new Map([["cases.tsv", Buffer.from("--orders 4\tsmall\n")]]);
  if (layout !== null) files.set("layout.ksy", Buffer.from(META + layout));
  return openCustomLab("book", { read: async (path) => files.get(path) ?? null });
}

interface Setup {
  readonly layout?: string | null;
  readonly correct?: Uint8Array;
  readonly isSubmitted?: boolean;
}

async function check(
  dump: Uint8Array,
  { layout = BOOK, correct = CORRECT, isSubmitted = true }: Setup = {},
): Promise<Report> {
  const lab = await openLab(layout);
  const report = await checkCustomOutput(
    lab,
    customCase(lab, "small"),
    { dump: correct, sha256: await sha256Hex(correct), provenance: "recorded" },
    dump,
    { name: "dump.bin", isSubmitted },
    { program: "PROGRAM > dump.bin", curl: null, expected_dump: null, page: null },
  );
  return reportSchema.parse(report);
}

test("a report shows the bytes, the lab's runbook row and the cause, without generic advice", async () => {
  const report = await check(REVERSED);
  expect(renderText(report)).toMatchInlineSnapshot(`
    "MISMATCH  book small, byte 2: bids has the same 4 elements in another order

      00000000  - 04 00 84 03 0a 00 bc 02 02 00 f4 01 03 00 2c 01
                + 04 00 2c 01 04 00 f4 01 03 00 bc 02 02 00 84 03
                        ^^ ^^ ^^    ^^ ^^ ^^    ^^ ^^ ^^    ^^ ^^

      runbook   Row "bids[].price": The best bid comes first.
      cause     found: sorting bids by price as numbers instead of in reverse reproduces these bytes exactly
    "
  `);
  expect(renderText(report, undefined, true)).toContain("PROGRAM");
});

test("an exam's case shows the same lines, plus a rerun command", async () => {
  const report = await check(REVERSED);
  const blocks = selectBlocks(reportBlocks(report, summarizeReport(report)).flat());
  expect(blocks.map(({ label }) => label)).toEqual(["00000000", "runbook", "cause", "rerun"]);
});

test("a field without a row keeps the generic advice", async () => {
  const layout = BOOK.replace(", -assay-culprit: The best bid comes first.", "");
  expect(renderText(await check(REVERSED, { layout }))).toContain("both look sorted");
});

test("the text is about the first wrong byte, even if that is a count", async () => {
  const report = await check(EXTRA_BID);
  expect(shownDivergence(report)).toMatchObject({
    offset: 0,
    field: "num_bids",
    expected: "4",
    actual: "5",
  });
  expect(renderText(report)).toMatch(/byte 0: num_bids is 5, expected 4\n.*besides +bids\[4\]/s);
});

test("assay diff still leads with the extra element, and calls the row a hint", async () => {
  const { report } = await compareInMemory({
    names: ["a", "b"],
    dumps: [CORRECT, EXTRA_BID],
    layout: (await openLab(BOOK)).layout,
    settings: { ignoredPaths: [], spans: [] },
    command: "assay diff a b",
  });
  expect(renderText(report)).toMatch(/byte 18: bids\[4\].*\n +hint +Remove filled bids/);
});

const SHIFTED = 'Row "bids[].price" covers this offset, but the fields have shifted';
const SUMMED = BOOK.replace("types:", "  - {id: sum, type: u2}\ntypes:");
const BIDS = [900, 10, 700, 2, 500, 3, 300, 4];
const WITH_SUM = { layout: SUMMED, correct: words(4, ...BIDS, 1) };
const padded = (value: number, i: number) => (i % 2 === 0 ? [value] : [value, 0x7171]);

test.for<[string, Uint8Array, Setup, string, string | undefined]>([
  ["a wide count", words(4, 0, ...BIDS), {}, "num_bids is 4 bytes wide, expected 2", SHIFTED],
  [
    "a wide count and a checksum",
    words(4, 0, ...BIDS, 2),
    WITH_SUM,
    "num_bids is written as u4le, not as u2le",
    SHIFTED,
  ],
  [
    "an extra field",
    words(4, 0x7171, ...BIDS, 2),
    WITH_SUM,
    "2 bytes (71 71) were inserted before bids[0]",
    SHIFTED,
  ],
  [
    "padding that can't be located",
    words(4, ...BIDS.flatMap(padded), 2),
    WITH_SUM,
    "bids[1].price is 29041, expected 700",
    undefined,
  ],
  [
    "a wrong value before a shift",
    words(4, 901, ...BIDS.slice(1), 1, 0),
    WITH_SUM,
    "bids[0].price is 901, expected 900",
    'Row "bids[].price": The best bid comes first.',
  ],
  [
    "a count that is too high",
    words(5, ...BIDS, 2),
    WITH_SUM,
    "num_bids is 5, expected 4",
    'Row "num_bids": Remove filled bids.',
  ],
])("a report on %s blames no correct field", async ([, dump, setup, verdict, row]) => {
  const report = await check(dump, setup);
  const [text, details] = [renderText(report), renderText(report, undefined, true)];
  const rowIn = (shown: string) => /^ {2}runbook +(.*)/m.exec(shown)?.[1];
  expect(text).toContain(`: ${verdict}`);
  expect([rowIn(text), rowIn(details)]).toEqual([row === SHIFTED ? undefined : row, row]);
  expect(text).not.toContain("  differs ");
});

test("a layout that describes only a header keeps its row and its counts", async () => {
  const layout = "seq: [{id: a, type: u2}, {id: b, type: u2, -assay-culprit: Mind b.}]";
  const text = renderText(await check(words(4, 1, 2), { layout }));
  expect(text).toMatch(/Mind b\..* differs /s);
});

test("a missing element gets its runbook row's advice", async () => {
  const setup = { layout: listLayout("u2"), correct: words(1, 2, 3, 4, 5) };
  expect(renderText(await check(words(1, 3, 4, 5), setup))).toContain("Count every lot.");
});

test("Assay's hint about bytes after a terminator doesn't replace the row", async () => {
  const layout = "seq: [{id: name, size: 4, terminator: 0, -assay-culprit: Pad with zeros.}]";
  const report = await check(Buffer.from("a\0xx"), { layout, correct: Buffer.from("a\0\0\0") });
  expect(report.first_divergence?.culprit?.text).toBe("Pad with zeros.");
  expect(report.files?.notes).toEqual([expect.stringContaining("terminator")]);
});

test.for([
  ["newline-translated", Buffer.from(CORRECT.toString("latin1").replace("\n", "\r\n"), "latin1")],
  ["utf8-replaced", Buffer.from(CORRECT.toString())],
  ["hex-text", Buffer.from(CORRECT.toString("hex"))],
  ["base64-text", Buffer.from(CORRECT.toString("base64"))],
  ["form-data", STRIPPED],
] as const)("damage in transit is the cause, and hides the row: %s", async ([bug, dump]) => {
  for (const layout of [BOOK, null]) {
    const report = await check(dump, { layout });
    expect(report.first_divergence?.culprit).toBeNull();
    expect(summarizeReport(report).causes).toMatchObject([{ bug, isOnly: true }]);
  }
});

test.for<[string, Uint8Array, Setup]>([
  ["output that nobody posted", STRIPPED, { isSubmitted: false }],
  ["an empty dump", words(), { correct: words(0) }],
  [
    "text without its newline",
    Buffer.from("ab"),
    { layout: listLayout("u1"), correct: Buffer.from("ab\n") },
  ],
])("%s isn't blamed on damage", async ([, dump, setup]) => {
  const report = await check(dump, setup);
  expect(report.verdict).not.toBe("match");
  expect(report.files?.damage).toBeUndefined();
});

describe.for([
  ["a missing terminator", "type: strz, encoding: ASCII", "ab\0", ["files"]],
  ["missing padding", "size: 6", "ab\0\0\0\0", []],
  ["a narrow integer", "type: u4", "\x05\0\0\0", ["files"]],
  ["UTF-8 instead of UTF-16", "type: str, encoding: UTF-16LE, size: 4", "a\0b\0", []],
])("%s, which loses every NUL,", ([, type, field, causesInLayout]) => {
  const layout = `seq: [{id: head, size: 2}, {id: body, ${type}, -assay-culprit: Mind the body.}]`;
  const dumpsWith = (head: string) => {
    const correct = Buffer.from(head + field);
    return { correct, dump: correct.filter((byte) => byte !== 0) };
  };

  test.for(["\x01\n", "\x01\x02"])("isn't blamed on damage in an exam (head: %j)", async (head) => {
    const { correct, dump } = dumpsWith(head);
    for (const setup of [{ layout }, { layout: null }]) {
      const report = await check(dump, { ...setup, correct, isSubmitted: false });
      expect(report.files?.damage).toBeUndefined();
    }
  });

  // A remaining 0A rules out `curl -d`.
  test.for([
    ["shell-variable", "\x01\n"],
    ["form-data", "\x01\x02"],
  ])("keeps its row and its cause ahead of %s if it is posted", async ([bug, head]) => {
    const { correct, dump } = dumpsWith(head);
    const report = await check(dump, { layout, correct });
    const { causes } = summarizeReport(report);
    expect(causes.map(({ id }) => id)).toEqual([...causesInLayout, bug]);
    expect(causes.some(isSure)).toBe(false);
    expect(report.first_divergence?.culprit?.text).toBe("Mind the body.");
    expect(reportInOneLine(report).includes(bug)).toBe(causesInLayout.length === 0);
  });
});

test.for(["\x01\na\0\0", "\x01\ra\0\0", "\x01a\0\0\n"])(
  "curl -d is certain if %j also loses its 0A or 0D",
  async (text) => {
    const layout = "seq: [{id: body, size: 5, -assay-culprit: Mind the body.}]";
    const report = await check(Buffer.from("\x01a"), { layout, correct: Buffer.from(text) });
    expect(summarizeReport(report).causes.filter(isSure)).toMatchObject([{ bug: "form-data" }]);
    expect(report.first_divergence?.culprit).toBeNull();
  },
);

test("a file that lacks another's only 00 isn't blamed on a shell variable", async () => {
  const { damage } = await compareInMemory({
    names: ["a", "b"],
    dumps: [Buffer.of(0x82, 0, 0xf4, 1), Buffer.of(0x82, 0xf4, 1)],
    layout: null,
    settings: { ignoredPaths: [], spans: [] },
    command: "assay diff a b",
  });
  expect(damage).toBeNull();
});

test("if narrower integers give the same bytes as curl -d, neither is certain and the row stays", async () => {
  const report = await check(Buffer.of(1, 2, 3), {
    layout: listLayout("u2"),
    correct: words(1, 2, 3),
  });
  expect(summarizeReport(report).causes.map(certaintyLabel)).toEqual(["likely", "likely"]);
  expect(report.first_divergence?.culprit?.id).toBe("lots[]");
});

test("a program that prints the correct hash instead of its dump fails, and is told so", async () => {
  const causesOf = async (hashed: Uint8Array) => {
    const report = await check(Buffer.from(`${await sha256Hex(hashed)}\n`), { isSubmitted: false });
    expect(report.verdict).toBe("mismatch");
    return summarizeReport(report).causes.map(({ id }) => id);
  };
  expect(await causesOf(CORRECT)).toEqual(["printed-hash"]);
  expect(await causesOf(REVERSED)).toEqual([]);
});

test.for([
  [LIMITS.recorded_body_bytes, "Submit the dump", true],
  [LIMITS.recorded_body_bytes + 1, "/expected?scenario=small&format=dump", false],
] as const)("a wrong hash of %i bytes gets the advice %j", async ([size, advice, isPosted]) => {
  const lab = await openLab(null);
  const served = { origin: "http://oracle.test", lab, testCase: customCase(lab, "small") };
  const expected = { dump: new Uint8Array(size), sha256: "0".repeat(64), provenance: "recorded" };
  const text = renderText(await checkServed(served, expected, "1".repeat(64)));
  expect(text).toContain(advice);
  expect(text.includes("--data-binary")).toBe(isPosted);
});

test("a dump of 32 bytes in hex isn't taken for a hash", () => {
  const [dump, hash] = [Buffer.alloc(32, 1), "02".repeat(32)];
  expect(hashInsteadOf({ dump }, Buffer.from(dump.toString("hex")))).toBeNull();
  expect(hashInsteadOf({ dump }, Buffer.from(hash))).toBe(hash);
});

test("a lab lists every field and row, whatever its dumps contain", async () => {
  const lab = await openLab(`
seq:
  - {id: tag, type: u1}
  - {id: fee, type: u2, if: tag == 9, -assay-culprit: Fee}
  - id: orders
    type: {switch-on: tag, cases: {1: limit, 2: limit, _: basket}}
    repeat: eos
    -assay-culprit: Order
instances:
  footer: {pos: 40, type: u1, -assay-culprit: Footer}
types:
  limit: {seq: [{id: price, type: u2, -assay-culprit: Price}, {id: lots, type: u2}]}
  basket: {seq: [{id: parts, type: basket, repeat: eos}]}
`);
  const { layout, runbook } = customLabDocument(lab);
  expect(runbook.map(({ where, culprit }) => [where, culprit])).toEqual([
    ["fee", "Fee"],
    ["orders[].price", "Price"],
    ["orders[].lots", "Order"],
    ["orders[].parts[]", "Order"],
    ["footer", "Footer"],
  ]);
  expect(layout.map(({ field }) => field)).toEqual(["tag", ...runbook.map(({ where }) => where)]);
});

test("a layout with a billion paths has its field list truncated, but keeps its last runbook row", async () => {
  const types = Array.from(
    { length: 30 },
    (_, i) => `t${i}: {seq: [{id: a, type: t${i + 1}}, {id: b, type: t${i + 1}}]}`,
  );
  const lab = await openLab(`
seq: [{id: tree, type: t0}, {id: last, type: u1, -assay-culprit: Last}]
types: {${types.join(", ")}, t30: {seq: [{id: leaf, type: u1}]}}
`);
  const { layout, runbook } = customLabDocument(lab);
  expect(layout.length).toBeLessThan(2 * LIMITS.declared_fields);
  expect(runbook).toMatchObject([{ where: "last" }]);
});
