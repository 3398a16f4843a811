import type { Expression } from "../expressions/parse_expression.ts";
import type { FieldKind } from "./field_kinds.ts";
import type { FieldType } from "./field_type.ts";
import { findInstance } from "./layout_names.ts";
import { type LayoutFile, typesIn } from "./read_layout.ts";

/** Kaitai Struct can't declare a checksum, so checksums are recognised by name. */
const CHECKSUM = /(^|_)(checksum|crc\d*c?|adler\d*)(_|$)/;

/**
 * Returns a test for fields that are derived from others: sizes, counts, offsets and checksums. It
 * only affects the order of a report.
 */
export function derivedFieldTest({ files }: LayoutFile): (kind: FieldKind) => boolean {
  const names = new Set<string>();
  for (const type of [...files.values()].flatMap(typesIn)) {
    const rules = [
      ...type.fields.flatMap((field) => [
        field.repeat?.kind === "count" ? field.repeat.rule : null,
        ...sizesOf(field.type),
      ]),
      ...type.placed.map((name) => findInstance(type, name)?.pos ?? null),
    ];
    for (const rule of rules) {
      const name = rule && onlyName(rule);
      if (name === null) continue;
      // If the name is an instance computed from one field, that field is the derived one.
      const value = findInstance(type, name)?.value ?? null;
      names.add((value && onlyName(value)) ?? name);
    }
  }
  return ({ field, type }) => {
    if (field === null || field.enum !== null || !("kind" in type)) return false;
    const isNumber = /^(integer|bits|value)$/.test(type.kind);
    return CHECKSUM.test(field.id) || (isNumber && names.has(field.id));
  };
}

function sizesOf(type: FieldType): (Expression | null)[] {
  if (type.kind === "switch") return type.cases.flatMap(([, caseType]) => sizesOf(caseType));
  return "extent" in type ? [type.extent?.size ?? null] : [];
}

/**
 * The single field that an expression uses, as in `head - 0x80`. Returns null for `width * height`,
 * whose fields are inputs rather than derived.
 */
function onlyName(rule: Expression): string | null {
  if (rule.kind === "name") return rule.name;
  // `length.value` is the value of a varint.
  if (rule.kind === "member") return rule.name === "value" ? onlyName(rule.of) : rule.name;
  if (rule.kind !== "binary") return null;
  if (rule.left.kind === "value") return onlyName(rule.right);
  return rule.right.kind === "value" ? onlyName(rule.left) : null;
}
