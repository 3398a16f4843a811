import { findLeadingHash, type RunFlags } from "./terminal_lines.ts";

/**
 * Finds the hashes in a test's output. A log is split into sections, one per run: a section starts
 * at the first line after a hash that has flags, or names another scenario.
 */

export interface LoggedCommand {
  readonly flags: string;
  readonly line: string;
  /** The index of its line. */
  readonly at: number;
}

/** A hash on one line of a log. */
export interface HashMention {
  /** In lower case. */
  readonly sha256: string;
  /** The line, shortened around the hash. */
  readonly quote: string;
  readonly section: number;
  /** The index of the line. */
  readonly at: number;
  /** The last command in its section, on this line or above. */
  readonly command: LoggedCommand | null;
  /** Whether the line calls it the expected value. */
  readonly isWanted: boolean;
}

/** The first mention of a hash in a section. */
export interface LoggedHash extends HashMention {
  /** The quotes of its first few mentions in that section. */
  readonly lines: readonly string[];
}

export interface Log {
  /** One entry for each hash and section, in the log's order. */
  readonly hashes: readonly LoggedHash[];
  readonly mentions: readonly HashMention[];
  readonly commands: readonly LoggedCommand[];
  /** Whether the words name several scenarios, as in `scenario A` and `TestScenarioB`. */
  readonly namesSeveral: boolean;
}

/** Matches exactly 64 hex digits. After `sha256:`, they are a container image's digest. */
const HASH = /(?<![0-9a-f]|sha256:)[0-9a-f]{64}(?![0-9a-f])/gi;
const SCENARIO_NAME = /scenario[ _/]?(?!s\b)([a-z]\d{0,3})(?![a-z\d])/i;
/** Matches the text before a test's expected value: `want`, `expected_hash =`, `expected to be`. */
const WANTED_BEFORE =
  /(?<![a-z])(?:want|wanted|expected)(?:[ _-]?(?:hash|sha256|digest|value|output|to be))?\W*$/i;
const WANTED_AFTER = /^["'`]? +\((?:want|wanted|expected)\)/i;
const MAX_QUOTED_LINES = 3;
/** How much of a long line is quoted on each side of the hash. */
const QUOTED_CHARACTERS = 120;

export function readLog(lines: readonly string[], runFlags: RunFlags): Log {
  const hashes: LoggedHash[] = [];
  const mentions: HashMention[] = [];
  const commands: LoggedCommand[] = [];
  const names = new Set<string>();
  let lastName: string | null = null;
  let section = newSection(0);
  for (const [at, line] of lines.entries()) {
    const flags = runFlags.find(line);
    const name = SCENARIO_NAME.exec(line)?.[1]?.toUpperCase() ?? null;
    const isOtherName = name !== null && name !== lastName;
    if ((flags !== null || isOtherName) && section.quotes.size > 0) {
      section = newSection(section.index + 1);
    }
    // A command above another scenario's name may be the hint for rerunning the previous one.
    if (isOtherName && lastName !== null) section.command = null;
    if (flags !== null) {
      section.command = { flags, line, at };
      commands.push(section.command);
    }
    lastName = name ?? lastName;
    if (name !== null) names.add(name);
    for (const [sha256, { column, isWanted }] of findHashes(line)) {
      if (runFlags.isValue(sha256)) continue;
      const mention = {
        sha256,
        quote: quoteAround(line, column),
        section: section.index,
        at,
        command: section.command,
        isWanted,
      };
      mentions.push(mention);
      const quotes = section.quotes.get(sha256) ?? [];
      if (quotes.length === 0) {
        section.quotes.set(sha256, quotes);
        hashes.push({ ...mention, lines: quotes });
      }
      if (quotes.length < MAX_QUOTED_LINES) quotes.push(mention.quote);
    }
  }
  return { hashes, mentions, commands, namesSeveral: names.size > 1 };
}

interface Section {
  readonly index: number;
  command: LoggedCommand | null;
  /** The quoted lines of each hash. */
  readonly quotes: Map<string, string[]>;
}

function newSection(index: number): Section {
  return { index, command: null, quotes: new Map() };
}

/** Maps each hash in a line to its last column, and to whether the line ever calls it expected. */
function findHashes(line: string): Map<string, { column: number; isWanted: boolean }> {
  const leading = findLeadingHash(line);
  const hashes = new Map(leading === null ? [] : [[leading, { column: 0, isWanted: false }]]);
  for (const { 0: digits, index: column } of line.matchAll(HASH)) {
    const [sha256, end] = [digits.toLowerCase(), column + digits.length];
    const isWanted =
      hashes.get(sha256)?.isWanted ||
      WANTED_BEFORE.test(line.slice(Math.max(0, column - QUOTED_CHARACTERS), column)) ||
      WANTED_AFTER.test(line.slice(end, end + QUOTED_CHARACTERS));
    hashes.set(sha256, { column, isWanted });
  }
  return hashes;
}

function quoteAround(line: string, column: number): string {
  const [start, end] = [column - QUOTED_CHARACTERS, column + 64 + QUOTED_CHARACTERS];
  const quote = line.slice(Math.max(0, start), end);
  return `${start > 0 ? "…" : ""}${quote}${end < line.length ? "…" : ""}`;
}
