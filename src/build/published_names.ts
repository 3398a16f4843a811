import { type AstNode, children, isFunction, nameOf, parse } from "./ast.ts";

/**
 * Keeps mutation ids and descriptions stable, because users store them. They quote code without its
 * comments, using the names that the simulation had at publication.
 *
 * data/published_names.json lists the names of each module and function in order. A new name at the
 * position of a listed name counts as a rename. During instrumentation it is written `new$was$old`:
 * generated code uses the new name, and ids and descriptions use the old name.
 */

/** Maps current names to published names. */
type Renamings = ReadonlyMap<string, string>;

/** A module's names as space-separated lists: locals by function, the rest under {@link SHARED}. */
export type ModuleNames = Readonly<Record<string, string>>;
const SHARED = "*";

const DECLARING = /^(VariableDeclarator|\w+Declaration|\w+Definition|TS\w+Signature)$/;
const COMMENT = String.raw`\/\*(?:[^*]|\*(?!\/))*\*\/|\/\/.*`;
const STRING = String.raw`"[^"\n]*"`;

/** Lists the names that a module declares, in their published form. */
export function namesOf(program: AstNode): ModuleNames {
  const locals = functionsIn(program).map(([name, node]) => [name, localNames(node)] as const);
  const lists = [[SHARED, sharedNames(program)] as const, ...locals];
  return Object.fromEntries(
    lists.flatMap(([key, names]) =>
      names.length > 0 ? [[key, asPublished(names.join(" "))]] : [],
    ),
  );
}

/** Lists the constants, functions, types and members that other modules could refer to. */
export function sharedNames(node: AstNode): string[] {
  const declaredName: string | undefined = DECLARING.test(node.type)
    ? (node["id"] ?? node["key"])?.name
    : undefined;
  const inner: AstNode[] =
    node["declaration"]?.type === "TSInterfaceDeclaration"
      ? node["declaration"].body.body
      : children(node);
  return [
    ...(declaredName === undefined ? [] : [declaredName]),
    ...(isFunction(node) ? [] : inner.flatMap(sharedNames)),
  ];
}

/** Lists the outermost functions, with names such as `Node.propose`. */
export function functionsIn(node: AstNode, path: readonly string[] = []): [string, AstNode][] {
  const named: AstNode | null | undefined = node["id"] ?? node["key"];
  const names = named ? [...path, asPublished(nameOf(named) ?? "")] : path;
  if (isFunction(node)) return [[names.join("."), node]];
  return children(node).flatMap((child) => functionsIn(child, names));
}

/** Lists the parameters and variables of a function and its inner functions. */
export function localNames(node: AstNode): string[] {
  const patterns: AstNode[] =
    node.type === "VariableDeclarator" ? [node["id"]] : (node["params"] ?? []);
  return [...patterns.flatMap(boundNames), ...children(node).flatMap(localNames)];
}

function boundNames(pattern: AstNode): string[] {
  if (pattern.type === "Identifier") return [pattern["name"]];
  const part: AstNode | undefined = pattern["left"] ?? pattern["value"];
  return (part ? [part] : children(pattern)).flatMap(boundNames);
}

/**
 * Detects renames: pairs each unlisted name with the nearest missing name that had the same
 * predecessor.
 */
export function renamingsOf(listed: readonly string[], declared: readonly string[]): Renamings {
  const count = (names: readonly string[], name: string) =>
    names.filter((candidate) => candidate === name).length;
  const gone = (name: string): boolean => count(declared, name) < count(listed, name);
  const renamings = new Map<string, string>();
  for (const [i, name] of declared.entries()) {
    if (listed.includes(name) || renamings.has(name)) continue;
    const before = renamings.get(declared[i - 1] ?? "") ?? declared[i - 1];
    const [at] = [...listed.keys()]
      .filter((index) => listed[index - 1] === before && gone(listed[index] as string))
      .sort((a, b) => Math.abs(a - i) - Math.abs(b - i));
    if (at !== undefined) renamings.set(name, listed[at] as string);
  }
  return renamings;
}

/**
 * Finds the renames that apply to all of a simulation's modules. Skips a new name that another
 * module has published, since it would be ambiguous.
 */
export function sharedRenamings(modules: readonly (readonly [AstNode, ModuleNames])[]): Renamings {
  const taken = new Set(modules.flatMap(([, listed]) => wordsOf(listed[SHARED])));
  const all = modules.flatMap(([program, listed]) => [
    ...renamingsOf(wordsOf(listed[SHARED]), sharedNames(program)),
  ]);
  return new Map(all.filter(([name]) => !taken.has(name)));
}

/** Rewrites a module's source with each renamed name as `new$was$old`. */
export function withBothNames(
  path: string,
  source: string,
  shared: Renamings,
  listed: ModuleNames,
): string {
  // Match comments and strings too, so that their contents are skipped.
  const text = source.replace(new RegExp(`${COMMENT}|${STRING}|\\w+`, "g"), (word) =>
    shared.has(word) ? `${word}$was$${shared.get(word)}` : word,
  );
  return withLocals(path, text, (name, node) => {
    const renamings = renamingsOf(wordsOf(listed[name]), localNames(node).map(asPublished));
    return (local) => {
      const published = renamings.get(asPublished(local));
      return published === undefined ? local : `${asCurrent(local)}$was$${published}`;
    };
  });
}

/** Renames the variables in each function of a module, but not properties with the same name. */
export function withLocals(
  path: string,
  text: string,
  renamer: (name: string, node: AstNode) => (variable: string) => string,
): string {
  let [written, at] = ["", 0];
  const visit = (
    node: AstNode,
    rename: (variable: string) => string,
    isShorthand = false,
  ): void => {
    if (node.type === "Identifier") {
      const [name, other] = [node["name"] as string, rename(node["name"])];
      if (other === name) return;
      written += `${text.slice(at, node.start)}${isShorthand ? `${name}: ` : ""}${other}`;
      at = node.start + name.length;
    } else if (node["shorthand"]) visit(node["value"], rename, true);
    else {
      const member = node["computed"] ? null : (node["property"] ?? node["key"]);
      for (const child of children(node)) {
        if (child !== member) visit(child, rename, isShorthand && child === node["left"]);
      }
    }
  };
  for (const [name, node] of functionsIn(parse(path, text).program))
    visit(node, renamer(name, node));
  return written + text.slice(at);
}

function wordsOf(names: string | undefined): string[] {
  return names?.split(" ") ?? [];
}

/** Matches a string (captured, to keep it), a comment line with its newline, or a comment. */
const COMMENTED = new RegExp(`(${STRING})|^[ ]*(?:${COMMENT})\\n|[ ]*(?:${COMMENT})`, "gm");

/** Strips comments, and resolves each `new$was$old` to the published name. */
export function asPublished(text: string): string {
  return text
    .replace(COMMENTED, "$1")
    .replace(/\b(\w+): \w+\$was\$\1\b/g, "$1")
    .replace(/\w+\$was\$/g, "");
}

/** Resolves each `new$was$old` to the current name. */
export function asCurrent(text: string): string {
  return text.replace(/\$was\$\w+/g, "");
}
