import * as fc from "fast-check";
import { expect, test } from "vitest";
import { timeText } from "../../../../src/files/formats/binary/archive.ts";

test("archive timestamps are formatted with the same dates as JavaScript's Date", async () => {
  const leapDays = ["1600-02-29", "1900-02-28", "2000-02-29", "2100-02-28"].map(Date.parse);
  const examples = leapDays.flatMap((ms) => [[ms / 1000], [ms / 1000 + 86_400]]);
  const property = fc.property(fc.integer({ min: -2e10, max: 2e11 }), (seconds) => {
    const iso = new Date(1000 * seconds).toISOString();
    expect(timeText(seconds)).toBe(`${iso.slice(0, 10)} ${iso.slice(11, 19)} UTC`);
  });
  await fc.assert(property, { examples, numRuns: 300 });
});

test("a time outside the calendar's range stays a number", () => {
  expect(timeText(2n ** 70n, "50")).toBe("1180591620717411303424.5 s");
});
