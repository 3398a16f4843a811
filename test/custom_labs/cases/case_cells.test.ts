import { expect, test } from "vitest";
import { lineFor, readFlagTable } from "../../../src/base/text/flag_table.ts";
import { readCases } from "../../../src/custom_labs/cases/read_cases.ts";

const HASH = "ab".repeat(32);
const CASE = { name: "A", flags: "run 1", sha256: HASH };
const TABLES = [
  `label\targs\tsha256\nA\trun 1\t${HASH}`,
  `SHA-256,name,flags\n${HASH.toUpperCase()},A,run 1`,
  `"flags"\t"name"\t"hash"\n"run 1"\t"A"\t"${HASH}"`,
  `flags\tname\nrun 1\tA\t${HASH}`,
  `run 1\tA\t${HASH}`,
  `run 1\t${HASH}\tA`,
  `run 1\t14\t${HASH}\tA`,
  `label\targs\texpected\nA\trun 1\t${HASH}`,
  `Name\tFlags\tSHA-256 of canonical dump\nA\t\`run 1\`\t\`${HASH}\``,
  `Run,Args,Result\nA,run 1,${HASH}`,
  `## Hashes\nThey are:\n\n| ID | Args | sha256 |\n|:--|---|--:|\n| **A** | \`run 1\` | ${HASH} |\n\nKeep them.`,
  `ID | Args | golden\r\n--- | --- | ---\r\nA | run 1 | ${HASH}`,
];

test.each(TABLES)("the hash in %j is read, and a case can be appended", (text) => {
  const added = { name: "B", flags: "run 2,3" };
  const line = lineFor(
    readFlagTable(text, () => expect.unreachable()),
    added.flags,
    added.name,
  );
  expect(readCases("c", `${text}\n${line}`, { warn: expect.unreachable })).toEqual([CASE, added]);
});

test.each([
  ["args\tlabel\tnotes\n1\ta\tslow\n2\tb\tfast", 'c:2: column "notes"'],
  ["1\ta\n2\tb\tslow", "c:2: column 3"],
])("an unused column in %j gets one warning", (text, expected) => {
  const warnings: string[] = [];
  readCases("c", text, { warn: (warning) => warnings.push(warning) });
  expect(warnings).toEqual([expect.stringContaining(expected)]);
});

test.each([
  [`1\ta\t${HASH.slice(1)}`, "is not a SHA-256"],
  ["args\tsha256\n1\tabab…", "is not a SHA-256"],
  [`1\ta\t${HASH}\n1\ta\t${"0".repeat(64)}`, "the name a is already used on line 1"],
  ["label\targs\texpected\nA\t-n 1\tabababab…", "is not a SHA-256"],
  [`label\targs\trust\tgo\nA\t-n 1\t${HASH}\t${HASH}`, '"rust" and "go" contain hashes'],
  [`Scenario\tseed\tsha256\nA\t42\t${HASH}`, "which column has the program's flags"],
  [`A\tsmall\t-n 1\t${HASH}`, "add a heading"],
  [`Hashes\nA\t-n 1\t${HASH}`, "add a heading"],
  [`labelargssha256\nA--n 1${HASH}`, "c:2: missing tab before the hash"],
  [`normal: ${HASH}`, "missing tab before the hash"],
  [`--n 1 ${HASH}`, "missing tab before the hash"],
  [`--n=1 ${HASH}`, "missing tab before the hash"],
  [`-v -n 1 ${HASH}`, "missing tab before the hash"],
  [`--seed 42 --nodes 3 --fast ${HASH}`, "missing tab before the hash"],
  [`| A | small | -n 1 | ${HASH} |\n|-|-|-|-|\n| B | big | -n 2 | ${HASH} |`, "add a heading"],
  [`-n 1\tA\tsha256:${HASH}`, "column 3 has a hash that wouldn't be checked"],
  ["| name | flags |\n|-|-|\n| A | -n 1|2 |", "c:3: more cells"],
  ["| name | flags |\n|-|-|\n| A | -n 1 |\n-n 2\tB", "c:4: this line isn't in the Markdown"],
])("%j is rejected", (text, message) => {
  expect(() => readCases("c", text)).toThrow(message);
});

test.each([
  [`run 1\tA\t${HASH}`, { ...CASE, name: "run-1" }],
  ['"Old Tom"\t"a"', { name: "a", flags: '"Old Tom"' }],
  ["flags\tname\thash\n1\ta\tlater", { name: "a", flags: "1" }],
])("%j stays as an earlier version recorded it", (text, testCase) => {
  expect(readCases("c", text, { recorded: new Map([[testCase.name, testCase]]) })).toMatchObject([
    testCase,
  ]);
});

test.each([
  `A\t-n 1\t${HASH}`,
  `${HASH}\tA\t-n 1`,
  `| A | \`-n 1\` | ${HASH} |`,
  `Scenario\tWorkload\tResult\nA\t-n 1\t${HASH}`,
])("the flags column of %j is recognised by its leading dash", (text) => {
  expect(readCases("c", text, { warn: expect.unreachable })).toEqual([{ ...CASE, flags: "-n 1" }]);
});

test.each([
  `--key ${HASH}`,
  `--key=${HASH}`,
  `-k 0x${HASH} -n 1`,
  `sign -v --key ${HASH}`,
  `--key 'a ${HASH}'`,
])("the hex digits in %j are a flag's value", (flags) => {
  expect(readCases("c", flags)).toEqual([{ name: expect.any(String), flags }]);
});

test.each([
  [`A | -n 1 | ${HASH}`, `B | -n 2 | ${HASH}`, ["A", "B"]],
  [`run 1 | A | ${HASH}`, `run 2 | B | ${HASH}`, ["A", "B"]],
  [`\`${HASH}\` | A | -n 1`, `${HASH} | B | -n 2`, ["A", "B"]],
  [`options | name | ${HASH}`, `run | B | ${HASH}`, ["name", "B"]],
  [`A | -n 1 | ${HASH}`, "", ["A"]],
  ["A | --fast", "B | -n 2", ["A", "B"]],
  ["name | -n 1", "B | -n 2", ["name", "B"]],
  ["name | flags before --dump", "B | -n 2", ["B"]],
  ["Run | Workload", "B | -n 2", ["B"]],
])("a Markdown separator row below %j doesn't drop a case", (first, second, names) => {
  const cases = readCases("c", `${first}\n---|---\n${second}`, { warn: expect.unreachable });
  expect(cases.map(({ name }) => name)).toEqual(names);
});

test("a table is read as it was when it was recorded", () => {
  const text = `label\targs\texpected\nA\trun 1\t${HASH}`;
  const recorded = new Map([["A", CASE]]);
  expect(readCases("c", text, { recorded })).toEqual([{ name: "A", flags: "run 1" }]);
  expect(readCases("c", text, { recorded, wasInferred: true })).toEqual([CASE]);
  expect(() => readCases("c", `${text}\nB\trun 2\t${HASH}`, { recorded })).toThrow("c:3:");
  const quoted = { name: "A", flags: "'`x`'" };
  expect(readCases("c", "`x`\tA", { recorded: new Map([["A", quoted]]) })).toEqual([quoted]);
});
