import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { hex } from "../../../src/base/hex.ts";
import { encode } from "../../../src/dumps/layout/encode.ts";
import { FieldMap } from "../../../src/dumps/layout/field_map.ts";
import { dumpParseError } from "../../../src/dumps/layout/fields.ts";
import {
  editLayout,
  enum8,
  flag,
  group,
  i8,
  i16le,
  i32be,
  i64le,
  integerOrNone,
  type Layout,
  optional,
  repeat,
  repeatNodes,
  text,
  u8,
  u16le,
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
  readonly snapshot: { readonly index: number; readonly term: number } | null;
}

const layout: Layout<readonly Node[]> = [
  u8("count", (nodes: readonly Node[]) => nodes.length),
  repeatNodes(
    "nodes",
    "count",
    (nodes) => nodes,
    integerOrNone("i64le", "vote", -1, ({ vote }: Node) => vote, "the candidate voted for"),
    flag("has_snapshot", ({ snapshot }: Node) => snapshot !== null),
    optional(
      "snapshot",
      "has_snapshot",
      ({ snapshot }: Node) => snapshot,
      u16le("index", ({ index }) => index),
      u8("term", ({ term }) => term),
    ),
  ),
];
const map = new FieldMap(layout);

describe("an optional part", () => {
  test("exists if its flag is 1", () => {
    expect(
      read(layout, [
        { vote: 2, snapshot: { index: 7, term: 1 } },
        { vote: null, snapshot: null },
      ]),
    ).toEqual([
      ["count", 2],
      ["nodes[0].vote", "2"],
      ["nodes[0].has_snapshot", "present (1)"],
      ["nodes[0].snapshot.index", 7],
      ["nodes[0].snapshot.term", 1],
      ["nodes[1].vote", "none (-1)"],
      ["nodes[1].has_snapshot", "absent (0)"],
    ]);
  });

  test("is recorded in each of its leaf fields", () => {
    expect(map.leaves.map(({ kind, optional: part }) => [kind, part])).toEqual([
      ["count", null],
      ["nodes[].vote", null],
      ["nodes[].has_snapshot", null],
      ["nodes[].snapshot.index", "nodes[].snapshot"],
      ["nodes[].snapshot.term", "nodes[].snapshot"],
    ]);
  });

  test("is read back from any dump", async () => {
    const nodes = fc.array(
      fc.record<Node>({
        vote: fc.option(fc.nat()),
        snapshot: fc.option(fc.record({ index: fc.nat(0xffff), term: fc.nat(255) })),
      }),
      { maxLength: 20 },
    );
    await fc.assert(
      fc.property(nodes, (value) => {
        expect(read(layout, value)).toEqual([
          ["count", value.length],
          ...value.flatMap(({ vote, snapshot }, i) => [
            [`nodes[${i}].vote`, vote === null ? "none (-1)" : String(vote)],
            [`nodes[${i}].has_snapshot`, snapshot ? "present (1)" : "absent (0)"],
            ...(snapshot
              ? Object.entries(snapshot).map(([name, of]) => [`nodes[${i}].snapshot.${name}`, of])
              : []),
          ]),
        ]);
      }),
    );
  });

  test("can be edited by known bugs", () => {
    const without = editLayout(layout, (field, kind) =>
      kind === "nodes[].snapshot.term" ? [] : [field],
    );
    const value = [{ vote: 0, snapshot: { index: 7, term: 1 } }];
    expect(read(without, value).at(-1)).toEqual(["nodes[0].snapshot.index", 7]);
  });
});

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

interface Grid {
  readonly width: number;
  readonly rows: readonly (readonly number[])[];
  readonly name: string;
}

const grid: Layout<Grid> = [
  group<Grid>(
    "header",
    group<Grid>(
      "size",
      u8("width", ({ width }) => width),
    ),
    u8("height", ({ rows }) => rows.length),
    i16le("name_len", ({ name }) => name.length),
  ),
  text("name", "header.name_len", ({ name }: Grid) => name),
  repeat(
    "corners",
    2,
    () => [8, 9],
    u8("at", (at: number) => at),
  ),
  repeat(
    "rows",
    "header.height",
    ({ rows }: Grid) => rows,
    enum8("even", ["no", "yes"], (row: readonly number[]) => (row.length + 1) % 2),
    repeat(
      "cells",
      "header.size.width",
      (row: readonly number[]) => row,
      i8("value", (value: number) => value),
    ),
  ),
];

describe("a count or a length", () => {
  test("is fixed, or held by a field in an earlier group or a surrounding element", () => {
    expect(
      read(grid, {
        width: 2,
        rows: [
          [1, 2],
          [-3, -4],
        ],
        name: "ab",
      }),
    ).toEqual([
      ["header.size.width", 2],
      ["header.height", 2],
      ["header.name_len", 2],
      ["name", "ab"],
      ["corners[0].at", 8],
      ["corners[1].at", 9],
      ["rows[0].even", "yes (1)"],
      ["rows[0].cells[0].value", 1],
      ["rows[0].cells[1].value", 2],
      ["rows[1].even", "yes (1)"],
      ["rows[1].cells[0].value", -3],
      ["rows[1].cells[1].value", -4],
    ]);
  });

  test("is held by the nearest field of that name", () => {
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
      "inside a repeat",
      [
        repeat(
          "items",
          1,
          () => [0],
          u8("n", () => 1),
        ),
        text("word", "items.n", () => "a"),
      ],
    ],
    [
      "inside an optional part",
      [
        flag("has", () => true),
        optional(
          "part",
          "has",
          () => 0,
          u8("n", () => 1),
        ),
        text("word", "part.n", () => "a"),
      ],
    ],
    [
      "hidden by a nearer field of the same name",
      [
        u8("n", () => 1),
        group(
          "g",
          text("n", 1, () => "a"),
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
    [
      "a flag of 2",
      layout,
      "01 0000000000000000 02",
      "the flag for nodes[].snapshot at byte 10 is 2, not 0 or 1",
    ],
    [
      "a part that is cut off",
      layout,
      "01 0000000000000000 01 0700",
      "nodes[].snapshot.term at byte 12 overruns the dump",
    ],
    [
      "a part whose flag is 0",
      layout,
      "01 0000000000000000 00 070001",
      "the dump has 13 bytes, but its fields end at 10",
    ],
    ["a negative length", grid, "00 00 ffff", "name at byte 4 has -1 bytes"],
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
