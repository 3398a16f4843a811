/**
 * `node scripts/support/documents.ts FOLDER` writes the static files served with the web UI: the
 * documents generated from schemas, the manual, the curl job, and the `_headers` file. `buildPage`
 * calls it.
 */

import { globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { HEADERS_FILE } from "../../src/api/http/headers_file.ts";
import { builtDocuments } from "../../src/api/routes/docs/openapi_document.ts";
import { JOB_SCRIPT } from "../../src/api/routes/exam/verify_suite.ts";
import { manualFiles } from "../../src/build/manual_pages.ts";
import { LABS } from "../../src/labs/index.ts";

const [folder] = process.argv.slice(2);
if (folder === undefined) throw new Error("usage: node scripts/support/documents.ts FOLDER");
const page = readFileSync(join(folder, "index.html"), "utf8");
const [searchScript] = globSync("assets/search_box-*.js", { cwd: folder });
if (searchScript === undefined) throw new Error(`${folder} has no script for the manual's search`);
const manual = await manualFiles(page, `/${searchScript}`);
const headers = ["/_headers", HEADERS_FILE] as const;
const script = readFileSync(
  join(import.meta.dirname, "../../conformance/examples", JOB_SCRIPT),
  "utf8",
);
const job = [JOB_SCRIPT, script] as const;
for (const [path, text] of [...(await builtDocuments(LABS)), ...manual, job, headers]) {
  const file = join(folder, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
