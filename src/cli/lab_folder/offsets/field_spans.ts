import { LIMITS } from "../../../base/limits.ts";
import { isText } from "../../../base/pasted/contents.ts";
import { DumpParseError } from "../../../files/formats/kaitai/expressions/dump_expressions.ts";
import type { LayoutField, LayoutType } from "../../../files/formats/kaitai/layout/field_type.ts";
import type { LayoutFile } from "../../../files/formats/kaitai/layout/read_layout.ts";
import type { ParsedField } from "../../../files/formats/kaitai/walk/parsed_field.ts";
import { DumpWalk } from "../../../files/formats/kaitai/walk/walk_dump.ts";

/** The bytes from `start` up to `end`, and what an exported test says if they differ. */
export interface FieldSpan {
  readonly start: number;
  readonly end: number;
  /** How the test prints the bytes. An integer is unsigned or signed, and little- or big-endian. */
  readonly type: "hex" | "text" | `${"u" | "s"}${"le" | "be"}`;
  readonly path: string;
  readonly hint: string;
  /** If the field is a list's count, the least size of an element. */
  readonly elementSize?: number | undefined;
}

/** How many surplus bytes a test shows. */
const SURPLUS_BYTES = 16;

/**
 * Maps every offset of a dump, including its end, to a span. Tests use the first span that matches.
 */
export function fieldSpans(layout: LayoutFile | null, dump: Uint8Array): FieldSpan[] {
  const { length } = dump;
  const type = layout === null && isText(dump) ? "text" : "hex";
  const named = layout === null ? [] : namedSpans(layout, dump);
  const last = named.find(({ end }) => end === length);
  const wider = last ? ` Or bytes were inserted earlier: check the width of ${last.path}.` : "";
  const hint = `Something was written after the dump, such as a trailing newline.${wider}`;
  return [
    ...named,
    { start: 0, end: length, type, path: "the data", hint: "" },
    { start: length, end: length + SURPLUS_BYTES, type, path: "end_of_dump", hint },
  ];
}

function namedSpans(layout: LayoutFile, dump: Uint8Array): FieldSpan[] {
  const spans: FieldSpan[] = [];
  const walk = new DumpWalk(layout, dump).withInstances().withValues();
  try {
    while (spans.length < LIMITS.exported_fields && walk.next()) {
      const { parsedField } = walk;
      const { start, end } = parsedField;
      const span = {
        start,
        end,
        type: typeOf(parsedField),
        path: parsedField.path(),
        hint: hintOf(parsedField),
        elementSize: findElementSize(parsedField, layout),
      };
      const last = spans.at(-1);
      // Merge bit fields that share a byte, since an offset can't tell them apart.
      if (parsedField.type.kind === "bits" && last?.end === start + 1) {
        spans[spans.length - 1] = { ...last, end: start };
        const hint = [...new Set([last.hint, span.hint])].join(" ").trim();
        spans.push({ ...span, end: start + 1, path: `${last.path} or ${span.path}`, hint });
        if (end > start + 1) spans.push(span);
      } else spans.push(span);
    }
  } catch (error) {
    // A recorded dump may not fit the layout (see `record --force`). Leave the rest unnamed.
    if (!(error instanceof DumpParseError)) throw error;
  }
  return spans.filter(({ start, end }) => start < end);
}

function findElementSize({ field, holder, type }: ParsedField, layout: LayoutFile) {
  if (holder === null || type.kind !== "integer") return undefined;
  const list = holder.type.fields.find(
    ({ repeat }) =>
      repeat?.kind === "count" && repeat.rule.kind === "name" && repeat.rule.name === field?.id,
  );
  return list && Math.max(1, leastSize(list, holder.type, layout));
}

/** Counts bytes that every value of a field has, in types nested up to `depth` levels. */
function leastSize(field: LayoutField, holder: LayoutType, layout: LayoutFile, depth = 3): number {
  const { type } = field;
  if ("bytes" in type) return type.bytes;
  if (type.kind === "contents") return type.expected.length;
  const size = "extent" in type ? type.extent?.size : null;
  if (size?.kind === "value") return Number(size.value);
  if (type.kind !== "own" || depth === 0) return 0;
  const inner = layout.names.typeOf(type.path, holder, field);
  return inner.fields
    .filter(({ condition, repeat }) => condition === null && repeat === null)
    .reduce((sum, part) => sum + leastSize(part, inner, layout, depth - 1), 0);
}

function typeOf(parsedField: ParsedField): FieldSpan["type"] {
  const { type } = parsedField;
  if (type.kind === "integer")
    return `${type.isSigned ? "s" : "u"}${type.isLittleEndian ? "le" : "be"}`;
  const text = type.kind === "contents" ? type.expected : parsedField.utf8();
  return text !== null && isText(text) ? "text" : "hex";
}

/** The field's own hint, or that of the nearest structure around it. */
function hintOf({ field, holder }: Pick<ParsedField, "field" | "holder">): string {
  return field?.culprit ?? (holder === null ? "" : hintOf(holder));
}
