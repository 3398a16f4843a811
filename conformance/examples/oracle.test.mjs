import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { serve } from "assay/miniflare";

test("scenario A", async (t) => {
  const oracle = await serve();
  t.after(oracle.stop);
  const body = readFileSync("dump.bin");
  const url = `${oracle.url}/v1/labs/zab/verify?scenario=A&fail=0`;
  const report = await (await fetch(url, { method: "POST", body })).json();
  assert.equal(report.verdict, "match", report.answer ?? report.detail);
});
