import { DecodeLimitError } from "../decode_error.ts";
import { type Message, PROTO_TYPES, type ProtoField } from "./schema.ts";
import {
  GROUP,
  I32,
  I64,
  VARINT,
  type Wire,
  type WireParseError,
  type WireRecord,
} from "./wire.ts";

/** A record of a message, or all records of a repeated field. */
export interface MessageMember {
  readonly field: ProtoField;
  /** The offsets of the member's records. */
  readonly starts: number[];
  /** How many records with this field name were read so far, including this member's. */
  records: number;
  /**
   * Other fields may interrupt a list. This maps the start of each record that resumes it to the
   * field before that record.
   */
  after: Map<number, string> | null;
  /**
   * How parsers combine this record with others for the same field or oneof; null if there are no
   * others.
   */
  resolution: "overwritten" | "merged" | "overwrites" | null;
}

/** The members of a message in order of first appearance, up to the first parse error. */
export function readMessageMembers(
  wire: Wire,
  message: Message,
  { from, until }: Pick<WireRecord, "from" | "until">,
  maxNodes: number,
): { members: MessageMember[]; parseError: WireParseError | null } {
  const members: MessageMember[] = [];
  const lastOf = new Map<string, MessageMember>();
  let previous: MessageMember | undefined;
  let count = 0;
  const parseError = wire.each(from, until, (record) => {
    const { start } = record;
    if (++count > maxNodes)
      throw new DecodeLimitError(start, `it has more than ${maxNodes} values`);
    const field = fieldOf(wire, message, record);
    let member = lastOf.get(field.name);
    if (member === undefined || !field.isRepeated) {
      member = { field, starts: [], records: member?.records ?? 0, after: null, resolution: null };
      members.push(member);
      lastOf.set(field.name, member);
    } else if (previous !== undefined && member !== previous) {
      member.after ??= new Map();
      const which = previous.records > 1 ? `record ${previous.records} of ` : "";
      member.after.set(start, `${which}field ${previous.field.name}`);
    }
    member.records++;
    member.starts.push(start);
    previous = member;
  });
  resolveDuplicates(members);
  return { members, parseError };
}

/**
 * Sets each member's `resolution`. The last value of a field or oneof wins, but messages in the
 * same field are merged.
 */
function resolveDuplicates(members: readonly MessageMember[]): void {
  const nextIn = new Map<string, MessageMember>();
  for (let i = members.length - 1; i >= 0; i--) {
    const member = members[i] as MessageMember;
    const { slot, isRepeated, message } = member.field;
    if (slot === undefined || isRepeated) continue;
    const next = nextIn.get(slot);
    nextIn.set(slot, member);
    if (next === undefined) continue;
    const isMerged =
      message !== undefined && next.field === member.field && next.resolution !== "overwritten";
    member.resolution = isMerged ? "merged" : "overwritten";
    next.resolution ??= isMerged ? "merged" : "overwrites";
  }
}

const NO_FIELDS: Message = new Map();

/**
 * Looks up a record's field. A tag that the schema lacks becomes an unknown field, named by its
 * number.
 */
export function fieldOf(
  wire: Wire,
  message: Message,
  { tag, from, until }: WireRecord,
): ProtoField {
  const known = message.get(tag);
  if (known !== undefined) return known;
  const [name, wireType] = [String(tag >>> 3), tag & 7];
  if (wireType === GROUP) return { name, kind: PROTO_TYPES.group, message: NO_FIELDS };
  if (wireType === VARINT) return { name, kind: PROTO_TYPES.int64 };
  if (wireType === I32) return { name, kind: PROTO_TYPES.fixed32, showsKind: true };
  if (wireType === I64) return { name, kind: PROTO_TYPES.fixed64, showsKind: true };
  return { name, kind: wire.isText(from, until) ? PROTO_TYPES.string : PROTO_TYPES.bytes };
}

/** Whether two map entries have the same key. If so, the last one wins, so their order matters. */
export function hasKeyTwice(wire: Wire, { field, starts }: MessageMember): boolean {
  const keys = new Set<string>();
  for (const start of starts) {
    const entry = wire.recordAt(start) as WireRecord;
    let key = "";
    wire.each(entry.from, entry.until, ({ tag, from, until }) => {
      const kind = tag >>> 3 === 1 ? field.message?.get(tag)?.kind : undefined;
      // A zero key is the same as an absent one.
      if (kind)
        key = String((kind.read?.(wire, from, until) ?? wire.bytes.subarray(from, until)) || "");
    });
    keys.add(key);
  }
  return keys.size < starts.length;
}
