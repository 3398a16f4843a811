import type { SourceLocation } from "../../../../base/yaml/layout_error.ts";
import type { Tolerance } from "../../../../trees/tolerance.ts";
import type { Expression } from "../expressions/parse_expression.ts";

/** Where a string, byte field or structure ends. */
export interface FieldExtent {
  readonly size: Expression | null;
  readonly isToEnd: boolean;
  readonly terminator: readonly number[] | null;
  readonly include: boolean;
  readonly consume: boolean;
  /** Whether a missing terminator is an error. Has no effect if `size` is given. */
  readonly mustTerminate: boolean;
  readonly pad: number | null;
}

/** The layout key that lets the bytes after a terminator (the "leftover") differ. */
export const IGNORE_LEFTOVER_KEY = "-assay-ignore-after-terminator";

/** Whether a field of this type may have bytes after its terminator. */
export function mayHaveLeftover(type: FieldType): boolean {
  if (type.kind === "switch") return possibleTypes(type).some(mayHaveLeftover);
  if (type.kind !== "text" && type.kind !== "bytes") return false;
  const { terminator, size, isToEnd } = type.extent;
  return terminator !== null && (size !== null || isToEnd);
}

/** The type of a field. `label` is how reports show it, with its byte order: `u4le`. */
export type FieldType =
  | {
      readonly kind: "integer" | "float";
      readonly label: string;
      readonly bytes: 1 | 2 | 4 | 8;
      readonly isSigned: boolean;
      readonly isLittleEndian: boolean;
    }
  | {
      readonly kind: "bits";
      readonly label: string;
      readonly bits: number;
      readonly isLittleEndian: boolean;
    }
  | { readonly kind: "contents"; readonly label: string; readonly expected: Uint8Array }
  | { readonly kind: "bytes"; readonly label: string; readonly extent: FieldExtent }
  | {
      readonly kind: "text";
      readonly label: string;
      readonly extent: FieldExtent;
      readonly encoding: string;
    }
  | {
      readonly kind: "own";
      readonly label: string;
      readonly path: readonly string[];
      readonly args: readonly Expression[];
      readonly extent: FieldExtent | null;
      /** The expression for the structure's `_parent`; null means the enclosing structure. */
      readonly parent: Expression | null;
    }
  | {
      readonly kind: "switch";
      readonly label: string;
      readonly on: Expression;
      readonly cases: readonly (readonly [Expression, FieldType])[];
      /** The type of case `_`, or bytes if the field has a size; null if it has neither. */
      readonly other: FieldType | null;
    };

/** The types that a field may have: those of a switch's cases, or else the type itself. */
export function possibleTypes(type: FieldType): FieldType[] {
  if (type.kind !== "switch") return [type];
  const choices = [...type.cases.map(([, choice]) => choice), type.other];
  return choices.flatMap((choice) => (choice === null ? [] : possibleTypes(choice)));
}

export type ValidRule =
  | { readonly kind: "equals" | "at-least" | "at-most" | "holds"; readonly rule: Expression }
  | { readonly kind: "one-of"; readonly rules: readonly Expression[] }
  | { readonly kind: "in-enum" };

export function expressionsOfRule(valid: ValidRule): readonly Expression[] {
  return "rule" in valid ? [valid.rule] : "rules" in valid ? valid.rules : [];
}

export type FieldRepeat =
  { readonly kind: "to-end" } | { readonly kind: "count" | "until"; readonly rule: Expression };

export interface LayoutField extends SourceLocation {
  readonly id: string;
  readonly type: FieldType;
  readonly enum: readonly string[] | null;
  readonly condition: Expression | null;
  readonly repeat: FieldRepeat | null;
  readonly valid: readonly ValidRule[];
  readonly doc: string | null;
  /** Why the field may differ (-assay-ignore); null if it may not. */
  readonly ignored: string | null;
  /** Whether a bit field is read in two's complement (-assay-signed). */
  readonly isSigned?: boolean;
  /**
   * Why the bytes after its terminator may differ (-assay-ignore-after-terminator); null if they
   * may not.
   */
  readonly ignoredLeftover: string | null;
  /** The field's `-assay-tolerance`; if absent, `--tolerance` applies. */
  readonly tolerance?: Tolerance;
  /** The field that identifies the list's elements (-assay-key); null if the layout names none. */
  readonly key: string | null;
  /** The layout's hint at the cause of a first mismatch here (-assay-culprit). */
  readonly culprit: string | null;
  /** Set only on the synthetic field for unused bits: the bit field before them. */
  readonly after?: LayoutField;
}

export interface LayoutInstance extends SourceLocation {
  readonly value: Expression | null;
  readonly enum: readonly string[] | null;
  readonly condition: Expression | null;
  /** `io` and `pos` say where an instance is read, `field` says how. */
  readonly io: Expression | null;
  readonly pos: Expression | null;
  readonly field: LayoutField | null;
}

/** Values beyond 2^53 are bigints; all others are numbers. */
export interface LayoutEnum {
  readonly members: ReadonlyMap<string, number | bigint>;
  readonly names: ReadonlyMap<number | bigint, string>;
}

/** A computed byte order. The first case whose value equals `on` wins; null is the default case. */
export interface ComputedEndian {
  readonly on: Expression;
  readonly cases: readonly (readonly [value: Expression | null, isLittleEndian: boolean])[];
}

/** A type's parameter. Only the root type's parameters use `value`, from `-assay-value`. */
export interface LayoutParam extends SourceLocation {
  readonly id: string;
  readonly value: Expression | null;
}

/** A part of a structure's display template: literal text, or an expression. */
export interface TemplatePart {
  readonly text: string;
  readonly value: Expression | null;
  /** `hex` applies to integers, `str` to bytes. */
  readonly format: "hex" | "str" | null;
}

/** A structure: the layout itself, or an entry of `types`. */
export interface LayoutType extends SourceLocation {
  readonly name: string;
  readonly outer: LayoutType | null;
  readonly params: readonly LayoutParam[];
  readonly fields: readonly LayoutField[];
  readonly types: ReadonlyMap<string, LayoutType>;
  readonly enums: ReadonlyMap<string, LayoutEnum>;
  readonly encoding: string | null;
  /** The computed byte order; null if it is fixed or inherited. */
  readonly endian: ComputedEndian | null;
  /** The display template if the structure represents one value, such as a varint; else null. */
  readonly shown: readonly TemplatePart[] | null;
  /** The names of the instances that have a `pos`. */
  readonly placed: readonly string[];
  /** Parsed only when an expression needs them, so errors in unused instances do no harm. */
  readonly instances: ReadonlyMap<string, () => LayoutInstance>;
}

/** Whether a type is of the given kind, or is a switch with a case of that kind. */
export function mayBe(kind: "bits" | "float", type: FieldType | null): boolean {
  if (type?.kind !== "switch") return type?.kind === kind;
  return mayBe(kind, type.other) || type.cases.some(([, caseType]) => mayBe(kind, caseType));
}
