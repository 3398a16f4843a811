import { areEqual } from "../../base/bytes.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import type { Work } from "../../base/work.ts";
import { buildFileSelector } from "../../files/compare/file_selection.ts";
import { splitFolder } from "../../files/compare/folder_dump.ts";
import type {
  CompareSettings,
  FilesFindings,
  PairedFile,
  TwoFiles,
} from "../../files/diff/files_findings.ts";

const EXACT: CompareSettings = { ignoredPaths: [], spans: [] };

/**
 * Pairs the files of two folders' dumps by path. Returns null if a dump isn't a folder, or if the
 * settings refer to the joined text, by a byte range or a line's number.
 */
export function* pairFolderFiles(
  dumps: TwoFiles,
  settings: CompareSettings,
): Work<PairedFile[] | null> {
  const { ignoredPaths: ignore, only = [], spans } = settings;
  if (spans.length > 0 || [...ignore, ...only].some((name) => /^line\[\d/.test(name))) return null;
  const expected = yield* splitFolder(dumps[0]);
  const actual = expected && (yield* splitFolder(dumps[1]));
  if (expected === null || actual === null) return null;
  const paths = [...new Set([...expected.keys(), ...actual.keys()])].sort();
  const select = buildFileSelector({ ignore, only }, paths);
  return paths.map((path) => {
    const inside = select([path]);
    return {
      path,
      sides: [expected.get(path), actual.get(path)],
      settings: inside && {
        ...settings,
        ignoredPaths: inside.ignore ?? [],
        only: inside.only ?? [],
        fileNames: [path, path],
      },
    };
  });
}

/** Finds the first file that is wrong, missing or extra. */
export async function compareFolderFiles(
  [expected, actual]: TwoFiles,
  files: readonly PairedFile[],
  compare: (pair: TwoFiles, settings: CompareSettings) => Promise<FilesFindings>,
): Promise<FilesFindings> {
  const dumps = {
    expected: { bytes: expected, sha256: await sha256Hex(expected) },
    actual: { bytes: actual, sha256: await sha256Hex(actual) },
  };
  let isAllIgnored = true;
  for (const file of files) {
    const { path, sides, settings } = file;
    if (settings === null) continue;
    const [a, b] = sides;
    if (a && b && areEqual(a, b)) {
      isAllIgnored = false;
      continue;
    }
    // If a side lacks the file, compare only the names, so that an empty file counts too.
    const nameIn = (side?: Uint8Array) => utf8Bytes(side ? path : "");
    const findings = await (a && b
      ? compare([a, b], settings)
      : compare([nameIn(a), nameIn(b)], EXACT));
    if (findings.comparison.verdict !== "match")
      return { ...findings, folder: { ...dumps, wrong: file, files } };
    isAllIgnored &&= findings.isAllIgnored;
  }
  return { ...(await compare([expected, expected], EXACT)), ...dumps, isAllIgnored };
}
