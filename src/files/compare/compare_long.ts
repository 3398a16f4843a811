/**
 * Compares text files that are too long to hold in memory.
 *
 * Both files are read in blocks with equal numbers of entries (non-empty lines), and each pair of
 * blocks is compared like a pair of short files. The first block that differs is bisected to find
 * its first wrong entry. The report covers only the entries around that one.
 */

import { areEqual, concatenated } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import type { Report } from "../../report/schema.ts";
import { shorten } from "../../report/text_parts/visible.ts";
import { compareFiles } from "../diff/compare_files.ts";
import type { CompareSettings } from "../diff/files_findings.ts";
import { isUnappliedName, LimitReached, NothingCompared } from "../diff/format_diff.ts";
import { reportOfFiles } from "../report/files_report.ts";
import { absentMembers, type FilePart } from "./field_selection.ts";

/** How many entries to compare after the first difference, to detect an inserted or missing one. */
const ENTRIES_AFTER = 20;
/** A block ends when it reaches either limit. */
const [BLOCK_ENTRIES, BLOCK_BYTES] = [4096, 1 << 20];
/** Maximum number of empty lines in an entry. */
const MAX_LINES = 1000;
const SHOWN_CHARACTERS = 200;

export interface LongText {
  readonly name: string;
  open(): TextLines;
}

export interface TextLines {
  readonly name: string;
  /** The hash of the bytes read so far, and the size of the whole text. */
  readonly summary: { readonly sha256: string; readonly size_bytes: number };
  /** The next line, including its line ending; null at the end of the text. */
  next(): Uint8Array | null;
  close(): void;
}

/**
 * A line and the empty lines before it. JSON ignores empty lines, so they must not misalign the two
 * files.
 */
interface Entry {
  readonly lines: readonly Uint8Array[];
  /** The entry's position: how many lines and bytes precede it. */
  readonly line: number;
  readonly offset: number;
}

/** Corresponding ranges of the two files. */
type Block = readonly [expected: readonly Entry[], actual: readonly Entry[]];

export async function compareLong(
  [a, b]: readonly [LongText, LongText],
  settings: CompareSettings,
  command: string,
): Promise<Report> {
  const files = [a.open(), b.open()] as const;
  try {
    const [expected, actual] = [entriesOf(files[0]), entriesOf(files[1])];
    const comparer = new BlockComparer(files, settings, command);
    // Blocks overlap by one entry, so that the line before a wrong line is available as context.
    for (let shared: Block = [[], []]; ;) {
      const expectedEntries = takeEntries(expected, BLOCK_ENTRIES, BLOCK_BYTES);
      const actualEntries = takeEntries(actual, expectedEntries.length || 1);
      if (expectedEntries.length + actualEntries.length === 0) break;
      const block = [
        [...shared[0], ...expectedEntries],
        [...shared[1], ...actualEntries],
      ] as const;
      if (!(await comparer.agrees(block))) {
        return await comparer.reportOnFirst(block, [
          [...block[0], ...takeEntries(expected, ENTRIES_AFTER)],
          [...block[1], ...takeEntries(actual, ENTRIES_AFTER)],
        ]);
      }
      shared = [expectedEntries.slice(-1), actualEntries.slice(-1)];
    }
    const { only = [] } = settings;
    if (
      comparer.hasSkippedBlock &&
      (await absentMembers(only, readBlocks(a))).length === only.length
    ) {
      throw new NothingCompared(only.join(" or "));
    }
    return await comparer.reportOn([[], []], []);
  } finally {
    for (const file of files) file.close();
  }
}

class BlockComparer {
  /** Whether a block was skipped because `only` selected nothing in it. */
  hasSkippedBlock = false;
  private hasComparedValue = false;
  /** The ignored differences so far, as a map from path to reason. */
  private readonly ignored = new Map<string, string>();
  private readonly files: readonly [TextLines, TextLines];
  private readonly settings: CompareSettings;
  private readonly command: string;

  constructor(files: readonly [TextLines, TextLines], settings: CompareSettings, command: string) {
    this.files = files;
    this.settings = settings;
    this.command = command;
  }

  async agrees(block: Block): Promise<boolean> {
    if (areEqual(bytesOf(block[0]), bytesOf(block[1]))) {
      this.hasComparedValue = true;
      return true;
    }
    try {
      const { comparison, ignored, isAllIgnored } = await this.check(block);
      this.hasComparedValue ||= !isAllIgnored;
      if (comparison.verdict !== "match") return false;
      for (const { path, reason } of ignored) this.ignored.set(path, reason);
    } catch (error) {
      if (!(error instanceof NothingCompared) || block[0].length !== block[1].length) throw error;
      this.hasSkippedBlock = true;
    }
    return true;
  }

  /**
   * Bisects a block for its first wrong entry, and reports on the entries around it. `longer` is
   * the block plus lookahead.
   */
  async reportOnFirst(block: Block, longer: Block): Promise<Report> {
    const cut = ([expectedEntries, actualEntries]: Block, from: number, until: number): Block => [
      expectedEntries.slice(from, until),
      actualEntries.slice(from, until),
    ];
    let [matching, wrong] = [0, Math.max(block[0].length, block[1].length)];
    while (wrong - matching > 1) {
      const middle = (matching + wrong) >>> 1;
      if (await this.agrees(cut(block, 0, middle))) matching = middle;
      else wrong = middle;
    }
    await this.confirmDifference(cut(block, 0, wrong));
    const [expectedLine, actualLine] = block.map((entries) => entries[matching - 1]?.lines.at(-1));
    const after = cut(longer, matching, wrong + ENTRIES_AFTER);
    const shared = block[1].slice(Math.max(0, matching - 1), matching);
    const number = endOf(shared).line;
    const before =
      expectedLine && actualLine && areEqual(expectedLine, actualLine)
        ? `line ${number} is identical`
        : `line ${number} still agrees`;
    const last = Math.max(...after.map((entries) => endOf(entries).line));
    return this.reportOn(cut(longer, Math.max(0, matching - 1), wrong + ENTRIES_AFTER), [
      actualLine === undefined ? "the first lines differ" : `${before}: ${formatLine(actualLine)}`,
      `nothing was compared after line ${last}; the hashes cover only the bytes read`,
    ]);
  }

  /**
   * Throws if the difference may be an artefact of streaming: a block has no CSV header, and lines
   * are paired by position.
   */
  private async confirmDifference(block: Block): Promise<void> {
    const { text } = await this.check(block);
    const { ignoredPaths, only = [], as } = this.settings;
    const limit = `text above ${LIMITS.file_bytes / 2 ** 20} MiB is compared line by line`;
    const isTable = as === "csv" || this.files.some(({ name }) => /\.[ct]sv$/i.test(name));
    if (isTable && text?.notes.some(isUnappliedName))
      throw new LimitReached(`${limit}, without columns`);
    const dropsLines = [...ignoredPaths, ...only].some((name) => /^line\[[^\]]+=/.test(name));
    const isOutOfStep = text?.diff.differences.every(
      ({ what, path }) => what !== "changed" && path.length === 2,
    );
    if (dropsLines && isOutOfStep && block[0].length === block[1].length) {
      throw new LimitReached(`${limit}, so an excluded line must be in both files`);
    }
  }

  /**
   * Builds the report for a block, with the whole files' sizes and every difference ignored so far.
   */
  async reportOn(block: Block, notes: readonly string[]): Promise<Report> {
    const [expectedFile, actualFile] = this.files;
    const { isInFolder } = this.settings;
    const names = {
      expected: expectedFile.name,
      actual: actualFile.name,
      layout: null,
      isInFolder,
    };
    const findings = await this.check(block);
    for (const { path, reason } of findings.ignored) this.ignored.set(path, reason);
    const isAllIgnored = !this.hasComparedValue && this.ignored.size > 0;
    const report = reportOfFiles({ ...findings, isAllIgnored }, names, this.command);
    const { verdict, differences } = report;
    const [expected, actual] = [expectedFile.summary, actualFile.summary];
    const [left, otherLeft] = [
      expected.size_bytes - endOf(block[0]).offset,
      actual.size_bytes - endOf(block[1]).offset,
    ];
    return {
      ...report,
      differences: differences && {
        ...differences,
        ...(verdict === "truncated" && { missing_bytes: differences.missing_bytes + left }),
        ...(verdict === "trailing-bytes" && { extra_bytes: differences.extra_bytes + otherLeft }),
      },
      expected,
      actual,
      files: report.files && {
        ...report.files,
        // Omit further differences: the end of the block may cut through them.
        besides: [],
        besides_total: 0,
        unlisted: 0,
        ignored: [...this.ignored].map(([field, reason]) => ({ field, reason })),
        ignored_total: this.ignored.size,
        notes: [...notes, ...report.files.notes],
      },
    };
  }

  private check([expectedEntries, actualEntries]: Block) {
    const { line = 0, offset = 0 } = actualEntries[0] ?? {};
    // Apply ignored byte ranges only while both files are at the same offset. Ignored fields of
    // different lengths shift the offsets.
    const spans = (expectedEntries[0]?.offset ?? 0) === offset ? this.settings.spans : [];
    const settings = { ...this.settings, start: { line, offset }, spans };
    return compareFiles([bytesOf(expectedEntries), bytesOf(actualEntries)], null, settings);
  }
}

export function* readBlocks(text: LongText): Generator<FilePart> {
  const file = text.open();
  try {
    const entries = entriesOf(file);
    const next = () => takeEntries(entries, BLOCK_ENTRIES, BLOCK_BYTES);
    for (let block = next(); block.length > 0; block = next()) {
      yield { bytes: bytesOf(block), linesBefore: block[0]?.line ?? 0 };
    }
  } finally {
    file.close();
  }
}

function* entriesOf(file: TextLines): Generator<Entry, undefined> {
  let entry = { lines: [] as Uint8Array[], line: 0, offset: 0 };
  for (let line = file.next(); line !== null; line = file.next()) {
    if (entry.lines.push(line) < MAX_LINES && line.every((byte) => byte <= 0x20)) continue;
    yield entry;
    entry = { lines: [], ...endOf([entry]) };
  }
  if (entry.lines.length > 0) yield entry;
}

/** Reads up to `count` entries. Stops early once they exceed `bytes`. */
function takeEntries(
  entries: Iterator<Entry, undefined>,
  count: number,
  bytes = 64 * BLOCK_BYTES,
): Entry[] {
  const all: Entry[] = [];
  while (all.length < count) {
    const { value } = entries.next();
    if (value === undefined) break;
    all.push(value);
    if (value.offset - (all[0] as Entry).offset > bytes) break;
  }
  return all;
}

/** Counts the file's lines and bytes up to the end of these entries. */
function endOf(entries: readonly Entry[]): Pick<Entry, "line" | "offset"> {
  const { lines = [], line = 0, offset = 0 } = entries.at(-1) ?? {};
  return {
    line: line + lines.length,
    offset: lines.reduce((sum, { length }) => sum + length, offset),
  };
}

function bytesOf(entries: readonly Entry[]): Uint8Array {
  return concatenated(entries.flatMap(({ lines }) => lines));
}

function formatLine(line: Uint8Array): string {
  return shorten(new TextDecoder().decode(line).trimEnd(), SHOWN_CHARACTERS);
}
