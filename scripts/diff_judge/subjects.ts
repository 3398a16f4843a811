import type { FalseStatement } from "./assay_output.ts";
import { makeActualFile } from "./change_values.ts";
import type { Choices } from "./choices.ts";
import type { DumpPair } from "./dump_pair.ts";
import { checkFiles } from "./file_check.ts";
import { checkFolders, type FolderPair, makeFolders } from "./folder_check.ts";
import { checkJson, type JsonPair } from "./json_check.ts";
import {
  type Json,
  type JsonStyle,
  makeJson,
  makeUnit,
  mutateJson,
  writeJson,
} from "./json_model.ts";
import { checkText, makeTexts, type TextPair } from "./line_check.ts";
import { makeLayout } from "./make_layout.ts";
import { makeValues } from "./make_values.ts";
import { type Layout, layoutText } from "./model.ts";
import { checkOptions, chooseOptions, optionsOf, type PairWithOptions } from "./option_check.ts";
import { checkPaths, choosePath, type KeyedPair } from "./path_check.ts";
import { readValues } from "./read_values.ts";
import { checkTables, makeTables, type TablePair } from "./table_check.ts";
import { writeValues } from "./write_values.ts";

/** A generator of random samples, and a naive check of Assay's reports on them. */
export interface Subject<Sample> {
  readonly name: string;
  /** This subject's fraction of all samples. */
  readonly share: number;
  readonly make: (choices: Choices) => Sample;
  readonly check: (sample: Sample) => Promise<readonly FalseStatement[]>;
  /** Formats the sample so that a reader can reproduce it. */
  readonly shown: (sample: Sample) => string;
}

/** Picks a path for `--ignore`: a field, or a structure or list around it. */
function pickIgnoredPaths(choices: Choices, layout: Layout, file: Uint8Array): string[] {
  const paths = readValues(layout, file).leaves.flatMap(({ path }) => path ?? []);
  if (paths.length === 0) return [];
  const path = choices.pick(paths).replaceAll(/\[\d+\]/g, choices.below(2) === 0 ? "[]" : "$&");
  const parts = path.split(".");
  const name = parts.slice(0, parts.length - choices.below(parts.length)).join(".");
  return [name.replace(/\[\d*\]$/, "")];
}

const DUMPS: Subject<DumpPair> = {
  name: "dumps",
  share: 0.52,
  make(choices) {
    const layout = makeLayout(choices);
    const values = makeValues(choices, layout.main);
    const expected = writeValues(layout, values);
    choices.part();
    let actual = makeActualFile(choices, layout, values);
    // Retry if the random changes had no effect.
    for (let tries = 0; tries < 3 && Buffer.compare(actual, expected) === 0; tries++) {
      actual = makeActualFile(choices, layout, values);
    }
    const files = [expected, actual] as const;
    const ignored = choices.rarely(5) ? pickIgnoredPaths(choices, layout, expected) : [];
    return { layout, values, files, ignored };
  },
  check: checkFiles,
  shown({ layout, files, ignored }) {
    const [a, b] = files.map((file) => Buffer.from(file).toString("hex"));
    const more = ignored.map((field) => ` --ignore '${field}'`).join("");
    return `${layoutText(layout)}a.bin ${a}\nb.bin ${b}${more}`;
  },
};

const PATHS: Subject<KeyedPair> = {
  name: "paths",
  share: 0.08,
  make: (choices) => choosePath(choices, DUMPS.make(choices)),
  check: checkPaths,
  shown: (pair) => `${DUMPS.shown(pair)}; the path is ${pair.path}`,
};

const STYLES: readonly JsonStyle[] = ["compact", "spaced", "indented"];

/** Whether the value fits JSON Lines: at least two elements, each an object or an array. */
function fitsJsonLines(value: Json): boolean {
  return (
    value.is === "array" && value.items.length > 1 && value.items.every(({ is }) => is !== "plain")
  );
}

const JSON_TEXTS: Subject<JsonPair> = {
  name: "json",
  share: 0.12,
  make(choices) {
    const generated = makeJson(choices, 3);
    const parts = [generated, makeJson(choices, 2), makeUnit(choices, 0)];
    const state: Json = generated.is === "plain" ? { is: "array", items: parts } : generated;
    const lines = { is: "array", items: choices.list(8, (i) => makeUnit(choices, i)) } as const;
    const areLines = lines.items.length > 1 && choices.rarely(4);
    const expected = areLines ? lines : state;
    const style = areLines ? "lines" : choices.pick(STYLES);
    choices.part();
    let actual: Json = expected;
    for (let changes = choices.below(3); changes > 0; changes--) {
      choices.changes++;
      const other = mutateJson(choices, actual);
      if (!areLines || fitsJsonLines(other)) actual = other;
      if (actual.is === "plain") actual = expected;
    }
    const otherStyle = !areLines && choices.rarely(4) ? choices.pick(STYLES) : style;
    return {
      areLines,
      values: [expected, actual],
      files: [writeJson(expected, style), writeJson(actual, otherStyle)],
    };
  },
  check: checkJson,
  shown: ({ files: [a, b] }) => `a.json ${a.text}b.json ${b.text}`,
};

const JSON_OPTIONS: Subject<PairWithOptions> = {
  name: "options",
  share: 0.08,
  make: (choices) => chooseOptions(choices, JSON_TEXTS.make(choices)),
  check: checkOptions,
  shown: (pair) => JSON_TEXTS.shown(pair) + JSON.stringify(optionsOf(pair)),
};

const TEXTS: Subject<TextPair> = {
  name: "text",
  share: 0.12,
  make: makeTexts,
  check: checkText,
  shown: (pair) => JSON.stringify(pair),
};

const TABLES: Subject<TablePair> = {
  name: "csv",
  share: 0.075,
  make: makeTables,
  check: checkTables,
  shown: ({ texts, ignored }) => JSON.stringify({ texts, ignored }),
};

const FOLDERS: Subject<FolderPair> = {
  name: "folders",
  share: 0.005,
  make: makeFolders,
  check: checkFolders,
  shown: (steps) => steps.map(({ name, files }) => `${name}: ${files.join(", ")}`).join("\n"),
};

export const SUBJECTS = [
  DUMPS,
  PATHS,
  JSON_TEXTS,
  JSON_OPTIONS,
  TEXTS,
  TABLES,
  FOLDERS,
] as readonly Subject<unknown>[];
