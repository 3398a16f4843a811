import { expect, test } from "vitest";
import { hashInsteadOf } from "../../../src/base/text/sent_instead.ts";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";

const HASH = "ab".repeat(32);

test.each([
  ["a state", `${HASH.toUpperCase()}\n`, HASH],
  ["a state", `${HASH}\nand more`, null],
  [HASH, HASH, null],
  [`md5 ${"0f".repeat(16)}`, HASH, null],
])("where the dump is %j, the file %j is the hash %s", (expected, file, hash) => {
  expect(hashInsteadOf({ dump: utf8Bytes(expected) }, utf8Bytes(file))).toBe(hash);
});
