import { expect, test } from "vitest";
import { parseExpression } from "../../../../src/files/formats/kaitai/expressions/parse_expression.ts";
import { readLayout } from "../../../../src/files/formats/kaitai/layout/read_layout.ts";
import { DumpWalk } from "../../../../src/files/formats/kaitai/walk/walk_dump.ts";

const rows = (count: number, row: (i: number) => string) =>
  Array.from({ length: count }, (_, i) => row(i));
const META = "meta: {id: t, encoding: ASCII}\n";
const DUMP = new Uint8Array(20_000);
DUMP.fill(1, -1);

/** A layout of a million empty elements, each of which evaluates the expression `value`. */
const each = (value: string, instances = "") =>
  `seq: [{id: a, type: part, repeat: expr, repeat-expr: 1000000}]
types: {part: {seq: [{id: b, size: 0, if: '${value}'}], instances: {${instances}}}}`;

/**
 * Layouts that would take minutes or years without a work budget. Each has its expected error, or
 * null if it must parse.
 */
const COSTLY: readonly [string, string, RegExp | null][] = [
  [
    "types that double their size 40 times",
    `seq: [{id: a, size: 0, if: sizeof<t0> > 0}]\ntypes:\n${rows(40, (i) => `  t${i}: {seq: [{id: a, type: t${i + 1}}, {id: b, type: t${i + 1}}]}`).join("\n")}\n  t40: {seq: [{id: a, type: u1}]}`,
    null,
  ],
  [
    "instances that double a text",
    `seq: [{id: a, size: 0, if: i40.length > 0}]\ninstances:\n  i0: {value: '"ab"'}\n${rows(40, (i) => `  i${i + 1}: {value: i${i} + i${i}}`).join("\n")}`,
    /its expression takes more than 1000000 steps \(layout_expression_steps\)/,
  ],
  [
    "a text that each element decodes",
    each("all.length > 0", "all: {pos: 0, type: str, size-eos: true}"),
    /limit of 100000 steps.*served_layout_steps/,
  ],
  [
    "an end that each element seeks",
    each("all.length > 0", "all: {pos: 0, terminator: 1}"),
    /layout_steps/,
  ],
  [
    "a list that each element looks through",
    `${each("_parent.list.max == 1")}`.replace(
      "seq: [",
      "seq: [{id: list, type: u1, repeat: eos}, ",
    ),
    /layout_steps/,
  ],
  [
    "fields that aren't there",
    `seq: [{id: a, type: part, repeat: expr, repeat-expr: 1000000}]\ntypes:\n  part:\n    seq:\n${rows(300, (i) => `      - {id: b${i}, size: 0, if: false}`).join("\n")}`,
    /layout_steps/,
  ],
  [
    "long sums of instances that need each other",
    `seq: [{id: a, size: i0}]\ninstances:\n${rows(100, (i) => `  i${i}: {value: 'i${i + 1}${"+0".repeat(1800)}'}`).join("\n")}\n  i100: {value: 0}`,
    /operators and instances are nested too deeply/,
  ],
];

test.each(COSTLY)("parsing finishes or hits a limit with %s", (_, text, message) => {
  const layout = readLayout("t.ksy", META + text, () => null);
  const walk = new DumpWalk({ ...layout, max_steps: 100_000 }, DUMP);
  const read = () => {
    while (walk.next());
  };
  if (message === null) read();
  else expect(read).toThrow(message);
});

test("reading pauses, also within a list of empty structures", () => {
  const walk = new DumpWalk(
    readLayout("t.ksy", META + each("false"), () => null),
    DUMP,
  );
  const reached: string[] = [];
  expect(() => {
    for (let at = walk.step(); at !== "end"; at = walk.step()) reached.push(at);
  }).toThrow(/layout_steps/);
  expect(new Set(reached)).toEqual(new Set(["pause"]));
  expect(reached.length).toBeGreaterThan(20);
});

test("a stack overflow during parsing isn't blamed on the expression", () => {
  const source = `${"(".repeat(50)}1${")".repeat(50)}`;
  const deeper = (): never => {
    parseExpression(source, { file: "t.ksy", line: 1 });
    return [0].map(deeper)[0] as never;
  };
  expect(deeper).toThrow(RangeError);
});
