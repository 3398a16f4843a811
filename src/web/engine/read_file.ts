import { LIMITS } from "../../base/limits.ts";
import type { InputFile } from "./protocol.ts";

/** Reads a file's bytes. Throws if the file is too large or unreadable. */
export async function readInputFile(file: File, name = file.name): Promise<InputFile> {
  if (file.size > LIMITS.body_bytes) {
    throw new Error(
      `${name} has ${file.size} bytes, but the web UI's limit is ${LIMITS.body_bytes}. Use the command line for larger files.`,
    );
  }
  try {
    return { name, bytes: new Uint8Array(await file.arrayBuffer()) };
  } catch {
    throw new Error(`${name} can't be read, or has changed. Drop it again.`);
  }
}

/** Reads enough of a file to tell its kind. Returns null if it can't be read. */
export function readBeginning(file: File): Promise<InputFile | null> {
  const beginning = new File([file.slice(0, LIMITS.event_line_bytes)], file.name);
  return readInputFile(beginning).catch(() => null);
}
