import { didYouMean } from "../../../../base/text/near_names.ts";
import { LayoutError, refuse, type SourceLocation } from "../../../../base/yaml/layout_error.ts";
import type { LayoutEnum, LayoutInstance, LayoutType } from "./field_type.ts";

const FOREIGN_NUMBER_TYPE = /^(u|s|i|f|uint|sint|int|float)(8|16|32|64)(?:_t)?(le|be)?$/;

/** Suggests Kaitai's name for a type such as `uint16`. Kaitai counts bytes, so that is `u2`. */
function suggestNumberType(name: string): string | null {
  const [, kind = "", bits, order = ""] = FOREIGN_NUMBER_TYPE.exec(name) ?? [];
  if (bits === undefined) return null;
  const letter = /^[uf]/.test(kind) ? kind.charAt(0) : "s";
  const bytes = Number(bits) / 8;
  if (letter === "f" && bytes < 4) return null;
  return `did you mean ${letter}${bytes}${bytes === 1 ? "" : order}? Sizes are in bytes`;
}

export class LayoutNames {
  readonly files: ReadonlyMap<string, LayoutType>;
  private readonly types = new Map<readonly string[], LayoutType>();
  private readonly enums = new Map<readonly string[], LayoutEnum>();

  constructor(files: ReadonlyMap<string, LayoutType>) {
    this.files = files;
  }

  /**
   * Resolves a type name. Pass the field's own `path` array: it is the cache key, because the same
   * name may mean different types in different scopes.
   */
  typeOf(path: readonly string[], from: LayoutType, place: SourceLocation): LayoutType {
    const known = this.types.get(path) ?? findType(from, path, this.files);
    if (known === null) {
      const name = path.join("::");
      const remedy = suggestNumberType(name) ?? this.suggestType(name, from);
      refuse(place, `unknown type ${name}; ${remedy}`);
    }
    this.types.set(path, known);
    return known;
  }

  private suggestType(name: string, from: LayoutType): string {
    const names = [...this.files.keys()];
    for (let at: LayoutType | null = from; at !== null; at = at.outer)
      names.push(...at.types.keys());
    return didYouMean(name, names, "define it under types, or import it");
  }

  enumOf(path: readonly string[], from: LayoutType, place: SourceLocation): LayoutEnum {
    const known = this.enums.get(path) ?? findEnum(from, path, this.files);
    if (known === null) {
      refuse(place, `unknown enum ${path.join("::")}; define it under enums`);
    }
    this.enums.set(path, known);
    return known;
  }
}

type Files = ReadonlyMap<string, LayoutType>;

/** Finds a type by name: inside `from`, then in the types around it, then in other files. */
export function findType(
  from: LayoutType,
  [first = "", ...rest]: readonly string[],
  files: Files,
): LayoutType | null {
  let resolved: LayoutType | null = null;
  for (let at: LayoutType | null = from; at !== null && resolved === null; at = at.outer) {
    resolved = at.types.get(first) ?? (at.name === first ? at : null);
  }
  resolved ??= files.get(first) ?? null;
  for (const name of rest) resolved = resolved?.types.get(name) ?? null;
  return resolved;
}

export function findEnum(
  from: LayoutType,
  path: readonly string[],
  files: Files,
): LayoutEnum | null {
  const name = path.at(-1) ?? "";
  if (path.length > 1) return findType(from, path.slice(0, -1), files)?.enums.get(name) ?? null;
  for (let at: LayoutType | null = from; at !== null; at = at.outer) {
    const layoutEnum = at.enums.get(name);
    if (layoutEnum !== undefined) return layoutEnum;
  }
  return null;
}

/** The main type of the file that defines `type`. */
export function mainOf(type: LayoutType): LayoutType {
  let at = type;
  while (at.outer !== null) at = at.outer;
  return at;
}

/** Looks up an instance; null if it is missing or invalid. Unused instances may be invalid. */
export function findInstance({ instances }: LayoutType, name: string): LayoutInstance | null {
  try {
    return instances.get(name)?.() ?? null;
  } catch (error) {
    if (error instanceof LayoutError) return null;
    throw error;
  }
}
