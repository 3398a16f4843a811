import { hex } from "../../../base/hex.ts";
import { toNumberIfSafe } from "../../../base/safe_integer.ts";
import { plural } from "../../../base/text/plural.ts";
import type { NodeType, Value } from "./node_type.ts";
import { OID_NAMES } from "./oid_names.ts";

/** Decodes the primitive types of ASN.1 (X.690, section 8). */

export const TYPE_NAMES: Readonly<Record<number, string>> = {
  1: "BOOLEAN",
  2: "INTEGER",
  3: "BIT STRING",
  4: "OCTET STRING",
  5: "NULL",
  6: "OBJECT IDENTIFIER",
  10: "ENUMERATED",
  12: "UTF8String",
  16: "SEQUENCE",
  17: "SET",
  18: "NumericString",
  19: "PrintableString",
  20: "TeletexString",
  22: "IA5String",
  23: "UTCTime",
  24: "GeneralizedTime",
  26: "VisibleString",
  27: "GeneralString",
  28: "UniversalString",
  30: "BMPString",
};

interface DecodedPrimitive extends Pick<NodeType, "variant" | "isText"> {
  readonly value: Value;
  /** Appended to the type's name in the node's style. */
  readonly spelling?: string;
}

/** Decoders by type name. Each returns null for invalid content. */
const READERS: Readonly<Record<string, (content: Uint8Array) => DecodedPrimitive | null>> = {
  BOOLEAN: (content) => {
    const spelling = ` 0x${hex(content.subarray(0, 1))}`;
    return content.length === 1 ? { value: String(content[0] !== 0), spelling } : null;
  },
  INTEGER: (content) => integer(content),
  ENUMERATED: (content) => integer(content, "ENUMERATED"),
  "BIT STRING": (content) => {
    const [unused] = content;
    if (unused === undefined) return null;
    const variant = `bits${unused === 0 ? "" : ` (${unused} unused)`}`;
    return { value: content.subarray(1), variant };
  },
  "OCTET STRING": (value) => ({ value }),
  NULL: (content) => (content.length === 0 ? { value: "NULL" } : null),
  "OBJECT IDENTIFIER": identifier,
  UTCTime: (content) => time(content, true),
  GeneralizedTime: (content) => time(content, false),
  // Programs read Teletex as Latin-1.
  TeletexString: (content) => wideText(content, 1),
  BMPString: (content) => wideText(content, 2),
  UniversalString: (content) => wideText(content, 4),
};

/**
 * Decodes a primitive value. `type` is -1 if it is unknown without a schema. Undecodable content
 * stays bytes, labelled with the type's name.
 */
export function valueOfType(type: number, name: string, content: Uint8Array): DecodedPrimitive {
  const read = READERS[name];
  if (read === undefined && name.endsWith("String")) return { value: content, isText: true };
  const isText =
    (type < 0 || name.endsWith("Time")) && content.every((byte) => byte >= 0x20 && byte < 0x7f);
  const variant = read === undefined ? name : `unread ${name}`;
  return read?.(content) ?? { value: content, variant, ...(isText && { isText }) };
}

/** A longer integer, such as a modulus, is shown in hex. */
const MAX_DECIMAL_BYTES = 9;

function integer(content: Uint8Array, variant?: string): DecodedPrimitive | null {
  if (content.length === 0) return null;
  const isNegative = (content[0] as number) >= 0x80;
  const isNeedless = (at: number) =>
    content[at] === (isNegative ? 0xff : 0) &&
    at + 1 < content.length &&
    (content[at + 1] as number) >= 0x80 === isNegative;
  let from = 0;
  while (isNeedless(from)) from++;
  const digits = content.subarray(from);
  const spelling =
    from === 0 ? " in its shortest form" : ` with ${plural(from, "needless leading byte")}`;
  if (digits.length <= MAX_DECIMAL_BYTES) {
    const value = toNumberIfSafe(BigInt.asIntN(8 * digits.length, BigInt(`0x${hex(digits)}`)));
    return { value, spelling, ...(variant && { variant }) };
  }
  const name = `${isNegative ? "negative " : ""}${variant ?? "int"}`;
  return { value: digits.subarray(digits[0] === 0 ? 1 : 0), spelling, variant: name };
}

/** Longer OIDs stay bytes, because converting them to digits takes quadratic time. */
const MAX_OID_BYTES = 256;

function identifier(content: Uint8Array): DecodedPrimitive | null {
  if (content.length > MAX_OID_BYTES || (content.at(-1) ?? 0x80) & 0x80) return null;
  const arcs: bigint[] = [];
  let arc = 0n;
  for (const byte of content) {
    arc = (arc << 7n) | BigInt(byte & 0x7f);
    if (byte & 0x80) continue;
    arcs.push(arc);
    arc = 0n;
  }
  // The first number holds two arcs.
  const [both = 0n, ...rest] = arcs;
  const first = both < 80n ? both / 40n : 2n;
  const dotted = [first, both - 40n * first, ...rest].join(".");
  const name = OID_NAMES[dotted];
  return { value: name === undefined ? dotted : `${dotted} (${name})` };
}

const TIME = /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(?:(\d\d)(?:\.(\d+))?)?(Z|[+-]\d{4})?$/;
const MAX_TIME_BYTES = 64;

/**
 * Decodes a GeneralizedTime, or with `isShort` a UTCTime, whose years 50 to 99 mean 19xx (RFC 5280,
 * 4.1.2.5.1).
 */
function time(content: Uint8Array, isShort: boolean): DecodedPrimitive | null {
  if (content.length > MAX_TIME_BYTES) return null;
  const text = String.fromCharCode(...content);
  const century = !isShort ? "" : text < "50" ? "20" : "19";
  const match = TIME.exec(century + text);
  if (match === null) return null;
  const [, year, month, day, hour, minute, second = "00", digits = "", zone] = match;
  const fraction = `.${digits}`.replace(/\.?0*$/, "");
  const place = zone === undefined ? "local time" : zone === "Z" ? "UTC" : zone;
  return { value: `${year}-${month}-${day} ${hour}:${minute}:${second}${fraction} ${place}` };
}

/** Converts characters of `size` bytes each to UTF-8. */
function wideText(content: Uint8Array, size: number): DecodedPrimitive | null {
  if (content.length % size !== 0) return null;
  let text = "";
  for (let at = 0; at < content.length; at += size) {
    let code = 0;
    for (let i = 0; i < size; i++) code = 256 * code + (content[at + i] as number);
    if (code > 0x10ffff) return null;
    text += String.fromCodePoint(code);
  }
  // UTF-8 can't encode an unpaired surrogate.
  return /\p{Surrogate}/u.test(text)
    ? null
    : { value: new TextEncoder().encode(text), isText: true };
}
