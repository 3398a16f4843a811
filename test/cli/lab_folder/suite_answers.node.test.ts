import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { runCli, script, temporaryFolder, write } from "../support.ts";
import { writeLab } from "./input_lab.ts";
import { examineSuite, OPTIONAL, openLab } from "./suite_lab.ts";

/** Tests how outputs are compared with a suite's answers, alone and with --cross. */

const optional = writeLab(...OPTIONAL);
const printing = (text: string) => `printf '${text}'`;

test.each([
  ['{"n":1,"ext":"a b"}', "passed", "passed"],
  [' {\\r\\n "n" : 1,\\t"ext": "a b"}\\n\\n', "passed", "passed"],
  ['{"n":1}', "failed", "passed"],
  ['{"n":1,"ext":"a  b"}', "failed", "passed"],
  ['{"ext":"a b","n":1}', "failed", "passed"],
  ['{"n":1.0,"ext":"a b"}', "failed", "failed"],
  ['{"n":1,"ext":"a b","more":1}', "failed", "failed"],
  ['{"n":1,"ext":"a b"}\\ndone', "failed", "failed"],
  ["", "failed", "failed"],
])("%s has %s with the optional field, and %s without it", async (output, ...expected) => {
  expect((await examineSuite(optional, printing(output))).outcomes).toEqual(expected);
});

test("an optional field is neither hidden nor reported as --ignore", async () => {
  const args = ["--lab", optional, "--scenario", "s/open-*", "--details"];
  const { stdout } = await runCli(["exam", ...args, "--program", printing('{"n":2,"ext":"x"}')]);
  expect(stdout).toContain('  output    {"n":2,"ext":"x"}\n');
  expect(stdout).toContain("n is 2, expected 1");
  expect(stdout).not.toMatch(/--ignore|neither file/);
});

test("whitespace counts in an answer that the suite spells out", async () => {
  const lab = writeLab('files: s.json\ncases: "[]"\ninput: a\nexpected: a', {
    "s.json": JSON.stringify([{ a: '{"n":1}' }]),
  });
  expect((await examineSuite(lab, printing('{"n": 1}'))).outcomes).toEqual(["failed"]);
});

test.each([
  ["input: name\nexpected: [{optional: ext}]", "s.json:1:43: no expected value"],
  ["input: name\nexpected: [n, {optional: ex}]", 'path "ex" selects nothing in any case'],
  ["input: name\nexpected: [ext, {optional: ext}]", 'two fields named "ext"'],
  ["input: name\nexpected: {optional: ext}", "only a list in expected takes {optional: PATH}"],
  ["input: [{optional: ext}]", "only a list in expected takes {optional: PATH}"],
  ["lines: csv\ninput: a\nexpected: [b, {optional: c}]", "a table's cells can't be optional"],
])("%j is refused", async (config, message) => {
  const opening = openLab(`files: s.json\ncases: "[]"\n${config}`, OPTIONAL[1]);
  await expect(opening).rejects.toThrow(message);
});

const numbers = (options = "") =>
  writeLab(`input: a.in\nexpected: a.json\n${options}`, {
    "a.in": "",
    "a.json": '{"n":1.0,"t":0}',
  });
const cross = (lab: string, outputs: string[], ...more: string[]) => {
  const programs = outputs.flatMap((output, i) => ["--program", `N=${i} ${printing(output)}`]);
  return runCli(["exam", "--lab", lab, "--cross", "--names=a,b", ...programs, ...more]);
};

test.each([
  ["", '{"n":1.0,"t":0}', '{"n":1.0,"t":0}', 0],
  ["", '{"n":2.0,"t":0}', '{"n":2.0,"t":0}', 1],
  ["ignore: [t]", '{"n":1.0,"t":1}', '{"n":1.0,"t":2}', 0],
  ["tolerance: abs=0.1", '{"n":1.05,"t":0}', '{"n":1.08,"t":0}', 0],
  ["tolerance: abs=0.1", '{"n":1.07,"t":0}', '{"n":0.93,"t":0}', 0],
  ["tolerance: abs=0.1", '{"n":1.05,"t":0}', '{"n":1.12,"t":0}', 1],
])("with --cross and %j, %s beside %s exits with %i", async (options, a, b, code) => {
  expect(await cross(numbers(options), [a, b])).toMatchObject({ code });
});

test("a shared wrong answer is shown, and listed with its field", async () => {
  const [lab, outputs] = [numbers(), ['{"n":2.0,"t":0}', '{"n":2.0,"t":0}']];
  const { stdout } = await cross(lab, outputs, "--details");
  expect(stdout).toContain("none agrees with the expected answer");
  expect(stdout).toContain("n is 2.0, expected 1.0");
  expect(stdout).not.toContain("recorded");
  const listing = (field: string) => write(temporaryFolder(), "known.txt", `a ${field}\n`);
  expect(await cross(lab, outputs, "--known-failing", listing("n"))).toMatchObject({ code: 0 });
  expect(await cross(lab, outputs, "--known-failing", listing("t"))).toMatchObject({ code: 1 });
});

const [RIGHT, WRONG_N, WRONG_T] = ['{"n":1.0,"t":0}', '{"n":2.0,"t":0}', '{"n":1.0,"t":5}'];

test.each([
  [[WRONG_N, RIGHT], "a:a n\n"],
  [[RIGHT, WRONG_N], "b:a n\n"],
  [[WRONG_N, WRONG_T], "a:a n\nb:a t\n"],
])(
  "with --cross, each of %j is judged by the answer, as in an ordinary exam",
  async (outputs, entries) => {
    const lab = numbers();
    const list = write(temporaryFolder(), "known.txt", "");
    await cross(lab, outputs, "--known-failing", list, "--update-known-failing");
    expect(readFileSync(list, "utf8")).toBe(entries);
    const programs = outputs.flatMap((output) => ["--program", printing(output)]);
    const plain = await runCli([
      "exam",
      "--lab",
      lab,
      "--names=a,b",
      ...programs,
      "--known-failing",
      list,
    ]);
    expect(plain.code).toBe(0);
    const { stdout } = await cross(lab, outputs);
    expect(stdout).toContain("n is 2.0, expected 1.0");
    expect(stdout).not.toMatch(/expected (2\.0|5)/);
  },
);

test("with --cross, a listed program that gives the answer refutes its entry", async () => {
  const list = write(temporaryFolder(), "known.txt", "a:a\nb:a\n");
  const { code, stdout } = await cross(numbers(), [RIGHT, WRONG_N], "--known-failing", list);
  expect([code, stdout]).toEqual([
    1,
    expect.stringContaining("a is listed as known to fail, but passes"),
  ]);
});

test("with --cross, a recording decides nothing", async () => {
  const lab = writeLab("input: a.in", { "a.in": "a" });
  await runCli(["record", "--lab", lab, "--program", script(temporaryFolder(), "p.sh", "cat")]);
  expect(await cross(lab, ["x", "x"])).toMatchObject({ code: 0 });
});

test("with --cross, programs that miss the answer aren't said to differ from each other", async () => {
  const programs = [WRONG_N, WRONG_T, '{"n":3.0,"t":0}'].map(
    (text) => `--program=${printing(text)}`,
  );
  const { stdout } = await runCli([
    "exam",
    "--lab",
    numbers(),
    "--cross",
    "--names=a,b,c",
    ...programs,
  ]);
  for (const name of "abc") expect(stdout).toContain(`${name} differs from the expected answer`);
  expect(stdout).not.toContain("all differ");
});
