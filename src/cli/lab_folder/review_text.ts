import { isText } from "../../base/pasted/contents.ts";
import { InputText } from "../../base/text/input_text.ts";
import { createAnnotator } from "../../custom_labs/custom_lab.ts";
import type { LayoutFile } from "../../files/formats/kaitai/layout/read_layout.ts";

/**
 * Renders a dump for code review: its fields, or its text. Null for a binary dump without a layout.
 */
export function renderDumpForReview(layout: LayoutFile | null, dump: Uint8Array): string | null {
  const annotate = createAnnotator(layout);
  if (annotate !== null) return [...annotate(dump)].join("");
  const { isUnicode, text } = new InputText(dump);
  return isUnicode && isText(dump) ? text.replaceAll("\r\n", "\n") : null;
}
