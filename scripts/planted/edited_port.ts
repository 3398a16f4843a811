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
  return (await buildPlanted({ port, diff: diffOfEdits(port, file, edits) }, lab)).program;
}

export function diffOfEdits(
  port: string,
  file: string,
  edits: Readonly<Record<string, string>>,
): string {
  const before = readFileSync(join(PROJECT_ROOT, "conformance/ports", port, file), "utf8");
  let after = before;
  for (const [text, replacement] of Object.entries(edits)) {
    if (!after.includes(text)) throw new Error(`${port}/${file} doesn't contain ${text}`);
    after = after.replace(text, replacement);
  }
  return diffWholeFile(file, before, after);
}

/** A unified diff that replaces every line of a file. */
export function diffWholeFile(file: string, before: string, after: string): string {
  const mark = (sign: string, text: string): string[] =>
    text
      .trimEnd()
      .split("\n")
      .map((line) => sign + line);
  const [removed, added] = [mark("-", before), mark("+", after)];
  const range = `@@ -1,${removed.length} +1,${added.length} @@`;
  return [`--- a/${file}`, `+++ b/${file}`, range, ...removed, ...added, ""].join("\n");
}
