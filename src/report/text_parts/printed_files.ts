/**
 * Chooses the files that printed commands write or remove. Users paste those commands, so such a
 * file must never be a program, or anything that a program reads.
 */

/** The usual names, which {@link chooseFileName} keeps if it can. */
export const DUMP_FILE = "dump.bin";
export const EXPECTED_FILE = "expected.bin";

/** The names to avoid, in lower case, because some file systems ignore case. */
export type NamedFiles = ReadonlySet<string>;

interface NamingCase {
  readonly flags: string;
  readonly input?: { readonly path: string } | undefined;
  readonly expected?: { readonly path: string } | undefined;
}

const FILE_NAME = /[\p{L}\p{N}._+-]+/gu;

/**
 * Collects every word in commands, paths and cases that may be a file's name. Folders are ignored,
 * since a command may change its working directory. Variables and globs aren't expanded.
 */
export function findNamedFiles(
  texts: Iterable<string>,
  cases: readonly NamingCase[] = [],
): NamedFiles {
  const inCases = cases.flatMap(({ flags, input, expected }) => [
    flags,
    input?.path,
    expected?.path,
  ]);
  const words = [...texts, ...inCases].join(" ").toLowerCase().match(FILE_NAME) ?? [];
  // A short option may have its value attached: -fdump.bin.
  return new Set([...words, ...words.map((word) => word.replace(/^-\w/, ""))]);
}

/** Returns `name`, with a prefix if it is taken. */
export function chooseFileName(name: string, named?: NamedFiles): string {
  return named?.has(name.toLowerCase()) ? chooseFileName(`assay-${name}`, named) : name;
}

/** The report field from which renderers learn the name of the dump's file. */
export function dumpFileField(named: NamedFiles): { dump_file?: string } {
  const dump_file = chooseFileName(DUMP_FILE, named);
  return dump_file === DUMP_FILE ? {} : { dump_file };
}
