import { areEqual } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { readSpan } from "../../files/compare/field_selection.ts";
import { buildFileSelector, type FileSelection } from "../../files/compare/file_selection.ts";
import { describeKind, isJoinedFolder, splitFolder } from "../../files/compare/folder_dump.ts";
import { fitToLayout, layoutInFolder } from "../../files/compare/folder_layout.ts";
import type {
  CompareSettings,
  FilesFindings,
  PairedFile,
  TwoFiles,
} from "../../files/diff/files_findings.ts";
import { LimitReached } from "../../files/diff/format_diff.ts";
import type { LayoutFile } from "../../files/formats/kaitai/layout/read_layout.ts";

const EXACT: CompareSettings = { ignoredPaths: [], spans: [], as: "text" };

/**
 * Pairs the files of two dumps by path. Returns null if neither dump is a folder. Throws an
 * OptionError if an option doesn't suit the expected dump.
 */
export async function pairFolderFiles(
  dumps: TwoFiles,
  layout: LayoutFile | null,
  settings: CompareSettings,
  runContext?: RunContext,
): Promise<PairedFile[] | null> {
  const expected = await runInSlices(splitFolder(dumps[0]), runContext);
  if (expected === null) {
    if (settings.errorInFile) throw settings.errorInFile;
    const isFolder = isJoinedFolder(dumps[1]) && !isJoinedFolder(dumps[0]);
    return isFolder ? [wholeDump(["a file", "a folder"])] : null;
  }
  const actual = await runInSlices(splitFolder(dumps[1]), runContext);
  // An empty dump is both an empty file and an empty folder.
  if (expected.size === 0 && !actual?.size) return null;
  if (expected.size > 0 && settings.errorInFolder) throw settings.errorInFolder;
  const recorded = (await settings.findRecordedPaths?.()) ?? null;
  const options = { ignore: settings.ignoredPaths, only: settings.only };
  if (actual === null) return [wholeDump(["a folder", "a file"])];
  const known = [...expected.keys(), ...(recorded ?? [])];
  const select = buildFileSelector(options, known, recorded === null ? [...actual.keys()] : []);
  return [...new Set([...expected.keys(), ...actual.keys()])].sort().map((path) => {
    const [a, b] = [expected.get(path), actual.get(path)];
    const inside = select(a && b ? [path, path] : [path]);
    const inFile = inside && a ? layoutInFolder(layout, a.bytes) : null;
    return {
      path,
      sides: [a?.bytes, b?.bytes],
      ...(a &&
        b &&
        (a.target || b.target) && { kinds: [describeKind(a.target), describeKind(b.target)] }),
      layout: inFile,
      settings: inside && settingsIn(path, fitToLayout(inside, inFile), settings),
    };
  });
}

function wholeDump(kinds: readonly [string, string]): PairedFile {
  return { path: "", sides: [undefined, undefined], kinds, layout: null, settings: EXACT };
}

function settingsIn(
  path: string,
  { ignore = [], only = [] }: FileSelection,
  settings: CompareSettings,
): CompareSettings {
  const ignoredPaths = ignore.filter((name) => readSpan(name) === null);
  const spans = ignore.flatMap((name) => readSpan(name) ?? []);
  return { ...settings, ignoredPaths, spans, only, fileNames: [path, path], isInFolder: true };
}

type Compare = (
  pair: TwoFiles,
  layout: LayoutFile | null,
  settings: CompareSettings,
) => Promise<FilesFindings>;

/** Reports on the first file that is wrong, missing or extra, and finds the next ones. */
export async function compareFolderFiles(
  [expected, actual]: TwoFiles,
  files: readonly PairedFile[],
  compare: Compare,
): Promise<FilesFindings> {
  const dumps = {
    expected: { bytes: expected, sha256: await sha256Hex(expected) },
    actual: { bytes: actual, sha256: await sha256Hex(actual) },
  };
  let isAllIgnored = true;
  for (const [i, file] of files.entries()) {
    if (file.settings === null) continue;
    const findings = await compareFile(file, compare);
    if (findings !== null && findings.comparison.verdict !== "match") {
      const others = await findWrongPaths(files.slice(i + 1), compare);
      return { ...findings, folder: { ...dumps, wrong: file, others, files } };
    }
    isAllIgnored &&= findings?.isAllIgnored === true;
  }
  return { ...(await compare([expected, expected], null, EXACT)), ...dumps, isAllIgnored };
}

/** Returns null for a file that is equal in both folders, or left out. */
async function compareFile(
  { sides: [a, b], kinds, layout, settings }: PairedFile,
  compare: Compare,
): Promise<FilesFindings | null> {
  if (settings === null) return null;
  if (a && b && !kinds) return areEqual(a, b) ? null : compare([a, b], layout, settings);
  // Compare descriptions, so that an empty file counts, and no option applies to a link's target.
  const [expected, actual] = kinds ?? [a ? "a file" : "absent", b ? "a file" : "absent"];
  return compare([utf8Bytes(`${expected}\n`), utf8Bytes(`${actual}\n`)], null, EXACT);
}

/** Stops at one more path than a report lists. */
async function findWrongPaths(files: readonly PairedFile[], compare: Compare): Promise<string[]> {
  const paths: string[] = [];
  for (const file of files) {
    try {
      const settings = file.settings && { ...file.settings, isBrief: true };
      const findings = await compareFile({ ...file, settings }, compare);
      if (findings !== null && findings.comparison.verdict !== "match") paths.push(file.path);
    } catch (error) {
      // The first wrong file has already decided the verdict.
      if (!(error instanceof LimitReached)) throw error;
    }
    if (paths.length > LIMITS.listed_files) break;
  }
  return paths;
}
