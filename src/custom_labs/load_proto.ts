import type { OptionFile } from "../files/diff/compare_options.ts";
import { listProtoImports, ProtoError } from "../files/formats/binary/protobuf/proto_files.ts";
import { CONFIG_FILE, LabFileError, type LabFiles, readLabText } from "./lab_files.ts";

/** Reads a lab's .proto file and its imports. Missing imports are left for the parser to report. */
export async function loadProto(files: LabFiles, main: string): Promise<OptionFile[]> {
  const text = await readLabText(files, main);
  if (text === null) throw new LabFileError(`${main}: no such file (named in ${CONFIG_FILE})`);
  const loaded = new Map([[main, { name: main, text }]]);
  try {
    // The loop also visits the files that it adds.
    for (const file of loaded.values()) {
      for (const path of listProtoImports(file)) {
        const imported = await findImport(files, path, file.name);
        if (imported !== null) loaded.set(imported.name, imported);
      }
    }
  } catch (error) {
    throw error instanceof ProtoError ? new LabFileError(error.message) : error;
  }
  return [...loaded.values()];
}

/** Resolves an import against the importing file's folder, then against each parent folder. */
async function findImport(files: LabFiles, path: string, from: string): Promise<OptionFile | null> {
  if (path.split("/").some((part) => /^\.{0,2}$/.test(part))) return null;
  const folders = from.split("/");
  while (folders.pop() !== undefined) {
    const name = [...folders, path].join("/");
    const text = await readLabText(files, name);
    if (text !== null) return { name, text };
  }
  return null;
}
