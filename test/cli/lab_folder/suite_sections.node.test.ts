import { readdirSync, readFileSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { buildLabs } from "../../../src/build/build_labs.ts";
import { openLabFolder, serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { WatchedLab } from "../../../src/cli/lab_folder/watched_lab.ts";
import { openCustomLab } from "../../../src/custom_labs/custom_lab.ts";
import { labAsset } from "../../../src/custom_labs/lab_files.ts";
import { runCli, script, temporaryFolder, write } from "../support.ts";
import { writeLab } from "./input_lab.ts";
import {
  examineSuite,
  openLab,
  SECTIONS,
  SECTIONS_TOTALS,
  splitLab,
  UPPER_CASE,
} from "./suite_lab.ts";

/** Tests how lab.yaml selects a suite's cases. post_dumps.node.test.ts tests sections over HTTP. */

const splitOne = (config: string, suite: unknown) =>
  splitLab(`files: s.json\n${config}`, { "s.json": JSON.stringify(suite) });

test.each<[string, string, unknown, Record<string, string[]>]>([
  [
    "sections inherit or replace keys, and may share cases",
    `cases: "[]"\ninput: [{name: section}, a]\nexpected: b\nsections:
      there: {}
      back: {input: b, expected: a}`,
    [{ a: "x", b: "y" }],
    { "there/s/#": ['{"section":"there","a":"x"}\n', "y"], "back/s/#": ["y", "x"] },
  ],
  [
    "in where, a field exists even if it is false or null",
    `cases: "[]"\nname: n\ninput: n\nsections:
      value: {where: out, expected: [out]}
      error: {where: [err, {not: out}], rejected: .}
      any: {where: {not: out | err}, expected: []}`,
    [{ n: "a", out: false }, { n: "b", out: null, err: 1 }, { n: "c", err: false }, { n: "d" }],
    {
      "value/s/a-#": ["a", '{"out":false}\n'],
      "value/s/b-#": ["b", '{"out":null}\n'],
      "error/s/c-#-invalid": ["c"],
      "any/s/d-#": ["d", "{}\n"],
    },
  ],
  [
    "rejected can exclude an empty string",
    `cases: "[]"\nname: n\ninput: n\nrejected: {not: 'err=""'}`,
    [
      { n: "a", err: "" },
      { n: "b", err: "bad" },
    ],
    { "s/a-#": ["a"], "s/b-#-invalid": ["b"] },
  ],
  [
    "a section takes a group of scalars that another one enters",
    `sections:
      ok: {cases: "[][]", input: in}
      bad: {cases: "bad[]", input: [.], rejected: .}`,
    { good: [{ in: "a" }], bad: [null] },
    { "ok/s/good/#": ["a"], "bad/s/#-invalid": ['{".":null}\n'] },
  ],
  [
    "the group is the first key that [] matched",
    "cases: tests[][]\ninput: [{name: group}, in]",
    { tests: { "To Upper": { a: { in: 1 } } } },
    { "s/to-upper/a-#": ['{"group":"To Upper","in":1}\n'] },
  ],
  [
    "under [][], cases inherit the file's fields",
    'cases: "[][]"\nname: n\ninput: [n, base, state, flags]',
    { base: 16, state: { on: [{}] }, flags: ["i"], ok: [{ n: "a" }, { n: "b", base: 8 }] },
    {
      "s/ok/a-#": ['{"n":"a","base":16,"state":{"on":[{}]},"flags":["i"]}\n'],
      "s/ok/b-#": ['{"n":"b","base":8,"state":{"on":[{}]},"flags":["i"]}\n'],
    },
  ],
  [
    "a group that is named like an input field isn't inherited",
    'cases: "[][]"\ninput: [href, port]',
    { href: [{ href: "a" }], port: [{ port: 1 }] },
    { "s/href/#": ['{"href":"a"}\n'], "s/port/#": ['{"port":1}\n'] },
  ],
  [
    "a case that is named like an input field isn't inherited",
    "cases: tests[]\ninput: in\nexpected: out",
    { in: "x", tests: { in: { out: "1" }, b: { out: "2" } } },
    { "s/in-#": ["x", "1"], "s/b-#": ["x", "2"] },
  ],
  [
    "a path that | always passes over isn't reported as misspelt",
    'cases: "[]"\ninput: a | b',
    [{ a: "x", b: "y" }],
    { "s/#": ["x"] },
  ],
])("%s", async (_, config, suite, expected) => {
  expect(await splitOne(config, suite)).toEqual(expected);
});

test("cases takes the first path that fits each file", async () => {
  const files = {
    "a.json": '{"meta": {"v": 1}, "tests": [{"in": "a"}]}',
    "b.json": '{"name": "Whole", "in": "b"}',
    "c.json": '[{"in": "c"}]',
  };
  const config = 'files: "*.json"\ncases: "tests[] | . | []"\nname: name\ninput: in';
  expect(await splitLab(config, files)).toEqual({ "a/#": ["a"], "b/whole-#": ["b"], "c/#": ["c"] });
});

test.each([
  ["sections: {a: {imput: in}}", 'lab.yaml:5: unknown key "imput"; did you mean'],
  ["sections: {a: {skip: x}}", 'unknown key "skip"'],
  ["sections: {a/b: {}}", 'invalid section name "a/b"'],
  ["sections: [a]", "sections must be a map"],
  ["sections:\n  a: {}\n  b: {where: in=z}", "lab.yaml:7: b has no cases; check where"],
  ["sections:\n  a: {}\n  b: {lines: json}", "sections a and b read s.json, so both must have"],
  ["sections:\n  a:\n    files: *.json", "lab.yaml:7: YAML treats a leading * as an alias"],
  ["where: {not: typo}", 'the where path "typo" selects nothing in any case'],
  ["where: {not: [a, b]}", "where takes PATH, PATH=VALUE"],
  ["where: in=", `for an empty string, write 'in=""'`],
  ["expected: {name: section}", "{name: section} needs sections"],
  ["expected: {name: file}", "expected takes paths, {optional: PATH}, {name: section}"],
  ["expected: {name: group}", "s.json:1:2: {name: group} needs a key"],
  ["expected: [{name: group}, group]", 'expected has two fields named "group"'],
  ["sections: {a: {input: [{name: section}, x]}}", "s.json:1:2: no input"],
  ["lines: xml", 'lines is "xml"; expected json, csv or tsv'],
])("%j is refused", async (config, message) => {
  const opened = splitOne(`cases: "[]"\ninput: in\n${config}`, [{ in: "a" }]);
  await expect(opened).rejects.toThrow(message);
});

describe("read", () => {
  const CONFIG = 'files: t/s.json\ncases: "[]"\nname: name\ninput: [{read: file}]';
  const labReading = (file: unknown, more = "") => {
    const lab = writeLab(`${CONFIG}\n${more}`, {
      "t/s.json": JSON.stringify([
        { name: "a", file: "./in/a.txt" },
        { name: "b", file },
      ]),
      "t/in/a.txt": "\ufeffé\r\n",
      "t/in/b.txt": "b",
      "t/.env": "secret",
      "t/latin.txt": Uint8Array.of(0xe9),
      "top.txt": "top",
    });
    symlinkSync(write(temporaryFolder(), "outside.txt", "secret"), join(lab, "t/outside"));
    symlinkSync(".env", join(lab, "t/visible"));
    symlinkSync("in/b.txt", join(lab, "t/alias"));
    return lab;
  };
  const REFUSED = [
    ["gone.txt", "no such file"],
    [".env", "it is hidden"],
    ["visible", "it is hidden"],
    ["outside", "this link points outside the lab's folder"],
    ["../top.txt", "it isn't below this file's folder"],
    ["/top.txt", "it isn't below this file's folder"],
    ["in", "not a regular file"],
    ["latin.txt", "it isn't UTF-8"],
    [7, 'input path "file" must name a file'],
  ];

  test("gives a file's exact text, also behind a link inside the lab", async () => {
    const { cases } = await openLabFolder(labReading("alias"));
    const texts = cases.map(({ input }) => input?.text);
    expect(texts).toEqual(['{"file.text":"\ufeffé\\r\\n"}\n', '{"file.text":"b"}\n']);
  });

  test.each(REFUSED)("refuses %j, unless the case is skipped", async (file, message) => {
    const error = await openLabFolder(labReading(file)).catch((thrown) => thrown);
    expect(error.message).toContain("t/s.json:1:35: ");
    expect(error.message).toContain(message);
    expect(await openLabFolder(labReading(file, "skip: t/s/b-*"))).toMatchObject({ leftOut: 1 });
  });

  test.each(["in/b.txt", "alias"])("refuses %s if skip excludes the file", async (file) => {
    const opened = openLabFolder(labReading(file, "skip: t/in/b.txt"));
    await expect(opened).rejects.toThrow("skip excludes it");
  });

  test("a changed file changes a served lab, but not the case's name", async () => {
    const folder = labReading("in/b.txt");
    const watched = new WatchedLab(folder);
    const before = await watched.current();
    write(folder, "t/in/b.txt", "c");
    const after = await watched.current();
    expect(after.sha256).not.toBe(before.sha256);
    expect(after.cases[1]?.name).toBe(before.cases[1]?.name);
  });

  test("counts toward the size limit", { tags: "deep" }, async () => {
    const suite = JSON.stringify(Array(65).fill({ name: "a", file: "big" }));
    const files = { "t/s.json": suite, "t/big": "x".repeat(LIMITS.suite_bytes / 64) };
    await expect(openLab(CONFIG, files)).rejects.toThrow(`exceed ${LIMITS.suite_bytes} bytes`);
  });
});

test("a suite whose file has no extension is served", async () => {
  const lab = writeLab('files: t\nlines: csv\ncases: "[]"\ninput: "[0]"', { t: "a" });
  const readAsset = await serveLabFolders([lab]);
  expect(await readAsset(labAsset("suite", "t/ca978112/input.txt"))).toBe("a");
});

describe("a lab with sections", () => {
  const lab = writeLab(...SECTIONS);
  const program = script(temporaryFolder(), "upper.sh", UPPER_CASE);

  test.each([[[]], [["--cross", "--program", `env ${program}`]]])(
    "passes with %j, and counts what it doesn't run",
    async (more) => {
      const { code, stdout } = await runCli(["exam", "--lab", lab, "--program", program, ...more]);
      expect(stdout).toContain(SECTIONS_TOTALS);
      expect(code).toBe(0);
    },
  );

  test("works with a known-failing list", async () => {
    const list = join(temporaryFolder(), "known.txt");
    await examineSuite(lab, "cat", "--known-failing", list, "--update-known-failing");
    expect(readFileSync(list, "utf8")).toMatch(/^table\/t\/c-\w{8} /m);
    expect(await examineSuite(lab, "cat", "--known-failing", list)).toMatchObject({ code: 0 });
  });

  test("records only the sections without answers", async () => {
    const folder = writeLab(SECTIONS[0].replace("in, expected: out", "in"), SECTIONS[1]);
    const recording = await runCli(["record", "--lab", folder, "--program", program]);
    expect(recording).toMatchObject({ code: 0 });
    expect([...((await openLabFolder(folder)).manifest?.cases.keys() ?? [])]).toEqual([
      "table/t/c-2e7d2c03",
    ]);
    expect(await examineSuite(folder, program)).toMatchObject({ code: 0 });
  });

  test("is deployed with its counts and the texts that it reads, and nothing private", async () => {
    const page = temporaryFolder();
    await buildLabs(dirname(lab), page);
    const read = async (path: string) =>
      Promise.try(() => readFileSync(join(page, labAsset("suite", path)))).catch(() => null);
    const deployed = await openCustomLab("suite", { read });
    const { sha256 } = await openLabFolder(lab);
    expect(deployed).toMatchObject({ sha256, leftOut: 1, unusedEntries: 2, commentRows: 1 });
    expect(`${await read(deployed.cases[0]?.input?.path ?? "")}`).toBe("b");
    const texts = readdirSync(page, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => readFileSync(join(parentPath, name), "utf8"));
    expect(texts.join()).not.toMatch(/secret/i);
  });
});
