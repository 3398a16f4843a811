import { type AstNode, nameOf, ownField, unwrap } from "./ast.ts";
import { isShort, type Phrase, phrase, shareWord } from "./wording.ts";

/** Replacement code for an expression: one possible mutation. */
export interface Alternative {
  readonly mutator: string;
  readonly text: string;
  /** Describes the change, as part of a sentence. */
  readonly what: Phrase;
  /** For the initial value of a constant or field: the mutated number and the original. */
  readonly values?: readonly [own: string, right: string];
  /** Whether it swaps `===` and `!==`, which is ranked like a negated condition. */
  readonly negatesEquality?: boolean;
}

/** The context of an expression, which determines its possible mutations. */
export interface MutationSite {
  readonly source: string;
  /** The surrounding nodes, outermost first. */
  readonly ancestors: readonly AstNode[];
  /**
   * Parameter types by the name of a function, method or class. Several functions may share a name.
   */
  readonly signatures: ReadonlyMap<string, readonly (readonly (string | null)[])[]>;
  /** The types of the class's fields and of the function's parameters. */
  readonly fields: ReadonlyMap<string, string>;
  readonly parameters: ReadonlyMap<string, string>;
  /** The names of boolean rules, which are mutated only where they are declared. */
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
const EQUALITY_OPERATORS = ["===", "!=="];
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

export function alternatives(node: AstNode, site: MutationSite): Alternative[] {
  switch (node.type) {
    case "BinaryExpression":
      return mutateBinary(node, site);
    case "LogicalExpression":
      return mutateLogical(node, site);
    case "UnaryExpression":
      return mutateUnary(node, site);
    case "UpdateExpression":
      return mutateUpdate(node, site);
    case "AssignmentExpression":
      return mutateAssignment(node, site);
    case "CallExpression":
    case "NewExpression":
      return mutateCall(node, site);
    case "Literal":
      return mutateLiteral(node, site);
    case "MemberExpression":
      return isRead(node, site) ? mutateField(node, site) : [];
    case "Identifier":
      return isRead(node, site) ? mutateParameter(node, site) : [];
    default:
      return [];
  }
}

/** Mutates a condition to always false and, outside loops, to always true or negated. */
export function mutateCondition(node: AstNode, site: MutationSite, isLoop: boolean): Alternative[] {
  if (isRule(node, site) || unwrap(node).type === "Literal") return [];
  const test = code(node, site);
  const candidates: Alternative[] = [
    {
      mutator: "condition-false",
      text: "false",
      what: phrase`the condition ${test} is always false`,
    },
  ];
  if (isLoop) return candidates;
  candidates.push({
    mutator: "condition-true",
    text: "true",
    what: phrase`the condition ${test} is always true`,
  });
  // Skip comparisons and `!a`, whose own mutations already include the negation.
  if (!["BinaryExpression", "UnaryExpression"].includes(unwrap(node).type)) {
    candidates.push({
      mutator: "condition-negated",
      text: `!(${test})`,
      what: phrase`the condition ${test} is negated`,
    });
  }
  return candidates;
}

function code({ start, end }: AstNode, { source }: MutationSite): string {
  return source.slice(start, end);
}

function isRule(node: AstNode, { rules }: MutationSite): boolean {
  const expression = unwrap(node);
  const isNegated = expression.type === "UnaryExpression" && expression["operator"] === "!";
  const name = nameOf(isNegated ? expression["argument"] : expression);
  return name !== null && rules.has(name);
}

/** Nodes that give a value to a name. */
const DECLARING = /^(VariableDeclarator|PropertyDefinition|Property|AssignmentPattern)$/;

/** Describes a replacement, with the surrounding expression if that is short. */
function describeReplacement(node: AstNode, text: string, site: MutationSite): Phrase {
  const parent = site.ancestors.at(-1);
  const named = parent && nameOf(parent["id"] ?? parent["key"] ?? parent["left"] ?? parent);
  if (parent !== undefined && DECLARING.test(parent.type) && named !== null) {
    return phrase`${named as string} is ${text}, but should be ${code(node, site)}`;
  }
  const shows = /^(Binary|Logical|Assignment|Call|Unary|Member|Conditional|New)Expression$/;
  if (parent !== undefined && shows.test(parent.type) && isShort(code(parent, site))) {
    const { source } = site;
    const whole =
      source.slice(parent.start, node.start) + text + source.slice(node.end, parent.end);
    return describeMistake(whole, code(parent, site));
  }
  return describeMistake(text, code(node, site));
}

function describeMistake(wrong: string, correct: string): Phrase {
  return phrase`${wrong} is wrong; it should be ${correct}`;
}

function replacement(
  mutator: string,
  node: AstNode,
  text: string,
  site: MutationSite,
): Alternative {
  return { mutator, text, what: describeMistake(text, code(node, site)) };
}

function withoutOperand(
  remaining: AstNode,
  dropped: AstNode,
  node: AstNode,
  site: MutationSite,
): Alternative {
  const what = phrase`${code(dropped, site)} is left out of ${code(node, site)}`;
  return { mutator: "operand-left-out", text: code(remaining, site), what };
}

function withOperator(node: AstNode, operator: string, site: MutationSite): string {
  return `${code(node["left"], site)} ${operator} ${code(node["right"], site)}`;
}

/** Whether it is `x | 0` or `x >>> 0`, the usual conversions to a 32-bit integer in JavaScript. */
function isCoercion({ operator, right }: AstNode): boolean {
  return ["|", ">>>"].includes(operator) && right.type === "Literal" && right.value === 0;
}

function mutateBinary(node: AstNode, site: MutationSite): Alternative[] {
  const { operator, left, right } = node;
  const relations = RELATIONS[operator];
  if (relations !== undefined) {
    // Ordering operators only make sense for numbers.
    const isOrdered = ![left, right].some((side) => {
      const { type, value } = unwrap(side);
      return type === "Literal" && typeof value !== "number";
    });
    const fitting = isOrdered ? relations : relations.slice(0, 1);
    return fitting.map((other) => ({
      ...replacement("comparison", node, withOperator(node, other, site), site),
      negatesEquality: EQUALITY_OPERATORS.includes(operator) && EQUALITY_OPERATORS.includes(other),
    }));
  }
  if (isCoercion(node)) {
    const signed = `${code(left, site)} >> 0`;
    return operator === ">>>" ? [replacement("signed-shift", node, signed, site)] : [];
  }
  const candidates = (ARITHMETIC[operator] ?? []).map((other) =>
    replacement(
      operator === ">>>" && other === ">>" ? "signed-shift" : "arithmetic",
      node,
      withOperator(node, other, site),
      site,
    ),
  );
  candidates.push(withoutOperand(left, right, node, site));
  if (COMMUTATIVE.includes(operator)) candidates.push(withoutOperand(right, left, node, site));
  return candidates;
}

function mutateLogical(node: AstNode, site: MutationSite): Alternative[] {
  const { operator, left, right } = node;
  const candidates: Alternative[] = [];
  const hasRule = [left, right].some((side) => isRule(side, site));
  if (operator !== "??" && !hasRule) {
    const other = operator === "&&" ? "||" : "&&";
    candidates.push(replacement("logic", node, withOperator(node, other, site), site));
  }
  // Never drop the right side of `??`, which would leave no default.
  if (operator !== "??" && !isRule(right, site)) {
    candidates.push(withoutOperand(left, right, node, site));
  }
  if (!isRule(left, site)) candidates.push(withoutOperand(right, left, node, site));
  return candidates;
}

function mutateUnary(node: AstNode, site: MutationSite): Alternative[] {
  if (!["-", "!", "~"].includes(node["operator"]) || isRule(node, site)) return [];
  return [replacement("sign-left-out", node, code(node["argument"], site), site)];
}

function mutateUpdate(node: AstNode, site: MutationSite): Alternative[] {
  const argument = code(node["argument"], site);
  const other = node["operator"] === "++" ? "--" : "++";
  const same = node["prefix"] ? `${other}${argument}` : `${argument}${other}`;
  const candidates = [replacement("update", node, same, site)];
  if (site.ancestors.at(-1)?.type !== "ExpressionStatement") {
    const moved = node["prefix"]
      ? `${argument}${node["operator"]}`
      : `${node["operator"]}${argument}`;
    candidates.push(replacement("update", node, moved, site));
  }
  return candidates;
}

function mutateAssignment(node: AstNode, site: MutationSite): Alternative[] {
  return (ASSIGNMENTS[node["operator"]] ?? []).map((other) =>
    replacement("assignment", node, withOperator(node, other, site), site),
  );
}

const OPPOSITE_FUNCTIONS: Readonly<Record<string, string>> = {
  "Math.min": "Math.max",
  "Math.max": "Math.min",
  "Math.floor": "Math.ceil",
  "Math.ceil": "Math.floor",
};
const ORDERING = ["sort", "toSorted", "reverse", "toReversed"];

function mutateCall(node: AstNode, site: MutationSite): Alternative[] {
  const { callee, arguments: args } = node as unknown as { callee: AstNode; arguments: AstNode[] };
  const name = code(callee, site);
  const list = args.map((argument) => code(argument, site));
  const candidates: Alternative[] = [];
  const other = OPPOSITE_FUNCTIONS[name];
  if (other !== undefined) {
    candidates.push(replacement("min-max", node, `${other}(${list.join(", ")})`, site));
  }
  if (/^Math\.(min|max)$/.test(name) && list.length > 1) {
    for (let i = 0; i < list.length; i++) {
      const fewer = list.toSpliced(i, 1);
      const text = fewer.length === 1 ? (fewer[0] as string) : `${name}(${fewer.join(", ")})`;
      const what = phrase`${list[i] as string} is left out of ${code(node, site)}`;
      candidates.push({ mutator: "operand-left-out", text, what });
    }
  }
  if (callee.type === "MemberExpression" && ORDERING.includes(nameOf(callee) ?? "")) {
    candidates.push(replacement("order-left-out", node, code(callee["object"], site), site));
  }
  if (name.startsWith("Math.") && name !== "Math.imul") return candidates;
  for (let i = 0; i + 1 < args.length; i++) {
    const [a, b] = [args[i] as AstNode, args[i + 1] as AstNode];
    if (!isSameType(callee, i, site) || list[i] === list[i + 1]) continue;
    if ([a, b].some((argument) => isNamedConstant(argument) || unwrap(argument).type === "Literal"))
      continue;
    const exchanged = list.with(i, list[i + 1] as string).with(i + 1, list[i] as string);
    const made = node.type === "NewExpression" ? "new " : "";
    candidates.push(
      replacement("arguments-exchanged", node, `${made}${name}(${exchanged.join(", ")})`, site),
    );
  }
  return candidates;
}

/** Whether arguments `i` and `i + 1` have the same type in every function of this name. */
function isSameType(callee: AstNode, i: number, { signatures }: MutationSite): boolean {
  const known = signatures.get(nameOf(callee) ?? "")?.filter(({ length }) => length > i + 1) ?? [];
  return known.length > 0 && known.every((types) => types[i] !== null && types[i] === types[i + 1]);
}

/** Whether it is a named constant, such as `HI`. Swapping such arguments is an unlikely bug. */
function isNamedConstant(node: AstNode): boolean {
  return /^[A-Z][A-Z0-9_]+$/.test(nameOf(node) ?? "");
}

function mutateLiteral(node: AstNode, site: MutationSite): Alternative[] {
  const { value, raw } = node;
  const parent = site.ancestors.at(-1);
  const isInitial = /^Property/.test(parent?.type ?? "") || isConstant(site);
  const off = (text: string, mutator: string): Alternative => ({
    mutator,
    text,
    what: describeReplacement(node, text, site),
    ...(isInitial && typeof value === "number" && { values: [text, raw] }),
  });
  if (typeof value === "boolean") return [off(String(!value), "boolean")];
  if (typeof value !== "number" || !/^(0x[0-9a-f_]+|[0-9_]+)$/i.test(raw)) return [];
  if (parent?.type === "BinaryExpression" && isCoercion(parent) && parent["right"] === node) {
    return [];
  }
  // Skip constructor arguments: an array's initial size isn't a rule.
  if (parent?.type === "NewExpression") return [];
  const written = (number: number): string =>
    raw.startsWith("0x") ? `0x${number.toString(16)}` : String(number);
  const more = off(written(value + 1), "constant-plus-one");
  return value === 0 ? [more] : [more, off(written(value - 1), "constant-minus-one")];
}

/** Whether the site is the entire value of a module-level constant. */
function isConstant({ ancestors: [first, ...others] }: MutationSite): boolean {
  return first?.type === "VariableDeclarator" && others.length === 0;
}

/** Whether the value is read here, not called, assigned or declared. */
function isRead(node: AstNode, { ancestors }: MutationSite): boolean {
  const parent = ancestors.at(-1);
  switch (parent?.type) {
    case "BinaryExpression":
    case "LogicalExpression":
    case "ReturnStatement":
    case "ConditionalExpression":
    case "TSAsExpression":
      return true;
    case "CallExpression":
    case "NewExpression":
      return parent["callee"] !== node;
    case "AssignmentExpression":
      return parent["right"] === node;
    case "VariableDeclarator":
      return parent["init"] === node;
    case "MemberExpression":
      return parent["object"] === node;
    default:
      return false;
  }
}

function mutateField(node: AstNode, site: MutationSite): Alternative[] {
  const name = ownField(node);
  if (name === null) return [];
  return similarNames(name, site.fields).map((other) => ({
    mutator: "other-field",
    text: `this.${other}`,
    what: describeReplacement(node, `this.${other}`, site),
  }));
}

function mutateParameter(node: AstNode, site: MutationSite): Alternative[] {
  return similarNames(node["name"], site.parameters).map((other) => ({
    mutator: "other-parameter",
    text: other,
    what: describeReplacement(node, other, site),
  }));
}

/** Finds names with the same type and a word in common, which a programmer might confuse. */
function similarNames(name: string, types: ReadonlyMap<string, string>): string[] {
  const type = types.get(name);
  if (type === undefined) return [];
  return [...types]
    .filter(([other, otherType]) => otherType === type && shareWord(name, other))
    .map(([other]) => other);
}

/** Kinds of mutation, likeliest first. The order is a judgement, not a measurement. */
const MUTATORS_BY_PLAUSIBILITY: readonly string[] = [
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

/** Ranks a kind of mutation; 0 is the likeliest. Mutations of Assay-specific code come last. */
export function plausibilityRank(mutator: string, isAssaySpecific: boolean): number {
  const index = MUTATORS_BY_PLAUSIBILITY.indexOf(mutator);
  const rank = index < 0 ? MUTATORS_BY_PLAUSIBILITY.length : index;
  return isAssaySpecific ? MUTATORS_BY_PLAUSIBILITY.length + 1 + rank : rank;
}
