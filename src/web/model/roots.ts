/** One of the files or folders that the user dropped or chose. */
export interface Root {
  readonly name: string;
  readonly isFolder: boolean;
  /** A folder's files at any depth, with paths relative to it, or else the file under its name. */
  readonly files: readonly { readonly path: string; readonly file: File }[];
  /** The paths of the subfolders that contain nothing. */
  readonly emptyFolders: readonly string[];
}

export function looseRoot(file: File): Root {
  return { name: file.name, isFolder: false, files: [{ path: file.name, file }], emptyFolders: [] };
}

/** The folder that the user chose in a dialog, which lists its files at any depth. */
export function folderRoot(chosen: readonly File[]): Root {
  const [name = ""] = chosen[0]?.webkitRelativePath.split("/") ?? [];
  const files = chosen.map((file) => ({
    path: file.webkitRelativePath.slice(name.length + 1),
    file,
  }));
  return { name, isFolder: true, files, emptyFolders: [] };
}

export function filesOfRoots(roots: readonly Root[]): File[] {
  return roots.flatMap(({ files }) => files.map(({ file }) => file));
}
