import { LIMITS } from "../../../../base/limits.ts";
import { once } from "../../../../base/once.ts";
import { toNumberIfSafe } from "../../../../base/safe_integer.ts";
import { finished, type Work, YieldCounter } from "../../../../base/work.ts";
import { refuse, type SourceLocation } from "../../../../base/yaml/layout_error.ts";
import {
  itemsOf,
  readYaml,
  readYamlMap,
  readYamlString,
  wholeNumberOf,
  type YamlMap,
  type YamlNode,
} from "../../../../base/yaml/yaml_node.ts";
import { parseExpression } from "../expressions/parse_expression.ts";
import {
  expressionOf,
  type FieldDefaults,
  nameOfEnum,
  optionalExpression,
  readEncoding,
  readField,
} from "../walk/read_field.ts";
import { checkNames, UNITS_PER_PART } from "./check_names.ts";
import { parseDisplayTemplate } from "./display_template.ts";
import type {
  ComputedEndian,
  LayoutEnum,
  LayoutField,
  LayoutInstance,
  LayoutParam,
  LayoutType,
} from "./field_type.ts";
import { checkFieldKeys, checkKeys, KEYS, type Warn } from "./layout_keys.ts";
import { LayoutNames } from "./layout_names.ts";
import { importsIn } from "./main_layout.ts";

/**
 * Reads the layout that an import names. `file` is its name in messages. Returns null if there is
 * none.
 */
export type ReadImport = (
  path: string,
  from: string,
) => { readonly file: string; readonly text: string } | null;

export interface LayoutFile {
  readonly main: LayoutType;
  /** The main types of all files, by their names. */
  readonly files: ReadonlyMap<string, LayoutType>;
  readonly names: LayoutNames;
  /** The names that occur in any expression. Only fields with these names keep their values. */
  readonly mentioned: ReadonlySet<string>;
  readonly hasIgnored: boolean;
  /** Set if the layout doesn't fit the dumps, so that its tolerances and leftover rules don't apply. */
  readonly isExact?: true;
  /** Whether any instance has a `pos`. */
  readonly hasPlaced: boolean;
  /** Warnings about keys that have no effect. */
  readonly warnings: readonly string[];
  readonly text: string;
  /**
   * Caps the work of reading a dump, in steps of about one field. The limit based on the dump's
   * size applies too.
   */
  readonly max_steps?: number;
}

/** Parses a layout and its imports. Throws a LayoutError with the file and line. */
export function readLayout(file: string, text: string, readImport: ReadImport): LayoutFile {
  return finished(readLayoutInSlices(file, text, readImport));
}

/** Like {@link readLayout}, but can pause. */
export function* readLayoutInSlices(
  file: string,
  text: string,
  readImport: ReadImport,
): Work<LayoutFile> {
  const counter = new YieldCounter();
  const files = new Map<string, LayoutType>();
  const seen = new Set([file]);
  const mentioned = new Set<string>();
  const warnings = new Set<string>();
  const warn: Warn = (place, message) => {
    if (warnings.size < MAX_WARNINGS) warnings.add(`${place.file}:${place.line}: ${message}`);
  };
  function* readSource(name: string, source: string): Work<LayoutType> {
    if (source.length > LIMITS.layout_characters) {
      refuse(
        { file: name, line: 1 },
        `the layout is longer than ${LIMITS.layout_characters} characters`,
      );
    }
    const root = readYaml(name, source);
    if (root.kind !== "map") refuse(root, "this isn't a layout; expected meta: and seq:");
    if (counter.shouldYieldAfter(source.length >>> 2)) yield;
    collectMentionedNames(root, mentioned);
    const type = yield* readType(root, fileId(name), null, { ...ROOT_DEFAULTS, warn }, counter);
    files.set(type.name, type);
    files.set(fileId(name), type);
    for (const item of importsIn(root)) {
      const path = readYamlString(item, "an import");
      const imported = readImport(path, name);
      if (imported === null) {
        const place = path.startsWith("/")
          ? `${path.slice(1)}.ksy next to the layout or in a parent folder`
          : `${path}.ksy`;
        refuse(item, `import ${path} not found; looked for ${place}`);
      }
      if (seen.has(imported.file)) continue;
      seen.add(imported.file);
      if (seen.size > LIMITS.layout_files)
        refuse(item, `too many imports; the limit is ${LIMITS.layout_files} files`);
      yield* readSource(imported.file, imported.text);
    }
    return type;
  }
  const main = yield* readSource(file, text);
  const names = new LayoutNames(files);
  yield* checkNames(names, counter);
  const all = [...files.values()].flatMap(typesIn);
  return {
    main,
    files,
    names,
    mentioned,
    hasIgnored: all.some(({ fields }) => fields.some(({ ignored }) => ignored !== null)),
    hasPlaced: all.some(({ placed }) => placed.length > 0),
    warnings: [...warnings],
    text,
  };
}

export function typesIn(type: LayoutType): LayoutType[] {
  return [type, ...[...type.types.values()].flatMap(typesIn)];
}

const ROOT_DEFAULTS = { endian: null, bitEndian: "be", encoding: null } as const;

/** Few warnings are kept, because a layout may have an unknown key on every field. */
const MAX_WARNINGS = 3;

/** The id of `formats/unit.ksy` is `unit`. */
function fileId(file: string): string {
  return file.replace(/^.*[\\/]/, "").replace(/\.ksy$/, "");
}

function* readType(
  { entries, file, line }: YamlMap,
  fallback: string,
  outer: LayoutType | null,
  outside: FieldDefaults,
  counter: YieldCounter,
): Work<LayoutType> {
  if (counter.shouldYieldAfter(UNITS_PER_PART)) yield;
  const { warn } = outside;
  checkKeys(outer === null ? "the layout" : fallback, entries, KEYS.type, warn);
  const meta = readYamlMap(entries.get("meta"), "meta");
  checkKeys("meta", meta, KEYS.meta, warn);
  const defaults = defaultsOf(meta, outside);
  const id = meta.get("id");
  const types = new Map<string, LayoutType>();
  const fields: LayoutField[] = [];
  for (const item of itemsOf(entries.get("seq"), "seq")) {
    fields.push(sequenceField(item, fields.length, defaults));
    if (counter.shouldYieldAfter(UNITS_PER_PART)) yield;
  }
  const instances = readYamlMap(entries.get("instances"), "instances");
  const type: LayoutType = {
    name: outer === null && id !== undefined ? readYamlString(id, "id") : fallback,
    outer,
    file,
    line,
    params: itemsOf(entries.get("params"), "params").map((param) => paramOf(param, warn)),
    fields,
    types,
    enums: enumsOf(entries.get("enums"), warn),
    encoding: defaults.encoding,
    endian: computedEndian(meta.get("endian"), warn),
    shown: parseDisplayTemplate(entries.get("-webide-representation"), fields, instances),
    placed: [...instances.keys()].filter((name) =>
      readYamlMap(instances.get(name), name).has("pos"),
    ),
    instances: instancesOf(instances, defaults),
  };
  for (const [name, node] of readYamlMap(entries.get("types"), "types")) {
    if (node.kind !== "map") refuse(node, `type ${name} is empty; add seq:`);
    types.set(nameOf(name, node), yield* readType(node, name, type, defaults, counter));
  }
  return type;
}

function defaultsOf(meta: ReadonlyMap<string, YamlNode>, outside: FieldDefaults): FieldDefaults {
  const endian = meta.get("endian");
  const bitEndian = meta.get("bit-endian");
  const encoding = meta.get("encoding");
  return {
    endian:
      endian === undefined
        ? outside.endian
        : endian.kind === "map"
          ? "computed"
          : orderOf(endian, "endian"),
    bitEndian: bitEndian === undefined ? outside.bitEndian : orderOf(bitEndian, "bit-endian"),
    encoding: encoding === undefined ? outside.encoding : readEncoding(encoding),
    warn: outside.warn,
  };
}

/** Parses `endian: {switch-on: …, cases: …}`; null for a fixed byte order. */
function computedEndian(node: YamlNode | undefined, warn: Warn): ComputedEndian | null {
  if (node?.kind !== "map") return null;
  checkKeys("endian", node.entries, KEYS.switch, warn);
  const on = node.entries.get("switch-on") ?? refuse(node, "endian has no switch-on");
  const cases = [...readYamlMap(node.entries.get("cases"), "cases")];
  return {
    on: expressionOf(on, "switch-on"),
    cases: cases
      .map(([key, order]) => {
        const value = key === "_" ? null : parseExpression(key, order);
        return [value, orderOf(order, key) === "le"] as const;
      })
      .toSorted(([a], [b]) => Number(a === null) - Number(b === null)),
  };
}

function orderOf(node: YamlNode, key: string): "le" | "be" {
  const text = readYamlString(node, key);
  return text === "le" || text === "be"
    ? text
    : refuse(node, `${key} is ${text}; expected le or be`);
}

const NAME = /^[A-Za-z]\w*$/;

/** Allows only word characters in a name, because names appear in paths and messages. */
function nameOf(text: string, place: SourceLocation): string {
  return NAME.test(text)
    ? text
    : refuse(place, `${JSON.stringify(text)} isn't a valid name; use letters, digits and _`);
}

function idOf(node: YamlNode, fallback: string | null): string {
  const id = readYamlMap(node, "a field").get("id");
  if (id !== undefined) return nameOf(readYamlString(id, "id"), id);
  return fallback ?? refuse(node, "missing id");
}

function paramOf(node: YamlNode, warn: Warn): LayoutParam {
  const id = idOf(node, null);
  const members = readYamlMap(node, "a param");
  checkKeys(id, members, KEYS.param, warn);
  const value = members.get("-assay-value");
  const rule = value === undefined ? null : expressionOf(value, "-assay-value");
  return { id, value: rule, file: node.file, line: node.line };
}

function sequenceField(node: YamlNode, index: number, defaults: FieldDefaults): LayoutField {
  const members = readYamlMap(node, "a field");
  return readField(members, idOf(node, `_unnamed${index}`), node, defaults);
}

function enumsOf(node: YamlNode | undefined, warn: Warn): ReadonlyMap<string, LayoutEnum> {
  const enums = new Map<string, LayoutEnum>();
  for (const [name, values] of readYamlMap(node, "enums")) {
    const members = new Map<string, number | bigint>();
    const names = new Map<number | bigint, string>();
    for (const [key, value] of readYamlMap(values, name)) {
      if (key.startsWith("-") && wholeNumberOf(key) === null) continue;
      const number = toNumberIfSafe(
        wholeNumberOf(key) ?? refuse(value, `${key} is not an integer`),
      );
      if (value.kind === "map") checkKeys(key, value.entries, KEYS.member, warn);
      const id = value.kind === "map" ? value.entries.get("id") : value;
      const member = nameOf(
        readYamlString(id ?? refuse(value, "missing id"), "an enum value"),
        value,
      );
      members.set(member, number);
      names.set(number, member);
    }
    enums.set(nameOf(name, values), { members, names });
  }
  return enums;
}

function instancesOf(
  all: ReadonlyMap<string, YamlNode>,
  defaults: FieldDefaults,
): LayoutType["instances"] {
  const instances = new Map<string, () => LayoutInstance>();
  for (const [name, node] of all) {
    const members = readYamlMap(node, name);
    if (members.has("value")) checkKeys(name, members, KEYS.value, defaults.warn);
    else checkFieldKeys(name, members, true, defaults.warn);
    const read = once(() => instanceOf(name, node, defaults));
    instances.set(name, read);
  }
  return instances;
}

function instanceOf(name: string, node: YamlNode, defaults: FieldDefaults): LayoutInstance {
  const members = readYamlMap(node, name);
  const at = (key: string) => optionalExpression(members, key);
  const place: SourceLocation = { file: node.file, line: node.line };
  const value = at("value");
  return {
    ...place,
    value,
    enum: nameOfEnum(members),
    condition: at("if"),
    io: at("io"),
    pos: at("pos"),
    // Drop the field's condition, because the instance's is checked before it is read.
    field:
      value === null
        ? { ...readField(members, name, place, defaults, true), condition: null }
        : null,
  };
}

/** Keys whose text is never an expression. */
const NON_EXPRESSION_KEYS = new Set([
  "id",
  "doc",
  "doc-ref",
  "title",
  "enum",
  "encoding",
  "contents",
]);

/**
 * Collects the names that expressions may use. Values of other fields are dropped once read: a dump
 * may have many millions.
 */
function collectMentionedNames(node: YamlNode, into: Set<string>, inCases = false): void {
  if (node.kind === "text") namesIn(node.text, into);
  else if (node.kind === "list") for (const item of node.items) collectMentionedNames(item, into);
  else {
    for (const [key, value] of node.entries) {
      if (inCases) namesIn(key, into);
      if (NON_EXPRESSION_KEYS.has(key) && value.kind === "text") continue;
      if (key === "-webide-representation" && value.kind === "text") {
        for (const [part] of value.text.matchAll(/\{[^{}]*\}/g)) namesIn(part, into);
      }
      if (!key.startsWith("-")) collectMentionedNames(value, into, key === "cases");
    }
  }
}

function namesIn(text: string, into: Set<string>): void {
  for (const [name] of text.matchAll(/[A-Za-z_]\w*/g)) into.add(name);
}
