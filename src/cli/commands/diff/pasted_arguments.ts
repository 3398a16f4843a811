import { LIMITS } from "../../../base/limits.ts";
import { BASE64, BASE64_PREFIX } from "../../../base/pasted/base64.ts";
import { splitAs } from "../../../base/pasted/encodings.ts";
import { matchesFraction } from "../../../base/pasted/notation.ts";
import { detectNotation, readPasted } from "../../../base/pasted/read_pasted.ts";
import { utf8Bytes } from "../../../base/utf8_bytes.ts";
import { isDecoding, type NamedFile } from "../../../files/compare/decoded_files.ts";
import { shorten } from "../../../report/text_parts/visible.ts";
import { UsageError } from "../../arguments/usage.ts";

/** Distinguishes bytes pasted on the command line from a mistyped file name. */

/** Whether an argument is clearly bytes, ambiguous, or more likely a file name. */
type ArgumentKind = "bytes" | "either" | "name";

const MAX_NAME_LENGTH = 20;

/**
 * Wraps pasted arguments as files. A null in `words` stands for a real file, and stays null. Throws
 * a UsageError for a word that looks like a mistyped file name.
 */
export function pastedArguments(
  words: readonly (string | null)[],
  as: string | undefined,
): (NamedFile | null)[] {
  const kinds = words.map((word) => (word === null ? null : classifyArgument(word, as)));
  // If another argument is a file, an ambiguous word is treated as a file name too.
  const expectsBytes = kinds.includes("bytes") || (isDecoding(as) && !kinds.includes(null));
  const isRefused = (kind: ArgumentKind | null) =>
    kind === "name" || (kind === "either" && !expectsBytes);
  const refused = words[kinds.findIndex(isRefused)];
  if (refused != null)
    throw new UsageError(`${shorten(refused, 200)}: no such file${prefixHint(refused)}`);
  const names = words.map((word) =>
    shorten(word?.trim().replace(/\s+/g, " ") ?? "", MAX_NAME_LENGTH),
  );
  const areAlike = names[0] === names[1] && words[0] !== words[1];
  return words.map((word, i) => {
    const name = areAlike ? `argument ${i + 1}` : (names[i] as string);
    return word === null ? null : { name, bytes: utf8Bytes(word), isPasted: true };
  });
}

function classifyArgument(word: string, as: string | undefined): ArgumentKind {
  const { encoding } = splitAs(as);
  const form = detectNotation(word, encoding);
  if (form === null) return "name";
  if (BASE64_PREFIX.test(word) || /^(0x|\\x|b?["'])/i.test(word)) return "bytes";
  if (form === BASE64) {
    if (word.endsWith("=") || word.includes("\n")) return "bytes";
    // Base64 switches case often, so runs of lower-case letters suggest a file name.
    const hasWords = matchesFraction(word, /[A-Za-z][a-z]{2,}/g, 3, 5);
    const hasCases = /[A-Z]/.test(word) && (/[a-z]/.test(word) || encoding === "base64");
    return hasCases && !hasWords && !/\.\w/.test(word) ? "either" : "name";
  }
  if (/[[{(<\\\n]/.test(word)) return "bytes";
  // File names have an extension, a slash, or non-hex letters.
  if (/\.\w|\//.test(word) || (word.length < 8 && /[g-z_]/i.test(word))) return "name";
  if (/^[\d-]+$/.test(word) || /[g-z_]/i.test(word)) return "either";
  if (/[\s,:]/.test(word) || word.length >= (/\d/.test(word) ? 6 : 8)) return "bytes";
  return /\d/.test(word) ? "either" : "name";
}

/** Suggests the prefix that marks a decodable word as bytes; empty if the word doesn't decode. */
function prefixHint(word: string): string {
  if (/^([0-9a-f]{2})+$/i.test(word)) return `; for hex bytes, write 0x${shorten(word, 40)}`;
  const isBase64 =
    /^[\w+-]+$/.test(word) &&
    /.[A-Z]/.test(word) &&
    readPasted(word, BASE64, LIMITS.body_bytes) instanceof Uint8Array;
  return isBase64 ? `; for base64 bytes, write base64:${shorten(word, 40)}` : "";
}
