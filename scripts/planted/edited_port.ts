import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { buildPlanted } from "./planted_builds.ts";

/**
 * Builds a port's program with strings replaced in one file, and returns its path. C++ is compiled
 * with -DNDEBUG.
 */
export async function buildEdited(
  lab: Lab,
  port: string,
  file: string,
  edits: Readonly<Record<string, string>>,
): Promise<string> {
  const before = readFileSync(
    join(PROJECT_ROOT, "conformance/ports", port, file),
    "utf8",
  ).trimEnd();
  let after = before;
  for (const [text, replacement] of Object.entries(edits)) {
    if (!after.includes(text)) throw new Error(`${port}/${file} doesn't contain ${text}`);
    after = after.replace(text, replacement);
  }
  const removed = before.split("\n").map((line) => `-${line}`);
  const added = after.split("\n").map((line) => `+${line}`);
  const range = `@@ -1,${removed.length} +1,${added.length} @@`;
  const diff = [`--- a/${file}`, `+++ b/${file}`, range, ...removed, ...added, ""].join("\n");
  return (await buildPlanted({ port, diff }, lab)).program;
}
