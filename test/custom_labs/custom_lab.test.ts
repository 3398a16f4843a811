import { expect, test } from "vitest";
import { readCases } from "../../src/custom_labs/cases/read_cases.ts";
import { checkCustomHash, checkCustomOutput } from "../../src/custom_labs/check/check_custom.ts";
import { customCase, openCustomLab, readGoldenDump } from "../../src/custom_labs/custom_lab.ts";
import { reportSchema } from "../../src/report/schema.ts";
import { renderText } from "../../src/report/text.ts";
import { orchardDump, orchardFiles } from "../support/orchard.ts";

const REPRODUCE = { program: "./orchard", curl: null, expected_dump: null, page: null };

function open(files: ReadonlyMap<string, string | Uint8Array>) {
  return openCustomLab("orchard", {
    read: async (path) => {
      const content = files.get(path);
      return content === undefined ? null : Buffer.from(content);
    },
  });
}

async function checked(dump: Uint8Array) {
  const lab = await open(orchardFiles());
  const testCase = customCase(lab, "orchard/spring");
  const right = await readGoldenDump(lab, testCase);
  return checkCustomOutput(lab, testCase, right, dump, { name: "dump.bin" }, REPRODUCE);
}

test("a dump is compared with the recorded one, without the fields that may differ", async () => {
  const wrong = await checked(orchardDump(9, 40, 11));
  expect(reportSchema.parse(wrong)).toEqual(wrong);
  expect(renderText(wrong).match(/^(MISMATCH| {2}[a-z]).*/gm)).toEqual([
    "MISMATCH  orchard spring, byte 9: trees[1].height is 11, expected 12",
    '  runbook   Row "trees[].height": The tree grows before the frost.',
    "  ignored   saved_at differs (the host's clock)",
  ]);
  const right = await checked(orchardDump(9, 40, 12));
  expect(renderText(right)).toMatch(/^MATCH {2}orchard spring: all bytes agree, except in ignored/);
});

test("a wrong hash gives no verdict if the layout ignores a field", async () => {
  const files = orchardFiles();
  const hashOf = async () => {
    const lab = await open(files);
    const testCase = customCase(lab, "spring");
    const right = await readGoldenDump(lab, testCase);
    expect(checkCustomHash(lab, testCase, right, right.sha256, REPRODUCE).verdict).toBe("match");
    return checkCustomHash(lab, testCase, right, "0".repeat(64), REPRODUCE);
  };
  await expect(hashOf()).rejects.toThrow("saved_at may differ; send the dump instead");
  files.delete("layout.ksy");
  expect(renderText(await hashOf())).toMatch(/^MISMATCH {2}orchard spring: the hash is wrong\n/);
});

test("a lab's version changes with its files", async () => {
  const files = orchardFiles();
  const ids = [(await open(files)).sha256, (await open(files)).sha256];
  files.set("layout.ksy", `${files.get("layout.ksy")}# a comment`);
  ids.push((await open(files)).sha256);
  files.set("cases.tsv", "--days 90\tspring");
  ids.push((await open(files)).sha256);
  expect(new Set(ids).size).toBe(3);
});

test("imports of a layout are relative to the importing file", async () => {
  const files = orchardFiles();
  files.set("layout.ksy", "meta: {id: a, imports: [parts/tree]}\nseq: [{id: x, type: tree}]");
  files.set("parts/tree.ksy", "meta: {id: tree, imports: [../leaf]}\nseq: [{id: y, type: leaf}]");
  await expect(open(files)).rejects.toThrow(/^parts\/tree\.ksy:1: import \.\.\/leaf not found/);
  files.set("leaf.ksy", "meta: {id: leaf}\nseq: [{id: z, type: u1, -assay-ignore: noise}]");
  expect((await open(files)).layout?.files.has("leaf")).toBe(true);
});

test.each([
  ["cases.tsv", null, "cases.tsv: no such file; list the cases in it as FLAGS<TAB>NAME"],
  ["cases.tsv", "# none\n", "cases.tsv: no cases"],
  ["layout.ksy", "seq:\n  - {id: x, type: u9}", "layout.ksy:2: "],
  ["golden/manifest.json", '{"assay": 3}', 'golden/manifest.json: "assay" is 3; expected 1'],
  [
    "golden/manifest.json",
    "<<<<<<< HEAD\n{",
    "golden/manifest.json: unresolved git merge conflict; run assay record",
  ],
  ["cases.tsv", "-n\ta\n<<<<<<< HEAD\n=======\n", "cases.tsv:2: unresolved git merge conflict"],
  ["lab.yaml", "assay: 1\r\n>>>>>>> side\r\n", "lab.yaml:2: unresolved git merge conflict"],
  [
    "golden/manifest.json",
    '{"assay": 1, "cases": {"a": 1}}',
    "golden/manifest.json: case a is malformed",
  ],
  ["golden/manifest.json", null, "golden/spring.bin: not recorded yet; run assay record"],
  [
    "cases.tsv",
    "--days 91\tspring",
    'golden/spring.bin: recorded with different flags ("--days 90")',
  ],
  ["golden/spring.bin", null, "golden/spring.bin: no such file"],
  ["golden/spring.bin", "ORC1", "golden/spring.bin: 4 bytes, but 11 were recorded"],
  ["golden/spring.bin", "ORC1 broken", "golden/spring.bin: changed since it was recorded"],
  [
    "golden/spring.bin",
    "version https://git-lfs.github.com/spec/v1\noid sha256:0\nsize 11\n",
    "golden/spring.bin: a Git LFS pointer, not the dump; run git lfs pull",
  ],
])("%s with %j is rejected", async (file, content, message) => {
  const files = orchardFiles();
  if (content === null) files.delete(file);
  else files.set(file, content);
  const used = open(files).then((lab) => readGoldenDump(lab, customCase(lab, "spring")));
  await expect(used).rejects.toThrow(message);
});

test("cases have names and flags", () => {
  const text = [
    "# a map each",
    "Flags\tName",
    '"--sizes 3,4 --name ""a b"""\tquoted',
    "\tbare\t",
    "--days 9 --wet",
    "--days 9 --wet",
    '"my map" x\tmap',
    "--days 1\t\taligned",
    `--days 2\t14\t${"ab".repeat(32)}\tserved`,
  ].join("\r\n");
  expect(readCases("c", text)).toEqual([
    { name: "quoted", flags: '--sizes 3,4 --name "a b"' },
    { name: "bare", flags: "" },
    { name: "days-9-wet", flags: "--days 9 --wet" },
    { name: "map", flags: '"my map" x' },
    { name: "aligned", flags: "--days 1" },
    { name: "served", flags: "--days 2", sha256: "ab".repeat(32) },
  ]);
});

test.each([
  ["commas and a heading", 'Arguments,Case\n--sizes 3,a\n"--sizes 3,4",b'],
  ["commas and quotes", '"--sizes 3","a"\n"--sizes 3,4","b"'],
  ["its own separator", "sep=;\n--sizes 3;a\n--sizes 3,4;b"],
  ["semicolons", "--sizes 3;a\r\n--sizes 3,4;b\r\n"],
  [
    "a title, an empty row and notes",
    'Fruit;;\n;;\nNotes;Name;Flags\n"of a\nyear";a;--sizes 3\n;b;--sizes 3,4',
  ],
])("cases from a spreadsheet with %s are read", (_, text) => {
  expect(readCases("c", text)).toEqual([
    { name: "a", flags: "--sizes 3" },
    { name: "b", flags: "--sizes 3,4" },
  ]);
});

test.each([
  ['" --name ""a b"" "', '--name "a b"'],
  ['"run ""a b"""', 'run "a b"'],
])("a spreadsheet's quotes around %s aren't part of the flags", (cell, flags) => {
  expect(readCases("c", `${cell}\tone`)).toEqual([{ name: "one", flags }]);
});

test("an already recorded case is accepted even if its line is ambiguous", async () => {
  const flags = "--fruit apple,pear";
  const recorded = new Map([["fruit-apple-pear", { flags }]]);
  expect(readCases("c", flags, { recorded })).toEqual([{ name: "fruit-apple-pear", flags }]);
  expect(() => readCases("c", flags)).toThrow("found a comma before pear");
  const files = orchardFiles();
  files.set("cases.tsv", Buffer.from("--name Zo\xeb\tzoe", "latin1"));
  await expect(open(files)).rejects.toThrow("cases.tsv:1: the file isn't Unicode, so");
});

test.each([
  ["-a\tone\n-b\tOne", "c:2: the name one is already used on line 1; choose another"],
  ["-a\tbig map", 'c:1: "big map" isn\'t a valid file name'],
  ["-a\t../x", 'c:1: "../x" isn\'t a valid file name'],
  ["-a 1    one", "c:1: found spaces before one; expected a tab"],
  ["-a 1,one", "c:1: found a comma before one; expected a tab. If one is part of the flags"],
  ["-a 1\tone\n-a 2, two", "c:2: found a comma before two; expected a tab"],
  ["Arguments\tFall\n-a 1\tone", 'c:1: "Arguments" may be a heading, because every other line'],
  ["My orchard\n-a 1\tone", 'c:1: "My orchard" may be a heading'],
  ["#NAME?\tone\n-a 1\ttwo", "c:1: a spreadsheet has replaced the flags of one with #NAME?"],
  ["flags,name\n-a 1,2,one", "c:2: more cells than expected; quote any cell that contains a c"],
  ["\u2013days 1\tone", "c:1: the flags contain a long dash (\u2013); use -- instead"],
  ["-a\u00a01\tone", "c:1: the flags contain a no-break space"],
  ["-a 1\n-a=1", "c:2: the name a-1 is already used on line 1"],
  ["-a 1\tone\n-a \0\ttwo", "c:2: the flags contain a NUL"],
  ["é", "c:1: this case needs a name; expected FLAGS<TAB>NAME"],
])("the cases %j are rejected", (text, message) => {
  expect(() => readCases("c", text)).toThrow(message);
});

test("the error for an unknown case names the existing ones", async () => {
  const lab = await open(orchardFiles());
  expect(() => customCase(lab, "sprng")).toThrow('scenario is "sprng"; did you mean spring?');
  expect(() => customCase(lab, "x")).toThrow("expected one of spring, bare");
});
