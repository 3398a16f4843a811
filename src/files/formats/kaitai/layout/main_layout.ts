import { LayoutError } from "../../../../base/yaml/layout_error.ts";
import {
  itemsOf,
  readYaml,
  readYamlMap,
  readYamlString,
  type YamlNode,
} from "../../../../base/yaml/yaml_node.ts";

export interface LayoutText {
  readonly file: string;
  readonly text: string;
}

/** The file that an import names, without its folders. */
export function importedFile(path: string): string {
  return `${path.replace(/^.*\//, "")}.ksy`;
}

/** Picks the first layout that no other imports, or else the first. Throws a LayoutError. */
export function mainLayout(layouts: readonly LayoutText[]): LayoutText | undefined {
  if (layouts.length < 2) return layouts[0];
  const imported = new Set(layouts.flatMap(importsOf));
  return layouts.find(({ file }) => !imported.has(file)) ?? layouts[0];
}

/**
 * Adds layouts to the open ones. Unless an open one imports one of them, they replace all that they
 * don't import. A file that isn't valid YAML imports nothing.
 */
export function addLayouts<T extends { readonly name: string; readonly text: string }>(
  open: readonly T[],
  added: readonly T[],
): T[] {
  const importsOfAny = ({ name, text }: T) => {
    try {
      return importsOf({ file: name, text });
    } catch (error) {
      if (error instanceof LayoutError) return [];
      throw error;
    }
  };
  const byName = new Map([...open, ...added].map((layout) => [layout.name, layout]));
  const kept = new Set(added.map(({ name }) => name));
  if (open.flatMap(importsOfAny).some((name) => kept.has(name))) return [...byName.values()];
  for (const name of kept) {
    const layout = byName.get(name);
    for (const imported of layout ? importsOfAny(layout) : []) kept.add(imported);
  }
  return [...byName.values()].filter(({ name }) => kept.has(name));
}

function importsOf({ file, text }: LayoutText): string[] {
  const imports = importsIn(readYaml(file, text)).map((node) => readYamlString(node, "an import"));
  return imports.map(importedFile).filter((other) => other !== file);
}

/** The entries of `meta.imports`, which is a list or a single name. */
export function importsIn(root: YamlNode): readonly YamlNode[] {
  const meta = root.kind === "map" ? readYamlMap(root.entries.get("meta"), "meta") : new Map();
  const imports = meta.get("imports");
  return imports?.kind === "text" && imports.text !== "" ? [imports] : itemsOf(imports, "imports");
}
