import { expect, test } from "vitest";
import { URL_ENCODED_HASH } from "../../../src/api/bodies/hash_field.ts";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";

test("if a lab records only a hash, the body hash=HASH counts as a dump unless HASH is the expected hash", async () => {
  const correct = `hash=${"1".repeat(64)}`;
  const sha256 = await sha256Hex(utf8Bytes(correct));
  const lab = { dump: utf8Bytes(sha256), sha256, provenance: "recorded", isHash: true } as const;
  const bodies = [correct, `hash=${"2".repeat(64)}`, `hash=${sha256}`];
  const answers = bodies.map((body) => URL_ENCODED_HASH.isDump(utf8Bytes(body), lab));
  expect(await Promise.all(answers)).toEqual([true, true, false]);
});
