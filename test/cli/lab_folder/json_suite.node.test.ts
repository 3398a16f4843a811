import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { buildLabs } from "../../../src/build/build_labs.ts";
import { openLabFolder } from "../../../src/cli/lab_folder/open_folder.ts";
import { openCustomLab, readListedFile } from "../../../src/custom_labs/custom_lab.ts";
import { filesOfCases } from "../../../src/custom_labs/inputs/input_cases.ts";
import { joinedAnswersPath } from "../../../src/custom_labs/json_suites/suite_pieces.ts";
import { labAsset } from "../../../src/custom_labs/lab_files.ts";
import { run, runCli, temporaryFolder, write } from "../support.ts";
import { type Files, SEVERAL_ANSWERS, writeLab } from "./input_lab.ts";
import { examineSuite, splitLab } from "./suite_lab.ts";

/** Tests labs whose cases are inside JSON files. post_dumps.node.test.ts tests them over HTTP. */

const SHAPE = 'files: "*.json"\ncases: tests[]\nname: name\ninput: in\nexpected: out';
const suiteOf = (...tests: unknown[]) => JSON.stringify({ tests });
const ONE = { name: "One", in: "1", out: "1" };

test.each<[string, string, string, Record<string, string[]>]>([
  [
    "values keep their spelling",
    "cases: tests[]\ninput: [in]\nexpected: [out]",
    '{"tests": [{"in": [9007199254740993, -0, 1.0, "\\ud800 x"], "out": {"a": 1, "a": 2}}]}',
    { "s/#": ['{"in":[9007199254740993,-0,1.0,"\\ud800 x"]}\n', '{"out":{"a":1,"a":2}}\n'] },
  ],
  [
    "a lone path gives a string's text, and scalars are comments",
    'cases: "[]"\nname: name\ninput: in\nexpected: out',
    '["a comment", {"name": "Caf\\u00e9, (hot)!", "in": "a\\n\\u00e9", "out": ""}]',
    { "s/caf-hot-#": ["a\né", ""] },
  ],
  [
    "only the input inherits, from the nearest object",
    "cases: groups[].tests[]\nname: name\ninput: [key, in]\nexpected: [out, more]",
    `{"name": "v1", "key": 0, "groups": [
      {"name": "G", "more": 5, "tests": [{"name": "a", "in": 1, "out": 1, "more": 2}]},
      {"name": "H", "key": 7, "more": 5, "tests": [{"out": 2}, {"name": "b", "key": 8, "out": 3}]}]}`,
    {
      "s/g/a-#": ['{"key":0,"in":1}\n', '{"out":1,"more":2}\n'],
      "s/h/#": ['{"key":7}\n', '{"out":2}\n'],
      "s/h/b-#": ['{"key":8}\n', '{"out":3}\n'],
    },
  ],
  [
    "an input never inherits the cases",
    "cases: data[]\nname: name\ninput: [data, in]\nexpected: out",
    '{"data": [{"name": "a", "data": 1, "out": "x"}, {"name": "b", "in": 2, "out": "y"}]}',
    { "s/a-#": ['{"data":1}\n', "x"], "s/b-#": ['{"in":2}\n', "y"] },
  ],
  [
    "keys name groups and cases, and a case may be an array",
    'cases: "[][]"\nname: "[0]"\ninput: "[0]"\nexpected: "[1][] | [1]"\nrejected: "[1]=false"',
    '{"Level 1": [["a", "A"], ["b", ["B", "b"]], ["c", false]]}',
    {
      "s/level-1/a-#": ["a", "A"],
      "s/level-1/b-#": ["b", "B", "b"],
      "s/level-1/c-#-invalid": ["c"],
    },
  ],
  [
    "several answers pair by position",
    "cases: tests[]\ninput: in\nexpected:\n  - a | as[]\n  - b[]\n  - c",
    suiteOf({ in: "", as: [1, 2], b: [3, 4], c: 5 }, { in: "", a: 6 }),
    { "s/#": ["", '{"a":1,"b":3,"c":5}\n', '{"a":2,"b":4,"c":5}\n'], "s/#-2": ["", '{"a":6}\n'] },
  ],
  [
    "rejected holds unless it is false or null",
    "cases: tests[]\ninput: in\nrejected: error",
    suiteOf(...[false, null, "", 0].map((error) => ({ in: "", error }))),
    { "s/#": [""], "s/#-2": [""], "s/#-3-invalid": [""], "s/#-4-invalid": [""] },
  ],
  [
    "a duplicate list of cases loses none",
    "cases: tests[]\ninput: in",
    '{"tests": [{"in": ""}], "tests": [{"in": ""}]}',
    { "s/#": [""], "s/#-2": [""] },
  ],
])("%s", async (_, config, suite, expected) => {
  expect(await splitLab(`files: s.json\n${config}`, { "s.json": suite })).toEqual(expected);
});

test("names survive an insertion, reformatting and another encoding", async () => {
  const namesIn = async (suite: string | Uint8Array) => {
    const lab = await openLabFolder(writeLab(SHAPE.replace(": in", ": [in]"), { "s.json": suite }));
    return lab.cases.map(({ name }) => name);
  };
  const testCase = { ...ONE, in: [1, { a: " " }] };
  const [name] = await namesIn(suiteOf(testCase));
  expect(name).toBe("s/one-74f97561");
  const later = `\ufeff${JSON.stringify({ tests: [ONE, testCase] }, null, "\t")}`;
  for (const encoding of ["utf8", "utf16le"] as const) {
    const names = await namesIn(Buffer.from(later.replaceAll("\n", "\r\n"), encoding));
    expect(names).toEqual([expect.stringMatching(/^s\/one-/), name]);
  }
});

test.each<[string, Files, string]>([
  [SHAPE.replace("*", "t"), {}, 'lab.yaml: files is "t.json", which matches no files'],
  ["cases: tests[]\ninput: in", {}, "lab.yaml:2: missing files; "],
  [SHAPE.replace("tests[]", "[]"), {}, "cases takes a path; quote one that starts with ["],
  [SHAPE.replace("tests[]", "tests["), {}, 'lab.yaml:3: invalid cases path "tests["'],
  [`${SHAPE}\nrejected: eror`, {}, 'lab.yaml:7: the rejected path "eror" selects nothing'],
  [SHAPE.replace(": in", ": [in, flag]"), {}, 'lab.yaml:5: the input path "flag" selects nothing'],
  [`${SHAPE}\nskip: s/*`, {}, "every case is excluded"],
  [SHAPE, { "t.json": '\n{"test": []}' }, "t.json:2:1: no cases under tests here"],
  [SHAPE, { "t.json": suiteOf() }, 't.json:1:1: the cases path "tests[]" selects no objects'],
  [SHAPE, { "t.json": suiteOf({ out: "" }) }, "t.json:1:11: no input; check input and cases"],
  [SHAPE, { "t.json": suiteOf({ in: "" }) }, "t.json:1:11: no expected value; "],
  [SHAPE, { "t.json": suiteOf({ ...ONE, in: 1 }) }, "t.json:1:11: in isn't a Unicode string"],
  [SHAPE, { "t.json": suiteOf({ ...ONE, out: "\ud800" }) }, "out isn't a Unicode string"],
  [
    SHAPE.replace(": out", ': ["a[]", "b[]"]'),
    { "s.json": suiteOf({ ...ONE, a: [1, 2], b: [1, 2, 3] }) },
    "a has 2 values, but another field has 3",
  ],
  [SHAPE, { "t.json": '{"tests": [\n {},]}' }, 't.json:2:5: invalid JSON: unexpected "]"'],
  [SHAPE, { "t.json": suiteOf(ONE).slice(0, -2) }, "invalid JSON: it ends too early"],
  [SHAPE, { "t.json": `${suiteOf(ONE)}\n${suiteOf(ONE)}` }, "(line 2 column 1)"],
  [SHAPE, { "t.json": '{"tests": [1.2.3]}' }, "t.json: invalid JSON: "],
  [SHAPE, { "t.json": Buffer.from('\n"é"', "latin1") }, "t.json:2: invalid UTF-8"],
])("%j with %j is refused", async (config, files, message) => {
  const lab = writeLab(config, { "s.json": suiteOf(ONE), ...files });
  const { code, stderr } = await runCli(["exam", "--lab", lab, "--program", "cat"]);
  expect(stderr).toContain(message);
  expect(code).toBe(2);
});

test("an inherited input counts toward the size limit in every case", async () => {
  const suite = { in: "x".repeat(LIMITS.suite_bytes / 64), tests: Array(65).fill({ out: "" }) };
  await expect(splitLab(SHAPE, { "s.json": JSON.stringify(suite) })).rejects.toThrow(
    `the suite's cases exceed ${LIMITS.suite_bytes} bytes`,
  );
});

test("skip leaves out cases, groups and files, even unusable ones", async () => {
  const groups = { meta: {}, g: { tests: [ONE, { name: "odd", in: "" }, { name: "odd" }] } };
  const config = `${SHAPE.replace("tests[]", '"[].tests[]"')}\nskip: [s/meta/*, s/g/odd-*, t.json, u.json]`;
  const files = {
    "s.json": JSON.stringify(groups),
    "t.json": `[${suiteOf(ONE, ONE)}]`,
    "u.json": "",
  };
  const { cases, leftOut } = await openLabFolder(writeLab(config, files));
  expect(cases.map(({ name }) => name)).toEqual(["s/g/one-6b86b273"]);
  expect(leftOut).toBe(4);
});

test.each(["cat", "cat {input}"])("%s gets the input, and so does its rerun", async (program) => {
  const text = "-%s \\n 'é' $HOME\0\r\n\u202e1\n";
  const lab = writeLab(SHAPE, { "s.json": suiteOf({ ...ONE, in: text, out: text }) });
  const { code, cases } = await examineSuite(lab, program);
  expect(code).toBe(0);
  const rerun = await run("sh", ["-c", cases[0]?.command ?? ""], { cwd: temporaryFolder() });
  expect(rerun.stdout).toBe(Buffer.from(text).toString("latin1"));
});

const several = writeLab(...SEVERAL_ANSWERS);

test.each([
  ["printf a", [], "passed"],
  ["printf b", [], "passed"],
  ["printf c", [], "failed"],
  ["printf a", ["--cross", "--program", "printf b"], "passed"],
  ["printf a", ["--cross", "--program", "printf c"], "failed"],
  ["printf c", ["--cross", "--program", "printf b"], "failed"],
  ["printf a", ["--reference", "printf b"], "passed"],
  ["printf a", ["--reference", "printf c"], "failed"],
])("with the right answers a and b, %s %j is %s", async (program, more, outcome) => {
  const { outcomes } = await examineSuite(several, program, "--scenario", "s/either-*", ...more);
  expect(outcomes).toEqual([outcome]);
});

test("verify accepts any right answer, and no hash refutes one", async () => {
  const verify = (...more: string[]) =>
    runCli(["verify", "--lab", several, "--scenario", "s/either-ca978112", ...more]);
  const dump = (text: string) => write(temporaryFolder(), "dump.bin", text);
  expect(await verify(dump("b"))).toMatchObject({ code: 0 });
  expect((await verify(dump("c"))).stdout).toContain("none of the 2 right answers matches");
  expect((await verify("--sha256", "0".repeat(64))).stderr).toContain("isn't conclusive");
});

test("without expected, record supplies the answers, which never become cases", async () => {
  const config = SHAPE.replace("\nexpected: out", "").replace("*", "**/*");
  const lab = writeLab(config, { "s.json": suiteOf(ONE) });
  expect(await runCli(["record", "--lab", lab, "--program", "cat"])).toMatchObject({ code: 0 });
  expect((await examineSuite(lab, "cat")).outcomes).toEqual(["passed"]);
  expect((await examineSuite(lab, "echo 2")).outcomes).toEqual(["failed"]);
});

test("a suite that has its answers may be in golden/", async () => {
  const cases = await splitLab(SHAPE.replace("*", "golden/*"), { "golden/s.json": suiteOf(ONE) });
  expect(cases).toEqual({ "golden/s/one-#": ["1", "1"] });
});

test("export --test refuses", async () => {
  const lab = writeLab(SHAPE, { "s.json": suiteOf(ONE) });
  const { code, stderr } = await runCli([
    "export",
    "--lab",
    lab,
    "--test",
    "go",
    temporaryFolder(),
  ]);
  expect(stderr).toContain("the cases are inside JSON files");
  expect(code).toBe(2);
});

test("a deployment has the same cases, and all their pieces", async () => {
  const page = temporaryFolder();
  await buildLabs(dirname(several), page);
  const read = async (path: string) =>
    Promise.try(() => readFileSync(join(page, labAsset("suite", path)))).catch(() => null);
  const deployed = await openCustomLab("suite", { read });
  const local = await openLabFolder(several);
  expect(deployed.sha256).toBe(local.sha256);
  for (const file of filesOfCases(deployed.cases))
    expect(`${await readListedFile(deployed.files, file)}`).toBe(local.pieces?.get(file.path));
  expect(`${await read(joinedAnswersPath(local.cases[0].name))}`).toBe("ab");
});
