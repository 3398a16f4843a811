import { expect } from "vitest";
import { openLabFolder } from "../../../src/cli/lab_folder/open_folder.ts";
import { filesOfCases } from "../../../src/custom_labs/inputs/input_cases.ts";
import { examSchema } from "../../../src/exam/exam.ts";
import { runCli } from "../support.ts";
import { type Files, writeLab } from "./input_lab.ts";

export function openLab(config: string, files: Files, id?: string) {
  return openLabFolder(writeLab(config, files, id));
}

/** Each case's input and answers, by its name with `#` for the hash. */
export async function splitLab(config: string, files: Files) {
  const lab = await openLab(config, files);
  return Object.fromEntries(
    lab.cases.map((testCase) => [
      testCase.name.replace(/[0-9a-f]{8}/, "#"),
      filesOfCases([testCase]).map(({ path }) => lab.pieces?.get(path)),
    ]),
  );
}

export async function examineSuite(lab: string, program: string, ...more: string[]) {
  const args = ["exam", "--lab", lab, "--program", program, "--format=json", ...more];
  const { code, stdout, stderr } = await runCli(args);
  expect(stdout, stderr).not.toBe("");
  const { cases } = examSchema.parse(JSON.parse(stdout));
  return { code, cases, outcomes: cases.map(({ outcome }) => outcome) };
}

/** A lab with sections in two formats, for {@link UPPER_CASE}. */
export const SECTIONS: [config: string, files: Files] = [
  `files: s.yml
name: name
skip: file/s/private-*
sections:
  file: {cases: "files[]", input: {read: path}, expected: out}
  bad: {cases: "invalid[]", input: ., rejected: .}
  table: {files: t.csv, lines: csv, cases: "[]", input: in, expected: out}`,
  {
    "s.yml": `files:
  - {name: b, path: in/b.txt, out: B}
  - {name: private, path: in/private.txt, out: SECRET}
invalid: [no]
later: [1, 2]`,
    "t.csv": "# Letters\nname,in,out\nc,c,C\n",
    "in/b.txt": "b",
    "in/private.txt": "secret",
    "in/.hidden": "secret",
  },
];

export const UPPER_CASE = 'text=$(cat); [ "$text" != no ] && printf %s "$text" | tr a-z A-Z';

export const SECTIONS_TOTALS =
  "3 passed, 0 failed, 0 in trouble, 1 left out, 2 unused entries, 1 comment row\n";

/** A lab in which {@link NAIVE} gives a wrong answer, rejects a word and accepts an invalid one. */
export const PLURALS: [config: string, files: Files] = [
  'files: "*.json"\ncases: "[]"\nname: title\ninput: word\nexpected: plural\nrejected: invalid',
  {
    "odd.json": `[
      {"title": "A vowel changes", "word": "foot", "plural": "feet"},
      {"title": "Ends in <F> & so on", "word": "leaf", "plural": "leaves"},

      {"word": "r2d2", "invalid": true}]`,
    "plain.json": '[{"word": "cat", "plural": "cats"}, {"word": "dog", "plural": "dogs"}]',
  },
];

export const NAIVE =
  'word=$(cat); [ "$word" != leaf ] || { echo no rule >&2; exit 1; }; printf %s "$word"s';

/** A lab whose answers have a token. */
export function secretLab(options: string): [config: string, files: Files] {
  const tests = [1, 2].map((n) => ({ in: `${n}`, n, token: "SECRET" }));
  return [
    `files: s.json\ncases: "[]"\ninput: in\nexpected: [n, token]\nrejected: bad\n${options}`,
    { "s.json": JSON.stringify([...tests, { in: "no", bad: true }]) },
  ];
}

/** A lab whose second case doesn't say what `ext` is. */
export const OPTIONAL: [config: string, files: Files] = [
  'files: s.json\ncases: "[]"\nname: name\ninput: name\nexpected: [n, {optional: ext}]',
  { "s.json": '[{"name": "given", "n": 1, "ext": "a b"}, {"name": "open", "n": 1}]' },
];
