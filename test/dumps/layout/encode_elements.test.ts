import { expect, test } from "vitest";
import { encode } from "../../../src/dumps/layout/encode.ts";
import {
  f64le,
  i64be,
  type Layout,
  repeat,
  text,
  u8,
  u32le,
  u64le,
} from "../../../src/dumps/layout/layout.ts";
import { columnGetter } from "../../../src/dumps/layout/number_columns.ts";
import { lengthOfNumbered, numberedText } from "../../../src/dumps/layout/numbered_text.ts";

/** An element of a table. `isKnown` says whether the encoder can use the table's columns. */
interface Row {
  readonly isKnown: boolean;
  id: number;
}

/** Numbers of different lengths, some consecutive and some not. */
const TEXTS = Int32Array.from([
  ...Array.from({ length: 1200 }, (_, i) => 9_400 + i),
  ...[7, -1, 99_999_999, 100_000_000, 100_000_001, 2 ** 31 - 1, 0, 10, -2, 999, 10_000, 5],
  ...[1, 9, 99, 100, 65_536, 999_999, 1_000_000, 999_999_999, 1_000_000_000],
]);
const NUMBERS = TEXTS.map((number) => -3 * number);
const ORDER = TEXTS.map((_, i) => TEXTS.length - 1 - i);

const turned = columnGetter<Row>(
  () => NUMBERS,
  () => ORDER,
);
const own = columnGetter<Row>(({ isKnown }) => (isKnown ? TEXTS : null));
const nameOf = ({ id }: Row): string =>
  (TEXTS[id] as number) < 0 ? "".padEnd(id % 7, "?") : `PREFIX${TEXTS[id]}`;

function layoutOf(prefix: string): Layout<boolean> {
  const name = numberedText(prefix, own, (row) => nameOf(row).replace("PREFIX", prefix));
  return [
    u32le("count", () => TEXTS.length),
    repeat(
      "rows",
      "count",
      (isKnown) => {
        const row: Row = { isKnown, id: 0 };
        const ids = TEXTS.map((_, id) => id);
        return {
          length: ids.length,
          ids,
          at(id: number) {
            row.id = id;
            return row;
          },
        };
      },
      u8("low", turned),
      u32le("number", turned),
      u64le("wide", turned),
      i64be("reversed", turned),
      f64le("float", turned),
      u32le("asked", ({ id }) => id),
      u32le("length", lengthOfNumbered(name)),
      text("name", "length", name),
    ),
  ];
}

test.each(["abc", "abcd", "abcde", "abcdefg", "abcdefgh"])(
  "elements are written the same with and without columns, with the prefix %s",
  (prefix) => {
    const layout = layoutOf(prefix);
    const fromColumns = encode(layout, true);
    expect(fromColumns.length).toBeGreaterThan(TEXTS.length * 37);
    expect(fromColumns).toEqual(encode(layout, false));
  },
);
