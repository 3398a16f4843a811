import { concatenated } from "../../base/bytes.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import type { Work } from "../../base/work.ts";

/**
 * Joins a folder's files into one dump, each after a line with its path and size. Recorded dumps
 * have this form, so it must not change.
 */
export function* joinFolder<File extends { readonly path: string }>(
  files: readonly File[],
  read: (file: File) => Uint8Array,
): Work<Uint8Array> {
  const parts: Uint8Array[] = [];
  // Sort in an order that doesn't depend on the platform.
  for (const file of files.toSorted((a, b) => (a.path < b.path ? -1 : 1))) {
    yield;
    const bytes = read(file);
    parts.push(utf8Bytes(`== ${file.path}, ${bytes.length} bytes\n`), bytes, NEWLINE);
  }
  return concatenated(parts);
}

/** Whether a dump starts like the result of {@link joinFolder}. */
export function isJoinedFolder(dump: Uint8Array): boolean {
  const firstLine = dump.subarray(0, dump.indexOf(0x0a) + 1);
  return /^== .+, \d+ bytes\n/.test(new TextDecoder().decode(firstLine));
}

const NEWLINE = utf8Bytes("\n");

export function describeEmptyFolder(name: string): string {
  return `${name} is an empty folder; expected a dump`;
}
