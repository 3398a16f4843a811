import { expect, test } from "vitest";
import { readPrintedHash } from "../../../src/exam/executions/printed_hash.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { published } from "../../support/scenarios.ts";

const sha256 = "ab".repeat(32);

test.each([
  [`running\n${sha256}`, { sha256, as: "digits" }],
  [`${sha256}\r\ndone\r\n`, { sha256, as: "digits" }],
  [`${sha256}\n${"cd".repeat(32)}`, null],
])("the output %j is invalid, and its intended hash is %j", async (output, meant) => {
  const read = await readPrintedHash(published(kv, "A"), Buffer.from(output));
  expect(read).toMatchObject({ kind: "bad-output", intended: meant });
});
