import { compareFiles } from "../../src/files/diff/compare_files.ts";
import { NothingCompared } from "../../src/files/diff/format_diff.ts";
import { describeUnknownField } from "../../src/files/formats/kaitai/naming/named_field.ts";
import type { Report } from "../../src/report/schema.ts";
import { type FalseStatement, runAssay, StatementChecker } from "./assay_output.ts";
import type { Choices } from "./choices.ts";
import { findCorrectAnswer, isWithin } from "./correct_answer.ts";
import { wrongConstants } from "./difference_check.ts";
import type { DumpPair } from "./dump_pair.ts";
import { layoutFile } from "./file_check.ts";
import { resolvePath } from "./named_elements.ts";
import { type Leaf, type ParseResult, readValues } from "./read_values.ts";

/** Two dumps, and a path that names an element by its key. */
export interface KeyedPair extends DumpPair {
  /** The keyed path; null if the dumps have no list of structures with an integer field. */
  readonly path: string | null;
}

export function choosePath(choices: Choices, pair: DumpPair): KeyedPair {
  const { leaves } = readValues(pair.layout, choices.pick(pair.files));
  const keys = leaves.filter(
    ({ kind, path, ignored }) =>
      kind?.is === "whole" && ignored === null && /\]\.\w+$/.test(path ?? ""),
  );
  if (keys.length === 0) return { ...pair, ignored: [], path: null };
  const key = choices.pick(keys);
  const [, list, index, name] = /^(.*)(\[\d+\])\.(\w+)$/.exec(key.path ?? "") ?? [];
  const parts = leaves.flatMap(({ path }) => (path?.startsWith(`${list}${index}.`) ? path : []));
  const rest = choices.below(2) === 0 ? "" : choices.pick(parts).slice(`${list}${index}`.length);
  return {
    ...pair,
    ignored: [],
    path: `${list}[${name}=${key.value}]${rest.replace(/\[\d+\]$/, "")}`,
  };
}

/**
 * Checks that a report's paths work as `--ignore` values, and that a keyed path in `--ignore` or
 * `--only` gives the correct verdict.
 */
export async function checkPaths(pair: KeyedPair): Promise<FalseStatement[]> {
  const { files, path } = pair;
  const layout = layoutFile(pair.layout);
  const { report, line } = await runAssay(files, layout);
  const checker = new StatementChecker(line, "a path stands for its fields");
  const printed = reportedPaths(report);
  for (const printedPath of printed)
    checker.check("refused path", describeUnknownField(layout, printedPath) === null, printedPath);
  const parsedFiles = files.map((file) => readValues(pair.layout, file));
  if (parsedFiles.some(({ failedPath }) => failedPath !== null)) return checker.wrong;
  // Skip paths with indexes, which may differ between the files.
  const keyed = printed.find(
    (printedPath) => printedPath.includes("=") && !/\[\d/.test(printedPath),
  );
  if (keyed !== undefined && !keyed.endsWith(`.${/\[(\w+)=[^[]*$/.exec(keyed)?.[1]}`)) {
    const again = await runAssay(files, layout, [keyed]);
    checker.check("ignored path is told", !reportedPaths(again.report).includes(keyed), keyed);
  }
  if (path === null) return checker.wrong;
  const [expected = [], actual = []] = parsedFiles.map((parsed) => resolvePath(parsed, path));
  const isNamed = (leaf: Leaf, places: readonly string[]) =>
    places.some((place) => isWithin(leaf.path ?? leaf.around ?? "", place));
  const agree = (isChosen: boolean) => {
    const [expectedValues, actualValues] = [expected, actual].map((places, i) =>
      valuesOf(parsedFiles[i] as ParseResult, (leaf) => isNamed(leaf, places) === isChosen),
    );
    return expectedValues === actualValues;
  };
  const isMatch = (await runAssay(files, layout, [path])).report.verdict === "match";
  const answer = findCorrectAnswer(pair.layout, files, expected);
  // With a wrong constant, the layout doesn't fit, and Assay may refuse to ignore anything.
  const isFit = parsedFiles.every((parsed) => wrongConstants(parsed) === 0);
  if (isFit && `${expected}` === `${actual}` && answer.first === null)
    checker.check("no match", isMatch, path);
  else if (isMatch && !answer.isSameElsewhere) checker.check("match", agree(false), path);
  const only = await compareFiles(files, layout, {
    ignoredPaths: [],
    only: [path],
    spans: [],
  }).catch((error) => (error instanceof NothingCompared ? null : Promise.reject(error)));
  if (only?.comparison.verdict === "match") checker.check("match with --only", agree(true), path);
  return checker.wrong;
}

/** The paths in a report, except for unnamed bytes. */
function reportedPaths({ files }: Report): string[] {
  const reported = [...(files?.differences ?? []), ...(files?.elements?.differences ?? [])];
  return reported.map(({ path }) => path).filter((path) => !path.includes("@"));
}

/** The compared fields in their order, without their indexes. */
function valuesOf({ leaves }: ParseResult, isWanted: (leaf: Leaf) => boolean): string {
  return leaves
    .filter((leaf) => leaf.ignored === null && !leaf.isUnused && isWanted(leaf))
    .map(({ path, raw }) => `${path?.replaceAll(/\[\d+\]/g, "[]")}=${raw}`)
    .join(" ");
}
