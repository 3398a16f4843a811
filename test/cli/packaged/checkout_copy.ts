import { cpSync } from "node:fs";
import { join } from "node:path";
import { checkoutFiles } from "../../../scripts/package/packed.ts";
import { ROOT, temporaryFolder } from "../support.ts";

/** A folder with all files of this checkout, including uncommitted changes. */
export function copyOfCheckout(folder = temporaryFolder()): string {
  for (const path of checkoutFiles()) cpSync(join(ROOT, path), join(folder, path));
  return folder;
}
