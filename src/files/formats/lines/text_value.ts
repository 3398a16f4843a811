import { areEqualSpans } from "../../../base/bytes.ts";
import { excerpt, MAX_EXCERPT_BYTES } from "../../../base/text/excerpt.ts";
import { quoted } from "../../../base/text/quoted.ts";
import { VALUE_SPELLING } from "../../../trees/selection.ts";
import type { Span, ValueSink } from "../../../trees/tree.ts";
import { LineMask, type MaskedParts, NO_PARTS, PART_SIZE } from "./line_mask.ts";
import { writeText } from "./text_numbers.ts";

/** The `--ignore` name that treats LF, CR LF and a missing final line end as equal. */
export const LINE_ENDS = "line ends";

export const [LINE_FEED, RETURN] = [0x0a, 0x0d];

/** Where the text of a line ends, before its LF or CR LF. */
export function textEnd(bytes: Uint8Array, start: number, end: number): number {
  if (end === start || bytes[end - 1] !== LINE_FEED) return end;
  return end - 2 >= start && bytes[end - 2] === RETURN ? end - 2 : end - 1;
}

/** The text of the line that contains `offset`, and where the `next` line starts. */
export function lineAround(bytes: Uint8Array, offset: number): Span & { readonly next: number } {
  const start = bytes.subarray(0, offset).lastIndexOf(LINE_FEED) + 1;
  const next = bytes.indexOf(LINE_FEED, offset) + 1 || bytes.length;
  return { start, end: textEnd(bytes, start, next), next };
}

/** Stands in for a masked part. It is outside the byte range, so it never equals any text. */
const MASKED_PART_TAG = -4;

export interface MaskedText extends Span {
  readonly bytes: Uint8Array;
  readonly parts: MaskedParts;
}

/**
 * Gives the canonical value of a line or cell: masked parts are left out, and numbers are parsed if
 * the sink wants them.
 */
export class TextValues {
  readonly mask: LineMask | null;

  constructor(masks: readonly string[]) {
    this.mask = LineMask.of(masks);
  }

  read(bytes: Uint8Array, start = 0, end = bytes.length): MaskedText {
    return { bytes, start, end, parts: this.mask?.search(bytes, start, end) ?? NO_PARTS };
  }

  write({ bytes, start, end, parts }: MaskedText, into: ValueSink, isCell = false): void {
    const { table, from, until } = parts;
    let done = start;
    for (let i = from; i < until; i += PART_SIZE) {
      writeText(bytes, done, table[i] as number, into);
      into.add(MASKED_PART_TAG);
      done = table[i + 1] as number;
    }
    writeText(bytes, done, end, into, isCell && done === start);
  }

  /** Names the kinds of formatting difference between two equivalent texts. */
  forms(expected: MaskedText, actual: MaskedText): string[] {
    const forms: string[] = [];
    const { table, until } = expected.parts;
    const { table: others, until: otherUntil } = actual.parts;
    let at = expected.start;
    let otherAt = actual.start;
    // Compares the next range of both texts, and moves past it.
    const areEqualUntil = (end: number, otherEnd: number): boolean => {
      const isEqual = areEqualSpans(expected.bytes, at, end, actual.bytes, otherAt, otherEnd);
      at = end;
      otherAt = otherEnd;
      return isEqual;
    };
    let isPlain = true;
    let j = actual.parts.from;
    for (let i = expected.parts.from; i < until && j < otherUntil; i += PART_SIZE, j += PART_SIZE) {
      if (!areEqualUntil(table[i] as number, others[j] as number)) isPlain = false;
      if (areEqualUntil(table[i + 1] as number, others[j + 1] as number)) continue;
      const name = (this.mask as LineMask).nameOf(table[i + 2] as number);
      if (!forms.includes(name)) forms.push(name);
    }
    if (!isPlain || !areEqualUntil(expected.end, actual.end)) forms.push(VALUE_SPELLING);
    return forms;
  }

  /**
   * Quotes a line or cell for display, with `<time>` for a masked timestamp, and truncates it if
   * long.
   */
  show(text: Uint8Array, from: number): string {
    const shown = excerpt(from === 0 ? this.masked(text) : text, from);
    const whole = quoted((from === 0 && this.mask?.shown(shown)) || shown);
    return shown.endsWith("…") && text.length > MAX_EXCERPT_BYTES ? whole.slice(0, -1) : whole;
  }

  private masked(text: Uint8Array): Uint8Array {
    return this.mask?.apply(text) ?? text;
  }
}

/**
 * Shows just the parts of two texts that have this formatting difference; null if the whole texts
 * should be shown.
 */
export function showFormattingDifference(
  { form, region }: { readonly form: string | null; readonly region: string | null },
  ...both: [Uint8Array, Uint8Array]
): readonly string[] | null {
  if (form === LINE_ENDS) return both.map(describeEnd);
  if (region === "gap") return both.map((bytes) => quoted(excerpt(bytes)));
  if (form === VALUE_SPELLING) return both.map((bytes) => excerpt(bytes));
  return (
    LineMask.of([form ?? ""])
      ?.differing(...both)
      .get(form ?? "") ?? null
  );
}

function describeEnd(bytes: Uint8Array): string {
  if (bytes.at(-1) === RETURN) return "CR";
  const at = bytes.lastIndexOf(LINE_FEED);
  return at < 0 ? "missing" : bytes[at - 1] === RETURN ? "CR LF" : "LF";
}
