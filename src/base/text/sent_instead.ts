import { hashInText } from "../hash_text.ts";
import { hex } from "../hex.ts";
import { InputText } from "./input_text.ts";

/** Recognises what users send instead of a dump: its hash, or its file name. */

/** Larger files can't be the output of sha256sum, which is one line with a hash and a path. */
const MAX_BYTES = 4_096;

/** As much of a file as a hash or a file name may take, as text. */
export function beginningOf(file: Uint8Array): string {
  return new InputText(file.subarray(0, MAX_BYTES)).text;
}

/** The hash in a file that has nothing else; null for any other file. */
export function hashInFile(file: Uint8Array): string | null {
  return file.length > MAX_BYTES ? null : hashInText(beginningOf(file));
}

/** Like {@link hashInFile}, for a custom lab. If its program prints checksums, a hash may be the dump itself. */
export function hashInsteadOf(
  expected: { readonly dump: Uint8Array; readonly isHash?: true },
  file: Uint8Array,
): string | null {
  const hash = hashInFile(file);
  if (hash === null || isDumpInHex(hash, expected.dump)) return null;
  return !expected.isHash && /[0-9a-f]{16}/i.test(beginningOf(expected.dump)) ? null : hash;
}

/** A dump of 32 bytes, printed in hex, looks like a hash. */
export function isDumpInHex(hash: string, dump: Uint8Array): boolean {
  return hash.length === 2 * dump.length && hash === hex(dump);
}

/** A name with an extension or a folder, or `-` for standard input. */
const FILE_NAME = /^(-|[\w.~/:\\-]{0,200}[./\\][a-z][\w-]{0,50})$/i;

/** A sentence for a body that looks like a file name; null for any other. */
export function describeFileName(body: Uint8Array): string | null {
  const text = beginningOf(body);
  if (!FILE_NAME.test(text)) return null;
  return "This looks like a file's name, not its contents. curl needs an @ before it: --data-binary @FILE.";
}
