import { expect, test } from "vitest";
import { hashInsteadOf } from "../../../src/base/text/sent_instead.ts";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";

const HASH = "ab".repeat(32);

test.each([
  ["a state", `${HASH.toUpperCase()}\n`, HASH],
  ["a state", `${HASH}\nand more`, null],
  [HASH, HASH, null],
  [`md5 ${"0f".repeat(16)}`, HASH, null],
])(
  "if the expected dump is %j, the hash detected in the submitted file %j is %s",
  (expected, file, hash) => {
    expect(hashInsteadOf({ dump: utf8Bytes(expected) }, utf8Bytes(file))).toBe(hash);
  },
);
