import { basename, join, resolve } from "node:path";
import { folderFiles } from "../../../build/folder_files.ts";
import { walkFolder } from "../../../build/walk_folder.ts";
import { CASES_FILE, type CasesOverride, openCustomLab } from "../../../custom_labs/custom_lab.ts";
import { mergeManifest } from "../../../custom_labs/golden/merge_manifest.ts";
import { wouldPickUp } from "../../../custom_labs/inputs/choose_inputs.ts";
import { readConfig } from "../../../custom_labs/lab_config.ts";
import {
  CONFIG_FILE,
  LAYOUT_FILE,
  LabFileError,
  type LabFiles,
  PATTERN_FILE,
  readLabText,
} from "../../../custom_labs/lab_files.ts";
import { isFolder } from "../../system/files.ts";

/** The names that `record` and `export` give to files in `golden/`, except a dump's `.txt` file. */
const GOLDEN_FILE = /\.(bin|digests)$|^(offsets\.tsv|\.gitattributes|\.gitignore)$/;

interface LabInputs {
  readonly files: readonly string[];
  /** Files that match a pattern in lab.yaml, even if their cases are left out. */
  readonly matches: readonly string[];
  /** The flags of each case, which may name more files. */
  readonly flags: readonly string[];
}

/**
 * Finds a lab's files by watching what is read to open it. That includes imports and lists outside
 * its folder.
 */
export async function findLabInputs(folder: string): Promise<LabInputs> {
  const paths = [CASES_FILE, CONFIG_FILE, LAYOUT_FILE, PATTERN_FILE, ...listGoldenFiles(folder)];
  let matches: readonly string[] = [];
  const disk = folderFiles(folder, { onRead: (path) => paths.push(path) });
  const watched: LabFiles = {
    read: disk.read,
    list(patterns) {
      const listing = disk.list(patterns);
      matches = listing.paths;
      return listing;
    },
  };
  const locate = (path: string) => join(folder, path);
  try {
    // Accept a manifest with a merge conflict, since `record` does.
    const open = (cases?: CasesOverride) =>
      openCustomLab(basename(resolve(folder)), watched, cases, mergeManifest);
    const { cases } = await open().catch((error) => {
      if (!(error instanceof LabFileError)) throw error;
      // Retry without cases: `random` and `--suite FILE` accept a lab that has none.
      return open(() => []);
    });
    const flags = cases.map((testCase) => testCase.flags);
    return { files: paths.map(locate), matches: matches.map(locate), flags };
  } catch (error) {
    if (!(error instanceof LabFileError)) throw error;
    // The command will report the broken lab. Meanwhile, protect every match as a possible input.
    return { files: [...paths, ...matches].map(locate), matches: [], flags: [] };
  }
}

/** Whether the lab's patterns would pick up a new file at one of these paths in its folder. */
export async function picksUpAny(folder: string, paths: readonly string[]): Promise<boolean> {
  try {
    const { patterns } = readConfig(await readLabText(folderFiles(folder), CONFIG_FILE));
    return patterns !== null && paths.some((path) => wouldPickUp(patterns, path));
  } catch (error) {
    // The command will report the broken lab.
    if (error instanceof LabFileError) return false;
    throw error;
  }
}

function listGoldenFiles(folder: string): string[] {
  const golden = join(folder, "golden");
  if (!isFolder(golden)) return [];
  return Array.from(walkFolder(golden), ({ path }) => path)
    .filter((name) => GOLDEN_FILE.test(name))
    .flatMap((name) => [name, name.replace(/\.bin$/, ".txt")])
    .map((name) => join("golden", name));
}
