import { concatenated } from "../../base/bytes.ts";
import { losslessText } from "../../base/text/lossless_text.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { finished, type Work, YieldCounter } from "../../base/work.ts";
import { LINE_FEED } from "../formats/lines/text_value.ts";

/**
 * Joins a folder's files into one dump, each after a line with its path and size. For a dangling link,
 * `read` returns its target. Recorded dumps have this form, so it must not change.
 */
export function* joinFolder<File extends { readonly path: string; readonly isLink?: boolean }>(
  files: readonly File[],
  read: (file: File) => Uint8Array,
): Work<Uint8Array> {
  const parts: Uint8Array[] = [];
  // Sort in an order that doesn't depend on the platform.
  for (const file of files.toSorted((a, b) => (a.path < b.path ? -1 : 1))) {
    yield;
    const bytes = read(file);
    const size = `${file.isLink ? "link of " : ""}${bytes.length} bytes`;
    parts.push(utf8Bytes(`== ${file.path}, ${size}\n`), bytes, NEWLINE);
  }
  return concatenated(parts);
}

interface FolderFile {
  readonly bytes: Uint8Array;
  /** The same bytes, if they are the target of a dangling link. */
  readonly target: Uint8Array | null;
}

/** Takes the target of a dangling link, or null for a file. */
export function describeKind(target: Uint8Array | null): string {
  return target === null ? "a file" : `a dangling link to ${losslessText(target)}`;
}

/** A folder's files by their paths, in the order of its dump. */
export type FolderFiles = ReadonlyMap<string, FolderFile>;

/** Undoes {@link joinFolder}. Returns null for a dump that it can't have written. */
export function* splitFolder(dump: Uint8Array): Work<FolderFiles | null> {
  const counter = new YieldCounter();
  const files = new Map<string, FolderFile>();
  let [previous, header] = ["", ""];
  for (let at = 0; at < dump.length;) {
    const end = dump.indexOf(LINE_FEED, at) + 1 || dump.length;
    // A path may have line breaks, so a header ends only at a size that fits.
    header += losslessText(dump.subarray(at, Math.min(end, at + MAX_HEADER_LENGTH)));
    if (!header.startsWith("== ") || header.length >= MAX_HEADER_LENGTH) return null;
    at = end;
    if (counter.shouldYieldAfter(header.length)) yield;
    const [, path = "", link, size] =
      /^== (.+), (link of )?(0|[1-9]\d*) bytes\n$/s.exec(header) ?? [];
    if (size === undefined || dump[end + Number(size)] !== LINE_FEED) continue;
    if (path <= previous) return null;
    const bytes = dump.subarray(end, end + Number(size));
    files.set(path, { bytes, target: link ? bytes : null });
    [previous, header] = [path, ""];
    at += Number(size) + 1;
  }
  return header === "" ? files : null;
}

/** Whether a dump is a folder with at least one file. */
export function isFolderDump(dump: Uint8Array): boolean {
  return dump.length > 0 && finished(splitFolder(dump)) !== null;
}

/** Whether a dump starts like the result of {@link joinFolder}. */
export function isJoinedFolder(dump: Uint8Array): boolean {
  const firstLine = dump.subarray(0, dump.indexOf(LINE_FEED) + 1);
  return /^== .+, (link of )?\d+ bytes\n/.test(new TextDecoder().decode(firstLine));
}

/** Twice the longest path on Linux. */
const MAX_HEADER_LENGTH = 8192;
const NEWLINE = utf8Bytes("\n");
