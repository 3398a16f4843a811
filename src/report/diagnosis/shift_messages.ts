import { joinList } from "../../base/text/lists.ts";
import { plural } from "../../base/text/plural.ts";
import type { Shift, ShiftPlace } from "../../dumps/align/shift.ts";
import { WIDTHS } from "../../dumps/align/widths.ts";
import type { Report } from "../schema.ts";
import { describeEntry } from "./entry_messages.ts";

/**
 * Describes bytes that were inserted into or lost from a lab's dump. They shift the first wrong
 * field, so its decoded value is meaningless.
 */

type ShiftSource = Pick<Report, "first_divergence"> & Partial<Pick<Report, "alignment" | "files">>;

interface WordingOptions {
  /**
   * Describes the shift from the expected dump's side: inserted bytes are called missing, and vice
   * versa.
   */
  readonly isReversed?: boolean;
  /** Whether to write `nodes[0].last_zxid` instead of `last_zxid`. */
  readonly hasFullPath?: boolean;
  /** The field that the sentence has just named. A shift that starts in it is "here". */
  readonly namedField?: string;
}

/**
 * Describes a shift: `4 bytes were inserted before last_zxid, in each node`. Returns null if there
 * is none, or if it is reported as a wider field.
 */
export function describeShift(report: ShiftSource, wording: WordingOptions = {}): string | null {
  const shift = report.first_divergence?.shift;
  const [place, ...others] = shift?.places ?? [];
  if (shift === undefined || place === undefined) return null;
  const { isReversed = false } = wording;
  const entry = report.first_divergence?.entry;
  if (entry !== undefined) {
    const node = entry.list.includes(".") ? `in ${entry.list}, ` : "";
    return node + describeEntry(entry, isReversed);
  }
  if (isOnlyWider(shift) && !isReversed) return null;
  const { kind, size_bytes: size, widened } = shift;
  const [was, is] = size === 1 ? ["was", "is"] : ["were", "are"];
  const verb = (kind === "inserted") === isReversed ? `${is} missing` : `${was} inserted`;
  // If neighbouring bytes are equal, the shift could be in several places.
  const elsewhere = others.map((other) =>
    other.each === place.each && other.relation === "before"
      ? `before ${nameOf(other.field)}`
      : describePlace(other),
  );
  const alternatives = elsewhere.length > 1 ? [`at ${elsewhere.length} other places`] : elsewhere;
  if (widened !== null && !isReversed) {
    const { field, size_expected } = widened;
    alternatives.push(
      `${nameOf(field)} is ${size_expected + size} bytes wide, expected ${size_expected}`,
    );
  }
  const or = alternatives.length === 0 ? "" : ` (or ${alternatives.join(", or ")})`;
  return `${plural(size, "byte")} ${verb} ${describePlace(place, wording)}${or}`;
}

export function describeShiftCause(shift: Shift) {
  const { kind, places, has_wrong_values } = shift;
  const lost = places.map((place) => place.lost.map(nameOf).join(" and ")).filter(Boolean);
  const fitting = joinList(
    places.map((place) => describePlace({ ...place, each: null })),
    "or",
  );
  const evidence = [
    "The later fields are shifted",
    ...(places.length > 1 ? [`The shift may start ${fitting}`] : []),
    ...(has_wrong_values ? ["Some values differ too"] : []),
  ];
  return {
    title:
      kind === "inserted"
        ? "The dump has bytes that the specification doesn't list"
        : `The dump lacks ${lost.length === 0 ? "some bytes" : joinList(lost, "or")}`,
    evidence: evidence.join(". "),
    fix: "Write exactly the specified fields and widths, without padding.",
  };
}

/** Describes the first wrong field's actual and expected width; null unless they differ. */
export function wrongWidthIn({ first_divergence: first, alignment }: ShiftSource) {
  const width = (field: string, node: number | null, actual: number, expected: number) => ({
    field,
    node,
    actual: `${plural(actual, "byte")} wide`,
    expected: `${expected}`,
  });
  if (first?.shift !== undefined) {
    const { widened, size_bytes } = first.shift;
    if (widened === null || !isOnlyWider(first.shift)) return null;
    return width(
      widened.field,
      first.node,
      widened.size_expected + size_bytes,
      widened.size_expected,
    );
  }
  if (alignment == null || alignment.reordered.length + alignment.swapped.length > 0) return null;
  const [edit] = alignment.edits;
  if (edit?.kind !== "widened" && edit?.kind !== "narrowed") return null;
  return width(edit.field, edit.node, edit.size_actual, edit.size_expected);
}

/** Whether the first wrong byte is in a field that has only moved, or is missing. */
export function hasMoved(report: ShiftSource): boolean {
  const { first_divergence: first, files } = report;
  if (first === null) return false;
  if (first.shift !== undefined || files?.is_shifted) return true;
  return (wrongWidthIn(report) ?? first).field !== first.field;
}

/**
 * Whether the inserted zeros must belong to a wider integer. Three zeros after a u8 are unlikely to
 * be a separate field.
 */
function isOnlyWider({ widened, size_bytes }: Shift): boolean {
  return widened !== null && !WIDTHS.includes(size_bytes);
}

function describePlace(
  { relation, field, each }: ShiftPlace,
  { hasFullPath, namedField }: WordingOptions = {},
): string {
  const elements = each && `each ${elementOf(each)}`;
  if (relation === "end") return `at the end of ${elements ?? (field || "the dump")}`;
  const name = elements === null || hasFullPath ? field : nameOf(field);
  const where = relation === "at" && field === namedField ? "here" : `${relation} ${name}`;
  return elements === null ? where : `${where}, in ${elements}`;
}

function elementOf(list: string): string {
  if (list === "nodes") return "node";
  return list === "entries" ? "entry" : `entry of ${nameOf(list)}`;
}

/** Strips a path up to its last index: `nodes[0].role` becomes `role`. */
function nameOf(path: string): string {
  return path.replace(/^.*\]\./, "");
}
