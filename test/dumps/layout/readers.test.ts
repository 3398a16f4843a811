import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { hex } from "../../../src/base/hex.ts";
import { utf8Length } from "../../../src/base/utf8_bytes.ts";
import { finished } from "../../../src/base/work.ts";
import { alignFields } from "../../../src/dumps/align/align.ts";
import { Comparator } from "../../../src/dumps/compare/comparator.ts";
import { encode } from "../../../src/dumps/layout/encode.ts";
import { FieldMap } from "../../../src/dumps/layout/field_map.ts";
import {
  editLayout,
  f64le,
  type IntegerField,
  i32be,
  i32le,
  integerOrNone,
  type Layout,
  magic,
  repeatKeyed,
  repeatNodes,
  u8,
  u16le,
  u32be,
  utf8,
} from "../../../src/dumps/layout/layout.ts";
import { withType } from "../../../src/dumps/layout/layout_bugs.ts";
import { isNumberType, isTextType } from "../../../src/dumps/layout/value.ts";
import { sharedRows } from "../../../src/labs/parts/runbook.ts";
import { changesBetween } from "../../../src/labs/trace/changes.ts";
import { alignmentDocument } from "../../../src/report/dump/alignment_messages.ts";
import { formatFieldValue } from "../../../src/report/text_parts/format_value.ts";
import { checkLayout } from "../../support/check_layout.ts";

/**
 * This layout has field types that no published lab uses. All code that reads fields must support
 * them.
 */
interface Sensor {
  readonly name: string;
  readonly offset: number;
  readonly value: number;
  readonly peer: number | null;
  readonly samples: ReadonlyMap<number, number>;
}

type Sample = readonly [number, number];

const layout: Layout<readonly Sensor[]> = [
  magic("SENSORS1"),
  u32be("count", (sensors: readonly Sensor[]) => sensors.length),
  repeatNodes(
    "sensors",
    "count",
    (sensors) => sensors,
    u8("name_len", ({ name }: Sensor) => utf8Length(name)),
    utf8("name", "name_len", ({ name }: Sensor) => name),
    i32le("offset", ({ offset }: Sensor) => offset),
    f64le("value", ({ value }: Sensor) => value),
    integerOrNone("u32le", "peer", 0xffff_ffff, ({ peer }: Sensor) => peer),
    u16le("sample_count", ({ samples }: Sensor) => samples.size),
    repeatKeyed(
      "by_time",
      "sample_count",
      "time",
      ({ samples }: Sensor) => [...samples].sort(([a], [b]) => a - b),
      i32be("time", ([time]: Sample) => time),
      u8("raw", ([, raw]: Sample) => raw),
    ),
  ),
];
const map = new FieldMap(layout);

const quiet: Sensor = {
  name: "für",
  offset: -1,
  value: 0.1,
  peer: null,
  samples: new Map([
    [-2, 1],
    [256, 2],
  ]),
};
const loud: Sensor = { ...quiet, name: "b", offset: 300 };
const sensors = [quiet, loud, { ...loud, name: "c" }];

const sensor: fc.Arbitrary<Sensor> = fc.record({
  name: fc.string({ unit: "grapheme", maxLength: 20 }),
  offset: fc.integer(),
  value: fc.double(),
  peer: fc.option(fc.nat(5)),
  samples: fc
    .uniqueArray(fc.tuple(fc.integer({ min: -5, max: 300 }), fc.nat(255)), {
      selector: ([time]) => time,
      maxLength: 6,
    })
    .map((samples) => new Map(samples)),
});
const anySensors = fc.array(sensor, { minLength: 1, maxLength: 4 });

test("the layout is valid", () => {
  expect(() => checkLayout(layout)).not.toThrow();
});

function changes(before: readonly Sensor[], after: readonly Sensor[]) {
  const parts = (value: readonly Sensor[]) => [{ prefix: "", dump: encode(layout, value) }];
  const { listed } = changesBetween(map, parts(before), parts(after), 100);
  return listed.map(({ field, before: from, after: to }) => [field, from, to]);
}

describe("the changes between two states", () => {
  const samples = new Map([
    [-2, 1],
    [1, 1],
    [256, 5],
  ]);

  test("are listed by field, with the elements' keys", () => {
    expect(changes([quiet], [{ ...quiet, value: -0, samples }])).toEqual([
      ["sensors[0].value", "0.1", "-0"],
      ["sensors[0].sample_count", 2, 3],
      ["sensors[0].by_time[1].time", null, 1],
      ["sensors[0].by_time[1].raw", null, 1],
      ["sensors[0].by_time[256].raw", 2, 5],
    ]);
  });

  test("are the same in reverse, with before and after swapped", async () => {
    await fc.assert(
      fc.property(anySensors, anySensors, (a, b) => {
        const turned = changes(b, a).map(([field, before, after]) => [field, after, before]);
        expect(turned).toEqual(changes(a, b));
        expect(changes(a, a)).toEqual([]);
      }),
    );
  });
});

describe("an alignment", () => {
  const dump = encode(layout, sensors);
  const retypedAt = (kind: string, type: IntegerField<never>["type"]) =>
    editLayout(layout, (field, here) =>
      here === kind ? [withType(field as IntegerField<unknown>, type)] : [field],
    );

  test("recognises a wider integer and a longer text", () => {
    const aligned = (actual: Uint8Array) =>
      alignmentDocument(finished(alignFields(map, dump, actual)));
    const wider = aligned(encode(retypedAt("sensors[].sample_count", "u32le"), sensors));
    expect(wider?.patterns.map(({ kind, edit, count }) => [kind, edit, count])).toEqual([
      ["sensors[].sample_count", "widened", 3],
    ]);
    const renamed = sensors.map((of, i) => (i === 0 ? { ...of, name: "f€ür" } : of));
    const longer = aligned(encode(layout, renamed));
    expect(longer?.edits.map(({ kind, field }) => [kind, field])).toEqual([
      ["replaced", "sensors[0].name_len"],
      ["inserted", "sensors[0].name"],
    ]);
  });

  test("survives any damage to any field", async () => {
    await fc.assert(
      fc.property(
        anySensors,
        anySensors,
        fc.nat(),
        fc.uint8Array({ maxLength: 9 }),
        (a, b, at, extra) => {
          const expected = encode(layout, a);
          const offset = at % expected.length;
          const damaged = Uint8Array.from([
            ...expected.subarray(0, offset),
            ...extra,
            ...expected.subarray(offset + (at % 3)),
          ]);
          for (const actual of [damaged, encode(layout, b)]) {
            finished(alignFields(map, expected, actual));
            const comparator = new Comparator(map, expected);
            comparator.push(actual);
            expect(comparator.finish().verdict === "match").toBe(hex(actual) === hex(expected));
          }
        },
      ),
    );
  });
});

describe("a field's type", () => {
  test.each([
    ["u8", true, false],
    ["i64be", true, false],
    ["f64le", true, false],
    ["bytes", false, true],
    ["utf8", false, true],
    ["hex", false, false],
  ])("%s is a number: %s; a text: %s", (type, isNumber, isText) => {
    expect([isNumberType(type), isTextType(type)]).toEqual([isNumber, isText]);
    expect(formatFieldValue(type, "1", "31")).toBe(isText ? '"1"' : "1");
  });

  const reversed = sharedRows.find(({ id }) => id === "byte-order");
  test.each([
    ["i32le", "00000001", "01000000", true],
    ["u16le", "0001", "0100", true],
    ["i32be", "00000001", "01000000", false],
    ["f64le", "0000000000000001", "0100000000000000", false],
    ["utf8", "6162", "6261", false],
    ["hex", "0001", "0100", false],
    ["u8", "01", "02", false],
  ])("%s %s written as %s has the wrong byte order: %s", (type, inExpected, inActual, expected) => {
    const [a, b] = [inExpected, inActual].map((digits) =>
      Uint8Array.from(digits.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16)),
    ) as [Uint8Array, Uint8Array];
    const place = {
      ...{ kind: "a", is_truncated: false, type, expected: a, actual: b, head: new Uint8Array() },
      ...{ expected_size_bytes: 8, actual_size_bytes: 8, is_named: null, kinds: null },
    };
    expect(reversed?.matches(place)).toBe(expected);
  });
});
