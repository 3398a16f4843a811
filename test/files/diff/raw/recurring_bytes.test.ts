import * as fc from "fast-check";
import { expect, test } from "vitest";
import { findRecurringBytes } from "../../../../src/files/diff/raw/recurring_bytes.ts";
import { diff } from "../../../../src/library.ts";
import { equalEnds } from "../../../../src/trees/edit_script.ts";

const differingAt = (offsets: readonly number[]) =>
  [
    new Uint8Array(200),
    Uint8Array.from({ length: 200 }, (_, at) => (offsets.includes(at) ? 1 : 0)),
  ] as const;

const PROBABLY = ": probably one field in records of 14 bytes (or a divisor of 14)";

test.each([
  [[20, 34, 48, 62], [`all 4 differences are exactly 14 bytes apart${PROBABLY}`]],
  [
    [20, 34, 48, 62, 90],
    [`all differences are in byte 20, or a multiple of 14 bytes later${PROBABLY}`],
  ],
  [
    [21, 34, 48, 49, 62, 76],
    [`all differences are in bytes 20 to 21, or a multiple of 14 bytes later${PROBABLY}`],
  ],
  [[20, 34, 48], []],
  [[20, 34, 48, 62, 69], []],
])("a note reports differences at a fixed distance: %j", async (offsets, notes) => {
  const report = await diff(...differingAt(offsets));
  expect(report.files?.notes).toEqual(notes);
});

test("a reported fixed distance covers every differing byte", async () => {
  const some = (max: number, minLength: number, maxLength: number) =>
    fc.array(fc.nat(max), { minLength, maxLength });
  let detections = 0;
  await fc.assert(
    fc.property(
      fc.nat(20),
      fc.integer({ min: 2, max: 17 }),
      some(9, 8, 20),
      some(199, 0, 2),
      (first, step, records, others) => {
        const offsets = [...records.map((n) => first + n * step), ...others];
        const files = differingAt(offsets);
        const reported = findRecurringBytes(...files, equalEnds(...files));
        if (reported === null) return;
        detections++;
        const { offset, size, distance, places, isUnbroken } = reported;
        expect(offsets.filter((at) => at < offset || (at - offset) % distance >= size)).toEqual([]);
        const numbers = new Set(offsets.map((at) => Math.floor((at - offset) / distance)));
        expect([places, isUnbroken]).toEqual([
          numbers.size,
          numbers.size === Math.max(...numbers) + 1,
        ]);
      },
    ),
    { seed: 1, numRuns: 500 },
  );
  expect(detections).toBeGreaterThan(100);
});
