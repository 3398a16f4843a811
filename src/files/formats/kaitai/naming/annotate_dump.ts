import { hex, hexOffset } from "../../../../base/hex.ts";
import { fieldLines } from "../../../../dumps/layout/annotate.ts";
import { EnumValue } from "../expressions/layout_value.ts";
import type { LayoutFile } from "../layout/read_layout.ts";
import { type DumpParseResult, listFields } from "../walk/list_fields.ts";
import type { ParsedField } from "../walk/parsed_field.ts";
import { DumpWalk } from "../walk/walk_dump.ts";
import { formatLayoutValue, formatParsedField, jsonOf } from "./format_value.ts";
import { hidesBytes, UnusedBits } from "./hidden_bytes.ts";
import { NamedBytes } from "./named_bytes.ts";

/** A dump as text: a line for each field with its offset, bytes, path and value. */
export function* annotateAsText(
  layout: LayoutFile,
  dump: Uint8Array,
  parsed: DumpParseResult,
): Generator<string> {
  const unnamed = new UnnamedBytes(layout, dump, (start, end) =>
    fieldLines(dump, start, end, `@${hexOffset(start)}`),
  );
  yield* listFields(walkFor(layout, dump).withValues(), parsed, function* (parsedField, path) {
    const { start, end } = parsedField;
    yield* unnamed.name(start, end);
    yield* fieldLines(dump, start, end, `${path} = ${formatValue(parsedField)}`);
  });
  yield* unnamed.end();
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
  function* parts(start: number, end: number, name: (offset: number) => string): Generator<string> {
    for (let at = start; at < end; at += PART_BYTES) {
      yield `${name(at)} = ${hex(dump.subarray(at, Math.min(end, at + PART_BYTES)))}\n`;
    }
  }
  const unnamed = new UnnamedBytes(layout, dump, (start, end) =>
    parts(start, end, (at) => `@${hexOffset(at)}`),
  );
  const unused = new UnusedBits(dump);
  yield* listFields(walkFor(layout, dump).withValues(), parsed, function* (parsedField, path) {
    const { start, end, type } = parsedField;
    yield* unused.take(parsedField);
    yield* unnamed.name(start, end);
    if (type.kind !== "bytes" || end - start <= PART_BYTES) {
      const bytes = hidesBytes(parsedField, dump) ? ` [${hex(dump.subarray(start, end))}]` : "";
      const line = `${path} = ${formatValue(parsedField)}${bytes}`;
      yield `${line.trimEnd()}\n`;
    } else yield* parts(start, end, (at) => `${path}[${hexOffset(at - start)}]`);
  });
  yield* unused.end();
  if (parsed.parseError !== null) yield `The layout reads no further: ${parsed.parseError}\n`;
  yield* unnamed.end();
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
  let separator = "\n";
  yield '{"fields":[';
  // JSON is for programs, so single-value structures aren't collapsed.
  yield* listFields(walkFor(layout, dump), parsed, function* (parsedField, path) {
    const value = parsedField.value();
    const name = value instanceof EnumValue ? `,"name":${JSON.stringify(value.name)}` : "";
    const members = [
      `"offset":${parsedField.start}`,
      `"size_bytes":${parsedField.end - parsedField.start}`,
      `"field":${JSON.stringify(path)}`,
      `"type":${JSON.stringify(parsedField.type.label)}`,
      `"value":${jsonOf(value)}${name}`,
    ];
    yield `${separator}{${members.join(",")}}`;
    separator = ",\n";
  });
  yield `\n],"fault":${JSON.stringify(parsed.parseError)},`;
  yield `"breaches":${JSON.stringify(parsed.violations)}}\n`;
}

type ListRange = (start: number, end: number) => Iterable<string>;

/**
 * Lists the bytes that belong to no field: in place, or after all fields if instances may still
 * cover them.
 */
class UnnamedBytes {
  private readonly size: number;
  private readonly list: ListRange;
  /** The bytes that fields cover; null if no instance has a `pos`. */
  private readonly named: NamedBytes | null;
  /** The end of the last field. */
  private done = 0;

  constructor({ hasPlaced }: LayoutFile, { length }: Uint8Array, list: ListRange) {
    this.named = hasPlaced ? new NamedBytes(length) : null;
    this.size = length;
    this.list = list;
  }

  /** Records a field's range, and lists any unnamed bytes before it. */
  name(start: number, end: number): Iterable<string> {
    const { done } = this;
    this.named?.add(start, end);
    this.done = Math.max(done, end);
    return this.named === null && done < start ? this.list(done, start) : [];
  }

  /** Lists the remaining unnamed bytes. */
  *end(): Generator<string> {
    yield* this.name(this.size, this.size);
    for (const [start, end] of this.named?.gaps() ?? []) yield* this.list(start, end);
  }
}
