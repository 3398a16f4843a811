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

/** Yields the lines of each field of a walk. `parsed` is complete when the generator ends. */
export function* listFields(
  walk: DumpWalk,
  parsed: DumpParseResult,
  linesOf: (parsedField: ParsedField, path: string) => Iterable<string>,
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
      const index = parsedField.index < 0 ? "" : `[${parsedField.index}]`;
      yield* linesOf(parsedField, prefix + id + index);
      parsed.end = Math.max(parsed.end, parsedField.end);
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
