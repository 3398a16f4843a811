import { refuse } from "../../files/formats/kaitai/layout/layout_error.ts";
import { readYamlString, type YamlNode } from "../../files/formats/kaitai/layout/yaml_node.ts";
import { type Path, readPath } from "../../trees/path.ts";

export interface SuitePath {
  readonly steps: Path;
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
  /** The value after `=`, which marks an invalid case. */
  readonly value?: string | undefined;
}

/** An input or an expected output: one string's text, or else a JSON object of the fields. */
export interface CaseContent {
  readonly fields: readonly CaseField[];
  readonly isText: boolean;
}

/** The settings in `lab.yaml` that find cases inside JSON files. */
export interface SuiteShape {
  readonly cases: SuitePath;
  readonly name: CaseField | undefined;
  readonly input: CaseContent;
  readonly expected: CaseContent | undefined;
  readonly rejected: CaseField | undefined;
}

/** The paths in `a | b`. A quoted name may contain a bar. */
const CHOICES = /(?:"(?:\\.|[^"\\])*"|[^|])+/g;

/** Returns undefined if the lab's cases aren't inside JSON files. */
export function readSuiteShape(entries: ReadonlyMap<string, YamlNode>): SuiteShape | undefined {
  const first = entries.get("files") ?? entries.get("cases") ?? entries.get("name");
  if (first === undefined) return undefined;
  const required = (key: string) =>
    entries.get(key) ??
    refuse(first, `missing ${key}; cases inside JSON files need files, cases and input`);
  const optional = <T>(key: string, read: (node: YamlNode, key: string) => T) =>
    entries.has(key) ? read(required(key), key) : undefined;
  required("files");
  const cases = required("cases");
  return {
    cases: parsePath(cases, "cases", readPathText(cases, "cases")),
    name: optional("name", readField),
    input: readContent(required("input"), "input"),
    expected: optional("expected", readContent),
    rejected: optional("rejected", readField),
  };
}

function readContent(node: YamlNode, key: string): CaseContent {
  const items = node.kind === "list" ? node.items : [node];
  if (items.length === 0) refuse(node, `${key} has no value`);
  return { fields: items.map((item) => readField(item, key)), isText: node.kind !== "list" };
}

function readField(node: YamlNode, key: string): CaseField {
  const whole = readPathText(node, key);
  const condition = key === "rejected" ? /^(.+?)=\s*([^\]]+)$/.exec(whole) : null;
  const [, text = whole, value] = condition ?? [];
  const choices = (text.match(CHOICES) ?? [text]).map((choice) => choice.trim());
  const name = (choices[0] as string).replaceAll(/[[\]"]/g, "");
  const paths = choices.map((choice) => parsePath(node, key, choice));
  return { name, key: JSON.stringify(name), paths, value };
}

function readPathText(node: YamlNode, key: string): string {
  if (node.kind === "list") refuse(node, `${key} takes a path; quote one that starts with [`);
  return readYamlString(node, key);
}

function parsePath(node: YamlNode, key: string, text: string): SuitePath {
  const label = `${key} path ${JSON.stringify(text)}`;
  const steps = readPath(text) ?? refuse(node, `invalid ${label}; write it like tests[].input`);
  return { steps, label, line: node.line };
}
