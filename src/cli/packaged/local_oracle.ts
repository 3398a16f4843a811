import { readFileSync } from "node:fs";
import { join } from "node:path";
import packageJson from "../../../package.json" with { type: "json" };
import { UsageError } from "../arguments/usage.ts";
import type {
  Compatibility,
  MiniflareOracle,
  OracleSettings,
} from "../oracles/miniflare_oracle.ts";

/** The oracle's files in the package. scripts/package/main.ts puts them there. */
export const WORKER = "worker/worker.js";
export const SETTINGS = "worker/settings.json";
export const PAGE = "web";

/** The oldest Node that Miniflare supports. The rest of the package also runs on older ones. */
const OLDEST_NODE = "22.19";

/**
 * Starts the package's prebuilt oracle; there, this file replaces cli/oracles/local_oracle.ts. The
 * 150 MB Workers runtime is installed separately. Throws a UsageError if it is missing, or Node is
 * too old.
 */
export async function startOracle(settings: OracleSettings = {}): Promise<MiniflareOracle> {
  const { startWorker } = await import("../oracles/miniflare_oracle.ts").catch((error) => {
    const { node } = process.versions;
    // Checked only after a failure, because Miniflare also loads on some versions that it doesn't
    // support.
    if (node.localeCompare(OLDEST_NODE, "en", { numeric: true }) < 0) {
      throw new UsageError(`the oracle needs Node ${OLDEST_NODE} or later; this is Node ${node}`);
    }
    if (error.code !== "ERR_MODULE_NOT_FOUND" || !error.message.includes("miniflare")) throw error;
    const runtime = `miniflare@${packageJson.devDependencies.miniflare}`;
    throw new UsageError(
      `the Workers runtime is not installed; run npm install ${runtime}, with any --global and --prefix options that you used to install Assay`,
    );
  });
  const root = join(import.meta.dirname, "..");
  const compatibility: Compatibility = JSON.parse(readFileSync(join(root, SETTINGS), "utf8"));
  return startWorker({
    ...settings,
    scriptPath: join(root, WORKER),
    compatibility,
    page: join(root, PAGE),
  });
}
