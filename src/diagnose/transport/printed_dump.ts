import { LIMITS } from "../../base/limits.ts";
import { ENCODINGS } from "../../base/pasted/encodings.ts";
import type { ByteNotation } from "../../base/pasted/notation.ts";
import { detectNotation, readPasted } from "../../base/pasted/read_pasted.ts";
import { STRING_LITERAL } from "../../base/pasted/string_literal.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { BASE64_BUG, BYTES_LITERAL, HEX_DUMP_BUG, NUMBER_LIST } from "./corruption_bugs.ts";
import { type CorruptedDump, HEX_TEXT } from "./transports.ts";

const PLAIN_HEX = /^[0-9a-f\n]*$/;
/** The lines that certutil writes around base64. */
const PEM_MARKS = /^-----[^\n]*-----\s*$/gm;
/** A word or two before a list, as in `dump: [68 83]`. */
const LABEL = /^[a-z][\w ]{0,40}[:=]? (?=\[)/i;
/** Shorter decodings are ignored, because an ordinary word could produce them. */
export const MIN_PRINTED_BYTES = 8;

/**
 * Decodes a dump that was printed as text. Yields each possible decoding, with the bug that prints
 * that form.
 */
export function* decodePrintedDump(printed: string): Generator<CorruptedDump> {
  const text = printed.replace(PEM_MARKS, "").replace(LABEL, "");
  for (const form of new Set(
    ENCODINGS.flatMap((encoding) => detectNotation(text, encoding) ?? []),
  )) {
    const bytes = readPasted(text, form, LIMITS.diagnosed_dump_bytes);
    if (bytes instanceof Uint8Array && bytes.length >= MIN_PRINTED_BYTES) {
      yield { bug: bugOfForm(form, text), bytes };
    }
  }
}

function bugOfForm(form: ByteNotation, text: string): Bug {
  if (form === STRING_LITERAL) return BYTES_LITERAL;
  if (form.encodings.includes("numbers")) return NUMBER_LIST;
  if (form.encodings.includes("base64")) return BASE64_BUG;
  return PLAIN_HEX.test(text) ? HEX_TEXT : HEX_DUMP_BUG;
}
