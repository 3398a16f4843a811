import { children, isFunction, type Node } from "./ast.ts";

/**
 * The ids and sentences of single changes quote code, and users store them. So they keep the names that the kernel had when they were
 * published: data/kernel_names.json lists, for each module, the names that it declares, in order. A name that stands in the place of
 * a listed one is a renaming. While a source is instrumented it is written `new$was$old`: code gets one half, words the other.
 */

/** The published names by the new ones. */
type Renamings = ReadonlyMap<string, string>;

const DECLARING = /^(VariableDeclarator|\w+Declaration|\w+Definition|TS\w+Signature)$/;

/** The variables, parameters, functions, types and members that a module declares. Those inside functions are `local`. */
export function declaredNames(node: Node, which: "all" | "not local" = "all"): string[] {
  const own = DECLARING.test(node.type) ? [node["id"] ?? node["key"]] : [];
  const isEntered = which === "all" || !isFunction(node);
  const parameters = which === "all" ? (node["params"] ?? []) : [];
  const names = [...own, ...parameters].flatMap(
    (one: Node | undefined) => one?.["name"] ?? one?.["left"]?.name ?? [],
  );
  const inner: Node[] =
    node["declaration"]?.type === "TSInterfaceDeclaration"
      ? node["declaration"].body.body
      : children(node);
  return [...names, ...(isEntered ? inner.flatMap((one) => declaredNames(one, which)) : [])];
}

/** Pairs each name that isn't listed with the nearest missing one that had the same name before it. */
export function renamingsOf(listed: readonly string[], declared: readonly string[]): Renamings {
  const count = (names: readonly string[], name: string) =>
    names.filter((one) => one === name).length;
  const gone = (name: string): boolean => count(declared, name) < count(listed, name);
  const found = new Map<string, string>();
  for (const [i, name] of declared.entries()) {
    if (listed.includes(name) || found.has(name)) continue;
    const before = found.get(declared[i - 1] ?? "") ?? declared[i - 1];
    const [at] = [...listed.keys()]
      .filter((one) => listed[one - 1] === before && gone(listed[one] as string))
      .sort((a, b) => Math.abs(a - i) - Math.abs(b - i));
    if (at !== undefined) found.set(name, listed[at] as string);
  }
  return found;
}

/** A source in which renamed names are written `new$was$old`. */
export function withBothNames(text: string, renamings: Renamings): string {
  // Comments and strings are matched to be left alone.
  return text.replace(/\/\*[\s\S]*?\*\/|\/\/.*|"[^"\n]*"|\w+/g, (word) =>
    renamings.has(word) ? `${word}$was$${renamings.get(word)}` : word,
  );
}

/** Code or a name as users know it. */
export function asPublished(text: string): string {
  return text.replace(/\w+\$was\$/g, "");
}

/** Code as it runs. */
export function asCurrent(text: string): string {
  return text.replace(/\$was\$\w+/g, "");
}
