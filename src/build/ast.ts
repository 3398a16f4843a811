import { parseSync } from "rolldown/utils";

/** An ESTree node, with TypeScript extensions. The offsets are positions in the source text. */
export interface AstNode {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  // biome-ignore lint/suspicious/noExplicitAny: what a node has besides depends on its type
  readonly [key: string]: any;
}

export interface Source {
  readonly text: string;
  readonly program: AstNode;
  readonly comments: readonly AstNode[];
}

/** Parses TypeScript source. A syntax error is thrown with the file's path. */
export function parse(path: string, text: string): Source {
  const { program, comments, errors } = parseSync(path, text);
  if (errors.length > 0) throw new Error(`${path}: ${errors[0]?.message}`);
  return {
    text,
    program: program as unknown as AstNode,
    comments: comments as unknown as readonly AstNode[],
  };
}

function isNode(value: unknown): value is AstNode {
  return typeof value === "object" && value !== null && "type" in value && "start" in value;
}

/** TypeScript nodes that wrap an expression. No other TypeScript node contains runtime code. */
const TYPE_WRAPPERS = ["TSAsExpression", "TSNonNullExpression", "TSSatisfiesExpression"];

/** Returns the child nodes that contain runtime code, in source order. */
export function children(node: AstNode): AstNode[] {
  const parts = Object.values(node)
    .flatMap((value) => (Array.isArray(value) ? value : [value]))
    .filter(isNode)
    .filter(({ type }) => !type.startsWith("TS") || TYPE_WRAPPERS.includes(type));
  parts.sort((a, b) => a.start - b.start);
  // Drop overlapping nodes, such as the key and value in `{ a }`.
  return parts.filter((part, i) => i === 0 || part.start >= (parts[i - 1] as AstNode).end);
}

/** Whether `is` holds for the node or one inside it. `shallow` skips inner functions. */
export function some(node: AstNode, is: (node: AstNode) => boolean, shallow = false): boolean {
  if (is(node)) return true;
  return children(node).some(
    (child) => !(shallow && isFunction(child)) && some(child, is, shallow),
  );
}

export function isFunction({ type }: AstNode): boolean {
  return /^(FunctionDeclaration|FunctionExpression|ArrowFunctionExpression)$/.test(type);
}

/** The expression without surrounding parentheses and type assertions. */
export function unwrap(node: AstNode): AstNode {
  const isWrapper = node.type === "ParenthesizedExpression" || TYPE_WRAPPERS.includes(node.type);
  return isWrapper ? unwrap(node["expression"]) : node;
}

/** `a` for `a`, `this.a` and `b.c.a`; null for other expressions. */
export function nameOf(node: AstNode): string | null {
  const expression = unwrap(node);
  if (expression.type === "Identifier") return expression["name"];
  if (expression.type === "MemberExpression" && !expression["computed"]) {
    return expression["property"].name;
  }
  return null;
}

/** `a` for `this.a`; null for other expressions. */
export function ownField(node: AstNode): string | null {
  const isOwn = node.type === "MemberExpression" && node["object"].type === "ThisExpression";
  return isOwn ? nameOf(node) : null;
}

/** Whether a return, break, continue or throw may end the statement early. */
export function mayExitEarly(statement: AstNode): boolean {
  const leaves = /^(Return|Break|Continue|Throw)Statement$/;
  return some(statement, ({ type }) => leaves.test(type), true);
}

/** Lists a module's import paths as written, skipping type-only imports. */
export function listModuleImports({ program }: Source): string[] {
  return (program["body"] as AstNode[]).flatMap((statement) => {
    if (!statement.type.startsWith("Import") && !statement.type.startsWith("Export")) return [];
    const from: AstNode | null = statement["source"] ?? null;
    const kind = statement["importKind"] ?? statement["exportKind"];
    const specifiers = (statement["specifiers"] ?? []) as AstNode[];
    const isTyped = ({ importKind }: AstNode): boolean => importKind === "type";
    const isTypeOnly = kind === "type" || (specifiers.length > 0 && specifiers.every(isTyped));
    return from === null || isTypeOnly ? [] : [from["value"]];
  });
}
