import { areEqual } from "../../base/bytes.ts";
import { excerpt, SHOWN_BYTES } from "../../base/text/excerpt.ts";
import { quoted } from "../../base/text/quoted.ts";
import { writeDecimal } from "../decimal.ts";
import { VALUE_SPELLING } from "../selection.ts";
import type { ValueSink } from "../tree.ts";
import { LineMask } from "./line_mask.ts";

/** Ignoring this name lets lines end in LF or CR LF, and the last one in nothing. */
export const LINE_ENDS = "line ends";

export const [LINE_FEED, RETURN] = [0x0a, 0x0d];

/** Where the text of a line ends, before its LF or CR LF. */
export function textEnd(bytes: Uint8Array, start: number, end: number): number {
  if (end === start || bytes[end - 1] !== LINE_FEED) return end;
  return end - 2 >= start && bytes[end - 2] === RETURN ? end - 2 : end - 1;
}

/** A unit may follow it. Versions, addresses, times of day, hex and codes such as 007 have no numbers in them. */
const NUMBER =
  /(?<![\w.]|\d:)-?(?:0|[1-9]\d{0,400})(?:\.\d{1,400})?(?:[eE][-+]?\d{1,4})?(?![\w.]{0,64}\d)/g;
const DECODER = new TextDecoder("latin1");
/** For fewer bytes, calling the decoder takes longer than a loop. */
const DECODED_BYTES = 13;

/** A character for each byte, so that indexes count bytes. */
function charactersOf(bytes: Uint8Array, start: number, end: number): string {
  if (end - start >= DECODED_BYTES) return DECODER.decode(bytes.subarray(start, end));
  let text = "";
  for (let at = start; at < end; at++) text += String.fromCharCode(bytes[at] as number);
  return text;
}

function writeText(bytes: Uint8Array, start: number, end: number, into: ValueSink): void {
  let done = start;
  if (into.wantsNumbers) {
    const text = charactersOf(bytes, start, end);
    // matchAll would copy the expression for each line, which takes longer than searching a short one.
    NUMBER.lastIndex = 0;
    for (let found = NUMBER.exec(text); found !== null; found = NUMBER.exec(text)) {
      const [from, until] = [start + found.index, start + NUMBER.lastIndex];
      into.addBytes(bytes, done, from);
      done = writeDecimal(bytes, from, until, into) ? until : from;
    }
  }
  into.addBytes(bytes, done, end);
}

/** What the text of a line or of a cell means: masked parts are left out, and numbers are numbers. */
export class TextValues {
  private readonly mask: LineMask | null;

  constructor(masks: readonly string[]) {
    this.mask = LineMask.of(masks);
  }

  write(bytes: Uint8Array, start: number, end: number, into: ValueSink): void {
    if (this.mask === null) writeText(bytes, start, end, into);
    else {
      const text = this.masked(bytes.subarray(start, end));
      writeText(text, 0, text.length, into);
    }
  }

  /** The forms in which two texts differ that mean the same. */
  forms(ours: Uint8Array, theirs: Uint8Array): string[] {
    const masks = [...(this.mask?.differing(ours, theirs).keys() ?? [])];
    const isPlain = areEqual(this.masked(ours), this.masked(theirs));
    return isPlain ? masks : [...masks, VALUE_SPELLING];
  }

  /** In quotes, with `<time>` for a masked timestamp. A long text is cut, and ends in `…`. */
  show(text: Uint8Array, from: number): string {
    const shown = excerpt(from === 0 ? this.masked(text) : text, from);
    const whole = quoted((from === 0 && this.mask?.shown(shown)) || shown);
    return shown.endsWith("…") && text.length > SHOWN_BYTES ? whole.slice(0, -1) : whole;
  }

  private masked(text: Uint8Array): Uint8Array {
    return this.mask?.over(text) ?? text;
  }
}

/** The part in which two pieces of text differ in a form; null if that is all of them. */
export function shownForm(
  { form, piece }: { readonly form: string | null; readonly piece: string | null },
  ...both: [Uint8Array, Uint8Array]
): readonly string[] | null {
  if (form === LINE_ENDS) return both.map(endInWords);
  if (piece === "gap") return both.map((bytes) => quoted(excerpt(bytes)));
  if (form === VALUE_SPELLING) return both.map((bytes) => excerpt(bytes));
  return (
    LineMask.of([form ?? ""])
      ?.differing(...both)
      .get(form ?? "") ?? null
  );
}

function endInWords(bytes: Uint8Array): string {
  if (bytes.at(-1) === RETURN) return "CR";
  const at = bytes.lastIndexOf(LINE_FEED);
  return at < 0 ? "missing" : bytes[at - 1] === RETURN ? "CR LF" : "LF";
}
