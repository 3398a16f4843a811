import * as fc from "fast-check";
import { expect, test } from "vitest";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";
import { finished } from "../../../src/base/work.ts";
import { joinFolder, splitFolder } from "../../../src/files/compare/folder_dump.ts";

const split = (dump: string) => finished(splitFolder(utf8Bytes(dump)));

test("a folder's dump splits into its files, even if they look like headers", async () => {
  const textOf = (...parts: string[]) =>
    fc.array(fc.constantFrom(...parts), { minLength: 1 }).map((all) => all.join(""));
  const path = textOf("a", "é", "/", "\n", "== ", ", 999 bytes\n");
  const content = fc.oneof(fc.constant(""), textOf("x", "\n", "\0", "== a, 1 bytes\n"));
  for (const texts of await fc.sample(fc.dictionary(path, content), 200)) {
    const files = Object.entries(texts).map(([path, text], i) => ({
      path,
      bytes: utf8Bytes(text),
      isLink: i % 3 === 2,
    }));
    const dump = finished(joinFolder(files, ({ bytes }) => bytes));
    const expected = new Map(
      files.map(({ path, bytes, isLink }) => [path, { bytes, target: isLink ? bytes : null }]),
    );
    expect(finished(splitFolder(dump))).toEqual(expected);
  }
});

test.each([
  ["other text", "a, 1 bytes\nx\n"],
  ["a file that is cut off", "== a, 3 bytes\nx\n"],
  ["no final line feed", "== a, 1 bytes\nx"],
  ["more text", "== a, 1 bytes\nx\ndone\n"],
  ["a padded size", "== a, 01 bytes\nx\n"],
  ["a path twice", "== a, 1 bytes\nx\n== a, 1 bytes\ny\n"],
  ["paths out of order", "== b, 1 bytes\nx\n== a, 1 bytes\ny\n"],
])("a dump with %s isn't a folder", (_, dump) => {
  expect(split(dump)).toBeNull();
});
