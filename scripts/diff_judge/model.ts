/** A structure of a generated layout. {@link layoutText} converts the layout to Kaitai Struct. */
export interface Structure {
  readonly name: string;
  readonly fields: readonly Field[];
}

export interface Field {
  readonly id: string;
  readonly kind: Kind;
  /** The earlier field that must be 1; null if the field is always there. */
  readonly onlyIf: string | null;
  readonly repeat: Repeat | null;
  /** The reason in `-assay-ignore`; null if the field is compared. */
  readonly ignored: string | null;
  /** The field that identifies a list's elements (`-assay-key`). */
  readonly key: string | null;
}

/** `of` is the earlier field that counts elements. */
export type Repeat =
  | { readonly by: "count"; readonly of: string }
  | { readonly by: "number"; readonly count: number }
  | { readonly by: "end" };

/** `of` is the earlier field that counts bytes. A fixed-size string ends at its first zero. */
export type Extent =
  | { readonly by: "length"; readonly of: string }
  | { readonly by: "size"; readonly size: number; readonly isRestIgnored: boolean }
  | { readonly by: "zero" }
  | { readonly by: "end" };

export type Encoding = "ASCII" | "UTF-8" | "UTF-16LE" | "UTF-16BE";

export type Kind =
  | IntegerKind
  | { readonly is: "float"; readonly bytes: 4 | 8; readonly isLittle: boolean }
  | { readonly is: "text"; readonly extent: Extent; readonly encoding: Encoding }
  | { readonly is: "bytes"; readonly extent: Extent }
  | { readonly is: "bits"; readonly bits: number }
  | { readonly is: "constant"; readonly bytes: readonly number[] }
  | { readonly is: "structure"; readonly type: Structure; readonly size: string | null }
  | { readonly is: "switch"; readonly on: string; readonly cases: readonly (Structure | null)[] };

export interface IntegerKind {
  readonly is: "whole";
  readonly bytes: 1 | 2 | 4 | 8;
  readonly isSigned: boolean;
  readonly isLittle: boolean;
  /** For a count or length, the id of the field that it measures. The writer computes it. */
  readonly counts: string | null;
  /** An exclusive upper bound for values that other fields depend on, or null. */
  readonly below: number | null;
}

/** The value of a field, or of one element of a list. A switch has a value for each case. */
export type Value = bigint | number | string | Uint8Array | Values | readonly Value[];

/** A structure's values. Counts and lengths are omitted unless the program gets them wrong. */
export interface Values {
  readonly [id: string]: Value;
}

export interface Layout {
  readonly main: Structure;
  readonly areBitsLittle: boolean;
}

export function layoutText({ main, areBitsLittle }: Layout): string {
  const types = new Map<string, Structure>();
  const collect = ({ fields }: Structure): void => {
    for (const { kind } of fields) {
      const inner = kind.is === "structure" ? [kind.type] : kind.is === "switch" ? kind.cases : [];
      for (const type of inner) {
        if (type === null || types.has(type.name)) continue;
        types.set(type.name, type);
        collect(type);
      }
    }
  };
  collect(main);
  const meta = areBitsLittle ? "{id: t, bit-endian: le}" : "{id: t}";
  return [
    `meta: ${meta}`,
    ...sequence(main, ""),
    ...(types.size === 0 ? [] : ["types:"]),
    ...[...types.values()].flatMap((type) => [`  ${type.name}:`, ...sequence(type, "    ")]),
    "",
  ].join("\n");
}

function sequence({ fields }: Structure, indent: string): string[] {
  if (fields.length === 0) return [`${indent}seq: []`];
  return [`${indent}seq:`, ...fields.map((field) => `${indent}  - {${keysOf(field).join(", ")}}`)];
}

function keysOf({ id, kind, onlyIf, repeat, ignored, key }: Field): string[] {
  return [
    `id: ${id}`,
    ...typeKeys(kind),
    ...(onlyIf === null ? [] : [`if: ${onlyIf} == 1`]),
    ...(repeat === null ? [] : repeatKeys(repeat)),
    ...(ignored === null ? [] : [`-assay-ignore: ${ignored}`]),
    ...(key === null ? [] : [`-assay-key: ${key}`]),
  ];
}

function repeatKeys(repeat: Repeat): string[] {
  if (repeat.by === "end") return ["repeat: eos"];
  return ["repeat: expr", `repeat-expr: ${repeat.by === "count" ? repeat.of : repeat.count}`];
}

export function typeName(kind: Kind): string {
  switch (kind.is) {
    case "whole":
      return `${kind.isSigned ? "s" : "u"}${kind.bytes}${order(kind)}`;
    case "float":
      return `f${kind.bytes}${order(kind)}`;
    case "bits":
      return `b${kind.bits}`;
    case "structure":
      return kind.type.name;
    case "text":
      return kind.extent.by === "zero" || kind.extent.by === "size" ? "strz" : "str";
    default:
      return "bytes";
  }
}

function order({ bytes, isLittle }: { bytes: number; isLittle: boolean }): string {
  return bytes === 1 ? "" : isLittle ? "le" : "be";
}

function typeKeys(kind: Kind): string[] {
  switch (kind.is) {
    case "text":
      return [`type: ${typeName(kind)}`, ...extentKeys(kind.extent), `encoding: ${kind.encoding}`];
    case "bytes":
      return kind.extent.by === "zero" ? ["terminator: 0"] : extentKeys(kind.extent);
    case "constant":
      return [`contents: [${kind.bytes.join(", ")}]`];
    case "structure":
      return [`type: ${typeName(kind)}`, ...(kind.size === null ? [] : [`size: ${kind.size}`])];
    case "switch": {
      const cases = kind.cases.flatMap((type, i) => (type === null ? [] : `${i}: ${type.name}`));
      return [`type: {switch-on: ${kind.on}, cases: {${cases.join(", ")}}}`];
    }
    default:
      return [`type: ${typeName(kind)}`];
  }
}

function extentKeys(extent: Extent): string[] {
  switch (extent.by) {
    case "length":
      return [`size: ${extent.of}`];
    case "size":
      return [
        `size: ${extent.size}`,
        ...(extent.isRestIgnored ? ["-assay-ignore-after-terminator: x"] : []),
      ];
    case "end":
      return ["size-eos: true"];
    case "zero":
      return [];
  }
}
