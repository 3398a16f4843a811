import { useLayoutEffect, useState } from "preact/hooks";
import { takeEarlyFiles } from "../../engine/early_input.ts";
import { looseRoot, type Root } from "../../model/roots.ts";
import { useWindowEvent } from "./window_event.ts";

/** Accepts files dropped anywhere on the page. Returns whether files are being dragged over it. */
export function useDrop(onRoots: (roots: readonly Root[]) => void): boolean {
  const [isOver, setOver] = useState(false);
  useLayoutEffect(() => {
    const buffered = takeEarlyFiles();
    if (buffered.length > 0) onRoots(buffered.map(looseRoot));
  }, []);
  const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes("Files") ?? false;
  useWindowEvent("dragover", (event) => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    setOver(true);
  });
  useWindowEvent("dragleave", (event) => {
    if (event.relatedTarget === null) setOver(false);
  });
  useWindowEvent("drop", async (event) => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    setOver(false);
    const roots = await listRoots(event.dataTransfer);
    if (roots.length > 0) onRoots(roots);
  });
  return isOver;
}

async function listRoots(data: DataTransfer | null): Promise<Root[]> {
  // Get the entries before any await: the browser empties `data` when the drop event ends.
  const items = [...(data?.items ?? [])].map((item) => ({
    entry: item.webkitGetAsEntry(),
    file: item.getAsFile(),
  }));
  const roots = items.flatMap(({ entry, file }): (Root | Promise<Root>)[] => {
    if (entry?.isDirectory) return [listFolder(entry as FileSystemDirectoryEntry)];
    return file === null ? [] : [looseRoot(file)];
  });
  return Promise.all(roots);
}

async function listFolder(root: FileSystemDirectoryEntry): Promise<Root> {
  const files: Root["files"][number][] = [];
  const emptyFolders: string[] = [];
  const visit = async (entry: FileSystemEntry): Promise<void> => {
    const path = entry.fullPath.slice(root.fullPath.length + 1);
    if (entry.isFile) {
      const file = await new Promise<File>((...done) =>
        (entry as FileSystemFileEntry).file(...done),
      );
      files.push({ path, file });
      return;
    }
    const children = await childrenOf(entry as FileSystemDirectoryEntry);
    if (children.length === 0 && entry !== root) emptyFolders.push(path);
    await Promise.all(children.map(visit));
  };
  await visit(root);
  files.sort((a, b) => (a.path < b.path ? -1 : 1));
  return { name: root.name, isFolder: true, files, emptyFolders };
}

async function childrenOf(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader();
  const children: FileSystemEntry[] = [];
  for (;;) {
    // readEntries returns one batch per call, then an empty batch at the end.
    const batch = await new Promise<FileSystemEntry[]>((...done) => reader.readEntries(...done));
    if (batch.length === 0) return children;
    children.push(...batch);
  }
}

/** Keeps a click even if pressing the button commits an edit, whose result moves the button. */
export function keepClick({ currentTarget, pointerId }: PointerEvent): void {
  (currentTarget as Element).setPointerCapture(pointerId);
}

interface FilesButtonProps {
  readonly children: string;
  readonly isPrimary?: boolean;
  readonly isSingle?: boolean;
  readonly isFolder?: boolean;
  onFiles(files: readonly File[]): void;
}

export function FilesButton({
  children,
  isPrimary,
  isSingle,
  isFolder,
  onFiles,
}: FilesButtonProps) {
  return (
    <label class={`file button${isPrimary ? " primary" : ""}`} onPointerDown={keepClick}>
      {children}
      <input
        type="file"
        multiple={!isSingle}
        {...{ webkitdirectory: isFolder }}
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
