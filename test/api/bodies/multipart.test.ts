import * as fc from "fast-check";
import { expect, test } from "vitest";
import { readParts } from "../../../src/api/bodies/multipart.ts";

/** Random bytes with many boundaries and line breaks. */
const bytes = fc
  .array(fc.constantFrom("\r", "\n", "\r\n", "--", "x", "\0", "ÿ", "\r\n--x"), { maxLength: 12 })
  .map((chunks) => new TextEncoder().encode(chunks.join("")));
const part = fc.record({
  name: fc.constantFrom("expected", "layout", 'a"b', "ü"),
  filename: fc.constantFrom("a.bin", "b c.ksy", 'q"uote.bin', "ünder.bin"),
  bytes,
});

test("parses any form that FormData produces", async () => {
  await fc.assert(
    fc.property(fc.array(part, { maxLength: 5 }), async (parts) => {
      const form = new FormData();
      for (const { name, filename, bytes } of parts) form.append(name, new Blob([bytes]), filename);
      const sent = new Response(form);
      const type = sent.headers.get("Content-Type") ?? undefined;
      expect(readParts(type, new Uint8Array(await sent.arrayBuffer()), 5)).toEqual(parts);
    }),
    { numRuns: 60 },
  );
});

const form = (head: string) => new TextEncoder().encode(`--x\r\n${head}\r\n\r\nab\r\n--x--`);
const read = (head: string) => readParts("multipart/form-data; boundary=x", form(head), 9)[0];

test("drops a file's folders, and accepts names without quotes", () => {
  const named = (name: string) => read(`content-disposition: form-data; name=a; filename=${name}`);
  expect(named('"C:\\\\dumps\\\\a.bin"')?.filename).toBe("a.bin");
  expect(named('"../out/a.bin"')?.filename).toBe("a.bin");
  expect(named("a.bin")).toMatchObject({ name: "a", filename: "a.bin" });
  expect(read("Content-Disposition: form-data; name=a")?.filename).toBeNull();
});

test("rejects a base64-encoded part", () => {
  const head = "Content-Disposition: form-data; name=a\r\nContent-Transfer-Encoding: base64";
  expect(() => read(head)).toThrow("a is encoded as base64; expected raw bytes");
});
