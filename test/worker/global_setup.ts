import { rmSync } from "node:fs";
import { join } from "node:path";
import { WEB_UI_FOLDER } from "../../src/build/build_page.ts";
import { setup as build } from "../web/global_setup.ts";

/** Builds the Worker and its assets as they are deployed. */
export async function setup(): Promise<void> {
  await build();
  // Remove custom labs left by a deployment, because the tests expect only the built-in ones.
  rmSync(join(WEB_UI_FOLDER, "labs"), { recursive: true, force: true });
}
