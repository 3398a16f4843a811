import { createHash, type Hash } from "node:crypto";
import { closeSync, openSync, readSync, statSync } from "node:fs";
import { isText } from "../files/compare_raw.ts";
import type { Ignoring } from "../files/files_findings.ts";
import { judgeFiles } from "../files/judge_files.ts";
import { LineChoice } from "../files/line_choice.ts";
import { LIMITS } from "../limits.ts";
import { diffCommand } from "../report/files/diff_of_two.ts";
import { reportOfFiles } from "../report/files/files_report.ts";
import type { Report } from "../report/schema.ts";
import { shorten } from "../report/words/shorten.ts";
import { UsageError } from "./usage.ts";

const PIECE_BYTES = 1024 * 1024;
/** The longest line. */
const LINE_BYTES = 16 * PIECE_BYTES;
/** How many lines after the first difference are compared, to see whether one was inserted or lost. */
const LINES_AFTER = 20;
const SHOWN_CHARACTERS = 200;

/** Whether a file is too long to be held in memory. */
export function isLong(file: string): boolean {
  return (statSync(file, { throwIfNoEntry: false })?.size ?? 0) > LIMITS.file_bytes;
}

/** Compares two texts of any length line by line, up to the first difference. */
export async function reportOnLong(
  names: readonly [a: string, b: string],
  ignoring: Ignoring,
  assay: string,
): Promise<Report> {
  const command = diffCommand(names, { ignore: ignoring.fields, only: ignoring.only ?? [] }, assay);
  const files = names.map((name) => new LinesOfFile(name)) as [LinesOfFile, LinesOfFile];
  const [ours, theirs] = files;
  try {
    const choice = new LineChoice(ignoring);
    let [number, offset] = [0, 0];
    let shared = new Uint8Array(0);
    for (;;) {
      const [one, other] = [ours.next(), theirs.next()];
      if (one === null && other === null) break;
      let passed = [other];
      if (one === null || other === null || !choice.areEqual(one, other, number + 1)) {
        passed = [other, ...theirs.some(LINES_AFTER)];
        const [expected, actual] = [[one, ...ours.some(LINES_AFTER)], passed].map((lines) =>
          Buffer.concat([shared, ...lines.filter((line) => line !== null)]),
        ) as [Buffer, Buffer];
        const start = { line: Math.max(0, number - 1), offset: offset - shared.length };
        const parts = [expected, actual] as const;
        const report = await reportOnParts(command, files, parts, { ...ignoring, start }, [
          number === 0
            ? "the first lines differ"
            : `both have line ${number}: ${shownLine(shared)}`,
          `nothing was compared after line ${number + 1 + LINES_AFTER}; the hashes are those of the bytes read until there`,
        ]);
        // If these lines only differ in what doesn't count, the rest may still be wrong.
        if (report.verdict !== "match") return report;
      }
      for (const line of passed) {
        if (line === null) continue;
        number++;
        offset += line.length;
        shared = Uint8Array.from(line);
      }
    }
    choice.check();
    return await reportOnParts(command, files, [shared, shared], ignoring, []);
  } finally {
    for (const file of files) file.close();
  }
}

function shownLine(line: Uint8Array): string {
  return shorten(new TextDecoder().decode(line).trimEnd(), SHOWN_CHARACTERS);
}

/** The report on the lines around the first difference, with the sizes of the whole files. */
async function reportOnParts(
  command: string,
  [ours, theirs]: readonly [LinesOfFile, LinesOfFile],
  parts: readonly [expected: Uint8Array, actual: Uint8Array],
  ignoring: Ignoring,
  notes: readonly string[],
): Promise<Report> {
  const names = [ours.name, theirs.name] as const;
  const findings = await judgeFiles(parts, null, ignoring);
  const report = reportOfFiles(
    findings,
    { expected: names[0], actual: names[1], layout: null },
    command,
  );
  return {
    ...report,
    expected: ours.summary,
    actual: theirs.summary,
    files: report.files && {
      ...report.files,
      // The parts may end in the middle of what follows.
      besides: [],
      besides_total: 0,
      notes: [...notes, ...report.files.notes],
    },
  };
}

/** The lines of a file, which is read in pieces. */
class LinesOfFile {
  readonly name: string;
  private readonly descriptor: number;
  private readonly hash: Hash = createHash("sha256");
  /** What was read and not passed on yet. */
  private rest = Buffer.alloc(0);
  private isAtEnd = false;

  constructor(name: string) {
    this.name = name;
    this.descriptor = openSync(name, "r");
    this.read();
    if (!isText(this.rest)) {
      this.close();
      throw new UsageError(
        `${name} has more than ${LIMITS.file_bytes} bytes; expected at most that, or text`,
      );
    }
  }

  /** The next line with its end; null after the last one. It is valid until the next call. */
  next(): Buffer | null {
    let end = this.rest.indexOf(0x0a);
    while (end < 0 && !this.isAtEnd) {
      const { length } = this.rest;
      if (length > LINE_BYTES) {
        throw new UsageError(`${this.name} has a line of more than ${LINE_BYTES} bytes`);
      }
      this.read();
      end = this.rest.indexOf(0x0a, length);
    }
    const line = this.rest.subarray(0, end < 0 ? this.rest.length : end + 1);
    this.rest = this.rest.subarray(line.length);
    return line.length === 0 ? null : line;
  }

  /** Copies of the next lines. */
  some(most: number): Buffer[] {
    const lines: Buffer[] = [];
    for (let line = this.next(); line !== null; line = this.next()) {
      if (lines.push(Buffer.from(line)) === most) break;
    }
    return lines;
  }

  /** The hash of what was read, and the size of the whole file. */
  get summary(): { readonly sha256: string; readonly size_bytes: number } {
    return { sha256: this.hash.copy().digest("hex"), size_bytes: statSync(this.name).size };
  }

  close(): void {
    closeSync(this.descriptor);
  }

  private read(): void {
    const piece = Buffer.allocUnsafe(PIECE_BYTES);
    const size = readSync(this.descriptor, piece);
    this.isAtEnd = size === 0;
    this.hash.update(piece.subarray(0, size));
    this.rest = Buffer.concat([this.rest, piece.subarray(0, size)]);
  }
}
