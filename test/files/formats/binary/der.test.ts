import { createPrivateKey, createPublicKey } from "node:crypto";
import * as asn1 from "asn1js";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { DER } from "../../../../src/files/formats/binary/der.ts";
import {
  differencesOf,
  expectEveryByteToCount,
  readAs,
  reportOn,
  verdictOn,
} from "../../../support/binary.ts";
import { fromHex } from "../../../support/hex.ts";

const as = "der";

/** Generates pairs of an asn1js value and what our parser must read from its encoding. */
const { item } = fc.letrec((tie) => {
  const list = (make) =>
    fc
      .array(tie("item"), { maxLength: 4 })
      .map((all) => [make(all.map(([written]) => written)), all.map(([, expected]) => expected)]);
  const text = (Type, unit) => fc.string({ unit }).map((value) => [new Type({ value }), value]);
  const anyDate = fc
    .integer({ min: 0, max: 2 ** 31 - 1 })
    .map((seconds) => new Date(1000 * seconds));
  const time = (Type) =>
    anyDate.map((valueDate) => [
      new Type({ valueDate }),
      valueDate.toISOString().replace("T", " ").replace(".000Z", " UTC"),
    ]);
  return {
    item: fc.oneof(
      { maxDepth: 3 },
      fc.boolean().map((value) => [new asn1.Boolean({ value }), `${value}`]),
      fc
        .bigInt(-(2n ** 64n), 2n ** 64n)
        .map((n) => [asn1.Integer.fromBigInt(n), Number.isSafeInteger(Number(n)) ? Number(n) : n]),
      fc.constant([new asn1.Null(), "NULL"]),
      fc.array(fc.nat(), { minLength: 1 }).map((arcs) => {
        const value = `2.999.${arcs.join(".")}`;
        return [new asn1.ObjectIdentifier({ value }), value];
      }),
      fc.uint8Array({ maxLength: 300, size: "max" }).map((bytes) => {
        const valueHex = Uint8Array.of(0xff, ...bytes);
        return [new asn1.OctetString({ valueHex }), valueHex];
      }),
      text(asn1.Utf8String, "grapheme"),
      text(asn1.BmpString, fc.constantFrom("a", "é", "€")),
      text(asn1.IA5String, "grapheme-ascii"),
      time(asn1.UTCTime),
      time(asn1.GeneralizedTime),
      list((value) => new asn1.Sequence({ value })),
      list((value) => new asn1.Set({ value })),
      list((value) => new asn1.Constructed({ idBlock: { tagClass: 3, tagNumber: 200 }, value })),
    ),
  };
});

test("reads what asn1js writes", async () => {
  const property = fc.property(item, ([written, expected]) => {
    const { values, parseError } = readAs(DER, written.toBER());
    expect([values, parseError]).toEqual([[expected], null]);
  });
  await fc.assert(property, { numRuns: 300 });
});

test("reads the keys that Node writes", () => {
  const [n, e] = [Buffer.alloc(128, 0xc3), Buffer.of(1, 0, 1)];
  const jwk = { kty: "RSA", n: n.toString("base64url"), e: e.toString("base64url") };
  const rsa = createPublicKey({ key: jwk, format: "jwk" }).export({ type: "spki", format: "der" });
  expect(readAs(DER, rsa).values).toEqual([
    [["1.2.840.113549.1.1.1 (rsaEncryption)", "NULL"], [[new Uint8Array(n), 65537]]],
  ]);
  const d = Buffer.alloc(32, 0xd4);
  const key = {
    kty: "OKP",
    crv: "Ed25519",
    d: d.toString("base64url"),
    // Node checks that this public key belongs to d.
    x: "7TI0snbUztpX1ZutFPuvWnc8DzGMmZ3jpg1TxaWzTAU",
  };
  const ed25519 = createPrivateKey({ key, format: "jwk" }).export({ type: "pkcs8", format: "der" });
  expect(readAs(DER, ed25519).values).toEqual([
    [0, ["1.3.101.112 (ED25519)"], [new Uint8Array(d)]],
  ]);
});

// The first five are examples of X.690, section 8.
test.each([
  ["01 01 ff", "true"],
  ["03 07 04 0a3b5f291cd0", "bits (4 unused) 0x0a3b5f291cd0"],
  ["30 0a 1605 536d697468 0101ff", '["Smith", true]'],
  ["06 03 883703", "2.999.3"],
  ["a2 07 4305 4a6f6e6573", '[2] [[APPLICATION 3] "Jones"]'],
  ["02 01 80", "-128"],
  ["02 0a 80000000000000000001", "negative int 0x80000000000000000001"],
  ["0a 01 02", "ENUMERATED 2"],
  ["17 0d 3530303130313030303030305a", "1950-01-01 00:00:00 UTC"],
  ["05 01 00", "unread NULL 0x00"],
  ["04 03 020105", "OCTET STRING [5]"],
  ["04 04 02010500", "0x02010500"],
])("shows %s as %s", (file, shown) => {
  const { tree } = readAs(DER, file);
  expect(tree.show(tree.root)).toBe(shown);
});

test("an added NULL is reported, but the changed length isn't", async () => {
  const [fileA, fileB] = [
    "3012 0410 300e 3009 0607 2a8648ce3d0201 020101",
    "3014 0412 3010 300b 0607 2a8648ce3d0201 0500 020101",
  ];
  const { files } = await reportOn(fileA, fileB);
  expect([files.finding, files.besides]).toEqual([
    "[0][0][0][1] is there, but not expected: NULL",
    [],
  ]);
});

test.each([
  [
    "3003 020105",
    "3004 02020005",
    "an INTEGER in its shortest form",
    "an INTEGER with 1 needless leading byte",
  ],
  [
    "3002 0500",
    "308102 0500",
    "a SEQUENCE of definite length",
    "a SEQUENCE with its length in 2 bytes",
  ],
  [
    "3002 0500",
    "3080 0500 0000",
    "a SEQUENCE of definite length",
    "a SEQUENCE of indefinite length",
  ],
  ["130161", "1e020061", "a PrintableString", "a BMPString"],
  ["0101ff", "010101", "a BOOLEAN 0xff", "a BOOLEAN 0x01"],
  [
    "170d 3230303130313030303030305a",
    "180f 3230 3230303130313030303030305a",
    "a UTCTime",
    "a GeneralizedTime",
  ],
  ["0403 020105", "2407 040102 04020105", "an OCTET STRING", "an OCTET STRING in pieces"],
  [
    "0307 04 0a3b5f291cd0",
    "2380 0303000a3b 0305045f291cd0 0000",
    "a BIT STRING",
    "a BIT STRING in pieces of indefinite length",
  ],
])("%s and %s differ in spelling", async (fileA, fileB, expected, actual) => {
  const differences = await differencesOf(fileA, fileB, { as });
  expect(differences).toEqual([
    ["respelled", expect.any(String), expected, actual, "value spelling"],
  ]);
  expect(await verdictOn(fileA, fileB, { as, ignore: ["value spelling"] })).toBe("match");
});

test.each([
  ["another tag", "a003 020105", "a103 020105"],
  ["a lost leading zero", "0202 0080", "0201 80"],
  [
    "a lost leading zero in a long integer",
    "020b 0080000000000000000001",
    "020a 80000000000000000001",
  ],
  ["another kind of string", "0401 ff", "0302 00ff"],
  ["the order in a SEQUENCE", "3006 020101 020102", "3006 020102 020101"],
])("%s is more than a difference in spelling or order", async (_, fileA, fileB) => {
  const ignore = ["value spelling", "member order"];
  expect(await verdictOn(fileA, fileB, { as, ignore })).not.toBe("match");
});

test.each([
  ["3106 020101 020102", "3106 020102 020101"],
  ["310a 3003020101 3003020102", "310a 3003020102 3003020101"],
  ["3106 800101 810101", "3106 810101 800101"],
])("reordering the SET %s doesn't change its value", async (fileA, fileB) => {
  expect(await verdictOn(fileA, fileB, { as, ignore: ["value spelling"] })).toBe("mismatch");
  expect(await verdictOn(fileA, fileB, { as, ignore: ["member order"] })).toBe("match");
});

test("changing any byte gives a difference or a parse error", async () => {
  const values =
    "0101ff 02020005 0500 06032a8001 0304 00020101 1e020061 170b323030313031303030305a bf814800 3103800161";
  await expectEveryByteToCount(`3080 ${values} 0000`, { as });
  await expectEveryByteToCount("2380 0302000a 2304 03020450 0000  2c8106 040161 0c0162", { as });
});

test("an ECDSA signature is recognised", async () => {
  const signature = (byte) => `3044 0220 ${byte.repeat(32)} 0220 ${"7f".repeat(32)}`;
  const { files } = await reportOn(signature("11"), signature("12"));
  expect([files.format, files.recognised_by]).toEqual(["der", "parsing"]);
});

test("a truncated file is read up to its end", async () => {
  const { files } = await reportOn("3009 020101 020102 020103", "3009 020107 020102", {
    ending: ".der",
  });
  expect(files.faults).toMatchObject([{ offset: 8, message: "the file ends 3 bytes too early" }]);
  expect(files.differences).toMatchObject([{ path: "[0]", actual: "7" }]);
});

test.each([
  ["3005 3004 020101 00", 4, "expected 4 bytes, but the enclosing value has 3 bytes left"],
  ["0480 0000", 0, "a primitive value has an indefinite length"],
  ["0500 00", 2, "invalid tag 0x00"],
  ["2403 020101", 2, "expected a string chunk"],
  ["2d2d2d2d2d", 0, "it looks like PEM"],
])("%s is a parse error", (file, offset, message) => {
  expect(readAs(DER, file).parseError).toMatchObject({ offset, message });
});

test.each(["3080", "2480"])("nesting with %s has a limit", (head) => {
  expect(readAs(DER, fromHex(head.repeat(50_000))).parseError.isLimit).toBe(true);
});

test.each([
  ["0403 020105", "0404 02020005", "an INTEGER with 1 needless leading byte"],
  ["0403 0c0161", "0403 130161", "a PrintableString"],
  ["0402 3000", "0403 308100", "SEQUENCE with its length in 2 bytes []"],
  ["0408 3106 020101 020102", "0408 3106 020102 020101", "2"],
])("the strings %s and %s differ, though their bytes parse alike", async (fileA, fileB, actual) => {
  const differences = await differencesOf(fileA, fileB, {
    as,
    ignore: ["value spelling", "member order"],
  });
  expect(differences[0][3]).toBe(actual);
});
