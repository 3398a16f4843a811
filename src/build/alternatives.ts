import { bare, type Node, nameOf, ownField } from "./ast.ts";
import { asPublished } from "./published_names.ts";
import { isShort, type Phrase, phrase, shareWord } from "./wording.ts";

/** Replacement code for an expression: one possible mutation. */
export interface Alternative {
  readonly mutator: string;
  readonly text: string;
  /** Describes the change, as part of a sentence. */
  readonly what: Phrase;
  /** For the initial value of a constant or field: the mutated number and the original. */
  readonly values?: readonly [own: string, right: string];
  /** Whether it exchanges `===` and `!==`. Like a negated condition, that is a rare mistake. */
  readonly negatesEquality?: boolean;
}

/** The context of an expression, which determines its possible mutations. */
export interface MutationSite {
  readonly source: string;
  /** The surrounding nodes, outermost first. */
  readonly ancestors: readonly Node[];
  /** Parameter types by the name of a function, method or class. Several functions may share a name. */
  readonly signatures: ReadonlyMap<string, readonly (readonly (string | null)[])[]>;
  /** The types of the class's fields and of the function's parameters. */
  readonly fields: ReadonlyMap<string, string>;
  readonly parameters: ReadonlyMap<string, string>;
  /** The names of boolean rules. They are changed only where they are declared. */
  readonly rules: ReadonlySet<string>;
}

const RELATIONS: Readonly<Record<string, readonly string[]>> = {
  "<": ["<=", ">=", ">"],
  "<=": ["<", ">", ">="],
  ">": [">=", "<=", "<"],
  ">=": [">", "<", "<="],
  "===": ["!==", ">=", "<="],
  "!==": ["===", ">", "<"],
};
const TURNED = ["===", "!=="];
const ARITHMETIC: Readonly<Record<string, readonly string[]>> = {
  "+": ["-"],
  "-": ["+"],
  "*": ["/"],
  "/": ["*"],
  "%": ["*"],
  "&": ["|"],
  "|": ["&"],
  "^": ["|", "&"],
  "<<": [">>"],
  ">>": ["<<", ">>>"],
  ">>>": ["<<", ">>"],
};
const COMMUTATIVE = ["+", "*", "&", "|", "^"];
const ASSIGNMENTS: Readonly<Record<string, readonly string[]>> = {
  "+=": ["-=", "="],
  "-=": ["+=", "="],
  "*=": ["/="],
  "^=": ["|=", "&="],
  "|=": ["&="],
  "&=": ["|="],
};

/** The replacements for an expression, by its node type. */
export function alternatives(node: Node, place: MutationSite): Alternative[] {
  switch (node.type) {
    case "BinaryExpression":
      return ofBinary(node, place);
    case "LogicalExpression":
      return ofLogical(node, place);
    case "UnaryExpression":
      return ofUnary(node, place);
    case "UpdateExpression":
      return ofUpdate(node, place);
    case "AssignmentExpression":
      return ofAssignment(node, place);
    case "CallExpression":
    case "NewExpression":
      return ofCall(node, place);
    case "Literal":
      return ofLiteral(node, place);
    case "MemberExpression":
      return isRead(node, place) ? ofField(node, place) : [];
    case "Identifier":
      return isRead(node, place) ? ofParameter(node, place) : [];
    default:
      return [];
  }
}

/** Alternatives for the condition of an `if`, a `?:` or a loop: always true, always false, or negated. */
export function ofCondition(node: Node, place: MutationSite, isLoop: boolean): Alternative[] {
  if (isRule(node, place) || bare(node).type === "Literal") return [];
  const test = code(node, place);
  const found: Alternative[] = [
    {
      mutator: "condition-false",
      text: "false",
      what: phrase`the condition ${test} is always false`,
    },
  ];
  if (isLoop) return found;
  found.push({
    mutator: "condition-true",
    text: "true",
    what: phrase`the condition ${test} is always true`,
  });
  // Comparisons and `!a` already have their negation among their own alternatives.
  if (!["BinaryExpression", "UnaryExpression"].includes(bare(node).type)) {
    found.push({
      mutator: "condition-negated",
      text: `!(${test})`,
      what: phrase`the condition ${test} is negated`,
    });
  }
  return found;
}

function code({ start, end }: Node, { source }: MutationSite): string {
  return source.slice(start, end);
}

function isRule(node: Node, { rules }: MutationSite): boolean {
  const expression = bare(node);
  if (expression.type === "UnaryExpression" && expression["operator"] === "!") {
    return isRuleName(expression["argument"], rules);
  }
  return isRuleName(expression, rules);
}

function isRuleName(node: Node, rules: ReadonlySet<string>): boolean {
  const name = nameOf(node);
  return name !== null && rules.has(asPublished(name));
}

/** Nodes that give a value to a name. */
const DECLARING = /^(VariableDeclarator|PropertyDefinition|Property|AssignmentPattern)$/;

/** "`b` instead of `a`", with the surrounding expression if it is short. */
function replaced(node: Node, text: string, place: MutationSite): Phrase {
  const around = place.ancestors.at(-1);
  const named = around && nameOf(around["id"] ?? around["key"] ?? around["left"] ?? around);
  if (around !== undefined && DECLARING.test(around.type) && named !== null) {
    return phrase`${named as string} is ${text} in place of ${code(node, place)}`;
  }
  const shows = /^(Binary|Logical|Assignment|Call|Unary|Member|Conditional|New)Expression$/;
  if (around !== undefined && shows.test(around.type) && isShort(code(around, place))) {
    const { source } = place;
    const whole =
      source.slice(around.start, node.start) + text + source.slice(node.end, around.end);
    return phrase`${whole} instead of ${code(around, place)}`;
  }
  return phrase`${text} instead of ${code(node, place)}`;
}

function instead(mutator: string, node: Node, text: string, place: MutationSite): Alternative {
  const what = phrase`${text} instead of ${code(node, place)}`;
  return { mutator, text, what };
}

function withoutOperand(
  remaining: Node,
  dropped: Node,
  node: Node,
  place: MutationSite,
): Alternative {
  const what = phrase`${code(dropped, place)} is left out of ${code(node, place)}`;
  return { mutator: "operand-left-out", text: code(remaining, place), what };
}

function withOperator(node: Node, operator: string, place: MutationSite): string {
  return `${code(node["left"], place)} ${operator} ${code(node["right"], place)}`;
}

/** Whether it is `x | 0` or `x >>> 0`, the usual conversions to a 32-bit integer in JavaScript. */
function isCoercion({ operator, right }: Node): boolean {
  return ["|", ">>>"].includes(operator) && right.type === "Literal" && right.value === 0;
}

function ofBinary(node: Node, place: MutationSite): Alternative[] {
  const { operator, left, right } = node;
  const relations = RELATIONS[operator];
  if (relations !== undefined) {
    // Greater and less only make sense for numbers.
    const isOrdered = ![left, right].some((side) => {
      const { type, value } = bare(side);
      return type === "Literal" && typeof value !== "number";
    });
    const fitting = isOrdered ? relations : relations.slice(0, 1);
    return fitting.map((other) => ({
      ...instead("comparison", node, withOperator(node, other, place), place),
      negatesEquality: TURNED.includes(operator) && TURNED.includes(other),
    }));
  }
  if (isCoercion(node)) {
    const signed = `${code(left, place)} >> 0`;
    return operator === ">>>" ? [instead("signed-shift", node, signed, place)] : [];
  }
  const found = (ARITHMETIC[operator] ?? []).map((other) =>
    instead(
      operator === ">>>" && other === ">>" ? "signed-shift" : "arithmetic",
      node,
      withOperator(node, other, place),
      place,
    ),
  );
  found.push(withoutOperand(left, right, node, place));
  if (COMMUTATIVE.includes(operator)) found.push(withoutOperand(right, left, node, place));
  return found;
}

function ofLogical(node: Node, place: MutationSite): Alternative[] {
  const { operator, left, right } = node;
  const found: Alternative[] = [];
  const hasRule = [left, right].some((side) => isRule(side, place));
  if (operator !== "??" && !hasRule) {
    const other = operator === "&&" ? "||" : "&&";
    found.push(instead("logic", node, withOperator(node, other, place), place));
  }
  // Leaving out the left side of `??` ignores the given value. Leaving out the right side leaves no default.
  if (operator !== "??" && !isRule(right, place)) {
    found.push(withoutOperand(left, right, node, place));
  }
  if (!isRule(left, place)) found.push(withoutOperand(right, left, node, place));
  return found;
}

function ofUnary(node: Node, place: MutationSite): Alternative[] {
  if (!["-", "!", "~"].includes(node["operator"]) || isRule(node, place)) return [];
  return [instead("sign-left-out", node, code(node["argument"], place), place)];
}

function ofUpdate(node: Node, place: MutationSite): Alternative[] {
  const argument = code(node["argument"], place);
  const other = node["operator"] === "++" ? "--" : "++";
  const same = node["prefix"] ? `${other}${argument}` : `${argument}${other}`;
  const found = [instead("update", node, same, place)];
  if (place.ancestors.at(-1)?.type !== "ExpressionStatement") {
    const moved = node["prefix"]
      ? `${argument}${node["operator"]}`
      : `${node["operator"]}${argument}`;
    found.push(instead("update", node, moved, place));
  }
  return found;
}

function ofAssignment(node: Node, place: MutationSite): Alternative[] {
  return (ASSIGNMENTS[node["operator"]] ?? []).map((other) =>
    instead("assignment", node, withOperator(node, other, place), place),
  );
}

const EXCHANGED: Readonly<Record<string, string>> = {
  "Math.min": "Math.max",
  "Math.max": "Math.min",
  "Math.floor": "Math.ceil",
  "Math.ceil": "Math.floor",
};
/** Methods that change the order of a list. */
const ORDERING = ["sort", "toSorted", "reverse", "toReversed"];

function ofCall(node: Node, place: MutationSite): Alternative[] {
  const { callee, arguments: args } = node as unknown as { callee: Node; arguments: Node[] };
  const name = code(callee, place);
  const list = args.map((argument) => code(argument, place));
  const found: Alternative[] = [];
  const other = EXCHANGED[name];
  if (other !== undefined) {
    found.push(instead("min-max", node, `${other}(${list.join(", ")})`, place));
  }
  if (/^Math\.(min|max)$/.test(name) && list.length > 1) {
    for (let i = 0; i < list.length; i++) {
      const fewer = list.toSpliced(i, 1);
      const text = fewer.length === 1 ? (fewer[0] as string) : `${name}(${fewer.join(", ")})`;
      const what = phrase`${list[i] as string} is left out of ${code(node, place)}`;
      found.push({ mutator: "operand-left-out", text, what });
    }
  }
  if (callee.type === "MemberExpression" && ORDERING.includes(nameOf(callee) ?? "")) {
    found.push(instead("order-left-out", node, code(callee["object"], place), place));
  }
  if (name.startsWith("Math.") && name !== "Math.imul") return found;
  for (let i = 0; i + 1 < args.length; i++) {
    const [a, b] = [args[i] as Node, args[i + 1] as Node];
    if (!isSameType(callee, i, place) || list[i] === list[i + 1]) continue;
    if ([a, b].some((one) => isNamedConstant(one) || bare(one).type === "Literal")) continue;
    const exchanged = list.with(i, list[i + 1] as string).with(i + 1, list[i] as string);
    const made = node.type === "NewExpression" ? "new " : "";
    found.push(
      instead("arguments-exchanged", node, `${made}${name}(${exchanged.join(", ")})`, place),
    );
  }
  return found;
}

/** Whether arguments `i` and `i + 1` have the same type in every function of this name. */
function isSameType(callee: Node, i: number, { signatures }: MutationSite): boolean {
  const known = signatures.get(nameOf(callee) ?? "")?.filter(({ length }) => length > i + 1) ?? [];
  return known.length > 0 && known.every((types) => types[i] !== null && types[i] === types[i + 1]);
}

/** Whether it is a named constant, such as `message.ACK` or `HI`. Swapping such arguments isn't a plausible mistake. */
function isNamedConstant(node: Node): boolean {
  return /^[A-Z][A-Z0-9_]+$/.test(asPublished(nameOf(node) ?? ""));
}

function ofLiteral(node: Node, place: MutationSite): Alternative[] {
  const { value, raw } = node;
  const around = place.ancestors.at(-1);
  const isInitial = /^Property/.test(around?.type ?? "") || isConstant(place);
  const off = (text: string, mutator: string): Alternative => ({
    mutator,
    text,
    what: replaced(node, text, place),
    ...(isInitial && typeof value === "number" && { values: [text, raw] }),
  });
  if (typeof value === "boolean") return [off(String(!value), "boolean")];
  if (typeof value !== "number" || !/^(0x[0-9a-f_]+|[0-9_]+)$/i.test(raw)) return [];
  if (around?.type === "BinaryExpression" && isCoercion(around) && around["right"] === node) {
    return [];
  }
  // The initial size of an array isn't a rule.
  if (around?.type === "NewExpression") return [];
  const written = (number: number): string =>
    raw.startsWith("0x") ? `0x${number.toString(16)}` : String(number);
  const more = off(written(value + 1), "constant-plus-one");
  return value === 0 ? [more] : [more, off(written(value - 1), "constant-minus-one")];
}

/** Whether a node is the whole value of a constant of the module. */
function isConstant({ ancestors: [first, ...others] }: MutationSite): boolean {
  return first?.type === "VariableDeclarator" && others.length === 0;
}

/** Whether the value is read here, not called, assigned or declared. */
function isRead(node: Node, { ancestors }: MutationSite): boolean {
  const around = ancestors.at(-1);
  switch (around?.type) {
    case "BinaryExpression":
    case "LogicalExpression":
    case "ReturnStatement":
    case "ConditionalExpression":
    case "TSAsExpression":
      return true;
    case "CallExpression":
    case "NewExpression":
      return around["callee"] !== node;
    case "AssignmentExpression":
      return around["right"] === node;
    case "VariableDeclarator":
      return around["init"] === node;
    case "MemberExpression":
      return around["object"] === node;
    default:
      return false;
  }
}

function ofField(node: Node, place: MutationSite): Alternative[] {
  const name = ownField(node);
  if (name === null) return [];
  return alike(name, place.fields).map((other) => ({
    mutator: "other-field",
    text: `this.${other}`,
    what: replaced(node, `this.${other}`, place),
  }));
}

function ofParameter(node: Node, place: MutationSite): Alternative[] {
  return alike(node["name"], place.parameters).map((other) => ({
    mutator: "other-parameter",
    text: other,
    what: replaced(node, other, place),
  }));
}

/** Names of the same type that share a word with this one, so that a programmer might confuse them. */
function alike(name: string, types: ReadonlyMap<string, string>): string[] {
  const type = types.get(name);
  if (type === undefined) return [];
  return [...types]
    .filter(([other, otherType]) => otherType === type && shareWord(name, other))
    .map(([other]) => other);
}

/** Kinds of mutations, the likeliest mistake first. It is an opinion: off-by-one errors and forgotten lines are common. */
const ORDER: readonly string[] = [
  "constant-plus-one",
  "constant-minus-one",
  "min-max",
  "order-left-out",
  "operand-left-out",
  "comparison",
  "statement-left-out",
  "function-emptied",
  "condition-true",
  "condition-false",
  "statements-exchanged",
  "update",
  "other-field",
  "logic",
  "boolean",
  "arithmetic",
  "condition-negated",
  "signed-shift",
  "sign-left-out",
  "loop-backwards",
  "assignment",
];

/** Ranks a kind of mistake; 0 is the likeliest. Mistakes in code specific to Assay's implementation come last. */
export function plausibilityRank(mutator: string, isOurs: boolean): number {
  const found = ORDER.indexOf(mutator);
  const rank = found < 0 ? ORDER.length : found;
  return isOurs ? ORDER.length + 1 + rank : rank;
}
