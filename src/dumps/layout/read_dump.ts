import { latin1Text } from "../../base/text/byte_characters.ts";
import { fieldMapOf } from "./field_map.ts";
import { type FieldBytes, fieldsOf } from "./fields.ts";
import type { Field, Layout } from "./layout.ts";
import { type FloatType, INTEGERS, isIntegerType, readInteger } from "./numbers.ts";
import { utf8Text } from "./value.ts";

/**
 * A decoded value: a number (a bigint for 64-bit integers), a string, a group's fields by name, or
 * a repeat's elements.
 */
export type DumpValue = number | bigint | string | DumpObject | readonly DumpValue[];

export interface DumpObject {
  readonly [name: string]: DumpValue;
}

/**
 * Parses a dump into nested objects, as in `nodes[0].last_zxid.epoch`, or returns null. Safe for
 * untrusted bytes (see {@link fieldsOf}). Enumerations become numbers. ASCII fields get one
 * character per byte, so that they sort like their bytes; UTF-8 fields go through {@link utf8Text}.
 */
export function readDumpObject(layout: Layout<never>, dump: Uint8Array): DumpObject | null {
  const fields = fieldsOf(fieldMapOf(layout), dump);
  return fields && new Reader(fields).object(layout, "");
}

/** Nests a dump's fields as the layout does. */
class Reader {
  private readonly fields: readonly FieldBytes[];
  private at = 0;

  constructor(fields: readonly FieldBytes[]) {
    this.fields = fields;
  }

  object(fields: readonly Field<never>[], prefix: string): DumpObject {
    const object: Record<string, DumpValue> = {};
    for (const field of fields) object[field.name] = this.value(field, prefix + field.name);
    return object;
  }

  private value(field: Field<never>, path: string): DumpValue {
    switch (field.kind) {
      case "group":
        return this.object(field.fields, `${path}.`);
      case "repeat": {
        const elements: DumpValue[] = [];
        let prefix = `${path}[0].`;
        while (this.isWithin(prefix)) {
          elements.push(this.object(field.fields as readonly Field<never>[], prefix));
          prefix = `${path}[${elements.length}].`;
        }
        return elements;
      }
      default:
        return fieldValue(this.fields[this.at++] as FieldBytes);
    }
  }

  private isWithin(prefix: string): boolean {
    return this.fields[this.at]?.path.startsWith(prefix) === true;
  }
}

function fieldValue({ leaf: { type }, bytes }: FieldBytes): DumpValue {
  if (type === "utf8") return utf8Text(bytes);
  if (type === "bytes") return latin1Text(bytes);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (!isIntegerType(type)) return view.getFloat64(0, (type as FloatType) === "f64le");
  const { bytes: size, isSigned, isLittleEndian } = INTEGERS[type];
  if (size < 8) return readInteger(type, view, 0);
  return isSigned ? view.getBigInt64(0, isLittleEndian) : view.getBigUint64(0, isLittleEndian);
}
