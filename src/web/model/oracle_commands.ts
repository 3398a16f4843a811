import { quotedWord } from "../../base/text/shell_word.ts";
import { CURL } from "../../report/text_parts/curl_command.ts";

/** The API's query parameters that select a run. */
export type RunQuery = Readonly<Record<string, string>>;

/** Encodes a query string. The result has no quotes, so it is safe inside a quoted string. */
export function encodeQuery(query: RunQuery): string {
  return String(new URLSearchParams(query)).replaceAll("%2C", ",");
}

/** Builds the curl command that prints a run's expected hash. */
export function hashCommand(origin: string, lab: string, query: RunQuery): string {
  const url = `${origin}/v1/labs/${lab}/expected?${encodeQuery({ ...query, format: "text" })}`;
  return `${CURL} ${quotedWord(url)}`;
}

/** Writes a Node test that starts an oracle under Miniflare and posts dump.bin to it. */
export function miniflareTest(lab: string, query: RunQuery, isCustomLab: boolean): string {
  return `import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { serve } from "assay/miniflare";

const body = readFileSync("dump.bin");
const path = "/v1/labs/${lab}/verify?${encodeQuery(query)}";
const oracle = await serve(${isCustomLab ? `{ labs: ["./${lab}"] }` : ""});
const request = { method: "POST", body };
const response = await fetch(oracle.url + path, request);
const { verdict, answer } = await response.json();
await oracle.stop();
assert.equal(verdict, "match", answer);`;
}
