import { finished, YieldCounter } from "../../src/base/work.ts";
import { type FormatSettings, selectionOf } from "../../src/files/diff/format_diff.ts";
import { JSON_FORMAT } from "../../src/files/formats/json/open_json.ts";
import { diffTrees } from "../../src/trees/differ.ts";
import type { Diff } from "../../src/trees/difference.ts";
import { pathText } from "../../src/trees/path.ts";

export function jsonTrees(expected: string, actual: string, names: Partial<FormatSettings> = {}) {
  const encoder = new TextEncoder();
  const files = [encoder.encode(expected), encoder.encode(actual)] as const;
  const parseOptions = {
    selection: selectionOf({ ignoredPaths: [], ...names }),
    masks: [],
    counter: new YieldCounter(),
  };
  const { trees, selection } = finished(JSON_FORMAT.open(files, parseOptions));
  if (trees === null) throw new Error("a text is no JSON");
  return { trees, selection };
}

export function jsonDiff(
  expected: string,
  actual: string,
  names: Partial<FormatSettings> = {},
): Diff {
  const { trees, selection } = jsonTrees(expected, actual, names);
  return finished(diffTrees(...trees, selection, names));
}

/** Each difference as its kind and path, with its count if that is above 1. */
export function describeJsonDiff(
  expected: string,
  actual: string,
  names: Partial<FormatSettings> = {},
): string[] {
  return jsonDiff(expected, actual, names).differences.map(
    ({ what, path, count }) => `${what} ${pathText(path)}${count > 1 ? ` x${count}` : ""}`,
  );
}
