import { execFileSync } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestProject } from "vitest/node";
import { setup as build } from "../web/global_setup.ts";

/** Builds the CLI, and creates a folder for the tests' files. */
export default async function setup({ provide }: TestProject): Promise<() => Promise<void>> {
  await build();
  const script = join(import.meta.dirname, "../../scripts/support/build_commands.js");
  execFileSync(process.execPath, [script], { stdio: "inherit" });
  const folder = mkdtempSync(join(tmpdir(), "assay-test-"));
  provide("folder", folder);
  // Delete asynchronously: blocking for many seconds makes vitest miss a worker's exit and warn.
  return () => rm(folder, { recursive: true, force: true });
}
