import {
  appendFileSync,
  copyFileSync,
  globSync,
  mkdirSync,
  readFileSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import {
  directoryLine,
  directoryPath,
  indexPath,
  readHashes,
} from "../diagnose/cause_index/index_file.ts";
import {
  digestsTablePath,
  dumpTablePath,
  formatTable,
} from "../diagnose/cause_index/suite_table.ts";

export const DATA = join(import.meta.dirname, "../../data");

/**
 * Copies the cause index into a fresh assets folder, and adds each lab's directory and hash tables.
 * `scripts/causes/main.ts` computes the index.
 */
export function copyCauseIndex(assets: string): void {
  const tables = new Map<string, Map<string, Map<number, string>>>();
  for (const path of globSync(`.${indexPath("*", "*")}`, { cwd: DATA }).sort()) {
    const [lab, scenario] = [basename(dirname(path)), basename(path, ".txt")];
    const file = readFileSync(join(DATA, path), "utf8");
    mkdirSync(join(assets, dirname(path)), { recursive: true });
    writeFileSync(join(assets, path), file);
    appendFileSync(join(assets, directoryPath(lab)), directoryLine(scenario, file));
    tables.set(lab, (tables.get(lab) ?? new Map()).set(scenario, readHashes(file)));
  }
  for (const [lab, columns] of tables) {
    writeFileSync(join(assets, dumpTablePath(lab)), formatTable(columns));
    copyFileSync(join(DATA, digestsTablePath(lab)), join(assets, digestsTablePath(lab)));
  }
}
