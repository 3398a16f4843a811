import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll } from "vitest";
import { copyCauseIndex } from "../../src/build/build_cause_index.ts";

/** Gives the tests of a file the cause index that a deployed Worker reads. */
export function servedCauseIndex() {
  const assets = mkdtempSync(join(tmpdir(), "assay-index-"));
  afterAll(() => rmSync(assets, { recursive: true }));
  beforeAll(() => copyCauseIndex(assets));
  return async (path: string) => readFileSync(join(assets, path), "utf8");
}
