import { hashInText } from "../../../base/hash_text.ts";
import { hex } from "../../../base/hex.ts";
import { LIMITS } from "../../../base/limits.ts";
import { HEX_DIGITS } from "../../../base/pasted/hex_digits.ts";
import { HEX_DUMP } from "../../../base/pasted/hex_dump.ts";
import { type PasteError, readPasted } from "../../../base/pasted/read_pasted.ts";
import { utf8Bytes } from "../../../base/utf8_bytes.ts";
import { isBarePrompt, type RunFlags, splitPastedLines, stripColours } from "./terminal_lines.ts";

/** A dump as xxd, hexdump or od prints it. */
export interface Listing {
  readonly decoded: Uint8Array | PasteError;
  /** The command that ran the program; null if the text doesn't include it. */
  readonly command: string | null;
  /** Set if the rows have no offsets, as from `xxd -p`. */
  readonly isPlain?: true;
}

/** Matches the commands above a listing, up to the end of the line that runs the listing tool. */
const COMMANDS =
  /^[\s\S]{0,4096}?(?:^|[\s|])(?:xxd|hexdump|hd|od)(?:[ \t].*)?\r?\n(?=\s*(?:0000|(?:[0-9a-fA-F]{2} ?){8}))/;
/** A line like `2024: HASH` looks like one of xxd's rows, but is from a log. */
const NUMBERED_HASH = /^\s*(?!0+:)\w+: +[0-9a-f]{64}/i;
/** Matches a row, even a damaged one. Its character column may end like a prompt. */
const ROW = /^(?:00|[0-9a-f]{4,16}:?\s|[0-9a-f]{16}|\*)/i;
/** How much of plain hex is searched for a lab's magic. */
const HEAD_CHARACTERS = 256;

/**
 * Decodes a listing, which may be copied with the command above it and the prompt below. Returns
 * null for other text. That includes a listing inside a log, which may show the expected dump.
 */
export function readListing(
  pasted: string,
  runFlags: RunFlags,
  magics: readonly string[],
): Listing | null {
  const text = stripColours(pasted).trimEnd();
  const above = HEX_DUMP.fits(text) ? "" : (COMMANDS.exec(text)?.[0] ?? "");
  const lastLine = text.slice(text.lastIndexOf("\n") + 1);
  const prompt = isBarePrompt(lastLine) && !ROW.test(lastLine.trimStart()) ? lastLine : "";
  const rows = text.slice(above.length, text.length - prompt.length);
  const isPlain = !HEX_DUMP.fits(rows);
  if (isPlain ? !isPlainDump(rows, magics) : NUMBERED_HASH.test(rows)) return null;
  const commands = splitPastedLines(above).filter((line) => runFlags.find(line) !== null);
  // Keep the line breaks, so that an error's line number counts from the top of the text.
  const numbered = above.replace(/[^\n]/g, "") + rows;
  const command = commands.length === 1 ? (commands[0] as string) : null;
  return isPlain
    ? { decoded: decodePlain(numbered), command, isPlain }
    : { decoded: readPasted(numbered, HEX_DUMP, LIMITS.body_bytes), command };
}

/** Whether the text is hex that starts with one of the magics, and isn't as long as a hash. */
function isPlainDump(rows: string, magics: readonly string[]): boolean {
  const digits = rows
    .slice(0, HEAD_CHARACTERS)
    .toLowerCase()
    .replace(/0x|[\s,:]/g, "");
  return (
    magics.some((magic) => digits.startsWith(hex(utf8Bytes(magic)))) && hashInText(rows) === null
  );
}

function decodePlain(rows: string): Uint8Array | PasteError {
  // Without offsets, nothing says how many rows od left out.
  const star = rows.split("\n").findIndex((row) => row.trim() === "*");
  return star < 0
    ? readPasted(rows, HEX_DIGITS, LIMITS.body_bytes)
    : { line: star + 1, column: 1, message: "the * hides repeated rows; run od with -v" };
}
