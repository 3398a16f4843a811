import { concatenated } from "../../base/bytes.ts";
import { losslessText } from "../../base/text/lossless_text.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import { LINE_FEED } from "../formats/lines/text_value.ts";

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

/** A folder's files by their paths, in the order of its dump. */
export type FolderFiles = ReadonlyMap<string, Uint8Array>;

/** Undoes {@link joinFolder}. Returns null for a dump that it can't have written. */
export function* splitFolder(dump: Uint8Array): Work<FolderFiles | null> {
  const counter = new YieldCounter();
  const files = new Map<string, Uint8Array>();
  let [previous, header] = ["", ""];
  for (let at = 0; at < dump.length; ) {
    const end = dump.indexOf(LINE_FEED, at) + 1 || dump.length;
    // A path may have line breaks, so a header ends only at a size that fits.
    header += losslessText(dump.subarray(at, Math.min(end, at + MAX_HEADER_LENGTH)));
    if (!header.startsWith("== ") || header.length >= MAX_HEADER_LENGTH) return null;
    at = end;
    if (counter.shouldYieldAfter(header.length)) yield;
    const [, path = "", size] = /^== (.+), (0|[1-9]\d*) bytes\n$/s.exec(header) ?? [];
    if (size === undefined || dump[end + Number(size)] !== LINE_FEED) continue;
    if (path <= previous) return null;
    files.set(path, dump.subarray(end, end + Number(size)));
    [previous, header] = [path, ""];
    at += Number(size) + 1;
  }
  return header === "" ? files : null;
}

/** Whether a dump starts like the result of {@link joinFolder}. */
export function isJoinedFolder(dump: Uint8Array): boolean {
  const firstLine = dump.subarray(0, dump.indexOf(LINE_FEED) + 1);
  return /^== .+, \d+ bytes\n/.test(new TextDecoder().decode(firstLine));
}

/** Twice the longest path on Linux. */
const MAX_HEADER_LENGTH = 8192;
const NEWLINE = utf8Bytes("\n");

export function describeEmptyFolder(name: string): string {
  return `${name} is an empty folder; expected a dump`;
}
