import { refuse } from "../../base/yaml/layout_error.ts";
import { readYamlString, type YamlNode } from "../../base/yaml/yaml_node.ts";
import { isDeepStep, type Path, readPath } from "../../trees/path.ts";

/** Parses the values in `lab.yaml` that select parts of a case. */

export interface SuitePath {
  /** Empty for `.`, the thing itself. */
  readonly steps: Path;
  /** As `lab.yaml` spells it. */
  readonly text: string;
  /** Cites the path in a message: `input path "doc"`. */
  readonly label: string;
  /** Its line in `lab.yaml`. */
  readonly line: number;
}

/** A part of a case: the values of the first of `paths` that selects any. */
export interface CaseField {
  readonly name: string;
  /** The name as a JSON string. */
  readonly key: string;
  readonly paths: readonly SuitePath[];
  /** Set for `{name: section}` and `{name: group}`, which have no paths, and for `{read: PATH}`. */
  readonly source: "section" | "group" | "file" | undefined;
  /** Set for `{optional: PATH}`: a case that lacks the field doesn't compare it. */
  readonly isOptional?: true;
}

/** `PATH` or `PATH=VALUE`, possibly inside `{not: …}`. */
export interface Condition extends CaseField {
  readonly value: string | undefined;
  /** Whether `value` is a table's `true` or `false`, which spreadsheets save in capitals. */
  readonly ignoresCase: boolean;
  readonly isNegated: boolean;
}

/** An input or an expected output: the text of its fields, or else a JSON object of them. */
export interface CaseContent {
  readonly fields: readonly CaseField[];
  readonly isText: boolean;
  /** Set for a list of a table's cells. They form a line, in which `tolerance` finds numbers. */
  readonly separator: string | undefined;
}

/** The paths in `a | b`. A quoted name may contain a bar. */
const CHOICES = /(?:"(?:\\.|[^"\\])*"|[^|])+/g;

/** `title` is the section's. With a `separator`, a list stands for a line of cells. */
export function readContent(
  node: YamlNode,
  key: string,
  title: string,
  separator?: string,
): CaseContent {
  const isList = node.kind === "list";
  // `expected: []` only demands that the program accept the input.
  const items = isList && key === "expected" ? node.items : readItems(node, key);
  const fields = items.map((item) => readContentField(item, key, title));
  for (const field of fields.filter(({ source, isOptional }) => source || isOptional)) {
    if (fields.some((other) => other !== field && other.name === field.name))
      refuse(node, `${key} has two fields named ${field.key}; remove one`);
  }
  const isLine = isList && fields.length > 0 && separator !== undefined;
  if (fields.some(({ isOptional }) => isOptional) && (key !== "expected" || !isList || isLine)) {
    refuse(
      node,
      isLine
        ? "a table's cells can't be optional; use sections and where"
        : "only a list in expected takes {optional: PATH}, as in expected: [a, {optional: b}]",
    );
  }
  return { fields, isText: !isList || isLine, separator: isLine ? separator : undefined };
}

function readContentField(node: YamlNode, key: string, title: string): CaseField {
  if (node.kind !== "map") return readCaseField(node, key);
  const optional = onlyEntryOf(node, "optional");
  if (optional !== undefined) return { ...readCaseField(optional, key), isOptional: true };
  const path = onlyEntryOf(node, "read");
  if (path !== undefined) {
    const { name, paths } = readCaseField(path, key);
    return buildField(`${name}.text`, paths, "file");
  }
  const word = onlyEntryOf(node, "name");
  const name = word && readYamlString(word, "name");
  if (name === "section" && title === "") refuse(node, "{name: section} needs sections");
  if (name === "section" || name === "group") return buildField(name, [], name);
  const more = key === "expected" ? "{optional: PATH}, " : "";
  return refuse(node, `${key} takes paths, ${more}{name: section}, {name: group} and {read: PATH}`);
}

/** Parses one condition, or a list of conditions that must all hold. */
export function readConditions(node: YamlNode, key: string, isTable: boolean): Condition[] {
  return readItems(node, key).map((item) => {
    const negated = onlyEntryOf(item, "not");
    const test = negated ?? item;
    if (test.kind === "map" || negated?.kind === "list")
      refuse(test, `${key} takes PATH, PATH=VALUE, either in {not: …}, or a list of those`);
    const whole = readPathText(test, key);
    const [, text = whole, value] = /^(.+?)=\s*([^\]]+)$/.exec(whole) ?? [];
    if (value === undefined && whole.endsWith("="))
      refuse(test, `${key} has no value after =; for an empty string, write '${whole}""'`);
    const ignoresCase = isTable && /^"?(true|false)"?$/i.test(value ?? "");
    const isNegated = negated !== undefined;
    return { ...readCaseField(test, key, text), value, ignoresCase, isNegated };
  });
}

export function readCaseField(
  node: YamlNode,
  key: string,
  text = readPathText(node, key),
): CaseField {
  const choices = (text.match(CHOICES) ?? [text]).map((choice) => choice.trim());
  const name = (choices[0] as string).replaceAll(/[[\]"]/g, "");
  return buildField(
    name,
    choices.map((choice) => parsePath(node, key, choice)),
  );
}

function buildField(
  name: string,
  paths: readonly SuitePath[],
  source?: CaseField["source"],
): CaseField {
  return { name, key: JSON.stringify(name), paths, source };
}

function readItems(node: YamlNode, key: string): readonly YamlNode[] {
  if (node.kind !== "list") return [node];
  return node.items.length > 0 ? node.items : refuse(node, unquotedPathAdvice(key));
}

/** The value of `{key: value}`; undefined for any other node. */
function onlyEntryOf(node: YamlNode, key: string): YamlNode | undefined {
  return node.kind === "map" && node.entries.size === 1 ? node.entries.get(key) : undefined;
}

function readPathText(node: YamlNode, key: string): string {
  if (node.kind === "list") refuse(node, unquotedPathAdvice(key));
  return readYamlString(node, key);
}

function unquotedPathAdvice(key: string): string {
  return `${key} takes a path; quote one that starts with [`;
}

function parsePath(node: YamlNode, key: string, text: string): SuitePath {
  const label = `${key} path ${JSON.stringify(text)}`;
  const steps = text === "." ? [] : readPath(text);
  if (steps === null || steps.some(isDeepStep))
    refuse(node, `invalid ${label}; write it like tests[].input`);
  return { steps, text, label, line: node.line };
}
