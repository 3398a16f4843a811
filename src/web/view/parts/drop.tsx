import { useEffect, useState } from "preact/hooks";
import { LIMITS } from "../../../base/limits.ts";
import { resumeBuffering, takeEarlyFiles } from "../../engine/early_input.ts";
import type { RunLogFile } from "../../engine/protocol.ts";
import { detectRunLog } from "../../model/run_log.ts";

/** A submitted file: a dump, digests, an event log or a hash, or else why it was rejected. */
export type FileContent =
  | { readonly name: string; readonly dump: Uint8Array }
  | RunLogFile
  | { readonly hash: string }
  | { readonly error: string };

/** Matches the event logs that dumps.sh saves. */
export const EVENTS_FILE = /\.events$/;

export async function readSubmittedFile(file: File): Promise<FileContent> {
  if (file.size > LIMITS.body_bytes) {
    return {
      error: `${file.name} is too large: ${file.size} bytes, and the limit is ${LIMITS.body_bytes}.`,
    };
  }
  // Load these on demand, because the home page doesn't need them.
  const [{ InputText }, { hashInFile }] = await Promise.all([
    import("../../../base/text/input_text.ts"),
    import("../../../base/text/sent_instead.ts"),
  ]);
  try {
    const dump = new Uint8Array(await file.arrayBuffer());
    const of = detectRunLog(new InputText(dump.subarray(0, LIMITS.event_line_bytes)));
    if (of !== null) return { name: file.name, of, runLog: dump };
    const hash = hashInFile(dump);
    if (hash !== null) return { hash };
    // Fall back on the file name: stray output may come first, or the run may have no events.
    if (EVENTS_FILE.test(file.name)) return { name: file.name, of: "events", runLog: dump };
    return { name: file.name, dump };
  } catch {
    return { error: `${file.name} can't be read. Choose a file, not a folder.` };
  }
}

/**
 * Accepts files dropped anywhere on the page, and returns whether files are being dragged over it.
 * Pass null if another component handles drops.
 */
export function useDrop(onFiles: ((files: readonly File[]) => void) | null): boolean {
  const [isOver, setOver] = useState(false);
  useEffect(() => {
    if (onFiles === null) return;
    const buffered = takeEarlyFiles();
    if (buffered.length > 0) onFiles(buffered);
    const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes("Files") ?? false;
    const over = (event: DragEvent) => {
      if (!hasFiles(event)) return;
      event.preventDefault();
      setOver(true);
    };
    const leave = (event: DragEvent) => {
      if (event.relatedTarget === null) setOver(false);
    };
    const drop = async (event: DragEvent) => {
      if (!hasFiles(event)) return;
      event.preventDefault();
      setOver(false);
      const files = await filesIn(event.dataTransfer);
      if (files.length > 0) onFiles(files);
    };
    const listening = new AbortController();
    addEventListener("dragover", over, { signal: listening.signal });
    addEventListener("dragleave", leave, { signal: listening.signal });
    addEventListener("drop", drop, { signal: listening.signal });
    return () => {
      resumeBuffering();
      listening.abort();
    };
  }, [onFiles]);
  return isOver;
}

/** The paths of files from dropped folders, such as `rust/case1.bin`. */
const paths = new WeakMap<File, string>();

/** Returns a file's relative path if it came from a folder, otherwise its name. */
export function droppedFilePath(file: File): string {
  return paths.get(file) ?? (file.webkitRelativePath || file.name);
}

/** Lists the dropped files, including those inside dropped folders. */
async function filesIn(data: DataTransfer | null): Promise<File[]> {
  const droppedFiles = [...(data?.files ?? [])];
  // Get the entries before any await: the browser empties `data` when the drop event ends.
  const entries = [...(data?.items ?? [])].map((item) => item.webkitGetAsEntry());
  if (!entries.some((entry) => entry?.isDirectory)) return droppedFiles;
  return (await Promise.all(entries.filter((entry) => entry !== null).map(filesOf))).flat();
}

async function filesOf(entry: FileSystemEntry): Promise<File[]> {
  if (entry.isFile) {
    const file = await new Promise<File>((...done) => (entry as FileSystemFileEntry).file(...done));
    paths.set(file, entry.fullPath.replace(/^\//, ""));
    return [file];
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const files: File[] = [];
  for (;;) {
    // readEntries returns one batch per call, then an empty batch at the end.
    const some = await new Promise<FileSystemEntry[]>((...done) => reader.readEntries(...done));
    if (some.length === 0) return files;
    files.push(...(await Promise.all(some.map(filesOf))).flat());
  }
}

/** Covers the page while files are dragged over it. */
export function DropOverlay({ children }: { children: string }) {
  return (
    <div class="veil" aria-hidden="true">
      {children}
    </div>
  );
}

interface FileButtonProps {
  readonly children: string;
  readonly isPrimary?: boolean;
}

export function FileButton({ onFile, ...button }: FileButtonProps & { onFile(file: File): void }) {
  return <FilesButton {...button} isSingle onFiles={([file]) => file && onFile(file)} />;
}

export function FilesButton({
  children,
  isPrimary,
  isSingle,
  onFiles,
}: FileButtonProps & { isSingle?: boolean; onFiles(files: readonly File[]): void }) {
  return (
    <label class={`file button${isPrimary ? " primary" : ""}`}>
      {children}
      <input
        type="file"
        multiple={!isSingle}
        onChange={({ currentTarget }) => {
          const files = [...(currentTarget.files ?? [])];
          // Reset the input, so that choosing the same file again fires another change event.
          currentTarget.value = "";
          if (files.length > 0) onFiles(files);
        }}
      />
    </label>
  );
}
