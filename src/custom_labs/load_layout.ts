import { LIMITS } from "../base/limits.ts";
import { LayoutError } from "../base/yaml/layout_error.ts";
import { readYaml, readYamlString } from "../base/yaml/yaml_node.ts";
import { importsIn } from "../files/formats/kaitai/layout/main_layout.ts";
import { type LayoutFile, readLayout } from "../files/formats/kaitai/layout/read_layout.ts";
import { CONFIG_FILE, LAYOUT_FILE, LabFileError, type LabFiles, readLabText } from "./lab_files.ts";

/** A lab's layout, and the texts of all its files. */
export interface LoadedLayout {
  readonly layout: LayoutFile;
  readonly texts: readonly string[];
}

/** Loads the `named` layout, or else `layout.ksy`, with its imports; null if there is no layout. */
export async function loadLayout(files: LabFiles, named?: string): Promise<LoadedLayout | null> {
  const mainFile = named ?? LAYOUT_FILE;
  const main = await readLabText(files, mainFile);
  if (main === null && named)
    throw new LabFileError(`${named}: no such file (named in ${CONFIG_FILE})`);
  if (main === null) return null;
  const texts = new Map<string, string | null>();
  const unread = [{ file: mainFile, text: main }];
  try {
    // The loop also visits the files that it adds.
    for (const { file, text } of unread) {
      for (const imported of importsOf(file, text)) {
        if (texts.has(imported) || texts.size > LIMITS.layout_files) continue;
        const importedText = await readLabText(files, imported);
        texts.set(imported, importedText);
        if (importedText !== null) unread.push({ file: imported, text: importedText });
      }
    }
    const layout = readLayout(mainFile, main, (path, from) => {
      const file = importedFile(path, from);
      const text = texts.get(file) ?? null;
      return text === null ? null : { file, text };
    });
    return { layout, texts: [main, ...[...texts.values()].filter((text) => text !== null)] };
  } catch (error) {
    throw error instanceof LayoutError ? new LabFileError(error.message) : error;
  }
}

/** Lists a layout's imports. Skips an oversized layout, which readLayout() reports. */
function importsOf(file: string, text: string): string[] {
  if (text.length > LIMITS.layout_characters) return [];
  const imports = importsIn(readYaml(file, text));
  return imports.map((importNode) => importedFile(readYamlString(importNode, "an import"), file));
}

/**
 * Resolves an import: `../common/unit` in `parts/a.ksy` is `common/unit.ksy`. A leading slash means
 * the lab's folder.
 */
function importedFile(path: string, from: string): string {
  const parts = path.startsWith("/") ? [] : from.split("/").slice(0, -1);
  for (const part of path.split("/")) {
    if (part === "..") {
      if (parts.length === 0 || parts.at(-1) === "..") parts.push(part);
      else parts.pop();
    } else if (part !== "." && part !== "") parts.push(part);
  }
  return `${parts.join("/")}.ksy`;
}
