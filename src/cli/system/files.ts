import {
  accessSync,
  closeSync,
  constants,
  fstatSync,
  lstatSync,
  openSync,
  readSync,
  type Stats,
  statSync,
} from "node:fs";
import { dirname, join, resolve } from "node:path";
import { LIMITS } from "../../base/limits.ts";
import { InputText } from "../../base/text/input_text.ts";
import { EntryError, walkFolder } from "../../build/walk_folder.ts";
import { visible } from "../../report/text_parts/visible.ts";
import { UsageError } from "../arguments/usage.ts";

/** The size limit for text files such as lists and suites; far above any hand-written one. */
const MAX_TEXT_BYTES = 16 * 1024 * 1024;
const CHUNK_BYTES = 64 * 1024;
/** How many bytes are read to tell text from binary, as in git. */
const SNIFF_BYTES = 8_000;

/** Reads a dump from a file, or from stdin for `-`. */
export function readFileDump(file: string, limit: number = LIMITS.file_bytes): Uint8Array {
  return readBounded(file === "-" ? 0 : file, file, limit, (error) =>
    error.code === "EISDIR"
      ? `${file} is a folder; expected a dump file`
      : `${file}: ${describeReadError(error)}`,
  );
}

/** Reads the text file given to `option`. `remedy` ends the error message: `expected a file`. */
export function readTextFile(option: string, file: string, remedy: string): string {
  const what = `${option} ${file}`;
  const refusal = (error: Error): string => `${what}: ${describeReadError(error)}; ${remedy}`;
  return new InputText(readBounded(file, what, MAX_TEXT_BYTES, refusal)).text;
}

/** Whether a file begins like text. Throws Node's error if it can't be read. */
export function isTextFile(file: string): boolean {
  return !readAtMost(file, SNIFF_BYTES).includes(0);
}

const READ_ERRORS: Readonly<Record<string, string>> = {
  EISDIR: "it is a folder",
  ENOENT: "no such file",
  ENOTDIR: "no such file",
  EACCES: "permission denied",
  ELOOP: "a loop of links",
};

export function describeReadError({ code = "", message }: NodeJS.ErrnoException): string {
  return READ_ERRORS[code] ?? `can't be read: ${message}`;
}

function readBounded(
  file: string | number,
  what: string,
  limit: number,
  refusal: (error: NodeJS.ErrnoException) => string,
): Uint8Array {
  let bytes: Uint8Array;
  try {
    bytes = readAtMost(file, limit);
  } catch (error) {
    throw new UsageError(refusal(error as Error));
  }
  if (bytes.length <= limit) return bytes;
  throw new UsageError(`${what} exceeds the limit of ${limit} bytes`);
}

/**
 * Reads a file whose `size` is known. Throws instead of waiting or reading on, since a program's
 * detached child may extend the file, or replace it with a pipe.
 */
export function readRegularFile(file: string, size: number): Buffer {
  const descriptor = openSync(file, constants.O_RDONLY | constants.O_NONBLOCK);
  try {
    const bytes = readAtMost(descriptor, size);
    if (bytes.length > size) throw new Error("it is still growing");
    return bytes;
  } finally {
    closeSync(descriptor);
  }
}

/** Reads a file, but at most one byte beyond the limit: a device may have no end. */
function readAtMost(file: string | number, limit: number): Buffer {
  const descriptor = typeof file === "number" ? file : openSync(file, "r");
  const chunks: Buffer[] = [];
  let bytes = 0;
  try {
    // Size the first chunk for the whole file, plus one byte to detect its end.
    let size = (fstatSync(descriptor).size || CHUNK_BYTES) + 1;
    while (bytes <= limit) {
      const chunk = Buffer.allocUnsafe(Math.min(size, limit + 1 - bytes));
      const filled = fillBuffer(descriptor, chunk);
      bytes += filled.length;
      chunks.push(filled);
      if (filled.length < chunk.length) break;
      size = CHUNK_BYTES;
    }
  } finally {
    if (typeof file !== "number") closeSync(descriptor);
  }
  return chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks, bytes);
}

/** Reads until the buffer is full or the file ends. Returns the part that was filled. */
export function fillBuffer(descriptor: number, buffer: Buffer): Buffer {
  let [filled, read] = [0, 1];
  while (read > 0 && filled < buffer.length) {
    read = readSync(descriptor, buffer, { offset: filled });
    filled += read;
  }
  return buffer.subarray(0, filled);
}

/** Stats a path. Returns null on any error, because callers try arbitrary words as paths. */
export function statsOf(path: string): Stats | null {
  try {
    return statSync(path);
  } catch {
    return null;
  }
}

/** Whether the path doesn't exist. False for a dangling symlink, and if permission is denied. */
export function isAbsent(path: string): boolean {
  try {
    lstatSync(path);
    return false;
  } catch (error) {
    return ["ENOENT", "ENAMETOOLONG"].includes((error as NodeJS.ErrnoException).code ?? "");
  }
}

/** `mode` is a constant such as `R_OK`. */
export function hasAccess(path: string, mode: number): boolean {
  try {
    accessSync(path, mode);
    return true;
  } catch {
    return false;
  }
}

/** The folder and every folder above it, nearest first. */
export function foldersUpFrom(folder: string): string[] {
  const path = resolve(folder);
  return path === dirname(path) ? [path] : [path, ...foldersUpFrom(dirname(path))];
}

export function isFile(path: string): boolean {
  return statsOf(path)?.isFile() === true;
}

/** Whether a dump comes from stdin, a pipe or a descriptor, which a later command can't reread. */
export function isStreamedInput(path: string): boolean {
  return /^(-$|\/dev\/(stdin$|fd\/)|\/proc\/self\/)/.test(path) || !isFile(path);
}

export function isFolder(path: string): boolean {
  return statsOf(path)?.isDirectory() === true;
}

/** Whether a file is too long to be held in memory. */
export function isLong(file: string): boolean {
  return (statsOf(file)?.size ?? 0) > LIMITS.file_bytes;
}

/** Why a link that would make a folder endless is refused. */
export const CYCLE = "a link to a parent folder";

/** Names an entry of `folder`, and says why it can't be read. */
export function describeEntryError(folder: string, { path, message, cause }: EntryError): string {
  const reason = cause === undefined ? message : describeReadError(cause as Error);
  return `${visible(join(folder, path))}: ${reason}`;
}

/** Lists a folder's files, including broken links. */
export function listFolderFiles(folder: string): string[] {
  const paths: string[] = [];
  try {
    for (const { path, kind } of walkFolder(folder)) {
      if (kind === "cycle") throw new EntryError(path, CYCLE);
      if (kind === "file" || kind === "broken") paths.push(path);
    }
  } catch (error) {
    throw error instanceof EntryError ? new UsageError(describeEntryError(folder, error)) : error;
  }
  return paths;
}
