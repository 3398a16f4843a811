import { expect, test } from "vitest";
import { describeFields } from "./describe_fields.ts";

/** Evaluates an expression by using it as a field's `if` condition. */
function holds(expression: string): boolean {
  const layout = `
meta: {id: t, endian: le, encoding: UTF-8}
seq:
  - {id: big, type: u8}
  - {id: low, type: s1}
  - {id: pair, type: u1, repeat: expr, repeat-expr: 2}
  - {id: word, type: str, size: 3}
  - {id: part, type: part}
  - {id: half, type: f4}
  - {id: there, size: 0, if: '${expression.replaceAll("'", "''")}'}
instances:
  twice: {value: low * 2}
  tail: {pos: 11, size: 3}
  beast: {value: 7, enum: animal}
types:
  part:
    seq: [{id: kind, type: u1, enum: animal}]
    instances:
      above: {value: _parent.low}
      top: {value: _root.word}
enums:
  animal: {4: dog, 7: cat, 9: true}
`;
  const dump = "ffffffffffffffff fd 0509 c3a962 07 0000c03f";
  return describeFields(layout, dump).some((field) => field.includes(" there "));
}

test.each([
  "big == 18446744073709551615",
  "big + 1 == 0x1_0000_0000_0000_0000",
  "big != 18446744073709551614",
  "(big & 0xff) == 255 and (big >> 60) == 15",
  "low == -3 and -low == 3 and ~low == 2",
  "-7 / 2 == -4 and -7 % 4 == 1 and 7 / 2 == 3",
  "1 + 2 * 3 == 7 and (1 + 2) * 3 == 9",
  "1 | 2 ^ 3 & 1 == 1 or true",
  "7.0 / 2 == 3.5 and (7.0 / 2).to_i == 3",
  "half == 1.5",
  "not false and (false or true)",
  "low < 0 ? true : pair[9] == 0",
  "pair == [5, 9] and pair[1] == 9 and pair.size == 2",
  "pair.first == 5 and pair.last == 9 and pair.min == 5 and pair.max == 9",
  "word.length == 2 and word.reverse == 'bé' and word.substring(1, 2) == \"b\"",
  "word + '!' == \"\\u00e9b\\x21\"",
  "'a' < 'b' and '12'.to_i == 12 and 'ff'.to_i(16) == 255 and 12.to_s == '12'",
  'f"{low} of {word}" == "-3 of éb"',
  "part.kind == animal::cat and part.kind.to_i == 7 and beast == part.kind",
  "animal::true.to_i == 9",
  "part.above == low and part.top == word",
  "twice == -6",
  "tail == [0xc3, 0xa9, 0x62] and tail.to_s('UTF-8') == word",
  "tail.as<bytes>.length == 3",
  "_io.pos == 19 and _io.size == 19 and _io.eof",
  "sizeof<part> == 1 and sizeof<u4> == 4 and bitsizeof<b3> == 3 and part._sizeof == 1",
  "big._sizeof == 8 and word._sizeof == 3 and part.kind._sizeof == 1 and _root.half._sizeof == 4",
])("%s is true", (expression) => {
  expect(holds(expression)).toBe(true);
  expect(holds(`not (${expression})`)).toBe(false);
});

test.each([
  ["low", /expected true or false, not the number -3; write … != 0/],
  ["nothing == 1", /t\.ksy:10: unknown name nothing in t; expected a field/],
  ["_root.nothing == 1", /unknown name nothing in t/],
  ["animal::cow == beast", /unknown enum value animal::cow/],
  ["pair._sizeof == 2", /the size of pair can vary/],
  ["there == 1", /there is used before it is read/],
  ["low / 0 == 1", /division by zero/],
  ["pair[2] == 1", /no element 2 in a list of 2/],
  ["word + 1 == 1", /\+ needs two numbers, not a string and the number 1/],
  ["1 << 100000 == 0", /can't shift by 100000 bits/],
  ["1 +", /t\.ksy:10: invalid expression "1 \+": it ends too early/],
  ["1 $ 2", /unexpected "\$"/],
  [`${"(".repeat(200)}1${")".repeat(200)} == 1`, /nested more than 100 deep/],
])("%s is rejected", (expression, message) => {
  expect(() => holds(expression)).toThrow(message);
});
