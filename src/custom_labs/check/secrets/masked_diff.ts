import { firstDifference } from "../../../base/bytes.ts";
import { EQUAL_BYTES_SHOWN, MAX_EXCERPT_BYTES } from "../../../base/text/excerpt.ts";
import { escapeIn } from "../../../files/diff/escaped_text.ts";
import type { FormatDiff } from "../../../files/diff/format_diff.ts";
import { type BrokenJson, tokensAround } from "../../../files/formats/json/json_parse_error.ts";
import { lineAround, showFormattingDifference } from "../../../files/formats/lines/text_value.ts";
import { lineAtError } from "../../../files/report/format_place.ts";
import { type Difference, type DifferenceSide, mapPaths } from "../../../trees/difference.ts";
import type { PathStep } from "../../../trees/path.ts";

export interface Masker {
  /** Masks a range of the expected text (0) or the actual one (1). */
  range(side: 0 | 1, start: number, end: number): Uint8Array;
  /** Masks a name or a key. */
  name(text: string): string;
}

/**
 * Quotes a diff's values again, masked. Each quote is masked before it is cut, or half a token could
 * remain. Verdicts and offsets stay as they are.
 */
export function maskDiff(formatDiff: FormatDiff, mask: Masker): FormatDiff {
  const { diff, contents, broken, places, values, notes } = formatDiff;
  const differences = diff.differences.map((difference) =>
    maskDifference(difference, formatDiff, mask),
  );
  const lines = places?.first ? [places.first, lineAtError(formatDiff) ?? []].flat() : [];
  const maskLines = (side: 0 | 1) => {
    const spans = lines.map(({ offsets }) => lineAround(contents[side].bytes, offsets[side]));
    // With its end, a line is the same quote as in its difference, and so is masked only once.
    return new Map(spans.map(({ start, next }) => [start, mask.range(side, start, next)]));
  };
  const list = values.list.map((value) => ({ ...value, name: mask.name(value.name) }));
  return {
    ...formatDiff,
    diff: mapPaths({ ...diff, differences }, (path) => path.map((step) => maskStep(step, mask))),
    broken: broken && maskError(broken, mask),
    values: { ...values, list },
    notes: notes.map((note) =>
      "near" in note && note.near ? { ...note, near: mask.name(note.near) } : note,
    ),
    maskedLines: [maskLines(0), maskLines(1)],
  };
}

function maskError(broken: BrokenJson, mask: Masker): BrokenJson {
  const { file, offset, found } = broken;
  const side = file === "expected" ? 0 : 1;
  const before = mask.range(side, Math.max(0, offset - MAX_EXCERPT_BYTES), offset);
  const after = mask.range(side, offset, offset + MAX_EXCERPT_BYTES);
  return { ...broken, ...tokensAround(before, after, found === null) };
}

function maskDifference(
  difference: Difference,
  { parsed, contents, format }: FormatDiff,
  mask: Masker,
): Difference {
  const { what, form, region, expected, actual, order } = difference;
  // Only a changed value is shown from where it differs. Otherwise its start is enough.
  const max = what === "changed" ? Infinity : 4 * MAX_EXCERPT_BYTES;
  const bytesOf = (i: 0 | 1, side: DifferenceSide | null) =>
    side === null
      ? new Uint8Array()
      : mask.range(i, side.start, Math.min(side.end, side.start + max));
  const both = [bytesOf(0, expected), bytesOf(1, actual)] as const;
  const isLong = both.some(({ length }) => length > MAX_EXCERPT_BYTES);
  const from =
    isLong && what === "changed" ? Math.max(0, firstDifference(...both) - EQUAL_BYTES_SHOWN) : 0;
  const formatting =
    format !== "json" && form !== null ? showFormattingDifference(difference, ...both) : null;
  const requote = <Side extends DifferenceSide>(
    i: 0 | 1,
    side: Side,
    bytes: Uint8Array,
    text?: string,
  ): Side => {
    const shown = text ?? parsed[i].tree.show(side.node, from, bytes);
    return { ...side, text: escapeIn([contents[i]], shown) };
  };
  const maskName = <Side extends DifferenceSide>(side: Side) => ({
    ...side,
    text: mask.name(side.text),
  });
  const maskSide = (i: 0 | 1, side: DifferenceSide) =>
    region === "lead" ? maskName(side) : requote(i, side, both[i], formatting?.[i]);
  // A reordering of fields quotes only their names.
  const maskMoved = <Side extends DifferenceSide>(i: 0 | 1, side: Side) =>
    order?.of === "fields" ? maskName(side) : requote(i, side, bytesOf(i, side));
  return {
    ...difference,
    expected: expected && maskSide(0, expected),
    actual: actual && maskSide(1, actual),
    order: order && {
      ...order,
      moved: { ...order.moved, first: order.moved.first.map((side) => maskMoved(1, side)) },
      divergence: [maskMoved(0, order.divergence[0]), maskMoved(1, order.divergence[1])],
    },
  };
}

function maskStep(step: PathStep, mask: Masker): PathStep {
  if ("key" in step) return { ...step, value: mask.name(step.value) };
  if (!("name" in step)) return step;
  const name = mask.name(step.name);
  // Some steps, such as ALL_LINES, are recognised by their identity.
  return name === step.name ? step : { ...step, name };
}
