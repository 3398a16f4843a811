import { expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { compareFiles } from "../../../src/files/diff/compare_files.ts";
import { readLayout } from "../../../src/files/formats/kaitai/layout/read_layout.ts";
import { reportOfFiles } from "../../../src/files/report/files_report.ts";

const layout = readLayout(
  "t.ksy",
  "meta: {id: t}\nseq: [{id: units, type: u1, repeat: eos}]",
  () => null,
);

test.each([
  [LIMITS.waiting_elements, 0],
  [LIMITS.waiting_elements + 1, 1],
])("a server that compares a list of %i only by index says so", async (count, notes) => {
  const expected = new Uint8Array(count);
  const actual = new Uint8Array(count);
  actual[0] = 1;
  actual[count - 1] = 1;
  const served = { ...layout, max_steps: LIMITS.served_layout_steps };
  const findings = await compareFiles([expected, actual], served, { ignoredPaths: [], spans: [] });
  const names = { expected: "a.bin", actual: "b.bin", layout: null };
  const said = reportOfFiles(findings, names, "").files?.notes ?? [];
  expect(said.filter((note) => note.startsWith("units was compared by index"))).toHaveLength(notes);
});

/** More elements than can be spread into a function call. */
const MANY = 150_000;

async function reportOn(fields: string, expected: Uint8Array, actual: Uint8Array) {
  const given = readLayout("t.ksy", `meta: {id: t}\nseq: [${fields}]`, () => null);
  const findings = await compareFiles([expected, actual], given, { ignoredPaths: [], spans: [] });
  return reportOfFiles(findings, { expected: "a.bin", actual: "b.bin", layout: null }, "");
}

test("a very long list may be in a different order", { tags: "deep" }, async () => {
  const numbers = Uint32Array.from({ length: MANY }, (_, i) => i);
  const { files } = await reportOn(
    "{id: ids, type: u4le, repeat: eos}",
    new Uint8Array(numbers.buffer),
    new Uint8Array(numbers.toReversed().buffer),
  );
  expect(files?.cause?.description).toBe("reversing ids reproduces these bytes exactly");
});

test("a block may differ in very many places", async () => {
  const actual = Uint8Array.from({ length: 2 * MANY }, (_, i) => i % 2);
  const report = await reportOn("{id: block, size-eos: true}", new Uint8Array(2 * MANY), actual);
  expect(report.differences?.bytes).toBe(MANY);
});
