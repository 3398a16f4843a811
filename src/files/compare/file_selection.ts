import { entrySteps, type KeyStep, pathText, readPath } from "../../trees/path.ts";
import { fitsKey } from "../../trees/selection.ts";
import type { CompareOptions } from "../diff/compare_options.ts";
import { CONTENT } from "../formats/binary/node_type.ts";

/** The `ignore` and `only` paths that apply inside one file. */
export type FileSelection = Pick<CompareOptions, "ignore" | "only">;

/** One parsed value of `ignore` or `only`. */
interface FileRule {
  /** Selects the files that the rule applies to; null for all files. */
  readonly files: readonly KeyStep[] | null;
  /** The field path inside those files; null for whole files. */
  readonly inner: string | null;
}

/**
 * Applies `ignore` and `only` to `all` files of two folders, as for entries in archives. A value that
 * matches no file name is a field path inside every file. Returns {@link selectionIn} for these rules.
 */
export function buildFileSelector(
  { ignore = [], only = [] }: FileSelection,
  all: readonly string[],
) {
  const ignored = ignore.map((text) => fileRuleOf(text, all));
  const chosen = only.map((text) => fileRuleOf(text, all));
  return (names: readonly string[]) => selectionIn(names, ignored, chosen);
}

/** Parses `run.log`, `lib/`, `[name="a.json"]` or `[name="a.json"].content.hp`. */
function fileRuleOf(text: string, names: readonly string[]): FileRule {
  const files = entrySteps(text);
  if (selectsAny(files, names)) return { files, inner: null };
  const [file, content, ...rest] = readPath(text) ?? [];
  if (file !== undefined && "key" in file && file.key === "name" && selectsAny([file], names)) {
    if (content === undefined) return { files: [file], inner: null };
    if (pathText([content]) === CONTENT && rest.length > 0)
      return { files: [file], inner: pathText(rest) };
  }
  return { files: null, inner: text };
}

function selectsAny(steps: readonly KeyStep[], names: readonly string[]): boolean {
  return names.some((name) => steps.some((step) => fitsKey(JSON.stringify(name), step)));
}

/** Selects within a file, or returns null to exclude it. `names` has its name in each folder. */
function selectionIn(
  names: readonly string[],
  ignored: readonly FileRule[],
  chosen: readonly FileRule[],
): FileSelection | null {
  const innerOf = (rules: readonly FileRule[]) =>
    rules
      .filter(({ files }) => files === null || selectsAny(files, names))
      .map(({ inner }) => inner);
  const [ignore, only] = [innerOf(ignored), innerOf(chosen)];
  const isInner = (name: string | null) => name !== null;
  if (!ignore.every(isInner) || (chosen.length > 0 && only.length === 0)) return null;
  return { ignore, only: only.every(isInner) ? only : [] };
}
