import { join } from "node:path";
import type { Plugin } from "vite";

const SUBSTITUTE = join(import.meta.dirname, "../web/engine/browser_sha256.ts");

/**
 * Gives the web UI a SHA-256 that also works over plain HTTP. Substituting it here keeps its
 * library out of the Worker, the command line and Assay's own library.
 */
export const PORTABLE_SHA256: Plugin = {
  name: "portable-sha256",
  enforce: "pre",
  load(id) {
    if (!id.endsWith("/src/base/sha256_digest.ts")) return null;
    return `export { browserSha256 as sha256 } from ${JSON.stringify(SUBSTITUTE)};`;
  },
};
