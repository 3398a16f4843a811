import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  type FileSet,
  packFiles,
  unpackFiles,
} from "../../../../src/web/model/compare/packed_files.ts";

const bytes = (text: string) => new TextEncoder().encode(text);

test("a link restores the files with their names and layouts", async () => {
  const file = fc.record({
    name: fc.string({ unit: "grapheme", maxLength: 20 }),
    bytes: fc.uint8Array({ maxLength: 300 }),
  });
  const layout = fc.record({ name: fc.string(), text: fc.string({ unit: "grapheme" }) });
  await fc.assert(
    fc.property(
      fc.option(file),
      fc.option(file),
      fc.array(layout, { maxLength: 2 }),
      async (a, b, layouts) => {
        const set: FileSet = { files: [a, b], layouts };
        expect(await unpackFiles((await packFiles(set)) ?? "")).toEqual(set);
      },
    ),
    { numRuns: 30 },
  );
});

test("an old link still opens, and a truncated one fails", async () => {
  const oldLink =
    "q1ZKLC5OrFSyMtRRSsvMSS1WsoqOVkrUS8rMU9Ixi9WJVkqCsM1jY3WUchIr80tLIGry9bKLK5V0LEDimcXxxanJ-Xkp8RX5RakpSlYlRaWptVz-Qc6GjEwMIMCoWJxaaKUQHcsFAA";
  expect(await unpackFiles(oldLink)).toEqual({
    files: [
      { name: "a.bin", bytes: bytes("ORC1\x01\x02") },
      { name: "b.bin", bytes: bytes("ORC1\x01\x03!") },
    ],
    layouts: [{ name: "o.ksy", text: "seq: []\n" }],
  });
  await expect(unpackFiles(oldLink.slice(0, 80))).rejects.toThrow();
});

test("two similar large files need little more space than one", async () => {
  let state = 1;
  const noise = Uint8Array.from({ length: 20_000 }, () => {
    state = (state * 48271) % 2147483647;
    return state >> 8;
  });
  const text = await packFiles({
    files: [
      { name: "a", bytes: noise },
      { name: "b", bytes: noise.with(9, 9) },
    ],
    layouts: [],
  });
  expect(text?.length).toBeLessThan(27_500);
  const other = { name: "b", bytes: noise.toReversed() };
  expect(await packFiles({ files: [{ name: "a", bytes: noise }, other], layouts: [] })).toBeNull();
});
