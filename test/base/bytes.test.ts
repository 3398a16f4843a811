import { expect, test } from "vitest";
import { equalAfter, equalBefore, viewOf } from "../../src/base/bytes.ts";

const SIZE = 200_000;

test.each([0, 3, 4, 65_535, 65_536, 131_073, SIZE - 1])(
  "a run of equal bytes ends at wrong byte %i",
  (at) => {
    const expected = new Uint8Array(SIZE + 2).map((_, i) => i % 251).subarray(2);
    const actual = new Uint8Array(SIZE + 1);
    actual.set(expected, 1);
    const [expectedView, actualView] = [viewOf(expected), viewOf(actual)];
    expect(equalAfter(expectedView, 0, actualView, 1, SIZE)).toBe(SIZE);
    actual[1 + at] = 255;
    expect(equalAfter(expectedView, 0, actualView, 1, SIZE)).toBe(at);
    expect(equalAfter(expectedView, 0, actualView, 1, at >> 1)).toBe(at >> 1);
    expect(equalBefore(expectedView, SIZE, actualView, SIZE + 1, SIZE)).toBe(SIZE - 1 - at);
  },
);
