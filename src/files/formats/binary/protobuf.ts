import { hex } from "../../../base/hex.ts";
import type { BinaryFormat } from "./binary_format.ts";
import { DecodeError, DecodeLimitError } from "./decode_error.ts";
import type { BinaryNodeTable } from "./node_table.ts";
import type { NodeType } from "./node_type.ts";
import { type GuessedSchema, guessSchema } from "./protobuf/guess_schema.ts";
import {
  fieldOf,
  hasKeyTwice,
  type MessageMember,
  readMessageMembers,
} from "./protobuf/members.ts";
import { findFieldNumber, type Message, PROTO_TYPES, type ProtoField } from "./protobuf/schema.ts";
import { LEN, VARINT, Wire, type WireParseError, type WireRecord } from "./protobuf/wire.ts";

type PreparedSchema = GuessedSchema & { readonly maxNodes: number };

/**
 * The wire format of Protocol Buffers. Without a `declared` schema, one is guessed and fields are
 * named by their numbers.
 */
export function protobufFormat(declared?: Message): BinaryFormat<PreparedSchema> {
  return {
    prepare(files, maxNodes) {
      const schema = declared ? { message: declared, evidence: 0 } : guessSchema(files, maxNodes);
      return { ...schema, maxNodes };
    },
    fieldNumberAt: (path) => findFieldNumber(declared, path),
    read({ bytes }, out, { message, evidence, maxNodes, isPartial = false }) {
      const reader = new Reader(new Wire(bytes), out, maxNodes, isPartial);
      out.evidence += evidence;
      out.open(PROTO_TYPES.message.type, 0);
      const error = reader.readFields(message, { from: 0, until: bytes.length }, false);
      if (error !== null) throw errorOf(error);
      out.close(bytes.length);
    },
  };
}

export const PROTOBUF = protobufFormat();

const UNPACKED: NodeType = { shape: "list", style: "an unpacked list", isImplicit: true };

/**
 * A record's role. An "element" belongs to a list. An "explicit" record is one of several for the
 * same field, so even a zero has an effect. A "part" is one of several that parsers merge into one
 * message.
 */
type Role = "member" | "element" | "explicit" | "part";

class Reader {
  private readonly wire: Wire;
  private readonly out: BinaryNodeTable;
  private readonly maxNodes: number;
  private readonly isSchemaPartial: boolean;

  constructor(wire: Wire, out: BinaryNodeTable, maxNodes: number, isSchemaPartial: boolean) {
    this.isSchemaPartial = isSchemaPartial;
    this.wire = wire;
    this.out = out;
    this.maxNodes = maxNodes;
  }

  /** Adds the members of a message, up to the first parse error. */
  readFields(
    message: Message,
    payload: Pick<WireRecord, "from" | "until">,
    isMerged: boolean,
  ): WireParseError | null {
    const { members, parseError } = readMessageMembers(this.wire, message, payload, this.maxNodes);
    for (const member of members) {
      const { field, resolution, starts } = member;
      if (this.isSchemaPartial && !field.isGuessed) {
        throw new DecodeLimitError(starts[0] as number, `it has more than ${this.maxNodes} values`);
      }
      if (resolution === "overwritten") this.out.member(`overwritten-${field.name}`);
      else this.out.member(field.name, field.isInMap === true);
      if (field.isRepeated) this.readList(message, member);
      else {
        const record = this.wire.recordAt(starts[0] as number) as WireRecord;
        const role = isMerged || resolution !== null ? "explicit" : "member";
        this.readRecord(field, record, resolution === "merged" ? "part" : role);
      }
    }
    return parseError;
  }

  private readList(message: Message, member: MessageMember): void {
    const { wire, out } = this;
    const { starts, after } = member;
    out.open(UNPACKED, starts[0] as number);
    const packs: string[] = [];
    const breaks: string[] = [];
    const isDoubtful = member.field.doubt === "packed";
    let [count, end, padding, payloads] = [0, 0, "", ""];
    for (const start of starts) {
      const record = wire.recordAt(start) as WireRecord;
      const field = fieldOf(wire, message, record);
      const first = count;
      if (after?.has(start)) breaks.push(`[${first}] after ${after.get(start)}`);
      if (field.kind.read !== undefined && (record.tag & 7) === LEN) {
        count += this.readPacked(field, record);
        padding = this.paddingOf(record);
        packs.push(`${count - first} packed at [${first}]${padding}`);
      } else {
        this.readRecord(field, record, "element");
        count++;
      }
      if (isDoubtful) payloads += this.payloadHex(record);
      end = record.end;
    }
    const packed =
      starts.length === 1 ? `a packed list${padding}` : `a list of ${packs.join(", ")}`;
    out.close(end, {
      ...UNPACKED,
      ...(packs.length > 0 && { style: packed }),
      // Without a schema, the packed numbers might really be a string or bytes.
      ...(isDoubtful && {
        alternativeValue: payloads,
        ...(packs.length > 0 && { variant: packed }),
      }),
      ...(breaks.length > 0 && { interleaving: `a list with ${breaks.join(", ")}` }),
      ...(count === 0 && { isDefault: true }),
      ...(member.field.isMap && !hasKeyTwice(wire, member) && { key: "key", isUnordered: true }),
    });
  }

  /** Reads a packed list, and returns the number of elements. */
  private readPacked(field: ProtoField, { from: first, until: limit }: WireRecord): number {
    let count = 0;
    for (let from = first; from < limit; count++) {
      const { wireType } = field.kind;
      const until = this.wire.scalarEnd(wireType, from, limit);
      if (until < 0)
        throw new DecodeError(from, `an element of ${field.name} is truncated or too long`);
      const record = { tag: wireType, start: from, tagEnd: from, from, until, end: until };
      this.readRecord(field, record, "element");
      from = until;
    }
    return count;
  }

  private readRecord(field: ProtoField, record: WireRecord, role: Role): void {
    const { wire, out } = this;
    const { start, from, until, end } = record;
    if (field.message !== undefined) {
      this.readMessage(field, field.message, record, role);
      return;
    }
    const number = field.kind.read?.(wire, from, until);
    const isEmpty = number === undefined ? from === until : Object.is(number, 0);
    const type = this.typeOf(field, record, isEmpty && role === "member", number);
    const value = field.words?.get(number as number) ?? number ?? wire.bytes.subarray(from, until);
    // An absent float is only known to be zero if there is a schema.
    const isImplicit = type.float && role === "member" && !field.isGuessed && field.isImplicit;
    // Exclude a list element's tag from its span, so that packed and unpacked numbers have equal
    // bytes.
    out.value(
      isImplicit ? { ...type, isImplicit } : type,
      role === "element" && number !== undefined ? from : start,
      end,
      value,
    );
    // Lower the evidence, because any run of equal bytes also parses as a list.
    if (role === "element" && !type.isText && end - from > 1) out.evidence--;
  }

  private readMessage(field: ProtoField, message: Message, record: WireRecord, role: Role): void {
    const { wire, out } = this;
    const { start, from, until, end } = record;
    if (field.isGuessed && wire.isText(from, until) && wire.each(from, until, () => {}) !== null) {
      this.readRecord({ name: field.name, kind: PROTO_TYPES.string }, record, role);
      return;
    }
    const type = this.typeOf(field, record, from === until && role === "member");
    // Against a whole message, a part would seem to lack the fields of the other parts.
    out.open(role === "part" ? { ...type, variant: "one of several parts:" } : type, start);
    const error = this.readFields(message, record, role === "explicit" || role === "part");
    if (error !== null) {
      if (!field.isGuessed) throw errorOf(error);
      const rest = wire.bytes.subarray(error.offset, until);
      out.member("unreadable").value(PROTO_TYPES.bytes.type, error.offset, until, rest);
    }
    out.close(end);
  }

  private typeOf(
    field: ProtoField,
    record: WireRecord,
    isEmpty: boolean,
    number?: number | bigint,
  ): NodeType {
    const { kind, showsKind, doubt } = field;
    const padding = this.paddingOf(record);
    const isDefault = isEmpty && field.isImplicit;
    // Note the size of a negative int32: the standard sign-extends it to 64 bits, but some encoders
    // stop at 32.
    const isNegative = kind === PROTO_TYPES.int32 && (number as number) < 0;
    if (padding === "" && !isDefault && !isNegative && !showsKind && !doubt) return kind.type;
    const noun = isNegative ? `a negative int32 in ${record.until - record.from} bytes` : kind.noun;
    return {
      ...kind.type,
      ...((padding !== "" || isNegative) && { style: noun + padding }),
      ...(isDefault && { isDefault }),
      ...(showsKind && { variant: kind.name }),
      ...(doubt === "packed" && { alternativeValue: this.payloadHex(record) }),
      ...(doubt === "int32" && { alternativeValue: `${Number(number) | 0}` }),
    };
  }

  private payloadHex({ from, until }: WireRecord): string {
    return hex(this.wire.bytes.subarray(from, until));
  }

  /**
   * Names the varints of a record that are longer than they need to be: " with its length padded to
   * 4 bytes".
   */
  private paddingOf({ tag, start, tagEnd, from, until, end }: WireRecord): string {
    const padded = (name: string, first: number, last: number) =>
      this.wire.isPadded(first, last) ? ` and its ${name} padded to ${last - first} bytes` : "";
    const all =
      padded("tag", start, tagEnd) +
      padded("length", tagEnd, from) +
      ((tag & 7) === VARINT ? padded("value", from, until) : padded("end tag", until, end));
    return all.replace("and", "with");
  }
}

function errorOf({ offset, message, isLimit }: WireParseError): DecodeError {
  return isLimit ? new DecodeLimitError(offset, message) : new DecodeError(offset, message);
}
