import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";

const SOURCE = new URL("../../src/cli/miniflare.ts", import.meta.url);

/**
 * Runs a script in a new project that contains dump.bin. There, `assay/miniflare` resolves to its
 * source file, because building the package is slow.
 */
export function runMiniflareScript(script: string, dump: Uint8Array) {
  const cwd = mkdtempSync(join(tmpdir(), "assay-miniflare-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const assay = join(cwd, "node_modules/assay");
  mkdirSync(assay, { recursive: true });
  const exports = { "./miniflare": "./miniflare.mjs" };
  writeFileSync(join(assay, "package.json"), JSON.stringify({ exports }));
  writeFileSync(join(assay, "miniflare.mjs"), `export * from "${SOURCE}";`);
  writeFileSync(join(cwd, "dump.bin"), dump);
  writeFileSync(join(cwd, "oracle.test.mjs"), script);
  return spawnSync(process.execPath, ["oracle.test.mjs"], { cwd, encoding: "utf8" });
}
