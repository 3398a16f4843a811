import { describe, expect, test } from "vitest";
import type { Case } from "../../../src/exam/exam.ts";
import { KnownFailing } from "../../../src/exam/verdict/known_failing/known_failing.ts";
import type { ResultRow } from "../../../src/exam/verdict/known_failing/ruling.ts";
import { findLab } from "../../../src/labs/index.ts";
import { caseOf, mismatch, runFailure } from "../exams.ts";

/** The first wrong field in `mismatch`, the report used for failures here. */
const FIELD = "nodes[0].last_committed.epoch";
const KIND = "nodes[].last_committed.epoch";
const ELSEWHERE = "nodes[0].role";

const passed = (name: string): Case => caseOf(name, "passed");
const failed = (name: string): Case => caseOf(name, "failed", { report: mismatch });
const byHash = (name: string): Case =>
  caseOf(name, "failed", { report: { ...mismatch, first_divergence: null, differences: null } });
const gone = (name: string): Case =>
  caseOf(name, "trouble", { trouble: runFailure("crashed", "it crashed") });

function apply(list: KnownFailing, rows: readonly ResultRow[], others?: readonly string[]) {
  const { stale, correction } = list.review(rows, others);
  return {
    stale: stale.map(({ glob }) => glob),
    correction,
    rows: rows.map((row) => list.check(row)),
  };
}

function check(text: string, given: readonly Case[], others: readonly string[] = []) {
  const list = new KnownFailing(text, "list.txt");
  const rows = given.map((testCase) => [testCase]);
  const checked = apply(list, rows, others);
  const cases = checked.rows.flatMap(([testCase]) => testCase ?? []);
  return {
    outcomes: cases.map(({ outcome }) => outcome),
    notes: cases.map(({ note }) => note),
    stale: checked.stale,
    isWrong: checked.correction !== null,
    corrected: list.correct(rows, others),
  };
}

const ANY = new Map(Object.entries({ seed: "1", nodes: "1", rounds: "1", proposals: "0" }));

const [A, B, C] = ["zab/A", "zab/B", "zab/C"] as const;

/** `corrected` is the updated list, or null if it doesn't change. */
const TABLE: readonly (readonly [
  title: string,
  list: string,
  cases: readonly Case[],
  outcomes: readonly Case["outcome"][],
  stale: readonly string[],
  corrected: string | null,
])[] = [
  ["nothing listed", "", [passed(A), failed(B)], ["passed", "failed"], [], null],
  ["a listed failure", `${B}\n`, [passed(A), failed(B)], ["passed", "known-failing"], [], null],
  [
    "a listed pass",
    `${A}\n${B}\n`,
    [passed(A), failed(B)],
    ["unexpectedly-passed", "known-failing"],
    [],
    `${B}\n`,
  ],
  ["the only entry passes", `${A}\n`, [passed(A)], ["unexpectedly-passed"], [], ""],
  [
    "an entry that matches nothing",
    `zab/Z\n${B}\n`,
    [failed(B)],
    ["known-failing"],
    ["zab/Z"],
    `${B}\n`,
  ],
  [
    "a list from a spreadsheet",
    `Case;Field;Reason\n"${A}";;flaky, at times\n${B};${KIND}\n${C};role;still open\n`,
    [passed(A), failed(B), failed(C)],
    ["unexpectedly-passed", "known-failing", "failed"],
    [],
    `Case;Field;Reason\n${B};${KIND}\n${C} ${FIELD} # still open\n`,
  ],
  [
    "a list from a spreadsheet, with the field first",
    `sep=,\nField,Test case\n${KIND},${B}\n`,
    [passed(A), failed(B)],
    ["passed", "known-failing"],
    [],
    null,
  ],
  [
    "a list from a spreadsheet, with the field last",
    `Case,Reason,Field\n${B},,${ELSEWHERE}\n`,
    [failed(B)],
    ["failed"],
    [],
    `Case,Reason,Field\n${B} ${FIELD}\n`,
  ],
  [
    "a corrected line below a heading",
    `Field,Case\n${B} ${KIND}\n`,
    [failed(B)],
    ["known-failing"],
    [],
    null,
  ],
  ["a name without its lab", "B\n", [failed(B)], ["known-failing"], [], "B\n"],
  [
    "a pattern whose cases all fail",
    "zab/*\n",
    [failed(A), failed(B)],
    ["known-failing", "known-failing"],
    [],
    null,
  ],
  [
    "a pattern of which one case passes",
    "zab/* # why\n",
    [failed(A), passed(B), failed(C)],
    ["known-failing", "unexpectedly-passed", "known-failing"],
    [],
    `${A} # why\n${C} # why\n`,
  ],
  [
    "a pattern whose cases all pass",
    "zab/?\n",
    [passed(A), passed(B)],
    ["unexpectedly-passed", "unexpectedly-passed"],
    [],
    "",
  ],
  ["an entry with the field", `${B} ${FIELD}\n`, [failed(B)], ["known-failing"], [], null],
  ["an entry with the kind of field", `${B} ${KIND}\n`, [failed(B)], ["known-failing"], [], null],
  ["an entry with a field pattern", `${B} *.epoch\n`, [failed(B)], ["known-failing"], [], null],
  [
    "an entry with another field",
    `${B}  ${ELSEWHERE}\t# bug 7\n`,
    [failed(B)],
    ["failed"],
    [],
    `${B} ${FIELD} # bug 7\n`,
  ],
  [
    "an entry with another node's field",
    `${B} nodes[1].last_committed.epoch\n`,
    [failed(B)],
    ["failed"],
    [],
    `${B} ${FIELD}\n`,
  ],
  [
    "an entry with a field, and a failure without a dump",
    `${B} ${FIELD}\n`,
    [byHash(B)],
    ["failed"],
    [],
    `${B} *\n`,
  ],
  ["a failure without a dump", `${B}\n`, [byHash(B)], ["known-failing"], [], null],
  [
    "a pattern with a field in which only one case fails",
    `zab/* ${KIND}\n`,
    [failed(A), byHash(B)],
    ["known-failing", "failed"],
    [],
    `${A} ${KIND}\n${B} *\n`,
  ],
  [
    "two entries for a case, of which one is right",
    `${B} ${ELSEWHERE}\n${B} ${FIELD}\n`,
    [failed(B)],
    ["known-failing"],
    [],
    `${B} ${FIELD}\n`,
  ],
  ["a listed case in trouble", `${B} ${FIELD}\n`, [gone(B)], ["trouble"], [], null],
  [
    "a pattern with a case in trouble",
    `zab/* ${FIELD}\n`,
    [failed(A), gone(B)],
    ["known-failing", "trouble"],
    [],
    null,
  ],
  [
    "a pattern with a pass and a case in trouble",
    `zab/* ${FIELD}\n`,
    [passed(A), gone(B)],
    ["unexpectedly-passed", "trouble"],
    [],
    `${B} ${FIELD}\n`,
  ],
  [
    "comments and blank lines",
    `# a list\n\n  # indented # twice\n${A}\n${B}   # B#7\n\n# the end\n`,
    [passed(A), failed(B)],
    ["unexpectedly-passed", "known-failing"],
    [],
    `# a list\n\n  # indented # twice\n${B}   # B#7\n\n# the end\n`,
  ],
  [
    "lines that end in CRLF",
    `# x\r\n${A}\r\n${B} ${FIELD}\r\n`,
    [passed(A), failed(B)],
    ["unexpectedly-passed", "known-failing"],
    [],
    `# x\n${B} ${FIELD}\n`,
  ],
  ["no newline at the end", B, [failed(B)], ["known-failing"], [], `${B}\n`],
  ["a comment right after the entry", `${B}#x\n`, [failed(B)], ["known-failing"], [], null],
];

describe("a known-failing list", () => {
  test.each(TABLE)("may have %s", (_, list, cases, outcomes, stale, corrected) => {
    const checked = check(list, cases);
    expect(checked).toMatchObject({ outcomes, stale, corrected: corrected ?? list });
  });

  test.each(TABLE)("is stable after one correction: %s", (_, list, cases) => {
    const { corrected } = check(list, cases);
    const again = check(corrected, cases);
    expect(again.isWrong).toBe(false);
    expect(again.stale).toEqual([]);
    expect(again.outcomes).not.toContain("unexpectedly-passed");
    expect(again.corrected).toBe(corrected);
  });

  test.each([
    ["is right", `${B}\n`, [passed(A), failed(B)], false],
    ["lacks a failure", `${B}\n`, [failed(A), failed(B)], false],
    ["lacks a case in trouble", `${B}\n`, [gone(A), failed(B)], false],
    ["lists a pass", `${A}\n`, [passed(A)], true],
    ["is stale", "zab/Z\n", [passed(A)], true],
    ["names another field", `${B} ${ELSEWHERE}\n`, [failed(B)], true],
  ])("that %s: isWrong is %j", (_, list, cases, isWrong) => {
    expect(check(list, cases).isWrong).toBe(isWrong);
  });

  test("adds a note to each listed case", () => {
    expect(
      check(`${A}\n${B}\n${C} ${ELSEWHERE}\n`, [passed(A), failed(B), failed(C)]).notes,
    ).toEqual([
      "listed as known to fail, but passes",
      "listed as known to fail",
      `listed as known to fail in ${ELSEWHERE}, but fails elsewhere`,
    ]);
  });

  const actual = { ...mismatch.actual, size_bytes: null };
  const hashReport = { ...mismatch, actual, first_divergence: null };
  test.each([
    ["a wrong hash", { report: hashReport }, true],
    ["a rebuilt hash", { report: { ...hashReport, rebuilt: mismatch } }, true],
    ["wrong digests", { report: { ...hashReport, verdict: "match" } }, false],
  ])("with a field asks for --dump only if that would help: %s", (_, fields, needsDump) => {
    const { outcomes, notes } = check(`${B} ${FIELD}\n`, [caseOf(B, "failed", fields)]);
    expect(outcomes).toEqual(["failed"]);
    expect(notes[0].endsWith(", but an entry with a field needs --dump")).toBe(needsDump);
  });

  test("keeps the entries of cases that weren't run", () => {
    const list = `${B} ${FIELD}\nzab/Z\n`;
    expect(check(list, [passed(A)], [B, C])).toMatchObject({
      outcomes: ["passed"],
      stale: ["zab/Z"],
      corrected: `${B} ${FIELD}\n`,
    });
    expect(check(`zab/* ${KIND} # x\n`, [passed(A)], [B, C]).corrected).toBe(
      `${B} ${KIND} # x\n${C} ${KIND} # x\n`,
    );
  });

  test("may name a case of a suite file by its line", () => {
    const suite = [{ name: A, aliases: ["zab/line-4"], scenario: findLab("zab").scenario(ANY) }];
    const list = new KnownFailing("zab/line-?\n", "list.txt", suite);
    expect(apply(list, [[failed(A)]])).toMatchObject({
      rows: [[{ name: A, outcome: "known-failing" }]],
      stale: [],
    });
    expect(apply(list, [[failed(B)]]).stale).toEqual(["zab/line-?"]);
  });

  test("is refused with a line of three words", () => {
    expect(() => new KnownFailing(`# x\n${A} ${FIELD} bug\n`, "list.txt")).toThrow(
      'list.txt, line 2: unexpected word "bug"; expected GLOB [FIELD]',
    );
  });
});

/** Like `TABLE`, but each result row has one case for rust and one for go. */
const PROGRAMS_TABLE: readonly (readonly [
  title: string,
  list: string,
  rows: readonly ResultRow[],
  outcomes: readonly string[],
  stale: readonly string[],
  corrected: string | null,
])[] = [
  ["one of them fails", "A\n", [[passed(A), failed(A)]], ["passed known-failing"], [], null],
  ["both fail", "A\n", [[failed(A), failed(A)]], ["known-failing known-failing"], [], null],
  [
    "both pass",
    "A\n",
    [[passed(A), passed(A)]],
    ["unexpectedly-passed unexpectedly-passed"],
    [],
    "",
  ],
  ["the one that may fail did not run", "A\n", [[passed(A), null]], ["passed null"], [], null],
  ["the one that may fail crashed", "A\n", [[passed(A), gone(A)]], ["passed trouble"], [], null],
  [
    "an entry names a program",
    "go:A\n",
    [[failed(A), failed(A)]],
    ["failed known-failing"],
    [],
    null,
  ],
  [
    "the named program passes",
    "go:A\nrust:B\n",
    [
      [failed(A), passed(A)],
      [failed(B), passed(B)],
    ],
    ["failed unexpectedly-passed", "known-failing passed"],
    [],
    "rust:B\n",
  ],
  [
    "an entry names every program",
    "*:A # x\n",
    [[failed(A), passed(A)]],
    ["known-failing unexpectedly-passed"],
    [],
    `rust:${A} # x\n`,
  ],
  [
    "an entry names a program that isn't examined",
    "cpp:Z # x\nA\n",
    [[failed(A), passed(A)]],
    ["known-failing passed"],
    [],
    null,
  ],
  [
    "some cases of a pattern pass in both programs",
    "zab/*\n",
    [
      [failed(A), passed(A)],
      [passed(B), passed(B)],
    ],
    ["known-failing passed", "unexpectedly-passed unexpectedly-passed"],
    [],
    `${A}\n`,
  ],
  [
    "only one program fails in the named field",
    `A ${KIND}\n`,
    [[failed(A), byHash(A)]],
    ["known-failing failed"],
    [],
    `rust:${A} ${KIND}\ngo:${A} *\n`,
  ],
  [
    "no program fails in the named field",
    `A ${ELSEWHERE}\n`,
    [[failed(A), failed(A)]],
    ["failed failed"],
    [],
    `${A} ${FIELD}\n`,
  ],
];

describe("a known-failing list of two programs", () => {
  const checkRows = (text: string, rows: readonly ResultRow[]) => {
    const list = new KnownFailing(text, "list.txt", [], ["rust", "go"]);
    const checked = apply(list, rows);
    return {
      outcomes: checked.rows.map((row) =>
        row.map((testCase) => `${testCase?.outcome ?? null}`).join(" "),
      ),
      stale: checked.stale,
      isWrong: checked.correction !== null,
      corrected: list.correct(rows),
    };
  };

  test.each(PROGRAMS_TABLE)("works if %s", (_, list, rows, outcomes, stale, corrected) => {
    expect(checkRows(list, rows)).toMatchObject({ outcomes, stale, corrected: corrected ?? list });
  });

  test.each(PROGRAMS_TABLE)("is stable after one correction if %s", (_, list, rows) => {
    const { corrected } = checkRows(list, rows);
    expect(checkRows(corrected, rows)).toMatchObject({ isWrong: false, stale: [], corrected });
  });
});

test.each(["line 3", '["a, b"].c#'])("a corrected list with the field %s can be read", (field) => {
  const first_divergence = mismatch.first_divergence && { ...mismatch.first_divergence, field };
  const cases = [caseOf(B, "failed", { report: { ...mismatch, first_divergence } })];
  const { corrected } = check(`${B} ${ELSEWHERE}\n`, cases);
  expect(check(corrected, cases).outcomes).toEqual(["known-failing"]);
});

const inNode = (index: number): Case => {
  const first_divergence = { ...mismatch.first_divergence, field: `nodes[${index}].role` };
  return caseOf(A, "failed", { report: { ...mismatch, first_divergence } });
};

test.each([
  [
    "an entry for one program, which matches no case",
    "go:zab/Z",
    [passed(A), passed(A)],
    ["passed", "passed"],
    ["go:zab/Z"],
  ],
  [
    "a refuted entry beside one that holds",
    `${A}\ngo:${A}`,
    [passed(A), failed(A)],
    ["unexpectedly-passed", "known-failing"],
    [],
  ],
  [
    "a program's former name",
    `./old:${A}`,
    [failed(A), failed(A)],
    ["failed", "known-failing"],
    [],
  ],
  [
    "a name that another program had before",
    `rust:${A}`,
    [failed(A), failed(A)],
    ["failed", "known-failing"],
    [],
  ],
  [
    "a field with any index",
    `${A} nodes[].role`,
    [inNode(1), inNode(12)],
    ["known-failing", "known-failing"],
    [],
  ],
  [
    "a field with one index",
    `${A} nodes[1].role`,
    [inNode(1), inNode(12)],
    ["known-failing", "failed"],
    [],
  ],
  ["a case that one program didn't run", A, [null, failed(A)], [undefined, "known-failing"], []],
])("an entry applies only to what it names: %s", (_, text, row, outcomes, stale) => {
  const list = new KnownFailing(text, "list.txt", [], ["go", "rust"], ["rust", "./old"]);
  const checked = apply(list, [row]);
  expect([checked.rows[0].map((result) => result?.outcome), checked.stale]).toEqual([
    outcomes,
    stale,
  ]);
});

test.each([`${A} ${B},role`, `${A},two words`, ",role"])("the line %j is refused", (line) => {
  expect(() => new KnownFailing(line, "list.txt")).toThrow("list.txt, line 1");
});

const BINARY = { recognised_by: "option", differences: [{ path: "rows[1].id" }, { path: "sum" }] };

test.each([
  ["the path", BINARY, "rows[1].id", null],
  ["the path without its index", BINARY, "rows[].id", null],
  ["the offset", BINARY, "@0x03", null],
  ["a later difference", BINARY, "sum", "rows[1].id"],
  ["a path in a damaged file", { ...BINARY, faults: [{ is_limit: false }] }, "rows[].id", "@0x03"],
  ["a path in a whole-file difference", { ...BINARY, differences: [{ path: "" }] }, "sum", "@0x03"],
])("in a binary format, an entry names %s", (_, files, field, correction) => {
  const report = { ...mismatch, files, first_divergence: { field: "@0x03" } };
  expect(check(`${B} ${field}\n`, [caseOf(B, "failed", { report })])).toMatchObject({
    outcomes: [correction === null ? "known-failing" : "failed"],
    corrected: `${B} ${correction ?? field}\n`,
  });
});

const ended = (name: string, kind: string, crash?: string): Case =>
  caseOf(name, ["rejected", "accepted"].includes(kind) ? "failed" : "trouble", {
    trouble: { ...runFailure(kind, "it ended"), crash },
  });
const segfaulted = (name: string) => ended(name, "crashed", "SIGSEGV");

test.each([
  ["(SIGSEGV)", segfaulted(A), "known-failing"],
  ["(SIGABRT)", segfaulted(A), "trouble"],
  ["", segfaulted(A), "trouble"],
  ["*", segfaulted(A), "trouble"],
  ["(SIG*)", segfaulted(A), "trouble"],
  ["(SIGSEGV)", failed(A), "failed"],
  ["(SIGSEGV)", byHash(A), "failed"],
  ["(SIGSEGV)", passed(A), "unexpectedly-passed"],
  ["(SIGSEGV)", ended(A, "refused", "SIGSEGV"), "trouble"],
  ["(timeout)", ended(A, "timed-out"), "known-failing"],
  ["(bad-output)", ended(A, "bad-output"), "trouble"],
  ["(rejected)", ended(A, "rejected"), "known-failing"],
  ["", ended(A, "rejected"), "known-failing"],
  ["*", ended(A, "accepted"), "known-failing"],
  ["(accepted)", ended(A, "rejected"), "failed"],
  ["(rejected)", failed(A), "failed"],
])("an entry covers only the failure that it pins: %j (%#)", (field, result, outcome) => {
  expect(check(`${A} ${field}\n`, [result]).outcomes).toEqual([outcome]);
});

test.each([
  ["adds failures", "", [failed(A), byHash(B), passed(C)], `${A} ${FIELD}\n${B}\n`],
  ["pins a listed crash", `${A} # why\n`, [segfaulted(A)], `${A} (SIGSEGV) # why\n`],
  ["skips other trouble", "", [gone(A), ended(B, "oracle"), ended(C, "not-started")], ""],
  ["keeps what didn't run", "# top\nzab/D x\ngo:A\nZ\n", [passed(A)], "# top\nzab/D x\ngo:A\n"],
  [
    "keeps a wildcard beside a pinned crash",
    "*\nB (SIGSEGV)\nZ\n",
    [failed(A), segfaulted(B)],
    "*\nB (SIGSEGV)\n",
  ],
  ["escapes a name", "", [byHash("zab/a* #1"), passed("zab/ab  #1")], '"zab/a\\* #1"\n'],
])("an update %s", (_, text, results, updated) => {
  const rows = results.map((result) => [result]);
  expect(new KnownFailing(text, "list.txt").update(rows, ["zab/D"]).text).toBe(updated);
});
