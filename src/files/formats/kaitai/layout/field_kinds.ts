import { hex } from "../../../../base/hex.ts";
import { unnamedLeaf } from "../../../../dumps/layout/unnamed_bytes.ts";
import { type Leaf, plainLeaf } from "../../../../dumps/layout/walk.ts";
import { isSpecificElement, wildcardPath } from "../../../../trees/path.ts";
import {
  FULL_SCOPE,
  Selection,
  type SelectionScope,
  THE_REST,
} from "../../../../trees/selection.ts";
import type { ParsedStruct } from "../expressions/layout_value.ts";
import { formatParsedField } from "../naming/format_value.ts";
import { isInValue, withKeys } from "../naming/named_field.ts";
import { parseFieldBytes } from "../walk/field_in_bytes.ts";
import type { ParsedField, PlainType } from "../walk/parsed_field.ts";
import type { LayoutField, LayoutType } from "./field_type.ts";
import type { LayoutFile } from "./read_layout.ts";

export interface LayoutLeaf extends Leaf {
  readonly doc: string | null;
  /** A hint at the cause of a mismatch. */
  readonly culprit: string | null;
  /** Reads the field from its bytes, from bit `firstBit` on; null if they are too few. */
  readonly read: (bytes: Uint8Array, firstBit: number) => ParsedField | null;
}

/** Adapts a leaf to a field that starts at bit `firstBit` of its first byte. */
export function leafAtBit(leaf: LayoutLeaf, firstBit: number): LayoutLeaf {
  if (firstBit === 0) return leaf;
  return { ...leaf, shown: (bytes) => formatOrHex(bytes, leaf.read(bytes, firstBit)) };
}

function formatOrHex(bytes: Uint8Array, parsedField: ParsedField | null): string {
  return parsedField === null ? hex(bytes) : formatParsedField(parsedField);
}

/**
 * The properties shared by all fields or structures at one path without indexes, such as
 * `units[].hp`.
 */
export class FieldKind {
  readonly id: number;
  /** The id of the first kind at this path: a switch may give a field several types. */
  readonly pathId: number;
  /** The enclosing structure's kind; null for the root. */
  readonly outer: FieldKind | null;
  /** The declared field; null for the whole dump, and for unnamed bytes. */
  readonly field: LayoutField | null;
  readonly type: PlainType | LayoutType;
  readonly path: string;
  /**
   * The paths of the enclosing lists, such as `units`. For an element, this includes its own list.
   */
  readonly repeats: readonly string[];
  /**
   * The sort order in its structure: twice the field's index, plus 1 for the unused bits after the
   * field. Unread bytes come last.
   */
  readonly place: number;
  /** Whether this kind is the padding bits after a bit field. */
  readonly isUnused: boolean;
  /** Why the field, or an enclosing structure, is ignored; null if it is compared. */
  readonly ignored: string | null;
  /** The field's `-assay-culprit` hint, or else the nearest enclosing structure's. */
  readonly culprit: string | null;
  /** The selection as it applies to all fields of this kind. */
  scope: SelectionScope = FULL_SCOPE;
  /**
   * If this kind is a copy for elements that a rule excludes by index or key: the original kind.
   * Otherwise this kind.
   */
  origin: FieldKind = this;
  /** Whether these are excluded elements, which a dump may lack anywhere in their list. */
  isOptional = false;
  /** How to decode and show the field; null for structures. */
  leaf: LayoutLeaf | null = null;
  /** The kind that last came after this one in a dump, to speed up the next lookup. */
  following: FieldKind | null = null;
  /** The kinds inside a structure. A field has several if a switch chooses its type. */
  readonly inner = new Map<LayoutField, FieldKind[]>();

  constructor(
    id: number,
    outer: FieldKind | null,
    field: LayoutField | null,
    type: PlainType | LayoutType,
    ignored: string | null,
    isAnywhere: boolean,
    paths: Map<string, number>,
  ) {
    const isElement = field !== null && field.repeat !== null && !isAnywhere;
    const around = isAnywhere ? ANYWHERE : (outer?.path ?? "");
    const path = `${around}${around === "" ? "" : "."}${field?.id ?? ""}`;
    const repeats = isAnywhere ? [] : (outer?.repeats ?? []);
    this.id = id;
    this.outer = outer;
    this.field = field;
    this.type = type;
    this.path = isElement ? `${path}[]` : path;
    this.pathId = paths.get(this.path) ?? id;
    paths.set(this.path, this.pathId);
    this.repeats = isElement ? [...repeats, path] : repeats;
    this.isUnused = field?.after !== undefined;
    this.place =
      field === null
        ? Number.MAX_SAFE_INTEGER
        : 2 * ((outer as FieldKind).type as LayoutType).fields.indexOf(field.after ?? field) +
          Number(this.isUnused);
    this.ignored = ignored;
    this.culprit = field?.culprit ?? outer?.culprit ?? null;
  }

  /** Whether this kind is a placeholder for a run of skipped elements. */
  get isSkipped(): boolean {
    return this.type === SKIPPED;
  }

  get isList(): boolean {
    return this.field !== null && this.field.repeat !== null;
  }
}

/** The option that excludes this whole scope; null if none does. */
export function excludingOption({ leftOutBy }: SelectionScope): string | null {
  return leftOutBy === null ? null : leftOutBy === THE_REST ? "--only" : "--ignore";
}

/** Whether fields of this kind are compared: leaves that are neither ignored nor unused bits. */
export function isComparedLeaf({ leaf, ignored, isUnused }: FieldKind): boolean {
  return leaf !== null && ignored === null && !isUnused;
}

/**
 * Recursive types can give every node its own path. Beyond this many kinds, a field shares one kind
 * across all positions, with a path that starts with ANYWHERE.
 */
const MAX_KINDS = 4096;
export const ANYWHERE = "…";

/** The reason for ignoring a field whose switch has no matching case. Such a field has no bytes. */
export const NO_MATCHING_CASE = "it has no type";

const UNREAD: PlainType = { kind: "contents", label: "hex", expected: new Uint8Array(0) };
const SKIPPED: PlainType = { ...UNREAD };

/** The registry of field kinds, shared by the dumps being compared. */
export class FieldKinds {
  readonly layout: LayoutFile;
  /** The user's selection. The layout may ignore further fields. */
  readonly selection: Selection;
  /**
   * Whether single-value structures, such as varints, are read as one field. False if a rule names
   * a field inside one.
   */
  readonly hasValues: boolean;
  readonly all: FieldKind[] = [];
  private readonly paths = new Map<string, number>();
  private last: FieldKind;
  readonly main: FieldKind;
  readonly unnamed: FieldKind;
  /** The leaves of all kinds except structures, indexed by `Leaf.index`. */
  readonly leaves: [LayoutLeaf, ...LayoutLeaf[]] = [
    { ...unnamedLeaf(0), doc: null, culprit: null, read: () => null },
  ];
  private readonly anywhere = new Map<LayoutField, FieldKind[]>();
  private readonly skippedKinds = new Map<FieldKind, FieldKind>();
  private readonly leftOutKinds = new Map<string, FieldKind>();

  constructor(layout: LayoutFile, selection = new Selection()) {
    this.layout = layout;
    this.selection = withKeys(layout, selection);
    const { ignored, only } = this.selection;
    this.hasValues = ![...ignored, ...only].some((rule) => isInValue(layout, rule));
    this.main = this.add(null, null, layout.main, null, false);
    // Until keys are read, assume that rules for specific elements select all and ignore none.
    // read_dump.ts applies them afterwards.
    this.main.scope = selection.withRules(
      ignored.filter(({ path }) => !path?.some(isSpecificElement)),
      only.map(({ text, path }) => ({ text, path: path && wildcardPath(path) })),
    ).root;
    this.unnamed = this.add(this.main, null, UNREAD, null, false);
    this.unnamed.leaf = this.leaves[0];
    this.last = this.main;
  }

  get hasIgnored(): boolean {
    const { ignored, only } = this.selection;
    return this.layout.hasIgnored || ignored.length + only.length > 0;
  }

  /** Finds or creates the kind of a field or element in `holder`, a structure of kind `outer`. */
  of(
    outer: FieldKind,
    field: LayoutField,
    type: PlainType | LayoutType,
    holder: ParsedStruct,
  ): FieldKind {
    // Fast path: kinds usually come in the same order as last time.
    const likely = this.last.following;
    if (
      likely !== null &&
      likely.outer === outer &&
      likely.field === field &&
      likely.type === type
    ) {
      this.last = likely;
      return likely;
    }
    const kind = this.find(outer, field, type, holder);
    this.last.following = kind;
    this.last = kind;
    return kind;
  }

  private find(
    outer: FieldKind,
    field: LayoutField,
    type: PlainType | LayoutType,
    holder: ParsedStruct,
  ): FieldKind {
    const known = outer.inner.get(field) ?? [];
    for (const kind of known) if (kind.type === type) return kind;
    const whole = outer.scope.named(field.id);
    const scope = field.repeat === null ? whole : whole.anyElement();
    const ignored =
      outer.ignored ??
      (this.layout.hasIgnored ? field.ignored : null) ??
      excludingOption(scope) ??
      ("label" in type && type.label === "nothing" ? NO_MATCHING_CASE : null);
    const isSame = (kind: FieldKind) =>
      kind.type === type && kind.ignored === ignored && kind.scope === scope;
    const isAnywhere = this.all.length >= MAX_KINDS;
    const others = isAnywhere ? (this.anywhere.get(field) ?? []) : [];
    let kind = others.find(isSame);
    if (kind === undefined) {
      kind = this.add(outer, field, type, ignored, isAnywhere);
      kind.scope = scope;
      if (!("fields" in type)) kind.leaf = this.leafOf(kind, type, holder);
      if (isAnywhere) this.anywhere.set(field, [...others, kind]);
    }
    outer.inner.set(field, [...known, kind]);
    return kind;
  }

  first({ pathId }: FieldKind): FieldKind {
    return this.all[pathId] as FieldKind;
  }

  unreadable(outer: FieldKind, field: LayoutField): FieldKind {
    const known = this.all.find(
      (kind) => kind.type === UNREAD && kind.field === field && kind.outer === outer,
    );
    if (known !== undefined) return known;
    const kind = this.add(outer, field, UNREAD, null, false);
    const { path, repeats, culprit } = kind;
    kind.leaf = { ...this.leaves[0], kind: path, repeats, doc: field.doc, culprit };
    return kind;
  }

  /** The kind of a row that stands for skipped elements of this kind. */
  skipped(element: FieldKind): FieldKind {
    const known = this.skippedKinds.get(element);
    if (known !== undefined) return known;
    const kind = this.add(element.outer, element.field, SKIPPED, element.ignored, false);
    kind.leaf = this.leaves[0];
    this.skippedKinds.set(element, kind);
    return kind;
  }

  /** A copy of `origin` for the fields that `option` excludes in specific elements. */
  leftOut(origin: FieldKind, option: string, isOptional: boolean): FieldKind {
    const { id, outer, field, type, path, leaf } = origin;
    const key = `${id} ${option} ${isOptional}`;
    const known = this.leftOutKinds.get(key);
    if (known !== undefined) return known;
    const kind = this.add(outer, field, type, option, path.startsWith(ANYWHERE));
    kind.origin = origin;
    kind.isOptional = isOptional;
    kind.leaf = leaf && { ...leaf, index: this.leaves.length };
    if (kind.leaf !== null) this.leaves.push(kind.leaf);
    this.leftOutKinds.set(key, kind);
    return kind;
  }

  private add(
    outer: FieldKind | null,
    field: LayoutField | null,
    type: PlainType | LayoutType,
    ignored: string | null,
    isAnywhere: boolean,
  ): FieldKind {
    const { all, paths } = this;
    const kind = new FieldKind(all.length, outer, field, type, ignored, isAnywhere, paths);
    all.push(kind);
    return kind;
  }

  private leafOf(
    { field, path, repeats, culprit }: FieldKind,
    type: PlainType,
    holder: ParsedStruct,
  ): LayoutLeaf {
    const read = (bytes: Uint8Array, firstBit: number) =>
      parseFieldBytes(bytes, { field, type, holder }, this.layout.names, firstBit);
    const leaf: LayoutLeaf = {
      ...plainLeaf(this.leaves.length, path, typeName(type)),
      repeats,
      label: type.label,
      doc: field?.doc ?? null,
      culprit,
      read,
      shown: (bytes) => formatOrHex(bytes, read(bytes, 0)),
    };
    this.leaves.push(leaf);
    return leaf;
  }
}

/**
 * The type's name in the built-in labs: `u32le` for `u4le`. Widths and byte orders are compared by
 * these names.
 */
function typeName(type: PlainType): string {
  if (type.kind === "text") return "utf8";
  if (type.kind !== "integer" && !(type.kind === "float" && type.bytes === 8)) return "hex";
  const letter = type.kind === "float" ? "f" : type.isSigned ? "i" : "u";
  const order = type.isLittleEndian ? "le" : "be";
  return `${letter}${8 * type.bytes}${type.bytes === 1 ? "" : order}`;
}
