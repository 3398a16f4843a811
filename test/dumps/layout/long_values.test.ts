import { expect, test } from "vitest";
import { hex } from "../../../src/base/hex.ts";
import { ascii, utf8Text } from "../../../src/dumps/layout/value.ts";

test.each([hex, ascii, utf8Text])(
  "formatting a long value gives the same as formatting its parts: %o",
  (show) => {
    const part = Uint8Array.of(...new TextEncoder().encode("a\\\0é€😀\u200b"), 0xff, 0xc3, 0x41);
    const whole = Uint8Array.from({ length: 700 * part.length }, (_, i) => part[i % part.length]);
    expect(show(whole)).toBe(show(part).repeat(700));
  },
);
