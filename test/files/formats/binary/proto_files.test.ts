import * as fc from "fast-check";
import protobuf from "protobufjs";
import { expect, test } from "vitest";
import { LIMITS } from "../../../../src/base/limits.ts";
import { runInSlices } from "../../../../src/base/run_context.ts";
import { parseProtoOption } from "../../../../src/files/compare/proto_option.ts";
import {
  differencesOf,
  expectEveryByteToCount,
  readAs,
  reportOn,
  sentencesOn,
  verdictOn,
} from "../../../support/binary.ts";

const schema = (text, name = "a.proto") => ({ name, text });
const proto3 = (text) => [schema(`syntax = "proto3";\n${text}`)];
const record = (members) => new Map(Object.entries(members));
const FORMS = ["value spelling", "member order"];

async function read(proto, file, message) {
  return readAs((await runInSlices(parseProtoOption(proto, message))).reader, file);
}

const ORDER = {
  proto: proto3(`package shop;
    message Order {
      enum State { OPEN = 0; PAID = 1; }
      message Item { string name = 1; sint32 change = 2; }
      int32 id = 1;
      optional int32 rank = 2;
      State state = 3;
      map<string, int32> stock = 4;
      repeated int32 sizes = 5;
      oneof payer { int32 user = 6; int32 firm = 7; }
      Item item = 8;
      bool is_gift = 9;
      double price = 10;
    }`),
};

test.each([
  ["..value", "0a 05 0a0161 1001  1002", "match"],
  ["..value", "0a 05 0a0161 1002  1001", "mismatch"],
  ["..key", "0a 05 0a0162 1001  1001", "mismatch"],
  ["stock[].value", "0a 05 0a0161 1002  1001", "match"],
  ["..stock", "0a 05 0a0161 1002  1001", "match"],
])("beside a map, --ignore %s with %s gives a %s", async (path, actual, verdict) => {
  const proto = proto3("message M { map<string, int32> stock = 1; int32 value = 2; }");
  expect(await verdictOn("0a 05 0a0161 1001  1001", actual, { proto, ignore: [path] })).toBe(
    verdict,
  );
});

test("a oneof may have a group", async () => {
  const proto = [
    schema("message M { oneof o { int32 a = 1; group G = 2 { optional int32 x = 3; } } }"),
  ];
  expect((await read(proto, "0801 13 1805 14", "M")).values).toEqual([
    record({ "overwritten-a": 1, g: record({ x: 5 }) }),
  ]);
});

test.each([
  ["08 ffffffffffffffffff01", "08 ffffffff0f"],
  ["2801 2802", "2a02 0102"],
])("the schema shows that %s and %s are the same", async (fileA, fileB) => {
  expect(await verdictOn(fileA, fileB, { ...ORDER, ignore: ["value spelling"] })).toBe("match");
});

const integer = (bits, isSigned) =>
  isSigned
    ? fc.bigInt(-(2n ** (bits - 1n)), 2n ** (bits - 1n) - 1n)
    : fc.bigInt(0n, 2n ** bits - 1n);
const SCALARS = {
  ...Object.fromEntries(
    ["int", "uint", "sint", "fixed", "sfixed"].flatMap((name) =>
      [32n, 64n].map((bits) => [
        name + bits,
        integer(bits, !/^[uf]/.test(name)).map((value) =>
          Number.isSafeInteger(Number(value)) ? Number(value) : value,
        ),
      ]),
    ),
  ),
  float: fc.float(),
  double: fc.double(),
  bool: fc.constantFrom("true", "false"),
  string: fc.string({ unit: "binary" }),
  bytes: fc.uint8Array(),
};

test.each(Object.keys(SCALARS))("reads each %s that protobufjs writes", async (type) => {
  const proto = proto3(
    `message M { optional ${type} one = 1; repeated ${type} packed = 2; repeated ${type} apart = 3 [packed = false]; }`,
  );
  const { reader } = await runInSlices(parseProtoOption(proto));
  const M = protobuf.parse(proto[0].text).root.lookupType("M");
  const given = (value) =>
    type === "bool" ? value === "true" : type.endsWith("64") ? String(value) : value;
  await fc.assert(
    fc.property(fc.array(SCALARS[type], { minLength: 1 }), (values) => {
      const all = values.map(given);
      const bytes = M.encode(M.fromObject({ one: all[0], packed: all, apart: all })).finish();
      expect(readAs(reader, bytes).values).toEqual([
        record({ one: values[0], packed: values, apart: values }),
      ]);
    }),
    { numRuns: 40 },
  );
});

test.each([
  ["1801", "1807", [["changed", "state", "PAID", "7"]]],
  ["4202 1001", "4202 1004", [["changed", "item.change", "-1", "2"]]],
  ["4801", "4800", [["changed", "is_gift", "true", "false"]]],
  ["2205 0a0161 1001", "2205 0a0161 1002", [["changed", 'stock[key="a"].value', "1", "2"]]],
  ["0801", "0801 f80105", [["added", "31", null, "5"]]],
  ["0801", "0801 0d05000000", [["added", "1", null, "fixed32 5"]]],
  ["0802", "0801 0802", [["added", "overwritten-id", null, "1"]]],
  ["3802", "3001 3802", [["added", "overwritten-user", null, "1"]]],
])(
  "the differences between %s and %s use the schema's names",
  async (fileA, fileB, differences) => {
    expect(await differencesOf(fileA, fileB, ORDER)).toEqual(differences);
  },
);

test.each([
  ["a zero without presence", "4801", "0800 1800 4801", "value spelling"],
  ["an empty packed list", "4801", "2a00 4801", "value spelling"],
  ["a zero in an entry", "2203 0a0161", "2205 0a0161 1000", "value spelling"],
  ["packed pieces", "2a020102", "2a0101 2a0102", "value spelling"],
  ["true as 2", "4801", "4802", "value spelling"],
  ["a short negative int32", "08ffffffffffffffffff01", "08ffffffff0f", "value spelling"],
  ["the order of entries", "22030a0161 22030a0162", "22030a0162 22030a0161", "member order"],
])("%s changes only the encoding", async (_, fileA, fileB, form) => {
  const forms = (await differencesOf(fileA, fileB, ORDER)).map((difference) => difference[4]);
  expect(new Set(forms)).toEqual(new Set([form]));
  expect(await verdictOn(fileA, fileB, { ...ORDER, ignore: [form] })).toBe("match");
});

test.each([
  ["an optional zero", "4801", "1000 4801"],
  ["a zero in a oneof", "4801", "3000 4801"],
  ["an empty message", "4801", "4200 4801"],
  ["an unknown zero", "4801", "4801 7800"],
  ["a zero that overwrites", "0805", "0805 0800"],
  ["a zero that is merged", "4202 1002 4200", "4202 1002 4202 1000"],
  ["the order in a oneof", "3001 3802", "3802 3001"],
  [
    "the order of entries with one key",
    "22050a01611001 22050a01611002",
    "22050a01611002 22050a01611001",
  ],
])("%s changes more than the encoding", async (_, fileA, fileB) => {
  expect(await verdictOn(fileA, fileB, { ...ORDER, ignore: FORMS })).not.toBe("match");
});

test("a message that is written in two parts isn't said to lack the second part's field", async () => {
  const parts = "4203 0a0161 4202 1002";
  expect(await sentencesOn("4205 0a0161 1002", parts, ORDER)).toEqual([
    'item is one of several parts: {name: "a"}, expected {name: "a", change: 1}',
    expect.stringContaining("item (2nd) is there"),
  ]);
  expect(await sentencesOn(parts, "4203 0a0161 4202 1004", ORDER)).toEqual([
    "item (2nd).change is 2, expected 1",
  ]);
});

test.each([
  ['syntax = "proto2"; message M { optional int32 a = 1; }', "mismatch"],
  ['edition = "2023"; message M { int32 a = 1; }', "mismatch"],
  ['edition = "2023"; message M { int32 a = 1 [features.field_presence = IMPLICIT]; }', "match"],
  [
    'edition = "2024"; option features.field_presence = IMPLICIT; package p; message M { int32 a = 1; }',
    "match",
  ],
])(
  "an explicit zero equals an absent field only with implicit presence: %s",
  async (text, verdict) => {
    expect(await verdictOn("1001", "0800 1001", { proto: [schema(text)], ignore: FORMS })).toBe(
      verdict,
    );
  },
);

test.each([
  [
    'syntax = "proto2"; message M { optional group G = 1 { optional int32 a = 2; } }',
    "0b 1005 0c",
    { g: record({ a: 5 }) },
  ],
  [
    'edition = "2023"; message M { M m = 1 [features.message_encoding = DELIMITED]; int32 a = 2; }',
    "0b 1005 0c",
    { m: record({ a: 5 }) },
  ],
  [
    'syntax = "proto2"; package p; extend M { optional sint32 more = 9; } message M { extensions 9; }',
    "4801",
    { "(p.more)": -1 },
  ],
  [
    'syntax = "proto3"; enum E { OUTER = 0; } message M { message N { enum E { INNER = 0; } } E e = 1; }',
    "0800",
    { e: "OUTER" },
  ],
  [
    `syntax = "proto3"; import "google/protobuf/api.proto"; import "google/protobuf/struct.proto"; import "google/protobuf/descriptor.proto";
     extend google.protobuf.FieldOptions { string unit = 5000; }
     message M { google.protobuf.Value v = 1 [(unit) = "m"]; .google.protobuf.Api api = 2; }`,
    "0a02 2001 1205 2a030a0161",
    {
      v: record({ bool_value: "true" }),
      api: record({ source_context: record({ file_name: "a" }) }),
    },
  ],
])("%s", async (text, digits, members) => {
  expect(await read([schema(text)], digits)).toMatchObject({
    parseError: null,
    values: [record(members)],
  });
});

test("the well-known types use proto3", async () => {
  const proto = proto3(
    'import "google/protobuf/timestamp.proto"; message M { google.protobuf.Timestamp at = 1; }',
  );
  expect(await differencesOf("0a020805", "0a0408051000", { proto })).toEqual([
    ["added", "at.nanos", null, "0", "value spelling"],
  ]);
});

test("a malformed declared message or list is a parse error", async () => {
  expect((await read(ORDER.proto, "0801 4202 0a05")).parseError).toMatchObject({
    offset: 4,
    message: "field 1 has a length of 5, but the file has 0 bytes left",
  });
  expect((await read(ORDER.proto, "2a02 0180")).parseError).toMatchObject({
    offset: 3,
    message: "an element of sizes is truncated or too long",
  });
});

test("the other options apply to names and floats", async () => {
  const files = ["0801 51000000000000f83f", "0802 51010000000000f83f"];
  expect(await verdictOn(...files, { ...ORDER, ignore: ["id"] })).toBe("mismatch");
  expect(await verdictOn(...files, { ...ORDER, ignore: ["id"], tolerance: ["ulp=1"] })).toBe(
    "match",
  );
});

test.each([undefined, "hex"])("reads hex by a schema with --as %s", async (as) => {
  const files = ["18 00 48 01\n", "18 01 48 01\n"].map((text) => Buffer.from(text));
  expect(await differencesOf(...files, { ...ORDER, as })).toEqual([
    ["changed", "state", "OPEN", "PAID"],
  ]);
});

test("the main schema is the file that no other imports, and the rerun command lists only it", async () => {
  const proto = [
    schema('syntax = "proto3"; package base; message Id { int32 n = 1; }', "id.proto"),
    ...proto3('import "base/id.proto"; message A { base.Id id = 1; } message B {}'),
  ];
  const { files, reproduce } = await reportOn("0a020801", "0a020802", { proto, message: "A" });
  expect(files.finding).toBe("id.n is 2, expected 1");
  expect(reproduce.program).toBe("assay diff a b --as protobuf --proto a.proto --message A");
});

const TWO = proto3("package p; message A { message X {} } message B { message X {} }");
const MANY = Array.from({ length: LIMITS.proto_fields + 1 }, (_, i) => `bool f${i} = ${i + 1};`);

test.each([
  [{ proto: TWO }, "message is missing; expected one of p.A, p.B"],
  [
    { proto: TWO, message: "C" },
    'message is "C", which is not a message in a.proto; expected one of p.A, p.A.X, p.B, p.B.X',
  ],
  [
    { proto: TWO, message: "X" },
    'message is "X", which matches several messages; expected one of p.A.X, p.B.X',
  ],
  [{ message: "A" }, 'message is "A", which needs a .proto file that declares it'],
  [{ proto: TWO, as: "cbor" }, "proto can't be combined with another format"],
  [{ proto: proto3("") }, "a.proto declares no message"],
  [{ proto: proto3("message M {\n int32 a 1; }") }, "a.proto:3: illegal token '1', '=' expected"],
  [{ proto: proto3("message M {") }, "a.proto:2: the file ends too early"],
  [
    { proto: proto3("message M { int32 a = 1; int32 b = 1; }") },
    "a.proto: duplicate id 1 in Type M",
  ],
  [
    { proto: proto3(`message M { ${MANY.join("")} }`) },
    "a.proto:2: too many fields; the limit is 10000 in one message, or fewer each in several",
  ],
  [
    { proto: proto3('import "b.proto"; message M { B b = 1; }') },
    "a.proto: M.b has unknown type B; missing imports: b.proto",
  ],
  [
    { proto: [...TWO, schema("", "b.proto")] },
    "neither a.proto nor b.proto is imported; pass one main file and its imports",
  ],
])("an invalid schema or option is rejected: %#", async (options, detail) => {
  await expect(reportOn("0801", "0802", options)).rejects.toMatchObject({ items: [{ detail }] });
});

test("changing any byte gives a difference or a parse error", { tags: "deep" }, () =>
  expectEveryByteToCount(
    "0801 0802 1801 2205 0a0161 1000 2a020102 3001 2803 4202 1001 4200 4801 7b 0801 7c",
    ORDER,
    [1, 2, 8, 128],
  ),
);
