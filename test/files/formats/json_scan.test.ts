import * as fc from "fast-check";
import { expect, test } from "vitest";
import { finished, YieldCounter } from "../../../src/base/work.ts";
import { JsonScan } from "../../../src/files/formats/json/json_scan.ts";

const scanOf = (text: string, twin?: JsonScan) =>
  finished(JsonScan.of(new TextEncoder().encode(text), "half", new YieldCounter(), twin));

const units = Array.from({ length: 200 }, (_, id) => ({ id, tags: ["a", [id]] }));

test.each([
  ["one text", JSON.stringify({ a: { units, more: units }, units }, null, 1)],
  ["lines", [units, ...units, { units }].map((value) => JSON.stringify(value)).join("\n")],
])(
  "resuming from the scan of a similar file gives the same result as a full scan: %s",
  async (_, text) => {
    const twin = scanOf(text);
    const put = fc.constantFrom("", "1", ",", " ", '"', "]", "[", "\n", "1,");
    await fc.assert(
      fc.property(
        fc.nat(text.length),
        put,
        fc.constantFrom(0, 1, 30, Infinity),
        (at, added, lost) => {
          const other = text.slice(0, at) + added + text.slice(at + lost);
          const [quick, whole] = [scanOf(other, twin), scanOf(other)].map(
            ({ texts, cache, textLines, firstError }) => ({
              texts: `${texts}`,
              cache: [...cache].map(([start, { end, parts }]) => `${start} ${end} ${parts}`).sort(),
              textLines,
              firstError,
            }),
          );
          expect(quick).toEqual(whole);
        },
      ),
      { numRuns: 300 },
    );
  },
);
