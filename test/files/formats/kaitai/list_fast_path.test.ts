import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { readLayout } from "../../../../src/files/formats/kaitai/layout/read_layout.ts";
import { readKaitaiDump } from "../../../../src/files/formats/kaitai/read_dump.ts";
import { PlainReader } from "../../../../src/files/formats/kaitai/walk/read_plain.ts";

const ELEMENTS = {
  "a length": "{id: n, type: u1}, {id: s, size: n}, {id: z, type: strz}",
  conditions: `{id: k, type: u1, enum: e}, {id: a, type: u2, if: k == e::one},
    {id: b, size: k.to_i + _root.v, if: _parent.v < 3 or k == e::one}`,
  "a switch": `{id: k, type: u1},
    {id: b, type: {switch-on: k, cases: {0: u1, 1: pair, 2: empty}}}`,
  "a switch on a text": `{id: k, type: str, size: 1}, {id: n, type: u1},
    {id: b, size: n + 2, type: {switch-on: k, cases: {'"\\1"': pair, '"\\2"': rest}}}`,
  rules: "{id: a, type: u1, valid: {max: 3}}, {id: b, type: s2, valid: {expr: _ >= a}}",
  "bit fields": "{id: a, type: b7}, {id: f, type: b1}, {id: b, type: b3, if: f}, {id: c, type: u1}",
  "bits at the end":
    "{id: a, type: u1}, {id: f, type: flags}, {id: c, type: u1}, {id: b, type: b3}",
  lists: "{id: n, type: u1}, {id: l, type: pair, repeat: expr, repeat-expr: n}",
};
/** Elements that the fast path can't read. */
const OTHERS = {
  "bits that go on": "{id: f, type: flags}, {id: b, type: b2}",
  "a position": "{id: a, type: u1}, {id: b, type: u1, if: _io.pos % 3 == 0}",
};

const layoutOf = (element: string) =>
  readLayout(
    "t.ksy",
    `
meta: {id: t, endian: le, encoding: ASCII}
seq: [{id: v, type: u1}, {id: items, type: item, repeat: eos}]
enums: {e: {1: one}}
types:
  item: {seq: [${element}]}
  pair: {seq: [{id: x, type: u1}, {id: y, type: u1}]}
  rest: {seq: [{id: r, type: u1, repeat: eos}]}
  flags: {seq: [{id: p, type: b1}, {id: q, type: b2}]}
  empty: {seq: []}`,
    () => null,
  );

function rowsOf(layout, dump) {
  const read = readKaitaiDump(layout, dump);
  const rows = Array.from({ length: read.size }, (_, at) => {
    const kind = read.kind(at);
    const { path, leaf } = kind;
    return `${path} ${leaf?.label} ${read.index(at)} ${read.start(at)} ${read.next(at)} ${read.count(kind)}`;
  });
  return { rows, parseError: read.parseError, violations: read.violations };
}

test.each(Object.entries({ ...ELEMENTS, ...OTHERS }))(
  "the fast path reads elements with %s like the general parser",
  async (_, element) => {
    const layout = layoutOf(element);
    // A step limit, as on a server, disables the fast path.
    const walked = { ...layout, max_steps: 1e6 };
    await fc.assert(
      fc.property(fc.uint8Array({ max: 4, minLength: 60, maxLength: 120 }), (dump) => {
        expect(rowsOf(layout, dump)).toEqual(rowsOf(walked, dump));
      }),
      { numRuns: 15 },
    );
  },
);

test.each(Object.entries(ELEMENTS))(
  "few elements with %s fall back to the general parser",
  (_, element) => {
    const read = vi.spyOn(PlainReader.prototype, "read");
    const { size } = readKaitaiDump(
      layoutOf(element),
      new Uint8Array(3000).map((_, i) => +(i % 12 < 11)),
    );
    expect(size).toBeGreaterThan(500);
    expect(read.mock.calls.length).toBeLessThan(size / 10);
    read.mockRestore();
  },
);

test("a parsed dump stores large indexes, offsets and sizes exactly", () => {
  const text = "seq: [{id: a, size: 9000}, {id: l, type: u1, repeat: eos}]";
  const read = readKaitaiDump(
    readLayout("t.ksy", text, () => null),
    new Uint8Array(80_000),
  );
  expect([read.next(0), read.start(2), read.index(300), read.index(71_001)]).toEqual([
    71_002, 72_000, 298, 70_999,
  ]);
});
