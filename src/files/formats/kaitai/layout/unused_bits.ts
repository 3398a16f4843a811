import { type FieldType, type LayoutField, mayBe } from "./field_type.ts";

type BitsType = Extract<FieldType, { kind: "bits" }>;

/**
 * Shared objects, indexed by bit order and width, because `FieldKinds` compares types by identity.
 */
const TYPES = [false, true].map((isLittleEndian) =>
  Array.from({ length: 8 }, (_, bits): BitsType => {
    return { kind: "bits", label: `b${bits}`, bits, isLittleEndian };
  }),
);

export function unusedBitsType(bits: number, isLittleEndian: boolean): BitsType {
  return TYPES[Number(isLittleEndian)]?.[bits] as BitsType;
}

const FIELDS = new WeakMap<LayoutField, LayoutField>();

/**
 * The bits between a bit field and the next whole byte, as a field. Its width depends on the dump.
 */
export function unusedBitsAfter(field: LayoutField): LayoutField {
  const unused = FIELDS.get(field) ?? {
    ...field,
    id: `unused_bits_after_${field.id}`,
    type: unusedBitsType(0, false),
    after: field,
    ...{ enum: null, repeat: null, doc: null, ignored: null, key: null, culprit: null },
  };
  FIELDS.set(field, unused);
  return unused;
}

/** Inserts a field for the unused bits after each field that may be a bit field. */
export function withUnusedBits(fields: readonly LayoutField[]): LayoutField[] {
  return fields.flatMap((field) =>
    mayBe("bits", field.type) ? [field, unusedBitsAfter(field)] : field,
  );
}
