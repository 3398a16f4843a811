import { areEqual } from "../../base/bytes.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import type { SuiteScenario } from "../../labs/parts/suite.ts";

/** Finds a binary dump among the text that a program printed to the same output. */

/** The control characters found in logs: tab, LF, CR and the escape that starts a colour. */
const LOG_CONTROLS = [0x09, 0x0a, 0x0d, 0x1b];
const TAIL_BYTES = 64;

/** The number of bytes before the first control character that logs don't use. */
function leadingTextLength(bytes: Uint8Array): number {
  const end = bytes.findIndex((byte) => byte < 0x20 && !LOG_CONTROLS.includes(byte));
  return end < 0 ? bytes.length : end;
}

/**
 * Whether bytes look like a log message. One or two characters without a newline could just as well
 * be a field.
 */
export function isLogMessage(bytes: Uint8Array): boolean {
  if (leadingTextLength(bytes) < bytes.length) return false;
  const text = new TextDecoder().decode(bytes);
  return !text.includes("\ufffd") && (text.length > 2 || text.includes("\n"));
}

/**
 * Returns a function that tells whether `output` is exactly a given dump with text before it, after
 * it, or both.
 */
export function strayTextMatcher(output: Uint8Array): (dump: Uint8Array) => boolean {
  const textLength = leadingTextLength(output);
  return (dump) => {
    // Align on the first binary byte, which must belong to the dump.
    const start = textLength - leadingTextLength(dump);
    const end = start + dump.length;
    if (start < 0 || !areEqual(output.subarray(start, end), dump)) return false;
    const [before, after] = [output.subarray(0, start), output.subarray(end)];
    // Text that only repeats the dump's start, such as its magic, was probably written twice.
    if (start > 0 && areEqual(before, dump.subarray(0, start))) return false;
    if (start > 0) return isLogMessage(before) && (after.length === 0 || isLogMessage(after));
    // A lone line ending is `trailing-newline` or `trailing-crlf` instead (transports.ts).
    return isLogMessage(after) && !["\n", "\r\n"].some((line) => areEqual(after, utf8Bytes(line)));
  };
}

/** Finds the scenario whose expected dump, followed by text, makes up the output. */
export async function scenarioBeforeText(
  output: Uint8Array,
  scenarios: readonly SuiteScenario[],
): Promise<SuiteScenario | null> {
  for (const scenario of scenarios) {
    const { size_bytes, sha256 } = scenario;
    // Only look at the beginning of the text: a log may be long.
    const tail = output.subarray(size_bytes, size_bytes + TAIL_BYTES);
    if (tail.length === 0 || leadingTextLength(tail) < tail.length) continue;
    if ((await sha256Hex(output.subarray(0, size_bytes))) === sha256) return scenario;
  }
  return null;
}

/** Strips a message that precedes one of these magics. Returns null if there is none. */
export function withoutLeadingText(
  output: Uint8Array,
  magics: readonly string[],
): Uint8Array | null {
  const length = leadingTextLength(output);
  if (length === output.length) return null;
  const text = new TextDecoder("utf-8", { fatal: false, ignoreBOM: true }).decode(
    output.subarray(0, length),
  );
  // Use the last occurrence, because the message itself may mention the magic.
  const index = Math.max(0, ...magics.map((magic) => text.lastIndexOf(magic)));
  const before = utf8Bytes(text.slice(0, index));
  return isLogMessage(before) ? output.subarray(before.length) : null;
}
