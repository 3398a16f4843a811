import type { SkippedSearch } from "../dump/budget.ts";

/**
 * The cause index file format. Each suite scenario has one file: a JSON header, then a line for
 * each wrong dump that a known bug or mutation produces. A lookup parses only the header and the
 * matching line.
 *
 *     0123456789ab 17,40-42;1;;839-999
 *
 * A line has a prefix of the dump's SHA-256, then the lists of an {@link IndexEntry}. Trailing
 * empty lists are omitted.
 */

export type IndexEntry = readonly [
  /** Indexes into `IndexNumbering.hypotheses`. */
  hypotheses: readonly number[],
  /** Indexes into `scenario.relatives()`. */
  scenarios: readonly number[],
  /** The states of the correct run that equal the dump, each as its number of completed steps. */
  nearSteps: readonly number[],
  allSteps: readonly number[],
];

/** How many causes of one kind the search tried, and what it skipped. */
export type SearchExtent = readonly [
  tried: number,
  leftOut: readonly (readonly [SkippedSearch["what"], SkippedSearch["why"]])[],
];

export type IndexHeader = readonly [
  fingerprint: string,
  bugs: SearchExtent,
  scenarios: SearchExtent,
  nearSteps: SearchExtent,
  allSteps: SearchExtent,
  mutations: SearchExtent,
];

/** 48 bits: with a thousand lines, fewer than one in 10^11 other dumps matches by chance. */
const KEY_DIGITS = 12;
/**
 * The hash prefix length in the directory. It can be short, because a false match only costs
 * reading one more file.
 */
const DIRECTORY_DIGITS = 4;

/** The path of a scenario's file, in data/ and among the static assets. */
export function indexPath(lab: string, scenario: string): string {
  return `/causes/${lab}/${scenario}.txt`;
}

export function isScenarioIndex(path: string): boolean {
  return /^\/causes\/[^/]+\/[^/]+$/.test(path);
}

/** The path of a lab's directory, a file derived by the build that maps hashes to scenarios. */
export function directoryPath(lab: string): string {
  return `/causes/${lab}.txt`;
}

/** Formats an index file. `entries` is keyed by SHA-256. */
export function formatIndex(header: IndexHeader, entries: ReadonlyMap<string, IndexEntry>): string {
  const lines = [...entries].map(([sha256, entry]) =>
    `${sha256.slice(0, KEY_DIGITS)} ${entry.map(formatNumbers).join(";")}`.replace(/;+$/, ""),
  );
  return `${[JSON.stringify(header), ...lines.sort()].join("\n")}\n`;
}

/** Parses an index file's header. Returns null if the file is stale or isn't an index. */
export function readIndexHeader(file: string, fingerprint: string): IndexHeader | null {
  if (!file.startsWith(`["${fingerprint}"`)) return null;
  return JSON.parse(file.slice(0, file.indexOf("\n")));
}

export function readEntry(file: string, sha256: string): IndexEntry | null {
  const key = `\n${sha256.slice(0, KEY_DIGITS)} `;
  const start = file.indexOf(key);
  const end = file.indexOf("\n", start + 1);
  if (start < 0 || end < 0) return null;
  const lists = file.slice(start + key.length, end).split(";");
  const [hypotheses = [], scenarios = [], nearSteps = [], allSteps = []] = lists.map(readNumbers);
  return [hypotheses, scenarios, nearSteps, allSteps];
}

/** Maps each hypothesis number in a scenario's file to its dump's hash prefix. */
export function readHashes(file: string): Map<number, string> {
  const lines = [...file.matchAll(/^(\w+) ([\d,-]*)/gm)];
  return new Map(
    lines.flatMap(([, key = "", numbers = ""]) =>
      readNumbers(numbers).map((number) => [number, key] as const),
    ),
  );
}

/** Formats a scenario's line in the directory: its id, and a prefix of each hash in its file. */
export function directoryLine(scenario: string, file: string): string {
  const lines = file.trimEnd().split("\n").slice(1);
  return `${scenario} ${lines.map((line) => line.slice(0, DIRECTORY_DIGITS)).join(" ")}\n`;
}

/** Lists the ids of the scenarios whose files may contain this hash. */
export function readDirectory(directory: string, sha256: string): string[] {
  return directory
    .split("\n")
    .filter((line) => line.includes(sha256.slice(0, DIRECTORY_DIGITS)))
    .map((line) => line.slice(0, line.indexOf(" ")));
}

function formatNumbers(numbers: readonly number[]): string {
  const ranges: [number, number][] = [];
  for (const number of numbers) {
    const last = ranges.at(-1);
    if (last?.[1] === number - 1) last[1] = number;
    else ranges.push([number, number]);
  }
  return ranges.map(([first, last]) => (first === last ? first : `${first}-${last}`)).join();
}

function readNumbers(text: string): number[] {
  if (text === "") return [];
  return text.split(",").flatMap((range) => {
    const [first = 0, last = first] = range.split("-").map(Number);
    return Array.from({ length: last - first + 1 }, (_, i) => first + i);
  });
}
