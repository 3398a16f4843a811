import { toNumberIfSafe } from "../../../../base/safe_integer.ts";
import { refuse, type SourceLocation } from "../../../../base/yaml/layout_error.ts";
import { wholeNumberOf } from "../../../../base/yaml/yaml_node.ts";
import { parseStringLiteral, type Token, tokenize, unescaped } from "./tokenize.ts";

const MAX_DEPTH = 100;
/** How long an expression may be. This also bounds the depth of a sum: each term adds a level. */
const MAX_EXPRESSION_LENGTH = 4096;

/**
 * Binary operators, the loosest first. `not` binds tighter than `and`, and looser than comparisons.
 */
const OPERATORS: readonly (readonly string[])[] = [
  ["or"],
  ["and"],
  ["==", "!=", "<", "<=", ">", ">="],
  ["|"],
  ["^"],
  ["&"],
  ["<<", ">>"],
  ["+", "-"],
  ["*", "/", "%"],
];
const NOT_LEVEL = 2;

export function parseExpression(source: string, place: SourceLocation): Expression {
  if (source.length > MAX_EXPRESSION_LENGTH) {
    refuse(place, `an expression is longer than ${MAX_EXPRESSION_LENGTH} characters`);
  }
  try {
    return new Parser(source).parse();
  } catch (error) {
    // Instances are parsed lazily during evaluation, so a stack overflow may have nothing to do
    // with this expression.
    if (isStackOverflow(error as Error)) throw error;
    const { message } = error as Error;
    return refuse(place, `invalid expression ${JSON.stringify(source)}: ${message}`);
  }
}

/**
 * Whether the engine has run out of stack. The error's class isn't checked: in a regular expression
 * it may be a SyntaxError.
 */
export function isStackOverflow({ name, message }: Error): boolean {
  return name !== "Error" && /call stack|stack overflow/i.test(message);
}

class Parser {
  private readonly tokens: readonly Token[];
  private at = 0;
  private level = 0;

  constructor(source: string) {
    this.tokens = tokenize(source);
  }

  parse(): Expression {
    const expression = this.choice();
    if (this.token.kind !== "end") throw new Error(`unexpected ${this.token.text}`);
    return expression;
  }

  private get token(): Token {
    return this.tokens[this.at] as Token;
  }

  private take(text: string): boolean {
    const { kind } = this.token;
    if (this.token.text !== text || (kind !== "sign" && kind !== "name")) return false;
    this.at++;
    return true;
  }

  private expect(text: string): void {
    if (!this.take(text))
      throw new Error(`expected ${text} before ${this.token.text || "the end"}`);
  }

  private choice(): Expression {
    if (++this.level > MAX_DEPTH) throw new Error(`nested more than ${MAX_DEPTH} deep`);
    const condition = this.binary(0);
    let result = condition;
    if (this.take("?")) {
      const yes = this.choice();
      this.expect(":");
      result = { kind: "choice", condition, yes, no: this.choice() };
    }
    this.level--;
    return result;
  }

  private binary(level: number): Expression {
    if (level === NOT_LEVEL && this.take("not")) return this.prefixed("not", level);
    const operators = OPERATORS[level];
    if (operators === undefined) return this.unary();
    let left = this.binary(level + 1);
    for (;;) {
      const operator = operators.find((candidate) => this.take(candidate));
      if (operator === undefined) return left;
      left = { kind: "binary", operator, left, right: this.binary(level + 1) };
    }
  }

  private prefixed(operator: string, level: number | null): Expression {
    if (++this.level > MAX_DEPTH) throw new Error(`nested more than ${MAX_DEPTH} deep`);
    const of = level === null ? this.unary() : this.binary(level);
    this.level--;
    return { kind: "unary", operator, of };
  }

  private unary(): Expression {
    const operator = ["-", "+", "~"].find((candidate) => this.take(candidate));
    return operator === undefined ? this.postfixed(this.atom()) : this.prefixed(operator, null);
  }

  private postfixed(atom: Expression): Expression {
    let of = atom;
    for (;;) {
      if (this.take("[")) {
        of = { kind: "index", of, index: this.choice() };
        this.expect("]");
      } else if (this.take(".")) {
        const name = this.name();
        if (name === "as" && this.take("<")) of = { kind: "cast", of, type: this.type() };
        else of = { kind: "member", of, name, args: this.take("(") ? this.list(")") : [] };
      } else return of;
    }
  }

  private name(): string {
    const { kind, text } = this.token;
    if (kind !== "name") throw new Error(`expected a name before ${text || "the end"}`);
    this.at++;
    return text;
  }

  /** Reads a type such as `opcode::intval` or `u1[]`, and the `>` after it. */
  private type(): string {
    let type = "";
    while (!this.take(">")) {
      if (this.token.kind === "end") throw new Error("expected > after a type");
      type += this.token.text;
      this.at++;
    }
    return type;
  }

  private list(end: string): Expression[] {
    const items: Expression[] = [];
    while (!this.take(end)) {
      items.push(this.choice());
      if (!this.take(",")) {
        this.expect(end);
        break;
      }
    }
    return items;
  }

  private atom(): Expression {
    const { kind, text } = this.token;
    this.at++;
    if (kind === "number")
      return { kind: "value", value: toNumberIfSafe(wholeNumberOf(text) ?? 0n) };
    if (kind === "float") return { kind: "float", value: Number(text.replaceAll("_", "")) };
    if (kind === "pattern") return parseInterpolation(text);
    if (kind === "text") return { kind: "value", value: this.joinedText(parseStringLiteral(text)) };
    if (kind === "name") return this.named(text);
    if (text === "[") return { kind: "list", items: this.list("]") };
    if (text === "(") {
      const inside = this.choice();
      this.expect(")");
      return inside;
    }
    throw new Error(text === "" ? "it ends too early" : `unexpected ${text}`);
  }

  /** Joins adjacent strings, as C does. */
  private joinedText(first: string): string {
    let text = first;
    for (; this.token.kind === "text"; this.at++) text += parseStringLiteral(this.token.text);
    return text;
  }

  private named(name: string): Expression {
    if (name === "true" || name === "false") return { kind: "value", value: name === "true" };
    if ((name === "sizeof" || name === "bitsizeof") && this.take("<")) {
      return { kind: "size-of-type", type: this.type(), inBits: name === "bitsizeof" };
    }
    const path = [name];
    while (this.take("::")) path.push(this.name());
    return path.length === 1 ? { kind: "name", name } : { kind: "member-of-enum", path };
  }
}

/** Parses an f-string such as `f"unit {id}"`. */
function parseInterpolation(text: string): Expression {
  const parts = text.slice(2, -1).split(/\{([^{}]*)\}/);
  return {
    kind: "joined",
    parts: parts.map((part, i) =>
      i % 2 === 0 ? { kind: "value", value: unescaped(part) } : new Parser(part).parse(),
    ),
  };
}

export type Expression =
  | { readonly kind: "value"; readonly value: number | bigint | string | boolean }
  | { readonly kind: "float"; readonly value: number }
  | { readonly kind: "name"; readonly name: string }
  /** `animal::cat`, `types::animal::cat` */
  | { readonly kind: "member-of-enum"; readonly path: readonly string[] }
  | { readonly kind: "list"; readonly items: readonly Expression[] }
  | { readonly kind: "joined"; readonly parts: readonly Expression[] }
  | { readonly kind: "unary"; readonly operator: string; readonly of: Expression }
  | {
      readonly kind: "binary";
      readonly operator: string;
      readonly left: Expression;
      readonly right: Expression;
    }
  | {
      readonly kind: "choice";
      readonly condition: Expression;
      readonly yes: Expression;
      readonly no: Expression;
    }
  | { readonly kind: "index"; readonly of: Expression; readonly index: Expression }
  | { readonly kind: "cast"; readonly of: Expression; readonly type: string }
  | { readonly kind: "size-of-type"; readonly type: string; readonly inBits: boolean }
  | {
      readonly kind: "member";
      readonly of: Expression;
      readonly name: string;
      readonly args: readonly Expression[];
    };

export function operandsOf(expression: Expression): readonly Expression[] {
  switch (expression.kind) {
    case "list":
      return expression.items;
    case "joined":
      return expression.parts;
    case "unary":
    case "cast":
      return [expression.of];
    case "binary":
      return [expression.left, expression.right];
    case "choice":
      return [expression.condition, expression.yes, expression.no];
    case "index":
      return [expression.of, expression.index];
    case "member":
      return [expression.of, ...expression.args];
    default:
      return [];
  }
}
