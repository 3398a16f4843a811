import { rmSync } from "node:fs";
import { join } from "node:path";
import { build } from "vite";
import { PAGE, stampOf } from "../../src/build/build_page.ts";
import { setup as buildPage } from "../web/global_setup.ts";

const ROOT = join(import.meta.dirname, "../..");
const MAIN = "src/api/worker.ts";
const FOLDER = join(ROOT, "build/worker_tested");

/**
 * Builds the Worker as one module for the tests in workerd. When the tests' module runner loads the sources itself, every import
 * becomes a property access, and the simulation takes three times as long.
 */
export async function setup(): Promise<void> {
  await buildPage();
  // A deployment may have added labs; the tests only expect the built-in ones.
  rmSync(join(PAGE, "labs"), { recursive: true, force: true });
  const stamp = stampOf(join(FOLDER, "worker.js"));
  if (stamp.isCurrent) return;
  await build({
    root: ROOT,
    configFile: false,
    logLevel: "warn",
    publicDir: false,
    ssr: { noExternal: true, resolve: { conditions: ["workerd", "worker", "browser"] } },
    build: {
      ssr: MAIN,
      outDir: FOLDER,
      target: "es2024",
      sourcemap: true,
      rolldownOptions: {
        external: [/^cloudflare:/],
        output: { entryFileNames: "[name].js", codeSplitting: false },
      },
    },
  });
  stamp.write();
}
