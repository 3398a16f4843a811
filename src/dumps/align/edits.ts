import { hex } from "../../base/hex.ts";
import { END_OF_DUMP } from "../compare/comparator.ts";
import type { Leaf } from "../layout/field_map.ts";
import { isUnnamed } from "../layout/unnamed_bytes.ts";
import { isNumberType } from "../layout/value.ts";
import { type Element, elementPath } from "./element_table.ts";
import type { FieldChange } from "./field_changes.ts";
import type { FieldTable } from "./field_table.ts";

/**
 * The field or element of the expected dump that an edit is attributed to. If there are several,
 * the first.
 */
export interface EditSite {
  readonly path: string;
  /** The path without indexes (`nodes[].role`), and its number of occurrences in the dump. */
  readonly kind: string;
  readonly total: number;
  /** The path of the field, or of the element's first field. */
  readonly field: string;
  readonly node: number | null;
}

/** What an edit does. Paths are those of the expected dump, sizes are in bytes. */
export type EditDetail =
  | {
      /**
       * Between two fields. If the inserted bytes are a copy of one neighbouring element, `copied`
       * is its path.
       */
      readonly what: "inserted-beside";
      readonly relation: "before" | "after";
      readonly isAtEnd: boolean;
      readonly copied: string | null;
    }
  /** Inside the field, after its first `passed` bytes. */
  | { readonly what: "inserted-inside"; readonly passed: number }
  /** The whole field or element is missing. */
  | { readonly what: "missing" }
  /** Whole elements are missing, up to and including `last`. */
  | { readonly what: "elements-missing"; readonly last: string }
  | { readonly what: "part-missing"; readonly part: "start" | "end" | "inside" }
  /** The rest of the dump is missing, after the first `remaining` bytes of the field. */
  | { readonly what: "rest-missing"; readonly remaining: number }
  /**
   * The fields up to and including `last` are missing. The first and the last may be missing only
   * in part.
   */
  | { readonly what: "fields-missing"; readonly last: string; readonly isWhole: boolean }
  | { readonly what: "value-replaced"; readonly leaf: Leaf }
  | { readonly what: "fields-replaced"; readonly last: string }
  /** Unnamed bytes are missing or replaced, up to and including `last`. */
  | { readonly what: "bytes"; readonly last: string }
  | { readonly what: "width-changed"; readonly isSameValue: boolean };

/** A {@link FieldChange} with the details that a report needs to describe it. */
export interface Edit {
  readonly root: FieldChange;
  /** The affected bytes, as views into the dumps. */
  readonly expected: Uint8Array;
  readonly actual: Uint8Array;
  readonly site: EditSite;
  readonly detail: EditDetail;
}

/** An edit that occurs several times in fields of the same kind. */
export interface EditPattern {
  /** The first occurrence. */
  readonly edit: Edit;
  readonly count: number;
}

export function editsOf(
  table: FieldTable,
  actual: Uint8Array,
  roots: readonly FieldChange[],
): Edit[] {
  const insertions = new Map<string, number>();
  for (const root of roots) {
    if (root.fields !== null) continue;
    for (const key of neighbourKeys(table, root)) {
      insertions.set(key, (insertions.get(key) ?? 0) + 1);
    }
  }
  return roots.map((root) => {
    const { expected_offset, expected_size, actual_offset, actual_size } = root;
    const bytes = {
      expected: table.dump.subarray(expected_offset, expected_offset + expected_size),
      actual: actual.subarray(actual_offset, actual_offset + actual_size),
    };
    return { root, ...bytes, ...describeChange(table, root, bytes, insertions) };
  });
}

/** Groups similar edits, in order of first occurrence. Most groups have a single edit. */
export function patternsOf(edits: readonly Edit[]): EditPattern[] {
  const alike = Map.groupBy(edits, (edit) => similarityKey(edit) ?? edit);
  return [...alike.values()].map((all) => ({ edit: all[0] as Edit, count: all.length }));
}

/** The patterns that occur more than once, the most frequent first. */
export function recurringPatterns(patterns: readonly EditPattern[]): EditPattern[] {
  return patterns.filter(({ count }) => count > 1).sort((a, b) => b.count - a.count);
}

/** Insertions or removals of equal size are similar if this many leading bytes match. */
const COMPARED_BYTES = 8;

/** A key that similar edits share; null if the edit is never similar to others. */
export function similarityKey({ root, site, detail, expected, actual }: Edit): string | null {
  const same = () => {
    switch (detail.what) {
      case "inserted-beside":
        return [detail.relation, hex(actual.subarray(0, COMPARED_BYTES))];
      case "inserted-inside":
        return [detail.passed, hex(actual.subarray(0, COMPARED_BYTES))];
      case "part-missing":
        return [detail.part, hex(expected.subarray(0, COMPARED_BYTES))];
      case "value-replaced":
        return [hex(expected), hex(actual.subarray(0, 2 * expected.length))];
      case "missing":
      case "width-changed":
        return [];
      default:
        return null;
    }
  };
  // Don't group unnamed bytes: "5 of the 43 unnamed bytes" is useless without their offsets.
  const parts = isUnnamed(site.kind) ? null : same();
  if (parts === null) return null;
  const { kind, expected_size, actual_size } = root;
  return [kind, site.kind, expected_size, actual_size, ...parts].join(" ");
}

type EditDescription = Pick<Edit, "site" | "detail">;
type Bytes = Pick<Edit, "expected" | "actual">;

function describeChange(
  table: FieldTable,
  root: FieldChange,
  bytes: Bytes,
  insertions: ReadonlyMap<string, number>,
): EditDescription {
  const { kind, fields } = root;
  if (fields === null) return describeInsertion(table, root, bytes.actual, insertions);
  const site = siteOfField(table, fields.first);
  const last = pathOfByte(table, fields.last, root.expected_offset + root.expected_size - 1);
  if (isUnnamed(site.kind)) {
    const path = pathOfByte(table, fields.first, root.expected_offset);
    const detail: EditDetail =
      kind === "inserted"
        ? { what: "inserted-beside", relation: "before", isAtEnd: false, copied: null }
        : { what: "bytes", last };
    return { site: { ...site, path }, detail };
  }
  if (kind === "removed") return describeRemoval(table, root, fields);
  if (kind === "inserted") {
    const passed = root.expected_offset - table.start(fields.first);
    return { site, detail: { what: "inserted-inside", passed } };
  }
  if (fields.first !== fields.last) {
    return { site, detail: { what: "fields-replaced", last } };
  }
  if (kind === "replaced") {
    return { site, detail: { what: "value-replaced", leaf: table.leaf(fields.first) } };
  }
  const narrower = Math.min(bytes.expected.length, bytes.actual.length);
  const expected = bytes.expected.subarray(0, narrower);
  const isSameValue = expected.every((byte, i) => byte === bytes.actual[i]);
  return { site, detail: { what: "width-changed", isSameValue } };
}

function describeInsertion(
  table: FieldTable,
  root: FieldChange,
  bytes: Uint8Array,
  insertions: ReadonlyMap<string, number>,
): EditDescription {
  const offset = root.expected_offset;
  const copied = table.elementsCopied(offset, bytes) ?? [];
  const isAfter = belongsToFieldBefore(table, root, bytes, insertions);
  const beside = isAfter ? offset - 1 : offset;
  const field = table.fieldAt(beside);
  const [element] = isAfter ? [] : table.elements.at(offset);
  return {
    site: element
      ? siteOfElement(table, element, field)
      : { ...siteOfField(table, field), path: pathOfByte(table, field, beside) },
    detail: {
      what: "inserted-beside",
      relation: isAfter ? "after" : "before",
      isAtEnd: offset === table.dump.length,
      copied: copied.length === 1 ? elementPath(copied[0] as Element) : null,
    },
  };
}

/**
 * Decides whether bytes inserted between two fields are described as "after" the first or "before"
 * the second. Prefers the kind of field that has more insertions beside it, as with a NUL after
 * each payload. In a tie, zeros after a number belong to that number, as with lengths written as
 * u64.
 */
function belongsToFieldBefore(
  table: FieldTable,
  root: FieldChange,
  bytes: Uint8Array,
  insertions: ReadonlyMap<string, number>,
): boolean {
  const offset = root.expected_offset;
  if (offset === 0) return false;
  if (offset === table.dump.length) return true;
  const [after, before] = neighbourKeys(table, root).map((key) => insertions.get(key) ?? 0);
  if (after !== before) return (after as number) > (before as number);
  const isZero = bytes.every((byte) => byte === 0);
  return isZero && isNumberType(table.leaf(table.fieldAt(offset - 1)).type);
}

/** Keys for the kinds of field on both sides of an insertion. */
function neighbourKeys(table: FieldTable, root: FieldChange): [after: string, before: string] {
  const offset = root.expected_offset;
  const kindAt = (at: number) =>
    at >= 0 && at < table.dump.length ? table.leaf(table.fieldAt(at)).kind : END_OF_DUMP;
  return [`after ${kindAt(offset - 1)}`, `before ${kindAt(offset)}`];
}

function describeRemoval(
  table: FieldTable,
  root: FieldChange,
  fields: NonNullable<FieldChange["fields"]>,
): EditDescription {
  const [start, end] = [root.expected_offset, root.expected_offset + root.expected_size];
  const elements = table.elements.between(start, end) ?? [];
  const [element] = elements;
  if (element !== undefined) {
    const site = siteOfElement(table, element, fields.first);
    if (elements.length === 1) return { site, detail: { what: "missing" } };
    const last = elementPath(elements.at(-1) as Element);
    return { site, detail: { what: "elements-missing", last } };
  }
  const site = siteOfField(table, fields.first);
  const isWhole = table.isBoundary(start) && table.isBoundary(end);
  if (fields.first === fields.last) {
    if (isWhole) return { site, detail: { what: "missing" } };
    const isTail = end === table.end(fields.first);
    const isHead = start === table.start(fields.first);
    const part = isTail ? "end" : isHead ? "start" : "inside";
    return { site, detail: { what: "part-missing", part } };
  }
  if (end === table.dump.length) {
    return { site, detail: { what: "rest-missing", remaining: start - table.start(fields.first) } };
  }
  return {
    site,
    detail: { what: "fields-missing", last: pathOfByte(table, fields.last, end - 1), isWhole },
  };
}

/**
 * The path of the field that holds a byte. An unnamed byte is identified by its exact offset, not
 * that of its hex row.
 */
function pathOfByte(table: FieldTable, field: number, offset: number): string {
  const { kind, place } = table.leaf(field);
  return isUnnamed(kind) && place !== undefined ? place(offset) : table.path(field);
}

function siteOfField(table: FieldTable, field: number): EditSite {
  const path = table.path(field);
  const { kind } = table.leaf(field);
  return { path, kind, total: table.total(kind), field: path, node: table.node(field) };
}

function siteOfElement(table: FieldTable, element: Element, field: number): EditSite {
  const kind = `${element.repeat.kind}[]`;
  const path = elementPath(element);
  return { ...siteOfField(table, field), path, kind, total: table.total(kind) };
}
