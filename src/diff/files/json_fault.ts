import { charactersOf } from "../../base/text/given_text.ts";
import type { Pieces, Work } from "../../base/work.ts";
import { QUOTE } from "../../formats/json/json_scalars.ts";
import { JsonText } from "../../formats/json/json_text.ts";

/** The place at which a text stops being JSON. */
export interface JsonFault {
  readonly offset: number;
  /** Where its line begins. */
  readonly start: number;
  /** Both from 1. */
  readonly line: number;
  readonly column: number;
  /** The unexpected mark, word or string; null if the text ends too early. */
  readonly found: string | null;
  /** The one before it; null if there is none nearby. */
  readonly before: string | null;
  /** Whether the file begins as JSON, and whether a whole text of JSON comes before the fault. */
  readonly isBegun: boolean;
  readonly isLines: boolean;
}

/** How many bytes to keep on each side of the fault. */
const NEAR = 40;
const TOKEN = String.raw`("[^"\n]*"|[^\s,:"[\]{}]+|\S)`;
const [FIRST, LAST] = [new RegExp(`^${TOKEN}`, "u"), new RegExp(`${TOKEN}\\s*$`, "u")];

/** Finds the fault in a text that is no JSON. */
export function* findingJsonFault(bytes: Uint8Array, pieces: Pieces): Work<JsonFault> {
  const text = new WatchedJson(bytes);
  const first = text.next(0);
  let at = first;
  while (text.isContainer(at)) {
    const end = yield* text.reading(at, null, null, pieces);
    if (end < 0) break;
    if (pieces.isFull(1 + ((end - at) >>> 4))) yield;
    at = text.next(end);
  }
  const offset = text.token;
  const start = bytes.subarray(0, offset).lastIndexOf(0x0a) + 1;
  const textOf = (from: number, until: number) =>
    new TextDecoder().decode(bytes.subarray(from, until)).replace(/^\ufffd+|\ufffd$/g, "");
  return {
    offset,
    start,
    line: text.lineAt(offset),
    column: 1 + charactersOf(bytes.subarray(start, offset)),
    found: text.isCut() ? null : (FIRST.exec(textOf(offset, offset + NEAR))?.[0] ?? "\ufffd"),
    before: LAST.exec(textOf(Math.max(0, offset - NEAR), offset))?.[1] ?? null,
    isBegun: text.isContainer(first),
    isLines: at > first,
  };
}

/** Remembers where the last token begins. That would slow down the reading of valid JSON. */
class WatchedJson extends JsonText {
  token = 0;

  protected override skipSpace(from: number): number {
    this.token = super.skipSpace(from);
    return this.token;
  }

  /** Whether the file ends before the last token, or inside a string. */
  isCut(): boolean {
    const { bytes, token } = this;
    return token >= bytes.length || (bytes[token] === QUOTE && this.readText(token) < 0);
  }
}
