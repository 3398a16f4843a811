import { readFileSync } from "node:fs";
import { join } from "node:path";
import { buildInChildProcess } from "../../build/build_in_child_process.ts";
import { buildLabs } from "../../build/build_labs.ts";
import { buildPage, WEB_UI_FOLDER } from "../../build/build_page.ts";
import { buildWorker } from "../../build/build_worker.ts";
import { LabFileError } from "../../custom_labs/lab_files.ts";
import { UsageError } from "../arguments/usage.ts";
import {
  type Compatibility,
  type MiniflareOracle,
  type OracleSettings,
  startWorker,
} from "./miniflare_oracle.ts";

export type { MiniflareOracle } from "./miniflare_oracle.ts";

export const PROJECT_ROOT = join(import.meta.dirname, "../../..");

type Warn = (warning: string) => void;

/**
 * Builds a Worker and the web UI as for a deployment. Returns the path of the Worker's main module.
 */
export async function bundle(main: string, warn?: Warn): Promise<string> {
  try {
    buildInChildProcess(main);
    await buildPage();
    const { warnings } = await buildLabs(join(PROJECT_ROOT, "labs"), WEB_UI_FOLDER);
    for (const warning of warnings) warn?.(warning);
    return await buildWorker(main);
  } catch (error) {
    if (error instanceof LabFileError) throw new UsageError(error.message);
    const { code = "" } = error as NodeJS.ErrnoException;
    if (!["EACCES", "EPERM", "EROFS"].includes(code)) throw error;
    throw new UsageError(
      `${PROJECT_ROOT} is read-only, so the web UI can't be built. Run this as its owner, or in a copy`,
    );
  }
}

/**
 * Reads the compatibility date and flags from wrangler.toml by hand. Importing wrangler would take
 * a quarter of the startup time.
 */
export function compatibility(): Compatibility {
  const toml = readFileSync(join(PROJECT_ROOT, "wrangler.toml"), "utf8");
  const texts = (key: string): string[] => {
    const [, value] =
      new RegExp(`^${key}\\s*=\\s*(\\[[^\\]]*|.*)`, "m").exec(toml.replaceAll(/#.*/g, "")) ?? [];
    return value?.match(/[\w-]+/g) ?? [];
  };
  const [compatibilityDate] = texts("compatibility_date");
  if (compatibilityDate === undefined)
    throw new UsageError("wrangler.toml has no compatibility_date");
  return { compatibilityDate, compatibilityFlags: texts("compatibility_flags") };
}

/** Builds a Worker and starts it under Miniflare. */
export async function startOracle({
  main = "src/api/worker.ts",
  hasPage = true,
  warn,
  ...settings
}: OracleSettings & {
  main?: string;
  /** Whether to serve the web UI, which costs a few more isolates. */
  hasPage?: boolean;
  /** Receives the warnings about the clone's labs/ folder. */
  warn?: Warn;
} = {}): Promise<MiniflareOracle> {
  return startWorker({
    ...settings,
    scriptPath: await bundle(main, warn),
    compatibility: compatibility(),
    page: hasPage ? WEB_UI_FOLDER : null,
  });
}
