import { Problem } from "../../base/errors.ts";
import type { Work } from "../../base/work.ts";
import { LayoutError } from "../../base/yaml/layout_error.ts";
import { LabFileError } from "../../custom_labs/lab_files.ts";
import { parseLayoutTexts } from "../../custom_labs/load_layout.ts";
import type { OptionFile } from "../../files/diff/compare_options.ts";
import {
  type LayoutFile,
  readLayoutInSlices,
} from "../../files/formats/kaitai/layout/read_layout.ts";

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
    if (!(error instanceof LayoutError || error instanceof LabFileError)) throw error;
    throw new Problem("invalid-parameters", [{ parameter: "layout", detail: error.message }]);
  }
}
