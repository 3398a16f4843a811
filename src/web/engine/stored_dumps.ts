/**
 * Stores dumps that are too large for a link, by hash, so that they survive a reload. The last few
 * stay in the browser's local file system (OPFS) until they are cleared. The web UI also works
 * without this storage.
 */

const FOLDER = "dumps";
const MAX_STORED_DUMPS = 4;

async function folder(): Promise<FileSystemDirectoryHandle> {
  const root = await navigator.storage.getDirectory();
  return root.getDirectoryHandle(FOLDER, { create: true });
}

/** Resolves to false if the browser can't store the dump. */
export async function storeDump(sha256: string, dump: Uint8Array): Promise<boolean> {
  try {
    const directory = await folder();
    const file = await directory.getFileHandle(sha256, { create: true });
    const stream = await file.createWritable();
    await stream.write(dump as BufferSource);
    await stream.close();
    await deleteOldest(directory);
    return true;
  } catch {
    return false;
  }
}

async function deleteOldest(directory: FileSystemDirectoryHandle): Promise<void> {
  const files: File[] = [];
  for await (const handle of directory.values()) {
    if (handle.kind === "file") files.push(await (handle as FileSystemFileHandle).getFile());
  }
  files.sort((a, b) => b.lastModified - a.lastModified);
  for (const { name } of files.slice(MAX_STORED_DUMPS)) await directory.removeEntry(name);
}

export async function loadStoredDump(sha256: string): Promise<Uint8Array | null> {
  try {
    const file = await (await (await folder()).getFileHandle(sha256)).getFile();
    return file.size === 0 ? null : new Uint8Array(await file.arrayBuffer());
  } catch {
    return null;
  }
}

export async function deleteStoredDumps(): Promise<void> {
  try {
    await (await navigator.storage.getDirectory()).removeEntry(FOLDER, { recursive: true });
  } catch {
    // Nothing is stored.
  }
}
