import { Problem } from "../../base/errors.ts";
import type { Work } from "../../base/work.ts";
import { LayoutError } from "../../base/yaml/layout_error.ts";
import type { OptionFile } from "../diff/compare_options.ts";
import { importedFile, type LayoutText, mainLayout } from "../formats/kaitai/layout/main_layout.ts";
import { type LayoutFile, readLayoutInSlices } from "../formats/kaitai/layout/read_layout.ts";

/**
 * Parses a layout and its imports; null if there are no files. Throws a Problem with the invalid
 * file and line.
 */
export function parseLayoutOption(files: readonly [OptionFile]): Work<LayoutFile>;
export function parseLayoutOption(files: readonly OptionFile[]): Work<LayoutFile | null>;
export function* parseLayoutOption(files: readonly OptionFile[]): Work<LayoutFile | null> {
  const textOf = ({ name, text }: OptionFile) => ({ file: name, text });
  const [first] = files;
  try {
    if (first?.open === undefined) return yield* parseLayoutTexts(files.map(textOf));
    const { open } = first;
    return yield* readLayoutInSlices(first.name, first.text, (path, from) => {
      const imported = open(`${path}.ksy`, from);
      return imported && textOf(imported);
    });
  } catch (error) {
    throw error instanceof LayoutError ? invalidLayout(error.message) : error;
  }
}

function invalidLayout(detail: string): Problem {
  return new Problem("invalid-parameters", [{ parameter: "layout", detail }]);
}

/**
 * Parses a layout and its imports; null if `texts` is empty. Throws a Problem if two files
 * share a name, or if the main layout leaves a file unimported.
 */
function* parseLayoutTexts(texts: readonly LayoutText[]): Work<LayoutFile | null> {
  const byName = new Map(texts.map((layoutText) => [layoutText.file, layoutText]));
  if (byName.size < texts.length) {
    throw invalidLayout("two layouts have the same file name; name each file as it is imported");
  }
  const main = mainLayout(texts);
  if (main === undefined) return null;
  // Yield here, because finding the main layout has just parsed every file.
  if (texts.length > 1) yield;
  const unused = new Set(texts.filter((layoutText) => layoutText !== main));
  const read = yield* readLayoutInSlices(main.file, main.text, (path) => {
    const imported = byName.get(importedFile(path)) ?? null;
    if (imported !== null) unused.delete(imported);
    return imported;
  });
  const [other] = unused;
  if (other === undefined) return read;
  throw invalidLayout(
    `${other.file} isn't imported; expected one layout and the files that it imports`,
  );
}
