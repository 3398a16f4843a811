import { deflateSync, gzipSync } from "node:zlib";
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { encode as msgpack } from "@msgpack/msgpack";
import * as asn1 from "asn1js";
import { encode as cbor } from "cbor2";
import { zipSync } from "fflate";
import { packTar } from "modern-tar";
import type { Draws } from "../../src/labs/kernel/draws.ts";

/** Valid files of every binary format, written by established libraries. */

type Value = number | string | Value[] | { [name: string]: Value };

const WORDS = ["", "a", "hp", "name", "line", "content", "1", "Zoë", "the wind", "a.b", '"'];

function randomValue(draws: Draws, depth = 0): Value {
  const parts = () => Array.from({ length: draws.below(5) }, () => randomValue(draws, depth + 1));
  switch (depth === 0 ? 3 + draws.below(2) : draws.below(depth > 2 ? 3 : 5)) {
    case 0:
      return draws.below(draws.pick([2, 300, 2 ** 31]));
    case 1:
      return draws.below(1000) / 8;
    case 2:
      return draws.pick(WORDS);
    case 3:
      return parts();
    default:
      return Object.fromEntries(parts().map((part) => [draws.pick(WORDS), part]));
  }
}

function protobuf(value: Value): Uint8Array {
  const out = new BinaryWriter();
  for (const [i, part] of Object.values(value).entries()) {
    const field = Array.isArray(value) ? 1 : i + 1;
    if (typeof part === "string") out.tag(field, WireType.LengthDelimited).string(part);
    else if (typeof part !== "number")
      out.tag(field, WireType.LengthDelimited).bytes(protobuf(part));
    else if (Number.isInteger(part)) out.tag(field, WireType.Varint).uint32(part);
    else out.tag(field, WireType.Bit64).double(part);
  }
  return out.finish();
}

function asn1Of(value: Value): asn1.AsnType {
  if (typeof value === "string") return new asn1.Utf8String({ value });
  if (typeof value === "number") return new asn1.Integer({ value: Math.floor(value) });
  const parts = Object.values(value).map(asn1Of);
  if (Array.isArray(value)) return new asn1.Sequence({ value: parts });
  return new asn1.OctetString({ valueHex: new asn1.Set({ value: parts }).toBER() });
}

const der = (value: Value) => new Uint8Array(asn1Of([value]).toBER());
const json = (value: Value) => Buffer.from(JSON.stringify(value));
const TIME = new Date(2020, 1, 2);

function entriesOf(value: Value): [string, Uint8Array][] {
  return Object.values(value).map((part, i) =>
    i % 2 === 0 ? [`${i}.json`, json(part)] : [`${"long/".repeat(10 * i)}${i}.cbor`, cbor(part)],
  );
}

const WRITERS: Record<string, (value: Value) => Uint8Array | Promise<Uint8Array>> = {
  cbor: (value) => cbor(value),
  msgpack: (value) => msgpack(value),
  protobuf,
  der,
  pem: (value) => {
    const lines = Buffer.from(der(value))
      .toString("base64")
      .replace(/.{1,64}/g, "$&\n");
    return Buffer.from(`-----BEGIN DATA-----\n${lines}-----END DATA-----\n`);
  },
  gzip: (value) => gzipSync(json(value)),
  zlib: (value) => deflateSync(cbor(value)),
  zip: (value) => zipSync(Object.fromEntries(entriesOf(value)), { mtime: TIME }),
  tar: (value) =>
    packTar(
      entriesOf(value).map(([name, body]) => ({
        header: { name, size: body.length, mtime: TIME },
        body,
      })),
    ),
};

/** The value with one part replaced, removed or added, or with two parts swapped. */
function mutateValue(draws: Draws, value: Value, depth = 0): Value {
  if (typeof value !== "object") return randomValue(draws, depth);
  const parts = Object.entries(value);
  const at = draws.below(parts.length + 1);
  const [name, part] = parts[at] ?? [draws.pick(WORDS), 0];
  const way = draws.below(5);
  if (way === 0) parts.splice(at, 1);
  else if (way === 1) parts.push(...parts.splice(at, 1));
  else parts[at] = [name, mutateValue(draws, part, depth + 1)];
  return Array.isArray(value) ? parts.map(([, element]) => element) : Object.fromEntries(parts);
}

export interface BinaryFiles {
  readonly format: string;
  readonly expected: Uint8Array<ArrayBuffer>;
  /** A valid file with one random change to the content of `expected`. */
  readonly actual: Uint8Array<ArrayBuffer>;
}

export async function binaryFiles(draws: Draws): Promise<BinaryFiles> {
  const [format, write] = draws.pick(Object.entries(WRITERS));
  const value = randomValue(draws);
  const expected = new Uint8Array(await write(value));
  return { format, expected, actual: new Uint8Array(await write(mutateValue(draws, value))) };
}
