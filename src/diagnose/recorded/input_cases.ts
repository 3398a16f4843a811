import type { FilePattern } from "./file_pattern.ts";
import type { CasePatterns } from "./lab_config.ts";
import {
  CONFIG_FILE,
  FILE_LIST,
  LabFileError,
  type LabFiles,
  type ListedFile,
  readLabText,
} from "./lab_files.ts";
import type { RecordedCase } from "./read_cases.ts";

/** Makes a case of each input file. Throws a LabFileError if files are missing or match ambiguously. */
export async function findInputCases(
  files: LabFiles,
  patterns: CasePatterns,
): Promise<RecordedCase[]> {
  const { input, expected, rejected } = patterns;
  const isAssayFile = (path: string) =>
    path === CONFIG_FILE || (!expected && path.startsWith("golden/"));
  const listed = (files.list?.(Object.values(patterns)) ?? (await readFileList(files)))
    .filter(({ path }) => !isAssayFile(path))
    .toSorted((a, b) => (a.path < b.path ? -1 : 1));
  for (const [key, pattern] of Object.entries(patterns)) {
    if (!listed.some(({ path }) => pattern.matches(path))) {
      throw new LabFileError(
        `${CONFIG_FILE}: ${key} is ${JSON.stringify(pattern.text)}, which finds no file`,
      );
    }
  }
  const both = listed.find(({ path }) => input?.matches(path) && rejected?.matches(path));
  if (both !== undefined) {
    throw new LabFileError(
      `${both.path}: matches both input and rejected; expected only one of them`,
    );
  }
  const valid = input && expected ? pairedCases(listed, input, expected) : casesOf(listed, input);
  const invalid = casesOf(listed, rejected).map((one) => ({ ...one, isRejected: true }));
  return withDistinctNames([...valid, ...invalid]);
}

type InputCase = RecordedCase & { readonly input: ListedFile };

function casesOf(listed: readonly ListedFile[], pattern: FilePattern | undefined): InputCase[] {
  if (pattern === undefined) return [];
  return listed
    .filter(({ path }) => pattern.matches(path))
    .map((input) => {
      const name = input.path.slice(0, input.path.length - pattern.extension.length);
      return { name: name || input.path, flags: "", input };
    });
}

function pairedCases(
  listed: readonly ListedFile[],
  input: FilePattern,
  expected: FilePattern,
): InputCase[] {
  const byPath = new Map(listed.map((file) => [file.path, file]));
  const pairs = casesOf(listed, input).map((one) => ({
    one,
    path: input.pair(one.input.path, expected),
  }));
  // `*.json` also matches the output `a.out.json`, so exclude outputs. But a file may be its own expected output.
  const outputs = new Set(pairs.flatMap(({ one, path }) => (path === one.input.path ? [] : path)));
  return pairs
    .filter(({ one }) => !outputs.has(one.input.path))
    .map(({ one, path }) => {
      const file = byPath.get(path);
      if (file !== undefined) return { ...one, expected: file };
      throw new LabFileError(`${path}: no such file; expected the output for ${one.input.path}`);
    });
}

/** If there are files such as `a.good` and `a.bad`, names keep their extensions. */
function withDistinctNames(cases: InputCase[]): InputCase[] {
  const byName = Map.groupBy(cases, ({ name }) => name);
  if (byName.size === cases.length) return cases;
  return cases.map((one) => ({ ...one, name: one.input.path }));
}

/** The inputs and expected outputs of cases, each once. */
export function filesOfCases(cases: readonly RecordedCase[]): ListedFile[] {
  const all = cases.flatMap(({ input, expected }) => [input, expected]).filter((file) => !!file);
  return [...new Map(all.map((file) => [file.path, file])).values()];
}

/** The text of {@link FILE_LIST}. */
export function fileListText(cases: readonly RecordedCase[]): string {
  return JSON.stringify(filesOfCases(cases), ["path", "size_bytes", "sha256"]);
}

async function readFileList(files: LabFiles): Promise<ListedFile[]> {
  try {
    const listed: ListedFile[] | string = JSON.parse((await readLabText(files, FILE_LIST)) ?? "");
    // If the folder becomes invalid while it is served, the file holds the error message instead of a list.
    if (typeof listed === "string") throw new LabFileError(listed);
    return listed.map(({ path, size_bytes, sha256 }) => ({ path: `${path}`, size_bytes, sha256 }));
  } catch (error) {
    if (!(error instanceof SyntaxError || error instanceof TypeError)) throw error;
    throw new LabFileError(`${FILE_LIST}: the list of inputs can't be read; serve the lab again`);
  }
}

/** A name for a copy of an input. It is safe in any command, and keeps the extension, which a program may look at. */
export function copyName({ path }: ListedFile): string {
  return `input${/(\.\w{1,16}){1,2}$/.exec(path)?.[0] ?? ""}`;
}

/** The URL from which an oracle serves an input. */
export function inputHref(lab: string, { path }: ListedFile): string {
  return `/v1/lab-files?lab=${lab}&path=${queryValue(path)}`;
}

/** Encodes a query value so that the URL is safe in single quotes. Slashes stay readable. */
export function queryValue(name: string): string {
  return encodeURIComponent(name).replaceAll("%2F", "/").replaceAll("'", "%27");
}
