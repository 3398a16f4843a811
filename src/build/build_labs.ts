import {
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { LIMITS } from "../base/limits.ts";
import { fileListText, filesOfCases } from "../diagnose/recorded/input_cases.ts";
import {
  FILE_LIST,
  indexText,
  LAB_ID,
  LAB_INDEX,
  labAsset,
  type ServedLab,
} from "../diagnose/recorded/lab_files.ts";
import {
  needsRecording,
  openRecordedLab,
  type RecordedLab,
  readGoldenDigests,
  readGoldenDump,
} from "../diagnose/recorded/recorded_lab.ts";
import { LABS } from "../labs/index.ts";
import { listFiles } from "./list_files.ts";

type Check = (lab: RecordedLab) => Promise<unknown>;

/**
 * Copies each lab folder under `labs` into the built web UI at `page`, with only the files that the server reads. Throws an Error
 * that names the first invalid file. `check` may throw to reject a lab.
 */
export async function buildLabs(labs: string, page: string, check?: Check): Promise<void> {
  const built = join(page, "labs");
  // Another oracle may be reading the current files.
  const fresh = join(page, `labs.${process.pid}`);
  const served: ServedLab[] = [];
  try {
    // A folder without cases may hold layouts that several labs share.
    const ids = globSync("*/{cases.tsv,lab.yaml}", { cwd: labs }).toSorted().map(dirname);
    for (const id of new Set(ids)) {
      served.push(await copyLab(join(labs, id), fresh, check));
    }
    rmSync(built, { recursive: true, force: true });
    if (served.length === 0) return;
    writeFileSync(join(fresh, basename(LAB_INDEX)), indexText(served));
    renameSync(fresh, built);
  } finally {
    rmSync(fresh, { recursive: true, force: true });
  }
}

async function copyLab(folder: string, target: string, check?: Check): Promise<ServedLab> {
  const id = basename(folder);
  const refuse = (message: string): never => {
    throw new Error(`${folder}: ${message}`);
  };
  if (!LAB_ID.test(id)) refuse("the name is a part of URLs; expected letters, digits, _ . and -");
  if (LABS.some((lab) => lab.id === id)) refuse("there is a built-in lab of this name");
  const write = (path: string, content: string | Uint8Array): void => {
    const asset = join(target, labAsset(id, path).replace(/^\/labs\//, ""));
    mkdirSync(dirname(asset), { recursive: true });
    writeFileSync(asset, content);
  };
  const read = async (path: string): Promise<Uint8Array | null> => {
    const file = join(folder, path);
    if (!existsSync(file)) return null;
    const bytes = readFileSync(file);
    if (bytes.length > LIMITS.asset_bytes) {
      throw new Error(`${path} has ${bytes.length} bytes; expected at most ${LIMITS.asset_bytes}`);
    }
    write(path, bytes);
    return bytes;
  };
  try {
    const lab = await openRecordedLab(id, {
      read,
      list: (patterns) => listFiles(folder, patterns),
    });
    await check?.(lab);
    if (lab.hasInputs) write(FILE_LIST, fileListText(lab.cases));
    for (const { path } of filesOfCases(lab.cases)) await read(path);
    for (const one of lab.cases) {
      if (!needsRecording(one) || lab.manifest?.cases.has(one.name) !== true) continue;
      await readGoldenDump(lab, one);
      await readGoldenDigests(lab, one);
    }
    return { id, version: lab.sha256 };
  } catch (error) {
    return refuse((error as Error).message);
  }
}
