import { existsSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { runCli, script, temporaryFolder, write } from "../support.ts";
import { type Files, writeLab } from "./input_lab.ts";

/** Tests that a lab is refused if its options leave nothing to compare, and only then. */

const REFUSAL = "every value of every output is left out by";
const TRACE = '{"at":1,"pc":1}\n{"at":2,"pc":2}\n';
const ERROR = '{"error":"too long"}';
const LAYOUT = "meta: {id: t}\nseq: [{id: a, type: u1, -assay-ignore: clock}, {id: b, type: u1}]";

/** A lab with a case for each output, which `cat` passes. */
function labOf(options: string, outputs: (string | Uint8Array)[], more: Files = {}) {
  const files = outputs.flatMap((output, i) => ["in", "out"].map((end) => [`${i}.${end}`, output]));
  const config = `input: "*.in"\nexpected: "*.out"\n${options}`;
  return writeLab(config, { ...Object.fromEntries(files), ...more });
}

const unrecorded = (options: string, ...inputs: string[]) =>
  writeLab(
    `input: "*.in"\n${options}`,
    Object.fromEntries(inputs.map((input, i) => [`${i}.in`, input])),
  );

const run = (command: string, lab: string, ...more: string[]) =>
  runCli([command, "--lab", lab, "--program", "cat", ...more]);

test.each([
  ["JSON Lines", "ignore: [line]", [TRACE, TRACE]],
  ["every field", "ignore: [..at, ..pc]", [TRACE]],
  ["every field of lines that may be empty", "ignore: [..at]", ['{"at":1}\n{}\n']],
  ["every line of a trace", 'ignore: ["line[]"]', [TRACE]],
  ["a whole list", "ignore: [errors]", ['{"errors":["a"]}']],
  ["the only element of a list", 'ignore: ["[0]"]', ['["a"]']],
  ["every column", "ignore: [a, b]", ["a,b\n1,2\n"]],
  ["a line of text", 'ignore: ["line[1]"]', ["done\n"]],
  ["a compressed file", "ignore: [line]", [gzipSync(TRACE)]],
  ["every byte", "ignore: [0..99]", [Uint8Array.of(0, 1, 2)]],
  ["all but empty outputs", "ignore: [error]", ["", ERROR, "{}\n"]],
])("a lab that ignores %s is refused", async (_, option, outputs) => {
  const { code, stderr } = await run("exam", labOf(option, outputs));
  const named = option.replaceAll('"', "");
  expect([code, stderr]).toEqual([2, expect.stringContaining(`${REFUSAL} ${named},`)]);
});

test.each([
  ["a key", "ignore: [..text]", '{"age":{"text":"low"}}', '{"mail":{"text":"low"}}'],
  ["a key in a line", "ignore: [..at]", '{"a":{"at":1}}\n{}\n', '{"b":{"at":1}}\n{}\n'],
  ["a selected key", "only: [a]\nignore: [a.at]", '{"a":{"at":1}}', "{}"],
  ["a list's length", 'ignore: ["errors[]"]', '{"errors":["a"]}', '{"errors":["a","b"]}'],
  ["the output's length", 'ignore: ["[]"]', '["a"]', '["a","b"]'],
  ["a length in a line", 'ignore: ["line[][]"]', "[1]\n[2]\n", "[1]\n[2,3]\n"],
])("a lab that compares only %s tells programs apart", async (_, option, right, wrong) => {
  const lab = labOf(option, [right]);
  expect((await run("exam", lab)).code).toBe(0);
  expect((await runCli(["exam", "--lab", lab, "--program", `printf '%s' '${wrong}'`])).code).toBe(
    1,
  );
});

test.each([
  ["one case has a value", "ignore: [error]", [ERROR, ERROR, '{"n":1}']],
  ["a field remains", "ignore: [..at]", [TRACE]],
  ["an empty list remains", "ignore: [..at]", ['{"at":1,"errors":[]}']],
  ["a compressed field remains", "ignore: [..at]", [gzipSync(TRACE)]],
  ["a byte remains", "ignore: [0..1]", [Uint8Array.of(0, 1, 2)]],
  ["all outputs are empty", "ignore: [error]", ["", "{}\n"]],
  ["only selects a field", 'only: ["line[].pc"]', [TRACE]],
  ["only selects nothing, so that all is compared", "only: [typo]", [TRACE]],
])("a lab is accepted if %s", async (_, option, outputs) => {
  expect(await run("exam", labOf(option, outputs), "--scenario=0")).toMatchObject({ code: 0 });
});

test("fields that the layout ignores count too", async () => {
  const exam = (option: string) => run("exam", labOf(option, ["ab"], { "layout.ksy": LAYOUT }));
  expect((await exam("")).code).toBe(0);
  expect((await exam("ignore: [b]")).stderr).toContain(
    `${REFUSAL} ignore: [b] and the layout's -assay-ignore: [a],`,
  );
});

test.each([
  ["[a.jsonl, b.json]", 2],
  ["[line, error]", 2],
  ["[a.jsonl]", 0],
  ["[line]", 0],
])("recording a folder with ignore: %s exits with %i", async (names, code) => {
  const lab = unrecorded(`ignore: ${names}`, TRACE);
  const body = `mkdir -p "$1"; cat >"$1/a.jsonl"; echo '${ERROR}' >"$1/b.json"`;
  const program = `${script(temporaryFolder(), "p.sh", body)} {dump}`;
  const { stderr, ...result } = await runCli(["record", "--lab", lab, "--program", program]);
  expect([result.code, stderr.includes(REFUSAL)]).toEqual([code, code === 2]);
});

test("an option on the command line is named as such", async () => {
  const { stderr } = await run("exam", labOf("ignore: [..at]", [TRACE]), "--ignore=..pc");
  expect(stderr).toContain(`${REFUSAL} ignore: [..at] and --ignore: [..pc],`);
});

test.each([
  ["record", []],
  ["exam", ["--reference", "cat"]],
  ["exam", ["--cross", "--program", "cat -"]],
])("%s %j refuses a lab without recordings, and writes nothing", async (command, more) => {
  const lab = unrecorded("ignore: [line]", TRACE);
  const { code, stderr } = await run(command, lab, ...more);
  expect([code, stderr]).toEqual([2, expect.stringContaining(REFUSAL)]);
  expect(existsSync(join(lab, "golden"))).toBe(false);
});

test("a wholly ignored case can be recorded and examined before the others", async () => {
  const lab = unrecorded("ignore: [error]", ERROR, '{"n":1}');
  for (const command of ["record", "exam"])
    expect(await run(command, lab, "--scenario=0")).toMatchObject({ code: 0 });
});

test("a program that prints only ignored values fails, and doesn't get the lab refused", async () => {
  const lab = unrecorded("ignore: [error]", '{"n":1}');
  const broken = ["--lab", lab, "--program", `echo '${ERROR}'`];
  expect((await runCli(["exam", ...broken, "--cross", "--program", "cat"])).code).toBe(1);
  await run("record", lab);
  for (const command of ["record", "exam"])
    expect((await runCli([command, ...broken])).code).toBe(1);
});

test("an option that was added after recording is refused, also by an oracle", async () => {
  const lab = unrecorded("", TRACE);
  await run("record", lab);
  write(lab, "lab.yaml", 'assay: 1\ninput: "*.in"\nignore: [line]\n');
  expect((await run("exam", lab)).stderr).toContain(REFUSAL);
  await expect(serveLabFolders([lab])).rejects.toThrow(REFUSAL);
});
