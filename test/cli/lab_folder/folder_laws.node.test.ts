import { hash } from "node:crypto";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { finished } from "../../../src/base/work.ts";
import { readFolderDump } from "../../../src/cli/system/folder_dump.ts";
import { manifestText } from "../../../src/custom_labs/golden/manifest.ts";
import { runCli } from "../support.ts";
import { type Files, writeFolder, writeLab } from "./input_lab.ts";

/** Checks two laws of folder comparisons, in a lab and in `assay diff`. */

const LAYOUT = "meta: {id: save}\nseq: [{id: hp, type: u1}, {id: at, type: u1}]\n";

type Values = readonly [number, number];

const json = ([a, b]: Values) => JSON.stringify({ build: a, meta: { at: b } });
const log = ([a, b]: Values) => `is ${a}\nwas ${b}\n`;

/** Each file has two values. Its name may look like a field, a pattern, a list or a path. */
const WRITERS: Record<string, (values: Values) => string | Uint8Array> = {
  "a.json": json,
  "build/a.json": json,
  "*.log": log,
  "run.log": log,
  'sub/"x", [y].log': log,
  "sub/t.csv": ([a, b]) => `id,hp\n1,${a}\n2,${b}\n`,
  hp: (values) => Uint8Array.from(values),
  "save.bin": (values) => Uint8Array.from(values),
};
const PATHS = Object.keys(WRITERS);

const NAMES = [
  ...["a.json", "run.log", "build", "build/", "sub/", "sub/t.csv", "hp", "at", "meta.at", "gone"],
  ...[
    "*.log",
    "*.json",
    "sub/*",
    "**/*.csv",
    "line[1]",
    "line[].hp",
    "0..0",
    "..at",
    '[name="hp"]',
  ],
  ...["build", "meta"].map((field) => `[name="a.json"].content.${field}`),
  ...['[name="run.log"].content.line[2]', '[name="save.bin"].content.1..1', '[name="hp"].content'],
];

function filesOf(paths: readonly string[], changes: readonly (readonly [string, number])[]): Files {
  const valuesIn = (path: string) =>
    [0, 1].map((i) => (changes.some(([file, at]) => file === path && at === i) ? 3 : 1) + i);
  return Object.fromEntries(paths.map((path) => [path, WRITERS[path](valuesIn(path))]));
}

/** Returns the results of a lab that recorded `expected`, and of `assay diff`. */
async function compareBothWays(expected: Files, actual: Files, options, hasLayout: boolean) {
  const [a, b] = [writeFolder(expected), writeFolder(actual)];
  const dump = finished(readFolderDump(a));
  const recording = { flags: "{dump}", size_bytes: dump.length, sha256: hash("sha256", dump) };
  const cases = new Map([["one", { ...recording, rules: "0.9" }]]);
  const lists = Object.entries(options).filter(([, names]) => names.length > 0);
  const lab = writeLab(lists.map(([key, names]) => `${key}: ${JSON.stringify(names)}`).join("\n"), {
    "cases.tsv": "{dump}\tone\n",
    "golden/one.bin": dump,
    "golden/manifest.json": manifestText({ program: null, layout_sha256: null, cases }),
    ...(hasLayout && { "layout.ksy": LAYOUT }),
  });
  const flags = lists.flatMap(([key, names]) => names.map((name) => `--${key}=${name}`));
  return [
    await runCli(["verify", "--lab", lab, b]),
    await runCli(["diff", a, b, ...flags, ...(hasLayout ? [`--layout=${lab}/layout.ksy`] : [])]),
  ];
}

const changeIn = (paths: readonly string[]) => fc.tuple(fc.constantFrom(...paths), fc.nat(1));
const someOf = (all: readonly string[], maxLength: number) => fc.subarray([...all], { maxLength });

test("a lab and assay diff never give opposite verdicts", async () => {
  const verdicts = new Set<string>();
  const sample = fc.record({
    lacking: fc.tuple(someOf(PATHS, 3), someOf(PATHS, 1), fc.boolean()),
    changes: fc.array(changeIn(PATHS), { maxLength: 2 }),
    options: fc.record({
      ignore: someOf(NAMES, 5),
      only: fc.oneof(fc.constant([]), someOf(NAMES, 2)),
    }),
    hasLayout: fc.boolean(),
  });
  const law = fc.asyncProperty(sample, async ({ lacking, changes, options, hasLayout }) => {
    const [inBoth, inOne, isMissing] = lacking;
    const all = PATHS.filter((path) => !inBoth.includes(path));
    const fewer = all.filter((path) => !inOne.includes(path));
    const expected = filesOf(isMissing ? all : fewer, []);
    const actual = filesOf(isMissing ? fewer : all, changes);
    const results = await compareBothWays(expected, actual, options, hasLayout);
    const codes = results.map(({ code }) => code).join();
    expect(codes).toMatch(/^(0,0|1,1|2,[012]|[01],2)$/);
    verdicts.add(codes);
  });
  await fc.assert(law, { numRuns: 150 });
  expect([...verdicts]).toEqual(expect.arrayContaining(["0,0", "1,1"]));
});

test("ignoring the path from a report removes that difference, and no other", async () => {
  const expected = filesOf(PATHS, []);
  const changeLists = fc.uniqueArray(changeIn(PATHS), {
    minLength: 1,
    maxLength: 3,
    selector: String,
  });
  const law = fc.asyncProperty(changeLists, async (changes) => {
    const actual = filesOf(PATHS, changes);
    const ignore: string[] = [];
    for (const _ of changes) {
      const [lab, diff] = await compareBothWays(expected, actual, { ignore }, true);
      expect([lab.code, diff.code]).toEqual([1, 1]);
      // The two sort the files differently, so follow each in turn.
      const { stdout } = ignore.length % 2 === 0 ? lab : diff;
      ignore.push(/whole path is (.*)/.exec(stdout)?.[1]);
    }
    const results = await compareBothWays(expected, actual, { ignore }, true);
    expect(results.map(({ code }) => code)).toEqual([0, 0]);
  });
  await fc.assert(law, { numRuns: 12 });
});
