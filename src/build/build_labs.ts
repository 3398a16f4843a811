import {
  existsSync,
  globSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join, sep } from "node:path";
import { LIMITS } from "../base/limits.ts";
import { utf8Bytes } from "../base/utf8_bytes.ts";
import { describeUnrecordedCases } from "../custom_labs/cases/unrecorded_cases.ts";
import {
  type CustomLab,
  needsRecording,
  openCustomLab,
  readGoldenDigests,
  readGoldenDump,
} from "../custom_labs/custom_lab.ts";
import { fileListText, filesOfCases } from "../custom_labs/inputs/input_cases.ts";
import {
  FILE_LIST,
  indexText,
  LAB_ID,
  LAB_INDEX,
  LabFileError,
  labAsset,
  type ServedLab,
} from "../custom_labs/lab_files.ts";
import { REGISTRY } from "../labs/registry.ts";
import { folderFiles } from "./folder_files.ts";
import { publishFolder } from "./publish_folder.js";

type Check = (lab: CustomLab) => Promise<unknown>;

interface BuiltLabs {
  readonly ids: readonly string[];
  readonly warnings: readonly string[];
}

/** The files that make a folder a lab. Other folders may hold shared layouts. */
const LAB_MARKERS = "{cases.tsv,lab.yaml}";

/**
 * Copies each lab under `labs` into the built web UI at `page`, with only the files that the server
 * reads. Throws at the first invalid file. `check` may throw to reject a lab.
 */
export async function buildLabs(labs: string, page: string, check?: Check): Promise<BuiltLabs> {
  const built = join(page, "labs");
  // Another oracle may be reading `page`, so build outside it.
  const fresh = `${page}.labs.${process.pid}`;
  const served: ServedLab[] = [];
  try {
    const { ids, warnings } = findLabs(labs);
    // Create the folder here, so that a read-only clone isn't reported as an invalid lab.
    if (ids.length > 0) mkdirSync(fresh, { recursive: true });
    let assets = ids.length === 0 ? 0 : countFiles(page) - countFiles(built) + 1;
    for (const id of ids) {
      const folder = join(labs, id);
      const lab = await copyLab(folder, fresh, check);
      served.push({ id, version: lab.sha256 });
      const labFileCount = countFiles(join(fresh, id));
      assets += labFileCount;
      warnings.push(...(await findWarnings(folder, lab)).map((warning) => `${folder}: ${warning}`));
      warnings.push(...checkAssetCount(folder, labFileCount, assets));
    }
    if (served.length === 0) rmSync(built, { recursive: true, force: true });
    else {
      writeFileSync(join(fresh, basename(LAB_INDEX)), indexText(served));
      publishFolder(fresh, built, basename(LAB_INDEX));
    }
    return { ids, warnings };
  } finally {
    rmSync(fresh, { recursive: true, force: true });
  }
}

/**
 * Finds the labs directly under `labs`. A misplaced or symlinked lab only gets a warning, because
 * it may be archived, or served locally with `--lab`.
 */
function findLabs(labs: string): { ids: string[]; warnings: string[] } {
  const folders = [...new Set(globSync(`**/${LAB_MARKERS}`, { cwd: labs }).map(dirname))].sort();
  const ids = folders.filter((folder) => folder !== "." && !folder.includes(sep));
  const misplaced = folders.filter((folder) => !ids.includes(folder.split(sep)[0] as string));
  const warnings = [
    ...misplaced.map(
      (folder) =>
        `${join(labs, folder)}: this lab is misplaced; to deploy it, move its files to ${join(labs, "NAME")}, where NAME is the lab's name`,
    ),
    ...findLinkedLabs(labs).map(
      (link) =>
        `${link}: symlinks aren't followed; to deploy this lab, replace the link with a copy`,
    ),
  ];
  return { ids, warnings };
}

/** The symlinks directly under `labs` that point to a lab. */
function findLinkedLabs(labs: string): string[] {
  return globSync("*", { cwd: labs })
    .map((name) => join(labs, name))
    .filter((path) => lstatSync(path).isSymbolicLink())
    .filter((link) => globSync(LAB_MARKERS, { cwd: link }).length > 0)
    .sort();
}

async function findWarnings(folder: string, lab: CustomLab): Promise<string[]> {
  const warnings = [...lab.missingInputs, ...lab.warnings];
  const unrecorded = await describeUnrecordedCases(lab);
  if (unrecorded !== null) warnings.push(unrecorded);
  // Warn about a nested copy, which repeating `cp -r NAME labs/NAME` creates.
  if (globSync(`${lab.id}/${LAB_MARKERS}`, { cwd: folder }).length > 0) {
    warnings.push(`the copy in its subfolder ${lab.id} is not deployed; move it up if it is newer`);
  }
  return warnings;
}

function countFiles(folder: string): number {
  if (!existsSync(folder)) return 0;
  return readdirSync(folder, { recursive: true, withFileTypes: true }).filter((dirent) =>
    dirent.isFile(),
  ).length;
}

/** Throws if `total` files exceed the paid plan's limit, and warns above the free plan's. */
export function checkAssetCount(folder: string, labFileCount: number, total: number): string[] {
  const { assets, free_plan_assets } = LIMITS;
  const message = `${folder}: its ${labFileCount} files bring the deployment to ${total}; Cloudflare allows ${free_plan_assets} on the free plan and ${assets} on the paid plan`;
  if (total > assets) throw new Error(message);
  return total > free_plan_assets ? [message] : [];
}

async function copyLab(folder: string, target: string, check?: Check): Promise<CustomLab> {
  const id = basename(folder);
  const refuse = (message: string): never => {
    throw new LabFileError(`${folder}: ${message}`);
  };
  if (!LAB_ID.test(id)) refuse("the name appears in URLs, so use only letters, digits, _ . and -");
  if (REGISTRY.some((lab) => lab.id === id)) refuse("a built-in lab already has this name");
  const write = (path: string, content: string | Uint8Array): void => {
    const asset = join(target, labAsset(id, path).replace(/^\/labs\//, ""));
    mkdirSync(dirname(asset), { recursive: true });
    writeFileSync(asset, content);
  };
  try {
    const lab = await openCustomLab(id, folderFiles(folder, { maxBytes: LIMITS.asset_bytes }));
    await check?.(lab);
    const generated = new Map(lab.pieces);
    if (lab.hasInputs) generated.set(FILE_LIST, fileListText(lab));
    for (const [path, text] of generated) write(path, text);
    const copy = async (path: string): Promise<Uint8Array | null> => {
      const text = generated.get(path);
      if (text !== undefined) return utf8Bytes(text);
      const bytes = await lab.files.read(path);
      if (bytes !== null) write(path, bytes);
      return bytes;
    };
    // Open the lab again as a server does, and copy only what that reads. Finding the cases on disk
    // also reads files that must stay private, such as skipped ones.
    const served = await openCustomLab(id, { read: copy });
    for (const { path } of filesOfCases(served.cases)) await copy(path);
    for (const testCase of served.cases) {
      if (!needsRecording(testCase) || served.manifest?.cases.has(testCase.name) !== true) continue;
      await readGoldenDump(served, testCase);
      await readGoldenDigests(served, testCase);
    }
    return lab;
  } catch (error) {
    return refuse((error as Error).message);
  }
}
