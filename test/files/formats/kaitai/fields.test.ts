import { describe, expect, test } from "vitest";
import { describeFields } from "./describe_fields.ts";

const META = "meta: {id: t, endian: le, encoding: UTF-8}\n";

const READ: readonly [string, string, string, readonly string[]][] = [
  [
    "reads numbers in both byte orders",
    "seq: [{id: a, type: u2}, {id: b, type: u2be}, {id: c, type: s8}, {id: d, type: f8be}]",
    "0102 0102 0000000000000080 3ff8000000000000",
    ["0..2 a 513", "2..4 b 258", "4..12 c -9223372036854775808", "12..20 d 1.5"],
  ],
  [
    "reads bits from the highest on, and aligns the next whole byte",
    "seq: [{id: a, type: b3}, {id: b, type: b1}, {id: c, type: b6}, {id: d, type: u1}]",
    "b7 c0 05",
    ["0..1 a 5", "0..1 b true", "0..2 c 31", "2..3 d 5"],
  ],
  [
    "reads bits from the lowest on",
    "seq: [{id: a, type: b3le}, {id: b, type: b1le}, {id: c, type: b60le}]",
    "0f00000000000080",
    ["0..1 a 7", "0..1 b true", "0..8 c 576460752303423488"],
  ],
  [
    "reads texts with all kinds of ends",
    `seq:
  - {id: a, type: strz}
  - {id: b, type: str, terminator: 0x7c, include: true}
  - {id: c, type: str, terminator: 0x7c, consume: false}
  - {id: d, size: 1}
  - {id: e, type: str, size: 4, pad-right: 0x20}
  - {id: f, type: strz, size: 3}
  - {id: g, type: strz, encoding: UTF-16LE}
  - {id: h, type: str, size-eos: true}`,
    "6100 627c 637c 65202020 660067 00010000 c3a9",
    [
      '0..2 a "a"',
      '2..4 b "b|"',
      '4..5 c "c"',
      '5..6 d "7c"',
      '6..10 e "e"',
      '10..13 f "f"',
    ].concat(['13..17 g "Ā"', '17..19 h "é"']),
  ],
  [
    "keeps an included terminator that equals the padding",
    `seq:
  - {id: a, type: str, size: 4, terminator: 0x2e, include: true, pad-right: 0x2e}
  - {id: b, type: str, size: 4, terminator: 0x2e, pad-right: 0x2e}
  - {id: c, type: str, size: 4, terminator: 0x2e, include: true, pad-right: 0x20}`,
    "612e2e2e 622e2e2e 63202020",
    ['0..4 a "a."', '4..8 b "b"', '8..12 c "c"'],
  ],
  [
    "reads lists with a count, up to a value, and to the end",
    `seq:
  - {id: a, type: u1, repeat: expr, repeat-expr: 2}
  - {id: b, type: u1, repeat: until, repeat-until: _ == 0 or _index == 5}
  - {id: c, type: u2, repeat: eos}`,
    "0102 030400 0500 0600",
    ["0..1 a[0] 1", "1..2 a[1] 2", "2..3 b[0] 3", "3..4 b[1] 4", "4..5 b[2] 0"].concat([
      "5..7 c[0] 5",
      "7..9 c[1] 6",
    ]),
  ],
  [
    "reads types within substreams, and bytes without a matching case",
    `seq: [{id: parts, type: part, repeat: eos}]
types:
  part:
    seq:
      - {id: kind, type: u1}
      - {id: len, type: u1}
      - id: body
        size: len
        type: {switch-on: kind, cases: {1: pair, 2: u2be}}
  pair:
    seq: [{id: x, type: u1}, {id: rest, size-eos: true}, {id: none, type: u1, if: not _io.eof}]`,
    "01 03 0a0b0c 02 02 0102 03 01 ff",
    ["0..1 parts[0].kind 1", "1..2 parts[0].len 3", "2..3 parts[0].body.x 10"]
      .concat(['3..5 parts[0].body.rest "0b0c"', "5..6 parts[1].kind 2", "6..7 parts[1].len 2"])
      .concat(["7..9 parts[1].body 258", "9..10 parts[2].kind 3", "10..11 parts[2].len 1"])
      .concat(['11..12 parts[2].body "ff"']),
  ],
  [
    "reads types with parameters and a chosen parent",
    `seq: [{id: n, type: u1}, {id: a, type: 'text(n + 1)'}, {id: b, type: below}]
types:
  text: {params: [{id: size}], seq: [{id: t, type: str, size: size}]}
  below: {seq: [{id: c, type: leaf, parent: _parent}]}
  leaf: {seq: [{id: d, size: _parent.n}]}`,
    "01 6162 ff",
    ["0..1 n 1", '1..3 a.t "ab"', '3..4 b.c.d "ff"'],
  ],
  [
    "reads a computed byte order, also in the types inside",
    `seq: [{id: mark, type: u1, repeat: expr, repeat-expr: 2}, {id: parts, type: part(_index), repeat: eos}]
types:
  part:
    meta: {endian: {switch-on: "_root.mark[i]", cases: {_: be, 7: le}}}
    params: [{id: i}]
    seq: [{id: a, type: u2}, {id: in, type: inner, size: sizeof<inner>}]
    types: {inner: {seq: [{id: b, type: s4}]}}`,
    "07 09 0100 feffffff 0001 fffffffe",
    ["0..1 mark[0] 7", "1..2 mark[1] 9", "2..4 parts[0].a 1", "4..8 parts[0].in.b -2"].concat([
      "8..10 parts[1].a 1",
      "10..14 parts[1].in.b -2",
    ]),
  ],
  [
    "reads instances at their positions when an expression needs them",
    `seq: [{id: at, type: u1}, {id: a, size: "table.sizes[1]", if: table.n == 2}]
instances: {table: {pos: at, type: table}}
types:
  table:
    seq: [{id: n, type: u1}]
    instances: {sizes: {pos: _root.at + 1, type: u1, repeat: expr, repeat-expr: n}}`,
    "02 ab 02 00 01",
    ["0..1 at 2", '1..2 a "ab"'],
  ],
  [
    "lets a rule name its own field, and the size of a structure that is being read",
    `seq: [{id: a, type: pair}]
types: {pair: {seq: [{id: b, type: u1, valid: b}, {id: c, type: u1, valid: _root.a._sizeof}]}}`,
    "05 02",
    ["0..1 a.b 5", "1..2 a.c 2"],
  ],
  [
    "reports broken constants and rules",
    `seq:
  - {contents: [AB, 0x01]}
  - {id: a, type: u1, valid: {min: 2, max: 4}}
  - {id: b, type: u1, enum: e, valid: {in-enum: true}}
  - {id: c, type: u1, valid: {any-of: [1, 5]}}
enums: {e: {1: one}}`,
    "414202 05 02 05",
    ['0..3 _unnamed0 "414202"', "3..4 a 5", "4..5 b 2", "5..6 c 5"].concat([
      "_unnamed0 is 414202, expected 414201 (t.ksy:3)",
      "a fails its valid check",
      "b fails its valid check",
    ]),
  ],
];

test.each(READ)("%s", (_, layout, dump, fields) => {
  expect(describeFields(META + layout, dump)).toEqual(fields);
});

test("a layout can import other files", () => {
  const texts: Record<string, string> = {
    "lib/unit": "meta: {id: unit, imports: [kind]}\nseq: [{id: k, type: kind}]",
    kind: "meta: {id: kind, imports: [lib/unit]}\nseq: [{id: v, type: u1, enum: e}]\nenums: {e: {1: x}}",
  };
  const read = (path: string) =>
    texts[path] === undefined ? null : { file: `${path}.ksy`, text: texts[path] };
  const layout =
    "meta: {id: t, imports: [lib/unit]}\nseq: [{id: u, type: unit}, {id: w, type: u1, enum: kind::e}]";
  expect(describeFields(layout, "0102", read)).toEqual(["0..1 u.k.v 1", "1..2 w 2"]);
  expect(() => describeFields(layout, "01")).toThrow(
    "t.ksy:1: import lib/unit not found; looked for lib/unit.ksy",
  );
});

describe("the error for an invalid layout has the line and a remedy", () => {
  test.each([
    [
      "seq:\n  - {id: a, type: u2}",
      "t.ksy:2: u2 has no byte order; write u2le, or add endian: le to meta",
    ],
    ["seq:\n  - {id: a, type: nope}", "t.ksy:2: unknown type nope"],
    ["seq:\n  - {id: a, type: u1, enum: nope}", "t.ksy:2: unknown enum nope"],
    ["seq:\n  - {id: a, type: uint16}", "t.ksy:2: unknown type uint16; did you mean u2?"],
    ["seq:\n  - {id: a, type: i32be}", "t.ksy:2: unknown type i32be; did you mean s4be?"],
    [
      "seq:\n  - {id: a, type: brid}\ntypes: {bird: {seq: []}}",
      "t.ksy:2: unknown type brid; did you mean bird?",
    ],
    ["seq:\n  - {id: a, tpye: u1}", "t.ksy:2: a has unknown key tpye; did you mean type?"],
    [
      "seq:\n  - {id: a, type: u1, -assay-culprits: b}",
      "t.ksy:2: a has unknown key -assay-culprits; did you mean -assay-culprit?",
    ],
    [
      "seq: []\ntypes:\n  a: {seq: [], -assay-ignored: b}",
      "t.ksy:3: a has unknown key -assay-ignored; did you mean -assay-ignore or -assay-signed?",
    ],
    [
      "seq:\n  - {id: a type: u1}",
      "t.ksy:2: invalid YAML: add the missing comma, or quote the text that has a colon",
    ],
    [
      "seq:\n  - id: a\n    type:\u00a0u1",
      "t.ksy:3: invalid YAML: this line has a no-break space; use a plain space",
    ],
    [
      "seq:\n  - {id: a, type: u1, doc: Old, or new.}",
      't.ksy:2: "or new." has no value; quote text that contains a comma',
    ],
    ["seq:\n  - {id: a, type: u1\n  - {id: b}", "t.ksy:2: invalid YAML: this { has no closing }"],
    ["seq:\n  - {id: a, doc: 'b}\n  - {id: b}", "t.ksy:2: invalid YAML: this ' has no closing '"],
    [
      "seq:\n  - {id: a, size: 1, process: zlib}",
      "t.ksy:2: a has process, which isn't supported; remove it",
    ],
    [
      "seq:\n  - {id: a, size: 1, process: zlib, type: u1}",
      "t.ksy:2: a has process, which isn't supported; remove process and type",
    ],
    ["seq:\n  - {id: a}", "t.ksy:2: a needs a type, size, size-eos or terminator"],
    ["seq:\n  - {id: a, type: str, size: 1}", "t.ksy:2: a has no encoding"],
    ["seq:\n  - {id: a, type: str, size: 1, encoding: X}", "t.ksy:2: unknown encoding X"],
    ["seq:\n  - {id: 'a\u001b[0m', type: u1}", 't.ksy:2: "a\\u001b[0m" isn\'t a valid name'],
    [
      "seq:\n  - {id: a, size: 1, enum: e}",
      "t.ksy:2: a has type bytes, but enum only applies to integers",
    ],
    [
      "seq:\n  - {id: a, type: u1, size: 2}",
      "t.ksy:2: a has type u1, but size only applies to strings, bytes, constants",
    ],
    [
      "seq:\n  - {id: a, type: u1, pos: 1}",
      "t.ksy:2: a has pos, which is only allowed under instances",
    ],
    [
      "meta:\n  bit_endian: le\nseq: []",
      "t.ksy:2: meta has unknown key bit_endian; did you mean bit-endian?",
    ],
    [
      "seq: []\ninstances:\n  a: {vlaue: 1}",
      "t.ksy:3: a has unknown key vlaue; did you mean value?",
    ],
    [
      "seq:\n  - {id: a, type: {switch_on: 1, cases: {1: u1}}}",
      "t.ksy:2: the type has unknown key switch_on; did you mean switch-on?",
    ],
    ["endian: le\nseq: []", "t.ksy:1: the layout has unknown key endian"],
    ["seq:\n  - {id: a, type: u1, until: _ == 0}", "t.ksy:2: a has unknown key until"],
    ["seq:\n  - {id: a, type: u1, assay-ignore: b}", "t.ksy:2: a has unknown key assay-ignore"],
    [
      "seq:\n  - {id: a, size: 2, -assay-ignore-after-terminator: b}",
      "t.ksy:2: a has -assay-ignore-after-terminator, which only applies to strings or bytes with a size and a terminator",
    ],
    ["a: *b\nseq: []", "t.ksy:1: unknown anchor *b; define &b first"],
    ["seq:\n  - {id: a, type: u1, valid: {in-enum: true}}", "t.ksy:2: a has in-enum, but no enum"],
    [
      "seq:\n  - {id: a, type: pair, repeat: eos, -assay-key: b}\ntypes: {pair: {seq: []}}",
      "t.ksy:2: -assay-key is b; expected a field of pair that is a number, string or structure",
    ],
    [
      "seq:\n  - {id: a, type: u1, repeat: eos, -assay-key: a}",
      "t.ksy:2: a has -assay-key, which only applies to a list of structures",
    ],
    [
      "seq:\n  - {id: a, type: u1}\n  - {id: a, type: u1}",
      "t.ksy:3: duplicate name a in this type",
    ],
    [
      "seq:\n  - {id: a, type: u1}\n  - {id: b, type: u1, repeat-expr: a}",
      "t.ksy:3: repeat-expr needs repeat: expr",
    ],
    [
      "seq:\n  - {id: a, type: pair(1)}\ntypes: {pair: {seq: []}}",
      "t.ksy:2: a passes 1 argument, but pair takes 0",
    ],
    ["seq:\n  - {id: a", "t.ksy:2: invalid YAML"],
    ["seq:\n  - id: a\n    type u1\n    doc: b", "t.ksy:3: invalid YAML: expected a colon"],
    ["seq:\n  - id:a\n    type: u1", "t.ksy:2: invalid YAML: expected a colon and a space"],
    ["seq:\n  - id: a\n   type: u1", "t.ksy:3: invalid YAML: this line doesn't line up"],
    ["seq:\n  - id: a\n     type: u1", "t.ksy:3: invalid YAML: this line doesn't line up"],
    ["seq:\n  - id: a\n    if: b ? 1 : 2", "t.ksy:3: invalid YAML: unexpected second colon"],
    ["seq:\n  - id: a\n    if: 'b' == c", 't.ksy:3: invalid YAML: "=" isn\'t allowed here'],
    ["seq: [\n{id: a, type: u1}]", "t.ksy:2: invalid YAML: this line is inside [ ]"],
    ["seq: []\n---\nseq: []", "t.ksy:2: a second document begins here"],
    [`seq: ${"[".repeat(100_000)}`, "t.ksy:1: invalid YAML: nested more than 64 deep"],
    ["seq: []\nseq: []", "t.ksy:2: duplicate key seq"],
    ["a: &b [*b]\nseq: []", "t.ksy:1: recursive alias: *b is inside &b"],
    [
      `seq: [{id: a, size: '1${"+1".repeat(3000)}'}]`,
      "t.ksy:1: an expression is longer than 4096 characters",
    ],
    ["", "t.ksy:1: this isn't a layout"],
  ])("%s", (layout, message) => {
    expect(() => describeFields(layout, "01")).toThrow(message);
  });
});

describe("if a dump can't be read, the error names the field", () => {
  test.each([
    [
      "seq: [{id: a, type: u4le}]",
      "0102",
      "a at byte 0 needs 4 bytes, but 2 are left in the dump (t.ksy:1)",
    ],
    ["seq: [{id: a, type: u1}, {id: b, size: a - 9}]", "01", "b at byte 1 has negative size -8"],
    ["seq: [{id: a, terminator: 0}]", "0102", "a at byte 0 is missing its terminator"],
    [
      "seq: [{id: n, type: u4le}, {id: a, size: 0, repeat: expr, repeat-expr: n}]",
      "ffffffff",
      "the layout needs too many steps for a dump of this size (layout_steps); stopped at a[",
    ],
    ["seq: [{id: a, size: 0, repeat: eos}]", "00", "too many steps for a dump of this size"],
    ["meta: {id: t}\nseq: [{id: a, type: t}]", "00", "is nested in more than 250 structures"],
    [
      "seq: [{id: a, size: b}]\ninstances: {b: {size: 1, process: zlib}}",
      "00",
      "a at byte 0 can't be read: t.ksy:2: b has process",
    ],
    [
      "seq: [{id: a, size: b}]\ninstances: {b: {value: c}, c: {value: b}}",
      "00",
      "depends on itself",
    ],
  ])("%s", (layout, dump, message) => {
    expect(() => describeFields(layout, dump)).toThrow(message);
  });
});
