import { UsageError } from "../../arguments/usage.ts";
import type { DataMember, DataType, StructType } from "./data_type.ts";

/** A range within a struct, in bits from its start. */
interface Span {
  readonly from: number;
  readonly to: number;
}

export type Part =
  | (Span & { readonly kind: "member"; readonly member: DataMember })
  | (Span & { readonly kind: "padding" })
  /** A gap that may hold data of `owners`. */
  | (Span & { readonly kind: "unexplained"; readonly owners: readonly string[] });

/**
 * Splits a struct, including its bases, into members and gaps that cover it exactly. Returns null
 * if a union's members overlap. Throws if members don't fit the size.
 */
export function partsOf(type: StructType): Part[] | null {
  const { members, unplaced } = flattened(type);
  const parts: Part[] = [];
  let at = 0;
  let owners = unplaced;
  const gapUntil = (to: number): void => {
    if (to <= at) return;
    const span = { from: at, to };
    parts.push(
      owners.length > 0 ? { ...span, kind: "unexplained", owners } : { ...span, kind: "padding" },
    );
  };
  for (const member of members.toSorted(
    (a, b) => a.offsetBits - b.offsetBits || endOf(b) - endOf(a),
  )) {
    const [from, to] = [member.offsetBits, endOf(member)];
    if (from < at && to > from) {
      if (type.kind === "union") return null;
      throw sizeError(
        type,
        `${nameOf(member)} begins at byte ${Math.floor(from / 8)}, inside another member`,
      );
    }
    if (to > 8 * type.size)
      throw sizeError(type, `${nameOf(member)} ends at byte ${Math.ceil(to / 8)}`);
    gapUntil(from);
    if (to > from) parts.push({ kind: "member", from, to, member });
    at = Math.max(at, to);
    // A flexible array has no size, and its elements begin in the gap after it.
    owners = to === from ? [...unplaced, member.name] : unplaced;
  }
  gapUntil(8 * type.size);
  return parts;
}

function sizeError({ name, size }: StructType, issue: string): UsageError {
  return new UsageError(
    `the members of ${name || "a struct"} don't add up to its ${size} bytes: ${issue}`,
  );
}

function nameOf({ name }: DataMember): string {
  return name || "an unnamed member";
}

function endOf({ offsetBits, widthBits, type }: DataMember): number {
  return offsetBits + (widthBits ?? 8 * type.size);
}

/** Lists the non-empty members, inlining bases, anonymous structs and structs that share bytes. */
function flattened(type: StructType): Pick<StructType, "members" | "unplaced"> {
  const members: DataMember[] = [];
  const unplaced = [...type.unplaced];
  const withData = type.members.filter((member) => !isEmpty(member.type));
  for (const member of withData) {
    // With [[no_unique_address]], C++ puts other members into the padding at the end of this one.
    const isShared = withData.some(
      ({ offsetBits }) => offsetBits > member.offsetBits && offsetBits < endOf(member),
    );
    const isOpened = member.name === "" || isShared || type.kind === "union";
    if (member.type.kind !== "struct" || !isOpened) {
      members.push(member);
      continue;
    }
    const inner = flattened(member.type);
    unplaced.push(...inner.unplaced);
    for (const innerMember of inner.members) {
      const name = [member.name, innerMember.name.replace(/^_+/, "")]
        .filter((part) => part !== "")
        .join("_");
      members.push({
        ...innerMember,
        name,
        offsetBits: member.offsetBits + innerMember.offsetBits,
      });
    }
  }
  return { members, unplaced };
}

/** Whether a type holds no data. An empty C++ class has size 1, but may overlap another member. */
function isEmpty(type: DataType): boolean {
  if (type.kind === "opaque") return type.size === 0;
  if (type.kind !== "struct" && type.kind !== "union") return false;
  return type.unplaced.length === 0 && type.members.every((member) => isEmpty(member.type));
}

/** Whether a type has nothing to compare: only pointers and padding. */
export function hasOnlyPointers(type: DataType): boolean {
  if (type.kind === "array") return hasOnlyPointers(type.element);
  if (type.kind !== "struct" && type.kind !== "union") return type.kind === "pointer";
  return type.unplaced.length === 0 && type.members.every((member) => hasOnlyPointers(member.type));
}
