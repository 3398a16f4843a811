import { hashInText } from "../hash_text.ts";
import { hex } from "../hex.ts";
import { InputText } from "./input_text.ts";

/** Recognises what users send instead of a dump: its hash, or its file name. */

/** The size limit for sha256sum's output: one line with a hash and a path. */
const MAX_BYTES = 4_096;

/** Decodes the start of a file: enough for a hash or a file name. */
export function beginningOf(file: Uint8Array): string {
  return new InputText(file.subarray(0, MAX_BYTES)).text;
}

/** Extracts the hash from a file that has only a hash or a hash tool's output; otherwise null. */
export function hashInFile(file: Uint8Array): string | null {
  return file.length > MAX_BYTES ? null : hashInText(beginningOf(file));
}

/**
 * Like {@link hashInFile}, for a custom lab. Returns null if the expected dump contains checksums,
 * since the file may then be a real dump.
 */
export function hashInsteadOf(
  expected: { readonly dump: Uint8Array; readonly isHash?: true },
  file: Uint8Array,
): string | null {
  const hash = hashInFile(file);
  if (hash === null || isDumpInHex(hash, expected.dump)) return null;
  return !expected.isHash && /[0-9a-f]{16}/i.test(beginningOf(expected.dump)) ? null : hash;
}

/** Whether an apparent hash is really a 32-byte dump, printed in hex. */
export function isDumpInHex(hash: string, dump: Uint8Array): boolean {
  return hash.length === 2 * dump.length && hash === hex(dump);
}

/** Matches a file name with an extension or folder, or `-` for stdin. */
const FILE_NAME = /^(-|[\w.~/:\\-]{0,200}[./\\][a-z][\w-]{0,50})$/i;

/** Returns advice if a request body looks like a file name; otherwise null. */
export function describeFileName(body: Uint8Array): string | null {
  const text = beginningOf(body);
  if (!FILE_NAME.test(text)) return null;
  return "This looks like a file's name, not its contents. curl needs an @ before it: --data-binary @FILE.";
}
