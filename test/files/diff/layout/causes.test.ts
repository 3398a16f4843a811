import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { compareFiles } from "../../../../src/files/diff/compare_files.ts";
import { readLayout } from "../../../../src/files/formats/kaitai/layout/read_layout.ts";
import { describeFilesCause } from "../../../../src/files/report/cause_messages.ts";

const LAYOUT = `
meta: {id: ships, endian: le, encoding: UTF-8}
seq:
  - {id: magic, contents: SHIP}
  - {id: saved_at, type: u2, -assay-ignore: the host's clock}
  - {id: num_ships, type: u2}
  - {id: ships, type: ship, repeat: expr, repeat-expr: num_ships}
  - {id: cargo, type: cargo, repeat: expr, repeat-expr: num_ships}
types:
  ship:
    seq:
      - {id: id, type: u4}
      - {id: fuel, type: s2}
      - {id: speed, type: f4}
      - {id: len_name, type: u1}
      - {id: name, type: str, size: len_name}
      - {id: port, type: strz}
  cargo:
    seq:
      - {id: kind, type: u1}
      - {id: place, type: place}
      - {id: weight, type: u2}
  place:
    seq: [{id: deck, type: u1}, {id: row, type: u4}]
`;
const layout = readLayout("ships.ksy", LAYOUT, () => null);
const ENCODER = new TextEncoder();

interface Ship {
  readonly id: number;
  readonly fuel: number;
  readonly speed: number;
  readonly name: string;
}

/** Functions that write the parts of a dump. Each simulated bug replaces one of them. */
interface Writer {
  readonly fuel: (at: number) => number[];
  readonly speed: (at: number) => number[];
  readonly name: (text: string) => number[];
  readonly port: (text: string) => number[];
  readonly pad: (count: number) => number[];
  readonly order: (a: Ship, b: Ship) => number;
  readonly time: number;
}

function number(kind: "Int" | "Uint" | "Float", bytes: number, value: number): number[] {
  const view = new DataView(new ArrayBuffer(8));
  if (kind === "Float" && bytes === 4) view.setFloat32(0, value, true);
  else if (kind === "Float") view.setFloat64(0, value, true);
  else view.setBigInt64(0, BigInt(value), true);
  return [...new Uint8Array(view.buffer, 0, bytes)];
}

const text = (value: string) => [...ENCODER.encode(value)];

const RIGHT: Writer = {
  fuel: (value) => number("Int", 2, value),
  speed: (value) => number("Float", 4, value),
  name: (value) => [text(value).length, ...text(value)],
  port: (value) => [...text(value), 0],
  pad: () => [],
  order: (a, b) => a.id - b.id,
  time: 1,
};

function dumpOf(ships: readonly Ship[], writer: Writer): Uint8Array {
  const { pad } = writer;
  return Uint8Array.from([
    ...text("SHIP"),
    ...number("Uint", 2, writer.time),
    ...number("Uint", 2, ships.length),
    ...ships
      .toSorted(writer.order)
      .flatMap(({ id, fuel, speed, name }) => [
        ...[...number("Uint", 4, id), ...writer.fuel(fuel), ...writer.speed(speed)],
        ...[...writer.name(name), ...writer.port(name)],
      ]),
    ...ships.flatMap(({ id, fuel }) => [
      ...[id % 7, ...pad(3), fuel & 255, ...pad(3), ...number("Uint", 4, id)],
      ...[...number("Uint", 2, 1 + (id % 500)), ...pad(2)],
    ]),
  ]);
}

const hashOf = (id: number) => (id * 7919) % 2003;

const ships = fc.uniqueArray(
  fc.record({
    id: fc.nat(2000),
    fuel: fc.integer({ min: -300, max: 300 }),
    speed: fc.integer({ min: 1, max: 50 }).map((value) => value / 4),
    name: fc.string({ minLength: 1, maxLength: 5, unit: fc.constantFrom("a", "b", "é") }),
  }),
  { selector: ({ id }) => id, minLength: 12, maxLength: 20 },
);

async function causeOf(expected: Uint8Array, actual: Uint8Array): Promise<string | null> {
  const { cause } =
    (await compareFiles([expected, actual], layout, { ignoredPaths: [], spans: [] })).layout ?? {};
  return cause && describeFilesCause(cause);
}

const MISTAKES: readonly [string, Partial<Writer>][] = [
  ["writing ships[].fuel as s4le instead of s2le", { fuel: (value) => number("Int", 4, value) }],
  [
    "writing ships[].speed as f8le instead of f4le",
    { speed: (value) => number("Float", 8, value) },
  ],
  ["adding a NUL after ships[].name", { name: (value) => [text(value).length, ...text(value), 0] }],
  [
    "adding a NUL after ships[].name, counted in the length,",
    { name: (value) => [text(value).length + 1, ...text(value), 0] },
  ],
  [
    "counting ships[].len_name in characters instead of bytes",
    { name: (value) => [[...value].length, ...text(value)] },
  ],
  ["omitting the NUL after ships[].port", { port: text }],
  ["adding C struct padding to cargo, place", { pad: (count) => new Array(count).fill(0xcc) }],
  [
    "sorting ships by id as text instead of as numbers",
    { order: (a, b) => (String(a.id) < String(b.id) ? -1 : 1) },
  ],
  ["reversing ships", { order: (a, b) => b.id - a.id }],
  ["reordering ships", { order: (a, b) => hashOf(a.id) - hashOf(b.id) }],
  [
    "swapping the byte order of ships[].fuel",
    { fuel: (value) => number("Int", 2, value).reverse() },
  ],
];

describe("a cause is reported only if it explains all bytes", () => {
  test.each(MISTAKES)("%s", async (words, mistake) => {
    await fc.assert(
      fc.property(ships, async (all) => {
        const expected = dumpOf(all, RIGHT);
        const actual = dumpOf(all, { ...RIGHT, ...mistake, time: 2 });
        expect(await causeOf(expected, actual)).toBe(`${words} reproduces these bytes exactly`);
        // Break the last weight, not the padding that may follow it.
        const broken = new Uint8Array(actual);
        const last = broken.findLastIndex((byte) => byte !== 0 && byte !== 0xcc);
        broken[last] = ~(broken[last] as number);
        expect(await causeOf(expected, broken)).toBe(null);
      }),
      { numRuns: 4 },
    );
  });
});
