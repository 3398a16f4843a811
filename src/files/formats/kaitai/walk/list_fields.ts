import type { TextBuffer } from "../../../../base/text_buffer.ts";
import { DumpParseError } from "../expressions/dump_expressions.ts";
import { type ParsedStruct, pathIn } from "../expressions/layout_value.ts";
import type { LayoutField } from "../layout/field_type.ts";
import type { ParsedField } from "./parsed_field.ts";
import type { DumpWalk } from "./walk_dump.ts";

export interface DumpParseResult {
  /** Why the dump can't be read any further; null if all fields were read. */
  parseError: string | null;
  /** The end of the last field, in bytes. */
  end: number;
  /** Values that break a rule of the layout, each as a sentence. */
  violations: readonly string[];
  /**
   * Errors for unreadable instances. They aren't fatal, since an instance may apply only to other
   * files.
   */
  unreadable?: readonly string[];
}

/**
 * Writes one field. The path comes in segments, because joining them for millions of fields is
 * slow.
 */
type WriteField = (parsedField: ParsedField, ...path: readonly string[]) => void;

const CHUNK_BYTES = 1 << 16;

/**
 * Writes the fields of a walk, and yields the text whenever there is enough. `parsed` is complete
 * when the generator ends.
 */
export function* listFields(
  walk: DumpWalk,
  parsed: DumpParseResult,
  text: TextBuffer,
  write: WriteField,
): Generator<string> {
  let holder: ParsedStruct | null = null;
  let prefix = "";
  try {
    while (walk.next()) {
      const { parsedField } = walk;
      const { id } = parsedField.field as LayoutField;
      if (parsedField.holder !== holder) {
        holder = parsedField.holder as ParsedStruct;
        prefix = pathIn(holder, "", -1);
      }
      if (parsedField.index < 0) write(parsedField, prefix, id);
      else write(parsedField, prefix, id, `[${parsedField.index}]`);
      parsed.end = Math.max(parsed.end, parsedField.end);
      if (text.length >= CHUNK_BYTES) yield text.take();
    }
  } catch (error) {
    if (!(error instanceof DumpParseError)) throw error;
    parsed.parseError = error.message;
  }
  parsed.unreadable = walk.unreadable;
  parsed.violations = walk.violations.map(
    ({ path, offset, rule }) => `${path} at byte ${offset} ${rule}`,
  );
}
