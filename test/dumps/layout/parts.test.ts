import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { hex } from "../../../src/base/hex.ts";
import { encode } from "../../../src/dumps/layout/encode.ts";
import { FieldMap } from "../../../src/dumps/layout/field_map.ts";
import { dumpParseError } from "../../../src/dumps/layout/fields.ts";
import {
  group,
  i16le,
  i32be,
  i64le,
  integerOrNone,
  type Layout,
  repeat,
  repeatNodes,
  text,
  u8,
  u64le,
} from "../../../src/dumps/layout/layout.ts";
import { compareKeys } from "../../../src/dumps/layout/value.ts";
import { fieldsOf } from "../../support/fields.ts";

function read<T>(layout: Layout<T>, value: T) {
  const dump = encode(layout, value);
  const fields = fieldsOf(new FieldMap(layout), dump);
  expect(fields.map(([, bytes]) => bytes).join("")).toBe(hex(dump));
  return fields.map(([, , path, decoded]) => [path, decoded]);
}

interface Node {
  readonly vote: number | null;
}

const layout: Layout<readonly Node[]> = [
  u8("count", (nodes: readonly Node[]) => nodes.length),
  repeatNodes(
    "nodes",
    "count",
    (nodes) => nodes,
    integerOrNone("i64le", "vote", -1, ({ vote }: Node) => vote, "the candidate voted for"),
  ),
];
const map = new FieldMap(layout);

describe("a null integer", () => {
  test.each<
    [Parameters<typeof integerOrNone>[0], number | { hi: number; lo: number }, string, unknown]
  >([
    ["u32le", 0xffff_ffff, "ffffffff", "none (4294967295)"],
    ["u8", 0, "00", "none (0)"],
    ["i32be", -1, "ffffffff", "none (-1)"],
    ["i64le", -1, "ffffffffffffffff", "none (-1)"],
    [
      "u64be",
      { hi: 0xffff_ffff, lo: 0xffff_ffff },
      "ffffffffffffffff",
      "none (18446744073709551615)",
    ],
  ])("of the type %s is written as %j", (type, none, bytes, decoded) => {
    const of = (value: number | null) => {
      const single: Layout<null> = [integerOrNone(type, "it", none, () => value)];
      return fieldsOf(new FieldMap(single), encode(single, null))[0];
    };
    expect(of(null)).toEqual([0, bytes, "it", decoded]);
    expect(String(of(1)?.[3])).toBe("1");
  });

  test("is explained in the field's note", () => {
    expect(map.leaves[1]?.note).toBe("the candidate voted for; -1 = none");
  });
});

describe("a count or a length", () => {
  test("is held by the sibling of that name", () => {
    const nested: Layout<readonly string[][]> = [
      u8("n", (all: readonly string[][]) => all.length),
      repeat(
        "outer",
        "n",
        (all: readonly string[][]) => all,
        group<string[]>(
          "inner",
          u8("n", (words) => words.length),
          repeat(
            "words",
            "n",
            (words: string[]) => words,
            text("word", 1, (word: string) => word),
          ),
        ),
        u8("after", () => 0),
      ),
    ];
    expect(read(nested, [["a", "b", "c"], []]).map(([path]) => path)).toEqual([
      "n",
      "outer[0].inner.n",
      "outer[0].inner.words[0].word",
      "outer[0].inner.words[1].word",
      "outer[0].inner.words[2].word",
      "outer[0].after",
      "outer[1].inner.n",
      "outer[1].after",
    ]);
  });

  test.each<[string, Layout<null>]>([
    ["that comes later", [text("word", "len", () => "a"), u8("len", () => 1)]],
    ["held by a text", [text("len", 1, () => "1"), text("word", "len", () => "a")]],
    [
      "that doesn't exist",
      [
        repeat(
          "items",
          "count",
          () => [],
          u8("a", () => 1),
        ),
      ],
    ],
    [
      "in another group",
      [
        group(
          "g",
          u8("n", () => 1),
        ),
        text("word", "n", () => "a"),
      ],
    ],
    [
      "outside the group",
      [
        u8("n", () => 1),
        group(
          "g",
          text("word", "n", () => "a"),
        ),
      ],
    ],
  ])("%s makes a layout that cannot be read", (_, unreadable) => {
    expect(new FieldMap(unreadable).isReadable).toBe(false);
  });
});

describe("says why a dump can't be read:", () => {
  test.each([
    ["a field that is cut off", layout, "01 0700", "nodes[].vote at byte 1 overruns the dump"],
    ["extra bytes", layout, "00 070001", "the dump has 4 bytes, but its fields end at 1"],
    [
      "a negative length",
      [i16le("len", () => 0), text("name", "len", () => "")],
      "ffff",
      "name at byte 2 has -1 bytes",
    ],
  ])("%s", (_, of, digits, message) => {
    const bytes = digits.replaceAll(" ", "").match(/../g) ?? [];
    const dump = Uint8Array.from(bytes, (byte) => Number.parseInt(byte, 16));
    expect(dumpParseError(new FieldMap(of as Layout<never>), dump)).toBe(message);
  });

  test("a negative count", () => {
    const counted: Layout<number> = [
      i64le("n", (n: number) => n),
      repeat(
        "items",
        "n",
        () => [],
        u8("a", () => 0),
      ),
    ];
    const parseError = dumpParseError(new FieldMap(counted), encode(counted, -(2 ** 40)));
    expect(parseError).toBe("items at byte 8 has -1099511627776 elements");
  });

  test("a count beyond 2^53", () => {
    const counted: Layout<number> = [
      u64le("n", () => ({ hi: 0xffff_ffff, lo: 0xffff_ffff })),
      repeat(
        "items",
        "n",
        () => [1, 2, 3],
        u8("a", (a: number) => a),
      ),
    ];
    const parseError = dumpParseError(new FieldMap(counted), encode(counted, 0));
    expect(parseError).toBe("items[].a at byte 11 overruns the dump");
  });
});

describe("compares keys:", () => {
  test.each<[string, string, string]>([
    ["bytes", "6b3130", "6b32"],
    ["bytes", "6b31", "6b3130"],
    ["utf8", "7a", "c3a4"],
    ["hex", "00ff", "01"],
    ["hex", "", "00"],
    ["u32le", "ff000000", "00010000"],
    ["u32be", "000000ff", "00000100"],
    ["i16le", "ffff", "0000"],
    ["i32be", "80000000", "7fffffff"],
    ["u64le", "ffffffff00000000", "0000000001000000"],
    ["i8", "80", "7f"],
  ])("%s %s comes before %s", (type, first, second) => {
    const [a, b] = [first, second].map((digits) =>
      Uint8Array.from(digits.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16)),
    ) as [Uint8Array, Uint8Array];
    expect(compareKeys(type, a, b)).toBeLessThan(0);
    expect(compareKeys(type, b, a)).toBeGreaterThan(0);
    expect(compareKeys(type, a, a)).toBe(0);
  });

  test("integers are compared by value", async () => {
    const value = fc.integer({ min: -(2 ** 31), max: 2 ** 31 - 1 });
    const keyLayout: Layout<number> = [i32be("key", (of: number) => of)];
    await fc.assert(
      fc.property(value, value, (a, b) => {
        expect(Math.sign(compareKeys("i32be", encode(keyLayout, a), encode(keyLayout, b)))).toBe(
          Math.sign(a - b),
        );
      }),
    );
  });
});
