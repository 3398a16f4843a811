/** Decides which files of a folder a layout describes, and which names apply to them. */

import { contentsOf } from "../../base/pasted/contents.ts";
import { isDeepStep, readPath } from "../../trees/path.ts";
import type { LayoutFile } from "../formats/kaitai/layout/read_layout.ts";
import { describeUnknownField } from "../formats/kaitai/naming/named_field.ts";
import { readSpan } from "./field_selection.ts";
import type { FileSelection } from "./file_selection.ts";

/** Looks only at the expected file, so that a wrong one can't get its bytes ignored. */
export function layoutInFolder(layout: LayoutFile | null, expected: Uint8Array): LayoutFile | null {
  return layout && contentsOf([expected, expected])[0].encoding === null ? layout : null;
}

export function isFieldOfLayout(layout: LayoutFile | null, name: string): boolean {
  if (layout === null || readPath(name)?.some(isDeepStep)) return false;
  return describeUnknownField(layout, name) === null;
}

/** Drops the names that the layout lacks, which are meant for the folder's text files. */
export function fitToLayout(selection: FileSelection, layout: LayoutFile | null): FileSelection {
  if (layout === null) return selection;
  const fits = (name: string) => readSpan(name) !== null || isFieldOfLayout(layout, name);
  return { ignore: selection.ignore?.filter(fits), only: selection.only?.filter(fits) };
}
