import { LIMITS } from "../../../base/limits.ts";
import { HEX_DUMP } from "../../../base/pasted/hex_dump.ts";
import { type PasteError, readPasted } from "../../../base/pasted/read_pasted.ts";
import { isBarePrompt, type RunFlags, splitPastedLines, stripColours } from "./terminal_lines.ts";

/** A dump as xxd, hexdump or od prints it. */
export interface Listing {
  readonly decoded: Uint8Array | PasteError;
  /** The command that ran the program; null if the text doesn't include it. */
  readonly command: string | null;
}

/** Matches the commands above a listing, up to the end of the line that runs the listing tool. */
const COMMANDS = /^[\s\S]{0,4096}?(?:^|[\s|])(?:xxd|hexdump|hd|od)(?:[ \t].*)?\r?\n(?=\s*0000)/;
/** A line like `2024: HASH` looks like one of xxd's rows, but is from a log. */
const NUMBERED_HASH = /^\s*(?!0+:)\w+: +[0-9a-f]{64}/i;
/** Matches a row, even a damaged one. Its character column may end like a prompt. */
const ROW = /^(?:00|[0-9a-f]{4,16}:?\s|\*)/i;

/**
 * Decodes a listing, which may be copied with the command above it and the prompt below. Returns
 * null for other text. That includes a listing inside a log, which may show the expected dump.
 */
export function readListing(pasted: string, runFlags: RunFlags): Listing | null {
  const text = stripColours(pasted).trimEnd();
  const above = HEX_DUMP.fits(text) ? "" : (COMMANDS.exec(text)?.[0] ?? "");
  const lastLine = text.slice(text.lastIndexOf("\n") + 1);
  const prompt = isBarePrompt(lastLine) && !ROW.test(lastLine.trimStart()) ? lastLine : "";
  const rows = text.slice(above.length, text.length - prompt.length);
  if (!HEX_DUMP.fits(rows) || NUMBERED_HASH.test(rows)) return null;
  const commands = splitPastedLines(above).filter((line) => runFlags.find(line) !== null);
  // Keep the line breaks, so that an error's line number counts from the top of the text.
  const blankLines = above.replace(/[^\n]/g, "");
  return {
    decoded: readPasted(blankLines + rows, HEX_DUMP, LIMITS.body_bytes),
    command: commands.length === 1 ? (commands[0] as string) : null,
  };
}
