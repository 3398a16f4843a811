import { Problem } from "../../base/errors.ts";
import { type CompareContext, Comparer } from "../../engine/files/compare.ts";
import { type CompareOptions, listItems } from "../../engine/files/compare_options.ts";
import { OptionError } from "../../engine/files/option_error.ts";
import {
  DESKTOP_METADATA,
  hasWord,
  type PairedNames,
  pairNames,
} from "../../files/diff/paired_names.ts";
import { CONTENT } from "../../files/formats/binary/node_type.ts";
import { entrySteps, type KeyStep, pathText, readPath } from "../../trees/path.ts";
import { fitsKey } from "../../trees/selection.ts";

export interface ListedFolder {
  readonly name: string;
  /** Its files at any depth, relative to it. */
  readonly paths: readonly string[];
  /** Whether Assay made up the folder and its name, to hold loose files. */
  readonly isMadeUp?: boolean;
}

export interface PairedFolders extends PairedNames {
  /** The first names of the pairs that are only a guess. */
  readonly guessed: ReadonlySet<string>;
}

/** Pairs two folders' files by equal or similar names. Throws a Problem if none pair up. */
export function pairFolders(a: ListedFolder, b: ListedFolder): PairedFolders {
  const { compare } = new Intl.Collator("en", { numeric: true });
  const dumpsIn = ({ paths }: ListedFolder) =>
    paths.filter((path) => !DESKTOP_METADATA.test(path)).sort(compare);
  const paired = pairNames(dumpsIn(a), dumpsIn(b));
  const guessed = [...paired.differingWords]
    .filter(([, [wordA, wordB]]) => !standsFor(wordA, a, b) || !standsFor(wordB, b, a))
    .map(([name]) => name);
  if (paired.pairs.length > 0) return { ...paired, guessed: new Set(guessed) };
  const unmatched = [a, b].map((folder, i) => {
    const [name] = paired.only[i] ?? [];
    return name === undefined ? `${folder.name} is empty` : `${name} is only in ${folder.name}`;
  });
  const detail = `${a.name} and ${b.name} have no file names in common (${unmatched.join(", ")}). Names must match, or differ by the same word in at least two pairs`;
  throw new Problem("invalid-parameters", [{ detail }]);
}

/** Whether a word in a file's name only repeats its folder, as in `out-cpp/step1_cpp.bin`. */
function standsFor(word: string, folder: ListedFolder, other: ListedFolder): boolean {
  if (word === "") return true;
  return !folder.isMadeUp && hasWord(folder.name, word) && !hasWord(other.name, word);
}

/** The `ignore` and `only` paths that apply inside one file. */
export type FileSelection = Pick<CompareOptions, "ignore" | "only">;

/** The files to compare in two folders, after applying `ignore` and `only`. */
export interface FolderPlan {
  readonly pairs: readonly {
    readonly names: readonly [a: string, b: string];
    /** Whether the pairing is a guess, which may locate a difference but can't pass. */
    readonly isGuess: boolean;
    readonly selection: FileSelection;
    readonly comparer: Comparer;
  }[];
  readonly unpaired: PairedNames["only"];
  readonly notes: PairedNames["notes"];
  readonly leftOut: readonly string[];
  /** Call before reporting that the folders match. Throws like {@link Comparer.confirmMatch}. */
  confirmMatch(): void;
}

/** One parsed value of `ignore` or `only`. */
interface FileRule {
  /** Selects the files that the rule applies to; null for all files. */
  readonly files: readonly KeyStep[] | null;
  /** The field path inside those files; null for whole files. */
  readonly inner: string | null;
}

/**
 * Applies `ignore` and `only` to the files in two folders, as for entries in archives. A value that
 * matches no file name is a field path inside every file. Throws an OptionError.
 */
export async function planFolders(
  paired: PairedFolders,
  options: CompareOptions,
  context: CompareContext,
): Promise<FolderPlan> {
  const all = [...paired.pairs, ...paired.only].flat();
  const rulesOf = (texts: readonly string[] = []) =>
    texts.flatMap(listItems).map((text) => fileRuleOf(text, all));
  const [ignored, chosen] = [rulesOf(options.ignore), rulesOf(options.only)];
  const leftOut: string[] = [];
  const comparers = new Map<string, Comparer>();
  const pairs: FolderPlan["pairs"][number][] = [];
  for (const names of paired.pairs) {
    const inside = selectionIn(names, ignored, chosen);
    if (inside === null) {
      leftOut.push(names[0]);
      continue;
    }
    const key = JSON.stringify(inside);
    const comparer = comparers.get(key) ?? (await Comparer.of({ ...options, ...inside }, context));
    comparers.set(key, comparer);
    const isGuess = paired.guessed.has(names[0]);
    pairs.push({ names, isGuess, selection: inside, comparer });
  }
  const counts = (name: string) => selectionIn([name], ignored, chosen) !== null;
  const unpaired = [paired.only[0].filter(counts), paired.only[1].filter(counts)] as const;
  if (pairs.length + unpaired.flat().length === 0) {
    throw new OptionError("ignore", null, "excludes every file, so nothing would be compared");
  }
  return {
    pairs,
    unpaired,
    notes: paired.notes,
    leftOut: leftOut.concat(paired.only.flat().filter((name) => !counts(name))),
    confirmMatch() {
      for (const comparer of comparers.values()) comparer.confirmMatch();
    },
  };
}

/** Parses `run.log`, `lib/`, `[name="a.json"]` or `[name="a.json"].content.hp`. */
function fileRuleOf(text: string, names: readonly string[]): FileRule {
  const files = entrySteps(text);
  if (selectsAny(files, names)) return { files, inner: null };
  const [file, content, ...rest] = readPath(text) ?? [];
  if (file !== undefined && "key" in file && file.key === "name" && selectsAny([file], names)) {
    if (content === undefined) return { files: [file], inner: null };
    if (pathText([content]) === CONTENT && rest.length > 0)
      return { files: [file], inner: pathText(rest) };
  }
  return { files: null, inner: text };
}

function selectsAny(steps: readonly KeyStep[], names: readonly string[]): boolean {
  return names.some((name) => steps.some((step) => fitsKey(JSON.stringify(name), step)));
}

/** Selects within a file, or returns null to exclude it. `names` has its name in each folder. */
function selectionIn(
  names: readonly string[],
  ignored: readonly FileRule[],
  chosen: readonly FileRule[],
): FileSelection | null {
  const innerOf = (rules: readonly FileRule[]) =>
    rules
      .filter(({ files }) => files === null || selectsAny(files, names))
      .map(({ inner }) => inner);
  const [ignore, only] = [innerOf(ignored), innerOf(chosen)];
  const isInner = (name: string | null) => name !== null;
  if (!ignore.every(isInner) || (chosen.length > 0 && only.length === 0)) return null;
  return { ignore, only: only.every(isInner) ? only : [] };
}
