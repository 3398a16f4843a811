import { utf8Bytes } from "../../../../base/utf8_bytes.ts";
import { refuse, type SourceLocation } from "../../../../base/yaml/layout_error.ts";
import {
  flagOf,
  readYamlString,
  wholeNumberOf,
  type YamlNode,
} from "../../../../base/yaml/yaml_node.ts";
import { readTolerance, TOLERANCE_FORMS, type Tolerance } from "../../../../trees/tolerance.ts";
import type { Expression } from "../expressions/parse_expression.ts";
import { parseExpression } from "../expressions/parse_expression.ts";
import {
  type FieldExtent,
  type FieldRepeat,
  type FieldType,
  IGNORE_LEFTOVER_KEY,
  type LayoutField,
  mayBe,
  mayHaveLeftover,
  type ValidRule,
} from "../layout/field_type.ts";
import {
  checkFieldKeys,
  checkKeys,
  checkKeysOfType,
  KEYS,
  type Warn,
} from "../layout/layout_keys.ts";
import { encodingNamed } from "./decode_text.ts";

/** The defaults that `meta` gives to all fields below it, and where their warnings go. */
export interface FieldDefaults {
  readonly endian: "le" | "be" | "computed" | null;
  readonly bitEndian: "le" | "be";
  readonly encoding: string | null;
  readonly warn: Warn;
}

type Members = ReadonlyMap<string, YamlNode>;

export function expressionOf(node: YamlNode, what: string): Expression {
  const text = readYamlString(node, what);
  // Trim the line feed that ends a block scalar.
  return parseExpression(text.trim(), node);
}

export function optionalExpression(members: Members, key: string): Expression | null {
  const node = members.get(key);
  return node === undefined ? null : expressionOf(node, key);
}

export function nameOfEnum(members: Members): readonly string[] | null {
  const node = members.get("enum");
  return node === undefined ? null : readYamlString(node, "enum").split("::");
}

/** Reads a field of `seq`, or an instance with a `pos`. */
export function readField(
  members: Members,
  id: string,
  place: SourceLocation,
  defaults: FieldDefaults,
  isInstance = false,
): LayoutField {
  checkFieldKeys(id, members, isInstance, defaults.warn);
  const process = members.get("process");
  if (process !== undefined) {
    const keys = members.has("type") ? "process and type" : "it";
    refuse(
      process,
      `${id} has process, which isn't supported; remove ${keys} to compare the raw bytes`,
    );
  }
  const text = (key: string): string | null => {
    const node = members.get(key);
    return node === undefined ? null : readYamlString(node, key).trim();
  };
  const type = new TypeReader(members, id, place, defaults).type();
  checkKeysOfType(id, members, type, defaults.warn);
  const ignoredLeftover = text(IGNORE_LEFTOVER_KEY);
  if (ignoredLeftover !== null && !mayHaveLeftover(type)) {
    refuse(
      place,
      `${id} has ${IGNORE_LEFTOVER_KEY}, which only applies to strings or bytes with a size and a terminator`,
    );
  }
  const isEnum = members.has("enum");
  const signed = text("-assay-signed");
  if (signed !== null && (signed !== "true" || type.kind !== "bits" || isEnum)) {
    refuse(place, `${id} has -assay-signed, which must be true and on a bit field without an enum`);
  }
  const valid = rulesOf(members.get("valid"));
  if (!isEnum && valid.some(({ kind }) => kind === "in-enum")) {
    refuse(place, `${id} has in-enum, but no enum`);
  }
  return {
    id,
    file: place.file,
    line: place.line,
    type,
    enum: nameOfEnum(members),
    condition: optionalExpression(members, "if"),
    repeat: repeatOf(members, place),
    valid,
    doc: text("doc"),
    ignored: text("-assay-ignore"),
    ignoredLeftover,
    isSigned: signed !== null,
    culprit: text("-assay-culprit"),
    key: text("-assay-key"),
    ...toleranceOf(members.get("-assay-tolerance"), id, type),
  };
}

function toleranceOf(
  node: YamlNode | undefined,
  id: string,
  type: FieldType,
): { tolerance?: Tolerance } {
  if (node === undefined) return {};
  if (!mayBe("float", type))
    refuse(node, `${id} has -assay-tolerance, which only applies to f4 and f8`);
  const text = readYamlString(node, "-assay-tolerance");
  const tolerance = readTolerance(text.split(","));
  if (tolerance !== null) return { tolerance };
  return refuse(
    node,
    `-assay-tolerance is ${text}; expected ${TOLERANCE_FORMS}, each at most once`,
  );
}

function repeatOf(members: Members, place: SourceLocation): FieldRepeat | null {
  const node = members.get("repeat");
  const kind = node === undefined ? null : readYamlString(node, "repeat");
  for (const other of ["expr", "until"]) {
    const rule = members.get(`repeat-${other}`);
    if (rule === undefined || kind === other) continue;
    refuse(rule, `repeat-${other} needs repeat: ${other}`);
  }
  if (node === undefined) return null;
  if (kind === "eos") return { kind: "to-end" };
  const key = kind === "expr" || kind === "until" ? `repeat-${kind}` : null;
  if (key === null) refuse(node, `repeat is ${kind}; expected expr, eos or until`);
  const rule = optionalExpression(members, key) ?? refuse(place, `missing ${key}`);
  return { kind: kind === "expr" ? "count" : "until", rule };
}

function rulesOf(node: YamlNode | undefined): ValidRule[] {
  if (node === undefined) return [];
  if (node.kind !== "map") return [{ kind: "equals", rule: expressionOf(node, "valid") }];
  return [...node.entries].flatMap(([key, value]): ValidRule[] => {
    const kinds = { eq: "equals", min: "at-least", max: "at-most", expr: "holds" } as const;
    if (Object.hasOwn(kinds, key)) {
      const rule = expressionOf(value, key);
      return [{ kind: kinds[key as keyof typeof kinds], rule }];
    }
    if (key === "in-enum") return flagOf(value, key, true) ? [{ kind: "in-enum" }] : [];
    if (key === "any-of" && value.kind === "list") {
      return [{ kind: "one-of", rules: value.items.map((item) => expressionOf(item, key)) }];
    }
    return key.startsWith("-")
      ? []
      : refuse(
          value,
          `valid has unknown key ${key}; expected eq, min, max, any-of, in-enum or expr`,
        );
  });
}

const NUMBER = /^([usf])([1248])(le|be)?$/;
const BITS = /^b([1-9]\d?)(le|be)?$/;
const MAX_BITS = 64;
const USER_TYPE = /^([A-Za-z]\w*(?:::\w+)*)(?:\(([\s\S]*)\))?$/;

class TypeReader {
  private readonly members: Members;
  private readonly id: string;
  private readonly place: SourceLocation;
  private readonly defaults: FieldDefaults;

  constructor(members: Members, id: string, place: SourceLocation, defaults: FieldDefaults) {
    this.members = members;
    this.id = id;
    this.place = place;
    this.defaults = defaults;
  }

  type(): FieldType {
    const contents = this.members.get("contents");
    if (contents !== undefined) {
      return { kind: "contents", label: "bytes", expected: bytesOf(contents) };
    }
    const node = this.members.get("type");
    if (node === undefined) return this.bytes();
    return node.kind === "map" ? this.switch(node.entries, node) : this.named(node);
  }

  private bytes(): FieldType {
    const extent = this.extent();
    if (extent !== null) return { kind: "bytes", label: "bytes", extent };
    return refuse(this.place, `${this.id} needs a type, size, size-eos or terminator`);
  }

  private switch(entries: Members, place: SourceLocation): FieldType {
    checkKeys("the type", entries, KEYS.switch, this.defaults.warn);
    const on = entries.get("switch-on") ?? refuse(place, "the type has no switch-on");
    const cases = entries.get("cases") ?? refuse(place, "the type has no cases");
    if (cases.kind !== "map") refuse(cases, "cases must be a map (VALUE: TYPE)");
    const all = [...cases.entries].map(([key, type]) => ({
      key,
      type: this.named(type),
      at: type,
    }));
    const other = all.find(({ key }) => key === "_")?.type;
    const extent = this.extent();
    return {
      kind: "switch",
      label: "switch",
      on: expressionOf(on, "switch-on"),
      cases: all
        .filter(({ key }) => key !== "_")
        .map(({ key, type, at }) => [parseExpression(key, at), type] as const),
      other: other ?? (extent === null ? null : { kind: "bytes", label: "bytes", extent }),
    };
  }

  private named(node: YamlNode): FieldType {
    const name = readYamlString(node, "type").trim();
    if (name === "str" || name === "strz") return this.text(name, node);
    const bits = BITS.exec(name);
    if (bits !== null && Number(bits[1]) <= MAX_BITS) {
      const endian = bits[2] ?? this.defaults.bitEndian;
      return { kind: "bits", label: name, bits: Number(bits[1]), isLittleEndian: endian === "le" };
    }
    const number = NUMBER.exec(name);
    if (number !== null && !/^f[12]/.test(name)) return this.number(name, number, node);
    const userTypeMatch = USER_TYPE.exec(name);
    if (userTypeMatch === null) refuse(node, `invalid type ${JSON.stringify(name)}`);
    const [, path = "", argsText] = userTypeMatch;
    const list = argsText === undefined ? null : parseExpression(`[${argsText}]`, node);
    return {
      kind: "own",
      label: path,
      path: path.split("::"),
      args: list?.kind === "list" ? list.items : [],
      extent: this.extent(),
      parent: optionalExpression(this.members, "parent"),
    };
  }

  private number(name: string, [, letter, size, order]: RegExpExecArray, at: YamlNode): FieldType {
    const bytes = Number(size) as 1 | 2 | 4 | 8;
    const endian = order ?? this.defaults.endian;
    if (bytes > 1 && endian === "computed") {
      const [little, big] = ["le", "be"].map((suffix) => {
        const match = NUMBER.exec(`${name}${suffix}`) as RegExpExecArray;
        return this.number(name, match, at);
      }) as [FieldType, FieldType];
      const yes = { kind: "value", value: true } as const;
      const on = { kind: "name", name: "_is_le" } as const;
      return { kind: "switch", label: name, on, cases: [[yes, little]], other: big };
    }
    if (bytes > 1 && endian === null) {
      refuse(at, `${name} has no byte order; write ${name}le, or add endian: le to meta`);
    }
    return {
      kind: letter === "f" ? "float" : "integer",
      label: bytes === 1 ? name : `${letter}${size}${endian}`,
      bytes,
      isSigned: letter === "s",
      isLittleEndian: endian === "le",
    };
  }

  private text(name: "str" | "strz", at: YamlNode): FieldType {
    const encodingNode = this.members.get("encoding");
    const encoding =
      encodingNode === undefined ? this.defaults.encoding : readEncoding(encodingNode);
    if (encoding === null) {
      return refuse(at, `${this.id} has no encoding; add encoding: UTF-8 here or in meta`);
    }
    const zero = name === "strz" ? new Array<number>(unitOf(encoding)).fill(0) : null;
    const extent = this.extent(zero);
    if (extent !== null) return { kind: "text", label: name, extent, encoding };
    return refuse(this.place, `${this.id} needs a size, size-eos or terminator`);
  }

  /** Where the field ends; null if it has neither a size nor a terminator. */
  private extent(zero: readonly number[] | null = null): FieldExtent | null {
    const { members } = this;
    const size = optionalExpression(members, "size");
    const isToEnd = flagOf(members.get("size-eos"), "size-eos", false);
    const terminatorNode = members.get("terminator");
    const terminator = terminatorNode === undefined ? zero : [...bytesOf(terminatorNode)];
    if (size === null && !isToEnd && terminator === null) return null;
    const pad = members.get("pad-right");
    return {
      size,
      isToEnd,
      terminator: terminator?.length === 0 ? null : terminator,
      include: flagOf(members.get("include"), "include", false),
      consume: flagOf(members.get("consume"), "consume", true),
      mustTerminate: flagOf(members.get("eos-error"), "eos-error", true),
      pad: pad === undefined ? null : (bytesOf(pad)[0] ?? null),
    };
  }
}

export function readEncoding(node: YamlNode): string {
  const name = readYamlString(node, "encoding").trim();
  try {
    return encodingNamed(name);
  } catch (error) {
    return refuse(node, (error as Error).message);
  }
}

/** The byte size of an encoding's code unit, and so of its NUL terminator. */
function unitOf(encoding: string): number {
  const [, bits = "8"] = /^utf-?(16|32)/i.exec(encoding) ?? [];
  return Number(bits) / 8;
}

/**
 * Converts a constant such as `PACK`, `[0x50, 65, CK]` or `0x0a` to bytes. Unquoted numbers are
 * single bytes, and the rest is UTF-8.
 */
function bytesOf(node: YamlNode): Uint8Array {
  if (node.kind === "list") {
    return Uint8Array.from(node.items.flatMap((item) => [...bytesOf(item)]));
  }
  const text = readYamlString(node, "a constant");
  const number = node.kind === "text" && !node.isQuoted ? wholeNumberOf(text) : null;
  if (number === null) return utf8Bytes(text);
  if (number < 0n || number > 255n) refuse(node, `${text} isn't a byte; use 0 to 255, or quote it`);
  return Uint8Array.of(Number(number));
}
