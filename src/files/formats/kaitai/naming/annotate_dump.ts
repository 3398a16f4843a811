import { hex, hexOffset } from "../../../../base/hex.ts";
import { TextBuffer } from "../../../../base/text_buffer.ts";
import { FieldLines } from "../../../../dumps/layout/annotate.ts";
import { EnumValue } from "../expressions/layout_value.ts";
import type { LayoutFile } from "../layout/read_layout.ts";
import { type DumpParseResult, listFields } from "../walk/list_fields.ts";
import type { ParsedField } from "../walk/parsed_field.ts";
import { DumpWalk } from "../walk/walk_dump.ts";
import { formatLayoutValue, formatParsedField, jsonOf } from "./format_value.ts";
import { hidesBytes, UnusedBitLines } from "./hidden_bytes.ts";
import { NamedBytes } from "./named_bytes.ts";

/** A dump as text: a line for each field with its offset, bytes, path and value. */
export function* annotateAsText(
  layout: LayoutFile,
  dump: Uint8Array,
  parsed: DumpParseResult,
): Generator<string> {
  const lines = new FieldLines(dump);
  const unnamed = new UnnamedBytes(layout, dump, (start, end) => {
    lines.add(start, end, `@${hexOffset(start)}`);
  });
  yield* listFields(
    walkFor(layout, dump).withValues(),
    parsed,
    lines.text,
    (parsedField, ...path) => {
      unnamed.name(parsedField.start, parsedField.end);
      lines.add(parsedField.start, parsedField.end, ...path, " = ", formatValue(parsedField));
    },
  );
  unnamed.end();
  yield lines.text.take();
}

/** Long byte fields are split into lines of this size, so a diff marks only the changed line. */
const PART_BYTES = 32;

/**
 * A dump as one name and value per line. Offsets are omitted, because they shift when an earlier
 * field grows. Different dumps must give different text, or git would hide a change.
 */
export function* listNamesAndValues(
  layout: LayoutFile,
  dump: Uint8Array,
  parsed: DumpParseResult,
): Generator<string> {
  const text = new TextBuffer();
  const add = (...words: readonly string[]): void => {
    for (const word of words) text.add(word);
    text.trimEnd();
    text.add("\n");
  };
  const addParts = (start: number, end: number, name: (offset: number) => string): void => {
    for (let at = start; at < end; at += PART_BYTES) {
      add(name(at), " = ", hex(dump.subarray(at, Math.min(end, at + PART_BYTES))));
    }
  };
  const unnamed = new UnnamedBytes(layout, dump, (start, end) => {
    addParts(start, end, (at) => `@${hexOffset(at)}`);
  });
  const unused = new UnusedBitLines(dump, (path, bits) => add(path, " = ", bits));
  yield* listFields(walkFor(layout, dump).withValues(), parsed, text, (parsedField, ...path) => {
    const { start, end, type } = parsedField;
    unused.take(parsedField);
    unnamed.name(start, end);
    if (type.kind !== "bytes" || end - start <= PART_BYTES) {
      const bytes = hidesBytes(parsedField, dump) ? ` [${hex(dump.subarray(start, end))}]` : "";
      add(...path, " = ", formatValue(parsedField), bytes);
    } else addParts(start, end, (at) => `${path.join("")}[${hexOffset(at - start)}]`);
  });
  unused.end();
  if (parsed.parseError !== null) add("The layout reads no further: ", parsed.parseError);
  unnamed.end();
  yield text.take();
}

function walkFor(layout: LayoutFile, dump: Uint8Array): DumpWalk {
  return new DumpWalk(layout, dump).withInstances();
}

function formatValue(parsedField: ParsedField): string {
  const { kind, label } = parsedField.type;
  if (label === "nothing") return "nothing";
  if (kind === "text") return `"${formatParsedField(parsedField)}"`;
  const value = parsedField.value();
  if (kind === "value" && typeof value === "string") return `"${formatLayoutValue(value)}"`;
  if (kind !== "contents" || !(value instanceof Uint8Array)) return formatLayoutValue(value);
  // Show a constant as a string if it is printable, as most are.
  const text = Array.from(value, (byte) => String.fromCharCode(byte)).join("");
  return PRINTABLE.test(text) ? `"${text}"` : hex(value);
}

const PRINTABLE = /^[\x20-\x7e]+$/;

/** A dump as JSON: `{"fields":[…]}`, a line for each field. */
export function* annotateAsJson(
  layout: LayoutFile,
  dump: Uint8Array,
  parsed: DumpParseResult,
): Generator<string> {
  const text = new TextBuffer();
  let separator = "\n";
  text.add('{"fields":[');
  // JSON is for programs, so single-value structures aren't collapsed.
  yield* listFields(walkFor(layout, dump), parsed, text, (parsedField, ...path) => {
    const value = parsedField.value();
    const name = value instanceof EnumValue ? `,"name":${JSON.stringify(value.name)}` : "";
    const members = [
      `"offset":${parsedField.start}`,
      `"size_bytes":${parsedField.end - parsedField.start}`,
      `"field":${JSON.stringify(path.join(""))}`,
      `"type":${JSON.stringify(parsedField.type.label)}`,
      `"value":${jsonOf(value)}${name}`,
    ];
    text.add(`${separator}{${members.join(",")}}`);
    separator = ",\n";
  });
  text.add(`\n],"fault":${JSON.stringify(parsed.parseError)},`);
  text.add(`"breaches":${JSON.stringify(parsed.violations)}}\n`);
  yield text.take();
}

/**
 * Lists the bytes that belong to no field: in place, or after all fields if instances may still
 * cover them.
 */
class UnnamedBytes {
  private readonly size: number;
  private readonly list: (start: number, end: number) => void;
  /** The bytes that fields cover; null if no instance has a `pos`. */
  private readonly named: NamedBytes | null;
  /** The end of the last field. */
  private done = 0;

  constructor(
    { hasPlaced }: LayoutFile,
    { length }: Uint8Array,
    list: (start: number, end: number) => void,
  ) {
    this.named = hasPlaced ? new NamedBytes(length) : null;
    this.size = length;
    this.list = list;
  }

  /** Records a field's range, and lists any unnamed bytes before it. */
  name(start: number, end: number): void {
    if (this.named === null && this.done < start) this.list(this.done, start);
    this.named?.add(start, end);
    this.done = Math.max(this.done, end);
  }

  /** Lists the remaining unnamed bytes. */
  end(): void {
    this.name(this.size, this.size);
    for (const [start, end] of this.named?.gaps() ?? []) this.list(start, end);
  }
}
