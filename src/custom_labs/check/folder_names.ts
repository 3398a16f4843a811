/** Gives a name in `ignore` or `only` one meaning in all cases of a lab whose dumps are folders. */

import { finished } from "../../base/work.ts";
import { readSpan } from "../../files/compare/field_selection.ts";
import {
  type FileSelection,
  fileRuleOf,
  isFilePattern,
  pathInFolder,
} from "../../files/compare/file_selection.ts";
import { splitFolder } from "../../files/compare/folder_dump.ts";
import { OptionError } from "../../files/compare/option_error.ts";
import { type CustomLab, readRecordedDump } from "../custom_lab.ts";

const OPTIONS = ["ignore", "only"] as const;

/** The last search in a lab's cases, which a served lab keeps between requests. */
const searches = new WeakMap<object, { key: string; paths: string[] | null }>();

/**
 * Finds a recorded path for each name that selects one. Returns null without recordings. Throws an
 * OptionError for a word that may mean a subfolder or a field.
 */
export async function findRecordedPaths(
  lab: CustomLab,
  options: FileSelection,
): Promise<string[] | null> {
  const names = OPTIONS.flatMap((option) =>
    (options[option] ?? [])
      .filter((name) => !isFilePattern(name))
      .map((name) => ({ option, name })),
  );
  const key = JSON.stringify(names);
  const known = searches.get(lab.ownCases);
  if (known?.key === key) return known.paths;
  let found: Map<string, string> | null = null;
  for (const testCase of names.length > 0 ? lab.ownCases : []) {
    const dump = await readRecordedDump(lab, testCase);
    if (dump === null) continue;
    found ??= new Map();
    const files = [...(finished(splitFolder(dump))?.keys() ?? [])];
    for (const { option, name } of names) {
      const path = files.find(fileRuleOf(name).selects);
      if (path !== undefined) found.set(name, path);
      if (name.includes("/") || !path?.startsWith(`${name}/`)) continue;
      const issue = `may be a recorded folder or a field; write ${name}/ for the folder, or '${pathInFolder("FILE", name)}' for a field`;
      throw new OptionError(option, name, issue);
    }
  }
  const paths = found && [...found.values()];
  searches.set(lab.ownCases, { key, paths });
  return paths;
}

/** The error for a line number or byte range without its file, if the options have one. */
export function findBarePlace(options: FileSelection): OptionError | undefined {
  for (const option of OPTIONS) {
    const name = options[option]?.find((name) => /^line\[\d/.test(name) || readSpan(name) !== null);
    if (name === undefined) continue;
    const issue = `needs a file, because the dumps are folders; write '${pathInFolder("FILE", name)}', and count from that file's start`;
    return new OptionError(option, name, issue);
  }
  return undefined;
}
