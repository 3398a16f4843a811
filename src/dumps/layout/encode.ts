import { releaseLarge } from "../../base/memory.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import type { Work } from "../../base/work.ts";
import { compileElements, type EncodeElements, MAX_BATCH_ELEMENTS } from "./encode_elements.ts";
import type { Field, Layout, NumberField, Sequence } from "./layout.ts";
import { writeCharacters } from "./numbered_text.ts";
import { shapeOfNumber } from "./numbers.ts";
import { writeNumber } from "./write_number.ts";
import { Writer } from "./writer.ts";

/** Writes part of a value at an offset and returns the offset after it. */
type Encode<T> = (writer: Writer, offset: number, value: T) => number;

/** An encoder split so that encoding can pause: each sequence is a separate step. */
type Parts<T> = readonly (Encode<T> | SequencePart<T>)[];

interface SequencePart<T> {
  readonly field: object;
  items(of: T): Sequence<unknown>;
  readonly encoder: ElementEncoder<unknown>;
  /** The parts of one element; null if the element contains no sequence. */
  readonly parts: Parts<unknown> | null;
}

/**
 * Encodes a sequence's elements one by one, or in batches if they have ids and
 * {@link compileElements} supports their fields.
 */
interface ElementEncoder<T> {
  readonly single: Encode<T>;
  readonly many: EncodeElements<T> | null;
}

/** Encoders by layout. A layout is a constant of its lab, so it is compiled once. */
const encoderCache = new WeakMap<Layout<never>, Encode<never>>();
const partsCache = new WeakMap<Layout<never>, Parts<never>>();

/** Elements written between two pauses: about five milliseconds of work. */
const ITEMS_PER_SLICE = 32_768;

/**
 * Encodes `value` as a dump. The value must fit the layout: nothing is checked, and an oversized
 * number loses its upper bits. Throws a {@link WorkLimitError} beyond LIMITS.dump_bytes.
 */
export function encode<T>(layout: Layout<T>, value: T, likelySize?: number): Uint8Array {
  const writer = new Writer(likelySize);
  try {
    return writer.finish(encoderOf(layout)(writer, 0, value));
  } catch (error) {
    writer.release();
    throw error;
  }
}

/** Like {@link encode}, but yields regularly. */
export function* encodeInSlices<T>(layout: Layout<T>, value: T): Work<Uint8Array> {
  const writer = new Writer();
  let isWritten = false;
  try {
    const end = yield* encodeParts(writer, 0, partsOf(layout), value);
    isWritten = true;
    return writer.finish(end);
  } finally {
    // Free the buffer after an error, or if the caller abandons the generator.
    if (!isWritten) writer.release();
  }
}

function* encodeParts<T>(writer: Writer, start: number, parts: Parts<T>, of: T): Work<number> {
  let offset = start;
  for (const part of parts) {
    if (typeof part === "function") offset = part(writer, offset, of);
    else offset = yield* encodeSequence(writer, offset, part, part.items(of));
  }
  return offset;
}

function* encodeSequence(
  writer: Writer,
  start: number,
  { field, encoder, parts }: SequencePart<never>,
  items: Sequence<unknown>,
): Work<number> {
  const { length, ids } = items;
  if (parts !== null) {
    let offset = start;
    for (let i = 0; i < length; i++) {
      offset = yield* encodeParts(writer, offset, parts, items.at(i));
      reserveFor(writer, offset, offset - start, i, i + 1, length);
    }
    return offset;
  }
  // Pause first, because building a long list of items was already costly.
  if (length > ITEMS_PER_SLICE) yield;
  const cursor = ids === undefined ? cursorAt(start) : copySharedPrefix(writer, start, field, ids);
  while (cursor.next < length) {
    encodeUntil(writer, items, cursor, Math.min(length, cursor.next + ITEMS_PER_SLICE), encoder);
    if (cursor.next < length) yield;
  }
  return cursor.offset;
}

function encoderOf<T>(layout: Layout<T>): Encode<T> {
  const known = encoderCache.get(layout) as Encode<T> | undefined;
  const made = known ?? compileFields(layout);
  encoderCache.set(layout, made as Encode<never>);
  return made;
}

function partsOf<T>(layout: Layout<T>): Parts<T> {
  const known = partsCache.get(layout) as Parts<T> | undefined;
  const made = known ?? compileParts(layout);
  partsCache.set(layout, made as Parts<never>);
  return made;
}

function compileParts<T>(fields: readonly Field<T>[]): Parts<T> {
  return withoutGroups(fields).map((field): Encode<T> | SequencePart<T> => {
    if (field.kind !== "repeat") return compileFields([field]);
    const { items } = field;
    const parts = compileParts(field.fields) as Parts<unknown>;
    const hasSequence = parts.some((part) => typeof part !== "function");
    const encoder = compileElement(field.fields);
    return { field, items, encoder, parts: hasSequence ? parts : null };
  });
}

/**
 * Compiles fields to one function, so that millions of them are encoded without looking at the
 * layout.
 */
function compileFields<T>(fields: readonly Field<T>[]): Encode<T> {
  return chainEncoders(withoutGroups(fields).map(compileField));
}

function compileElement<T>(fields: readonly Field<T>[]): ElementEncoder<T> {
  return { single: compileFields(fields), many: compileElements(withoutGroups(fields)) };
}

const MAX_UNROLLED_STEPS = 4;

/**
 * Combines steps into one function. Unrolls short chains, which are typical of the elements of long
 * sequences.
 */
function chainEncoders<T>(steps: readonly Encode<T>[]): Encode<T> {
  const [a, b, c, d] = steps;
  if (steps.length > MAX_UNROLLED_STEPS || a === undefined) {
    return (writer, offset, of) => {
      let end = offset;
      for (const step of steps) end = step(writer, end, of);
      return end;
    };
  }
  if (b === undefined) return a;
  if (c === undefined) return (writer, offset, of) => b(writer, a(writer, offset, of), of);
  if (d === undefined) {
    return (writer, offset, of) => c(writer, b(writer, a(writer, offset, of), of), of);
  }
  return (writer, offset, of) => d(writer, c(writer, b(writer, a(writer, offset, of), of), of), of);
}

/** Replaces groups with their fields, which are read from the same value. */
function withoutGroups<T>(fields: readonly Field<T>[]): Exclude<Field<T>, { kind: "group" }>[] {
  return fields.flatMap((field) =>
    field.kind === "group" ? withoutGroups(field.fields) : [field],
  );
}

function compileField<T>(field: Exclude<Field<T>, { kind: "group" }>): Encode<T> {
  switch (field.kind) {
    case "integer":
    case "float":
      return compileNumber(field);
    case "text":
      return field.type === "utf8"
        ? (writer, offset, of) => writeBytes(writer, offset, utf8Bytes(field.value(of)))
        : (writer, offset, of) => writeAscii(writer, offset, field.value(of));
    case "repeat": {
      const encoder = compileElement(field.fields);
      return (writer, offset, of) => {
        const items = field.items(of);
        const { ids, length } = items;
        const cursor =
          ids === undefined ? cursorAt(offset) : copySharedPrefix(writer, offset, field, ids);
        encodeUntil(writer, items, cursor, length, encoder);
        return cursor.offset;
      };
    }
  }
}

/** How much of a sequence has been written. */
interface SequenceCursor {
  readonly start: number;
  next: number;
  /** The offset of element number `next`. */
  offset: number;
  /** Each element's start, then the last one's end, relative to `start`. Null if not tracked. */
  readonly offsets: Uint32Array | null;
}

function cursorAt(start: number): SequenceCursor {
  return { start, next: 0, offset: start, offsets: null };
}

/**
 * Starts writing a sequence whose elements have ids. The prefix that it shares with the previous
 * sequence is copied rather than encoded: the nodes of a cluster mostly hold the same log.
 */
function copySharedPrefix(
  writer: Writer,
  start: number,
  field: object,
  ids: Int32Array,
): SequenceCursor {
  const before = writer.written.get(field);
  if (before?.ids === ids) {
    const offset = writer.repeat(start, before.start, before.offsets[ids.length] as number);
    return { start, next: ids.length, offset, offsets: null };
  }
  const offsets = new Uint32Array(ids.length + 1);
  let [next, offset] = [0, start];
  if (before !== undefined) {
    const common = Math.min(ids.length, before.ids.length);
    while (next < common && ids[next] === before.ids[next]) next++;
    offsets.set(before.offsets.subarray(0, next + 1));
    offset = writer.repeat(start, before.start, before.offsets[next] as number);
    releaseLarge(before.offsets);
  }
  writer.written.set(field, { ids, start, offsets });
  return { start, next, offset, offsets };
}

/** Writes the elements before `until`. */
function encodeUntil<T>(
  writer: Writer,
  items: Sequence<T>,
  cursor: SequenceCursor,
  until: number,
  { single, many }: ElementEncoder<T | undefined>,
): void {
  const { start, offsets } = cursor;
  const { length, ids } = items;
  let { offset } = cursor;
  let i = cursor.next;
  if (many !== null && ids !== undefined && offsets !== null) {
    const elements = { items, ids, start, offsets };
    while (i < until) {
      const end = Math.min(until, i + MAX_BATCH_ELEMENTS);
      if (!many(writer, elements, i, end)) break;
      offset = start + (offsets[end] as number);
      reserveFor(writer, offset, offset - start, i, end, length);
      i = end;
    }
  }
  for (; i < until; i++) {
    offset = single(writer, offset, items.at(i));
    if (offsets !== null) offsets[i + 1] = offset - start;
    reserveFor(writer, offset, offset - start, i, i + 1, length);
  }
  cursor.next = until;
  cursor.offset = offset;
}

/**
 * Reserves capacity for the rest of `count` elements, extrapolating from the `written` ones, which
 * took `size` bytes. Re-estimates whenever `written` doubles; `before` is its value at the previous
 * call.
 */
function reserveFor(
  writer: Writer,
  offset: number,
  size: number,
  before: number,
  written: number,
  count: number,
): void {
  // Return unless `written` has reached a new power of two.
  if (Math.clz32(before) === Math.clz32(written)) return;
  writer.reserve(offset, Math.ceil((size / written) * (count - written) * HEADROOM_FACTOR));
}

/** Spare capacity, because later elements may be longer: their numbers have more digits. */
const HEADROOM_FACTOR = 17 / 16;

function writeAscii(writer: Writer, offset: number, text: string): number {
  writer.ensureCapacity(offset, text.length);
  writeCharacters(writer.bytes, offset, text);
  return offset + text.length;
}

function writeBytes(writer: Writer, offset: number, bytes: Uint8Array): number {
  writer.ensureCapacity(offset, bytes.length);
  writer.bytes.set(bytes, offset);
  return offset + bytes.length;
}

/** Compiles a number field. The most common type, u32le, has a fast path. */
function compileNumber<T>({ type, value }: NumberField<T>): Encode<T> {
  if (type === "u32le") {
    return (writer, offset, of) => {
      if (offset + 4 > writer.bytes.length) writer.ensureCapacity(offset, 4);
      writer.view.setUint32(offset, value(of) as number, true);
      return offset + 4;
    };
  }
  const shape = shapeOfNumber(type);
  const { bytes } = shape;
  return (writer, offset, of) => {
    if (offset + bytes > writer.bytes.length) writer.ensureCapacity(offset, bytes);
    return writeNumber(writer.view, offset, shape, value(of));
  };
}
