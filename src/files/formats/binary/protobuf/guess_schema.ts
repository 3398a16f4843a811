/**
 * Guesses a protobuf schema from the data, since the wire format doesn't say whether a payload is a
 * string, bytes or a nested message.
 *
 * It pools the payloads of each field number across all files, picks the type that fits most of
 * them, and recurses into those that look like messages. Along the way it scores how much the data
 * looks like protobuf, which format detection uses.
 */

import { LIMITS } from "../../../../base/limits.ts";
import { DecodeLimitError } from "../decode_error.ts";
import { type Message, PROTO_TYPES, type ProtoField, type ProtoType } from "./schema.ts";
import { GROUP, I32, I64, LEN, tagOf, VARINT, Wire } from "./wire.ts";

export interface GuessedSchema {
  readonly message: Message;
  /** How strongly the field numbers and matching lengths suggest protobuf, in bits. */
  readonly evidence: number;
  /** Whether the files have too many records, so that the schema lacks some fields. */
  readonly isPartial?: boolean;
}

/** Guesses one schema for all files, so that a field has the same path and type in each. */
export function guessSchema(files: readonly Uint8Array[], maxNodes: number): GuessedSchema {
  const whole = new Payloads(files.map((bytes) => new Wire(bytes)));
  for (const [file, { length }] of files.entries()) whole.add(file, 0, length);
  const guesser = new Guesser(files.length * maxNodes);
  const message = guesser.message(whole, 0);
  return { message, evidence: guesser.evidence, isPartial: guesser.recordsLeft < 0 };
}

type PayloadPredicate = (wire: Wire, from: number, until: number) => boolean;

/** The payloads of one tag at one path, in all files. */
class Payloads {
  readonly wires: readonly Wire[];
  /** Three numbers per payload: file, start and end. There may be millions of payloads. */
  private readonly places: number[] = [];

  constructor(wires: readonly Wire[]) {
    this.wires = wires;
  }

  get size(): number {
    return this.places.length / 3;
  }

  /** Whether the first and last file both have a payload. Payloads must be added in file order. */
  get isInAllFiles(): boolean {
    return this.places[0] === 0 && this.places.at(-3) === this.wires.length - 1;
  }

  add(file: number, from: number, until: number): void {
    this.places.push(file, from, until);
  }

  each(visit: (wire: Wire, from: number, until: number, file: number) => void): void {
    const { places, wires } = this;
    for (let i = 0; i < places.length; i += 3) {
      const file = places[i] as number;
      visit(wires[file] as Wire, places[i + 1] as number, places[i + 2] as number, file);
    }
  }

  count(test: PayloadPredicate): number {
    let count = 0;
    this.each((wire, from, until) => {
      if (test(wire, from, until)) count++;
    });
    return count;
  }

  every(test: PayloadPredicate): boolean {
    return this.count(test) === this.size;
  }
}

interface FieldOccurrences {
  readonly byWireType: Map<number, Payloads>;
  isRepeated: boolean;
  /** The 1-based index of the last message with this field, to detect repeats. */
  lastIn: number;
}

/** Deeper payloads stay bytes. Halved, because each level may add a list and a record. */
const MAX_DEPTH = LIMITS.nested_values / 2 - 2;

/**
 * Evidence scores in bits. A random byte is the tag of one of two given fields with probability
 * 1/32, and a given length with 1/256.
 */
const EVIDENCE_BITS = {
  nextNumber: 4,
  smallNumber: 1,
  largeNumber: -4,
  otherWireType: -4,
  fittingLength: 5,
};

class Guesser {
  /** Starts at 3 bits, for the last record ending exactly at the file's end. */
  evidence = 3;
  recordsLeft: number;

  constructor(maxRecords: number) {
    this.recordsLeft = maxRecords;
  }

  message(payloads: Payloads, depth: number): Message {
    const message = new Map<number, ProtoField>();
    let previous = 0;
    for (const [number, occurrences] of [...this.fieldsIn(payloads)].sort(([a], [b]) => a - b)) {
      const { byWireType } = occurrences;
      const packable = packedWireType(occurrences);
      // Assume packing only if the field repeats: a one-letter string is likelier than a packed
      // list of one number.
      const packed = occurrences.isRepeated ? packable : null;
      if (packed !== null) byWireType.delete(LEN);
      const isMixed = byWireType.size > 1;
      for (const [wireType, tagPayloads] of byWireType) {
        const kind = kindOf(wireType, tagPayloads, depth);
        const isRecord = kind.type.shape === "record";
        const mayBeInt32 = wireType === VARINT && areInt32(tagPayloads);
        const field: ProtoField = {
          name: String(number),
          kind,
          isRepeated: occurrences.isRepeated,
          isImplicit: !isRecord,
          showsKind: isMixed && packable === null && kind.read !== undefined,
          isGuessed: true,
          doubt: packable !== null ? "packed" : mayBeInt32 ? "int32" : undefined,
          ...(isRecord && { message: this.message(tagPayloads, depth + 1) }),
        };
        message.set(tagOf(number, wireType), field);
        if (packed !== null) message.set(tagOf(number, LEN), field);
        const fits = isRecord || (kind === PROTO_TYPES.string && tagPayloads.count(isLongText) > 0);
        const bits =
          fieldNumberEvidence(number, previous) + (fits ? EVIDENCE_BITS.fittingLength : 0);
        // A field that only one file has counts half, or the chance matches of two unrelated files
        // would add up.
        const share = tagPayloads.isInAllFiles || packed !== null ? 1 : 1 / 2;
        this.evidence += isMixed && packable === null ? EVIDENCE_BITS.otherWireType : bits * share;
      }
      previous = number;
    }
    return message;
  }

  private fieldsIn(payloads: Payloads): Map<number, FieldOccurrences> {
    const fields = new Map<number, FieldOccurrences>();
    let count = 0;
    try {
      payloads.each((wire, start, end, file) => {
        count++;
        wire.each(start, end, ({ tag, from, until }) => {
          if (--this.recordsLeft < 0) throw RECORD_LIMIT_REACHED;
          const occurrences = fields.get(tag >>> 3) ?? {
            byWireType: new Map(),
            isRepeated: false,
            lastIn: 0,
          };
          if (occurrences.lastIn === 0) fields.set(tag >>> 3, occurrences);
          occurrences.isRepeated ||= occurrences.lastIn === count;
          occurrences.lastIn = count;
          if (!occurrences.byWireType.has(tag & 7))
            occurrences.byWireType.set(tag & 7, new Payloads(payloads.wires));
          occurrences.byWireType.get(tag & 7).add(file, from, until);
        });
      });
    } catch (error) {
      // Stop quietly. The reader reports the limit when it reaches a field that the schema lacks.
      if (error !== RECORD_LIMIT_REACHED) throw error;
    }
    return fields;
  }
}

const RECORD_LIMIT_REACHED = new DecodeLimitError(0, "too many records");

function fieldNumberEvidence(number: number, previous: number): number {
  if (number - previous <= 2) return EVIDENCE_BITS.nextNumber;
  return number < 16 ? EVIDENCE_BITS.smallNumber : EVIDENCE_BITS.largeNumber;
}

/**
 * If a field looks like numbers that are packed only in some places, returns their wire type;
 * otherwise null.
 */
function packedWireType({ byWireType, isRepeated }: FieldOccurrences): number | null {
  const wireType = [VARINT, I32, I64].find((candidate) => byWireType.has(candidate));
  if (wireType === undefined || byWireType.size !== 2) return null;
  const isPacked = byWireType.get(LEN)?.every((wire, from, until) => {
    let at = from;
    // Any ASCII text parses as varints, so accept several numbers only if the field repeats.
    do at = wire.scalarEnd(wireType, at, until);
    while (isRepeated && at >= 0 && at < until);
    return at === until || (isRepeated && from === until);
  });
  return isPacked ? wireType : null;
}

function kindOf(wireType: number, payloads: Payloads, depth: number): ProtoType {
  if (wireType === GROUP) return PROTO_TYPES.group;
  if (wireType === VARINT) return PROTO_TYPES.int64;
  if (wireType === I32)
    return areFloats(payloads, PROTO_TYPES.float, 1e10) ? PROTO_TYPES.float : PROTO_TYPES.fixed32;
  if (wireType === I64)
    return areFloats(payloads, PROTO_TYPES.double, 1e30) ? PROTO_TYPES.double : PROTO_TYPES.fixed64;
  const filled = payloads.count((_, from, until) => from < until);
  const texts = payloads.count(
    (wire, from, until) => from < until && isPlainText(wire, from, until),
  );
  if (texts < filled && depth < MAX_DEPTH) {
    // Require all payloads to parse, or half to look like typical messages. That tolerates a few
    // broken messages, but not one hash that parses by chance.
    if (payloads.every(isMessage) || 2 * payloads.count(isUsualMessage) >= filled)
      return PROTO_TYPES.message;
  }
  return 2 * texts >= filled ? PROTO_TYPES.string : PROTO_TYPES.bytes;
}

/**
 * Whether all values fit 32 bits, and at least one is a negative 10-byte varint. If so, 5-byte
 * varints may be negative too.
 */
function areInt32(payloads: Payloads): boolean {
  const isNegative: PayloadPredicate = (wire, from, until) =>
    until - from === 10 && wire.varint(from, until) >= 2n ** 64n - 2n ** 31n;
  const negative = payloads.count(isNegative);
  const isSmall: PayloadPredicate = (wire, from, until) => wire.varint(from, until) < 2 ** 32;
  return negative > 0 && negative + payloads.count(isSmall) === payloads.size;
}

/**
 * Guesses whether the payloads are floats. Read as floats, counters, times and most hashes are
 * absurdly large or small.
 */
function areFloats(payloads: Payloads, { read }: ProtoType, largest: number): boolean {
  let lead = 0;
  const nans = new Set<string>();
  payloads.each((wire, from, until) => {
    const value = read?.(wire, from, until) as number;
    if (Number.isNaN(value) && nans.size < 2) nans.add(wire.bytes.subarray(from, until).join());
    const size = Math.max(value, -value);
    if (size > 0 && size < Infinity) lead += size < largest && size > 1 / largest ? 1 : -1;
  });
  // Two different NaNs suggest small negative integers, whose difference a float would hide.
  return lead > 0 && nans.size < 2;
}

const isLongText: PayloadPredicate = (_, from, until) => until - from >= 4;

const isMessage: PayloadPredicate = (wire, from, until) =>
  wire.each(from, until, () => {}) === null;

/**
 * Whether a payload is a string, even if it also parses as a message, as many short strings do. The
 * exception is a message starting with 0x0a, which is both a line feed and field 1's tag.
 */
const isPlainText: PayloadPredicate = (wire, from, until) =>
  wire.isText(from, until) && !(wire.bytes[from] === tagOf(1, LEN) && isMessage(wire, from, until));

/**
 * Whether the payload is a message that begins with a field below 8, and has no tag of three or
 * more bytes.
 */
const isUsualMessage: PayloadPredicate = (wire, from, until) => {
  let isUsual = from < until && (wire.bytes[from] as number) < tagOf(8, 0);
  const error = wire.each(from, until, ({ start, tagEnd }) => {
    isUsual &&= tagEnd - start < 3;
  });
  return isUsual && error === null && !isPlainText(wire, from, until);
};
