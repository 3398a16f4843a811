import { appendFileSync, globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { directoryLine, directoryPath, indexPath } from "../diagnose/cause_index/index_file.ts";

export const DATA = join(import.meta.dirname, "../../data");

/** Copies the cause index into a new folder of static assets, and adds each lab's directory. `scripts/causes.ts` computes the index. */
export function copyCauseIndex(assets: string): void {
  for (const path of globSync(`.${indexPath("*", "*")}`, { cwd: DATA }).sort()) {
    const [lab, scenario] = [basename(dirname(path)), basename(path, ".txt")];
    const file = readFileSync(join(DATA, path), "utf8");
    mkdirSync(join(assets, dirname(path)), { recursive: true });
    writeFileSync(join(assets, path), file);
    appendFileSync(join(assets, directoryPath(lab)), directoryLine(scenario, file));
  }
}
