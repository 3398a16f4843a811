import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isScenarioIndex } from "../../diagnose/cause_index/index_file.ts";
import { DATA_FOLDER } from "../data_folder.ts";

/**
 * Reads a scenario's file of the cause index; null if it has none. Ignores the tables that the
 * build derives from those files, because a clone lacks them and must print the package's reports.
 */
export async function readIndex(path: string): Promise<string | null> {
  const file = join(DATA_FOLDER, path);
  return isScenarioIndex(path) && existsSync(file) ? readFileSync(file, "utf8") : null;
}
