import type { DumpObject, DumpValue } from "../../dumps/layout/read_dump.ts";
import type { ScopeValue } from "../lab.ts";

/** Turns fields of a program's dump, which may hold any value, into a trace's cells. */

type Field = DumpValue | undefined;

/** Returns a decimal string if a number would lose digits. */
export function integerCell(field: Field): ScopeValue {
  return Number.isSafeInteger(Number(field)) ? Number(field) : String(field);
}

/** Returns the value's name, or its number if it has none. */
export function enumCell(field: Field, names: readonly string[]): string {
  return names[field as number] ?? String(field);
}

/** Formats a group of two integers, such as a zxid or a ballot, as `1.20`. */
export function pairCell(field: Field): string {
  return Object.values(field as DumpObject).join(".");
}
