import { expect, test } from "vitest";
import { compareFiles } from "../../../../src/files/diff/compare_files.ts";
import { readLayout } from "../../../../src/files/formats/kaitai/layout/read_layout.ts";

const layoutWith = (mark) =>
  readLayout("t.ksy", `seq: [{id: y, type: f8le, repeat: eos${mark}}]`, () => null);

const FILES = [
  [1, 2, 4, 8],
  [1, 2 + 2 ** -51, 4 + 3 * 2 ** -50, 8],
].map((floats) => new Uint8Array(Float64Array.from(floats).buffer));

const checked = (mark, tolerance) =>
  compareFiles(FILES, layoutWith(mark), { ignoredPaths: [], spans: [], tolerance });

test("without a tolerance, the largest distance is measured", async () => {
  const { comparison, layout: byLayout } = await checked("");
  const { distances } = byLayout ?? {};
  expect(comparison.first.path).toBe("y[1]");
  expect(distances.floats).toMatchObject({ count: 2, max: { ulp: 3 } });
});

test("the first wrong field is the first beyond the tolerance", async () => {
  const { comparison, ignored } = await checked("", { ulp: 1 });
  expect(comparison).toMatchObject({ differing_fields: 1, first: { path: "y[2]" } });
  expect(ignored).toEqual([{ path: "y[1]", reason: "--tolerance" }]);
});

test.each([
  ["", { ulp: 3 }, "match"],
  [", -assay-tolerance: 'abs=0, ulp=3'", undefined, "match"],
  [", -assay-tolerance: ulp=1", { ulp: 3 }, "mismatch"],
])("-assay-tolerance overrides the option: %j, %j", async (mark, tolerance, verdict) => {
  expect((await checked(mark, tolerance)).comparison.verdict).toBe(verdict);
});

test("an invalid -assay-tolerance is rejected", () => {
  expect(() => layoutWith(", -assay-tolerance: 0.1")).toThrow("is 0.1; expected rel=1e-9");
  const text = "seq: [{id: n, type: u1, -assay-tolerance: ulp=1}]";
  expect(() => readLayout("t.ksy", text, () => null)).toThrow("only applies to f4 and f8");
});
