import type { SkippedSearch } from "../dump/budget.ts";

/**
 * The files of the cause index. A listed scenario has one: a header in JSON, then a line for each wrong dump that a known bug or a
 * mutation gives. A lookup parses only its own line.
 *
 *     0123456789ab 17,40-42;1;;839-999
 *
 * A line has the start of the dump's SHA-256, then the lists of an {@link IndexEntry}. Empty lists at the end are left out.
 */

export type IndexEntry = readonly [
  /** Positions in `Numbering.hypotheses`. */
  hypotheses: readonly number[],
  /** Positions in the scenario's relatives. */
  scenarios: readonly number[],
  /** States of the correct run, each as the number of steps before it. */
  nearSteps: readonly number[],
  allSteps: readonly number[],
];

/** How far the search for one kind of cause went. */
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
/** A match by chance in the directory only costs reading one more file. */
const DIRECTORY_DIGITS = 4;

/** The path of a scenario's file, in data/ and among the static assets. */
export function indexPath(lab: string, scenario: string): string {
  return `/causes/${lab}/${scenario}.txt`;
}

/** The path of a lab's directory, which says in which scenarios to look for a hash. The build derives it. */
export function directoryPath(lab: string): string {
  return `/causes/${lab}.txt`;
}

/** The keys of `entries` are SHA-256 hashes. */
export function formatIndex(header: IndexHeader, entries: ReadonlyMap<string, IndexEntry>): string {
  const lines = [...entries].map(([sha256, entry]) =>
    `${sha256.slice(0, KEY_DIGITS)} ${entry.map(formatNumbers).join(";")}`.replace(/;+$/, ""),
  );
  return `${[JSON.stringify(header), ...lines.sort()].join("\n")}\n`;
}

/** Null if the file has another fingerprint, or isn't an index. */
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

/** The start of each cause's hash in a scenario's file, by the number of the hypothesis. */
export function readHashes(file: string): Map<number, string> {
  const lines = [...file.matchAll(/^(\w+) ([\d,-]*)/gm)];
  return new Map(
    lines.flatMap(([, key = "", numbers = ""]) =>
      readNumbers(numbers).map((number) => [number, key] as const),
    ),
  );
}

/** A scenario's line in the directory: its id, and the start of each hash in its file. */
export function directoryLine(scenario: string, file: string): string {
  const lines = file.trimEnd().split("\n").slice(1);
  return `${scenario} ${lines.map((line) => line.slice(0, DIRECTORY_DIGITS)).join(" ")}\n`;
}

/** The ids of the scenarios whose files may have a hash. */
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
