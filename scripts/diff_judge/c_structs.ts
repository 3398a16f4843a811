import type { Field, Kind, Structure } from "./model.ts";

/** A structure's leading fixed-size fields, which a C program could write as a struct. */
export function membersOf({ fields }: Structure): readonly Field[] {
  const end = fields.findIndex((field) => alignmentOf(field) === null);
  return end < 0 ? fields : fields.slice(0, end);
}

export function alignmentOfStruct(structure: Structure): number {
  return Math.max(1, ...membersOf(structure).map((field) => alignmentOf(field) ?? 1));
}

/** A field's C alignment in bytes; null if it has no fixed size. */
export function alignmentOf({ kind, onlyIf, repeat }: Field): number | null {
  return onlyIf !== null || (repeat !== null && repeat.by !== "number") ? null : alignment(kind);
}

function alignment(kind: Kind): number | null {
  switch (kind.is) {
    case "whole":
    case "float":
      return kind.bytes;
    case "constant":
      return 1;
    case "text":
    case "bytes":
      return kind.extent.by === "size" ? 1 : null;
    case "structure": {
      const isWhole = membersOf(kind.type).length === kind.type.fields.length;
      return kind.size === null && isWhole ? alignmentOfStruct(kind.type) : null;
    }
    default:
      return null;
  }
}
