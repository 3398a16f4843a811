import { deflateRawSync, deflateSync, gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Compression, Decompressor } from "../../src/base/decompressor.ts";

const COMPRESS = { gzip: gzipSync, deflate: deflateSync, "deflate-raw": deflateRawSync };

/** Decompresses the bytes in chunks of `size`. Returns the text, or null if they are rejected. */
function unpack(method: Compression, bytes: Uint8Array, size: number): string | null {
  const decompressor = new Decompressor(method);
  let text = "";
  for (let at = 0; at < bytes.length; at += size) {
    for (const chunk of decompressor.push(bytes.subarray(at, at + size)))
      text += Buffer.from(chunk);
  }
  return decompressor.isComplete ? text : null;
}

test.each(Object.entries(COMPRESS))(
  "%s is decompressed wherever the chunk boundaries fall",
  async (method, compress) => {
    const length = fc.constantFrom(0, 1, 65_535, 65_536, 65_537, 131_072);
    const size = fc.constantFrom(7, 1_000, 1_000_000);
    await fc.assert(
      fc.property(
        fc.string({ minLength: 1 }),
        length,
        size,
        fc.nat(2),
        (word, length, size, level) => {
          const text = "".padEnd(length, word);
          const bytes = compress(text, { level });
          expect(unpack(method, bytes, size)).toBe(text);
          expect(unpack(method, bytes.subarray(0, -1), size)).toBeNull();
        },
      ),
    );
  },
);

test.each([
  ["gzip", "zeros", "a", [0, 0, 0]],
  ["gzip", "a member and a zero", "ab", [...gzipSync("b"), 0]],
  ["gzip", "a zero and a member", null, [0, ...gzipSync("b")]],
  ["gzip", "the start of a member", null, [0x1f]],
  ["gzip", "zlib", null, deflateSync("b")],
  ["deflate", "a zero", null, [0]],
  ["deflate", "another stream", null, deflateSync("b")],
  ["deflate-raw", "a zero", null, [0]],
])("%s followed by %s gives %s", (method, _, text, after) => {
  const bytes = Uint8Array.of(...COMPRESS[method]("a"), ...after);
  expect([1, bytes.length].map((size) => unpack(method, bytes, size))).toEqual([text, text]);
});

test("decompression is lazy: reading one chunk doesn't unpack the rest", () => {
  const decompressor = new Decompressor("gzip");
  const [first] = decompressor.push(gzipSync(new Uint8Array(1 << 20)));
  expect([first?.length, decompressor.isComplete]).toEqual([65_536, false]);
});
