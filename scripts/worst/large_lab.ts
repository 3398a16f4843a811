import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type ReadAsset, serveLabFolders } from "../../src/cli/lab_folder/open_folder.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";

/** A custom lab with one case, whose dump is 20 MB. */
export const LARGE_LAB = "zeros";

let served: Promise<ReadAsset> | undefined;

/** Records the lab, once per process, and returns its files for an oracle. */
export function serveLargeLab(): Promise<ReadAsset> {
  served ??= serveLabFolders([recordLab()]);
  return served;
}

function recordLab(): string {
  const folder = join(PROJECT_ROOT, "build/worst", LARGE_LAB);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "cases.tsv"), "--size 20000000\tlarge\n");
  const program = `sh -c '[ "$3" = --dump ] && head -c "$2" /dev/zero' zeros`;
  execFileSync(join(PROJECT_ROOT, "bin/assay"), ["record", "--lab", folder, "--program", program], {
    stdio: "pipe",
  });
  return folder;
}
