import { areEqual, concatenated } from "../base/bytes.ts";
import type { Ignoring } from "../diff/files/files_findings.ts";
import { judgeFiles } from "../diff/files/judge_files.ts";
import { LineChoice } from "../diff/files/line_choice.ts";
import { maskedField } from "../diff/files/text_differences.ts";
import { reportOfFiles } from "../report/files/files_report.ts";
import type { Report } from "../report/schema.ts";
import { shorten } from "../report/words/visible.ts";
import type { FilePart } from "./chosen_names.ts";

/** How many lines after the first difference are compared, to see whether one was inserted or lost. */
const LINES_AFTER = 20;
/** The most lines that are read after the difference, empty ones included. */
const MOST_LINES = 1000;
const SHOWN_CHARACTERS = 200;

/** A text that is too long to be held in memory. */
export interface LongText {
  readonly name: string;
  open(): TextLines;
}

export interface TextLines {
  readonly name: string;
  /** The bytes of the lines that were passed on, and of those after them. */
  readonly taken: number;
  readonly left: number;
  /** The hash of what was read, and the size of the whole text. */
  readonly summary: { readonly sha256: string; readonly size_bytes: number };
  /** The next line with its end; null after the last one. It is valid until the next call. */
  next(): Uint8Array | null;
  close(): void;
}

/** Compares two texts of any length line by line, up to the first difference. */
export async function compareLong(
  [a, b]: readonly [LongText, LongText],
  ignoring: Ignoring,
  command: string,
): Promise<Report> {
  const files = [a.open(), b.open()] as const;
  const [ours, theirs] = files;
  try {
    const choice = new LineChoice(ignoring);
    let [number, offset] = [0, 0];
    let shared = new Uint8Array(0);
    let isInBoth = true;
    for (;;) {
      const [one, other] = [ours.next(), theirs.next()];
      if (one === null && other === null) break;
      let passed = other === null ? [] : [other];
      if (one === null || other === null || !choice.areEqual(one, other, number + 1)) {
        const wanted = linesFrom(ours, one);
        passed = linesFrom(theirs, other);
        const [expected, actual] = [wanted, passed].map((lines) =>
          concatenated([shared, ...lines]),
        ) as [Uint8Array, Uint8Array];
        const start = { line: Math.max(0, number - 1), offset: offset - shared.length };
        const parts = [expected, actual] as const;
        // After ignored members of another length, the same bytes have other offsets.
        const isInStep = ours.taken - expected.length === start.offset;
        const named = { ...ignoring, start, spans: isInStep ? ignoring.spans : [] };
        const before = isInBoth ? `both have line ${number}` : `line ${number} still agrees`;
        const report = await reportOnParts(command, files, parts, named, [
          number === 0 ? "the first lines differ" : `${before}: ${shownLine(shared)}`,
          `nothing was compared after line ${number + Math.max(wanted.length, passed.length)}; the hashes are those of the bytes read until there`,
        ]);
        // If these lines only differ in what doesn't count, the rest may still be wrong.
        if (report.verdict !== "match") return withMasked(report, choice);
        const told = report.files?.ignored.map(({ field }) => field) ?? [];
        for (const name of ignoring.fields) {
          if (told.includes(maskedField(name))) choice.masked.add(name);
        }
      }
      for (const line of passed) {
        number++;
        offset += line.length;
        shared = Uint8Array.from(line);
      }
      isInBoth = passed.length === 1 && one !== null && areEqual(one, shared);
    }
    choice.check();
    const report = await reportOnParts(command, files, [shared, shared], ignoring, []);
    return withMasked(report, choice);
  } finally {
    for (const file of files) file.close();
  }
}

/** Says which parts of lines were ignored, if they only differ before the reported lines. */
function withMasked(report: Report, { masked }: LineChoice): Report {
  const { files } = report;
  const untold = [...masked]
    .map(maskedField)
    .filter((name) => !files?.ignored.some(({ field }) => field === name));
  if (!files || untold.length === 0) return report;
  const ignored = [...files.ignored, ...untold.map((field) => ({ field, reason: "--ignore" }))];
  return { ...report, files: { ...files, ignored, ignored_total: ignored.length } };
}

/** A long file, a few lines at a time. */
export function* partsOfLong(text: LongText): Generator<FilePart> {
  const file = text.open();
  try {
    let linesBefore = 0;
    const next = () => linesFrom(file, file.next());
    for (let lines = next(); lines.length > 0; lines = next()) {
      yield { bytes: concatenated(lines), linesBefore };
      linesBefore += lines.length;
    }
  } finally {
    file.close();
  }
}

function shownLine(line: Uint8Array): string {
  return shorten(new TextDecoder().decode(line).trimEnd(), SHOWN_CHARACTERS);
}

/** The report on the lines around the first difference, with the sizes of the whole files. */
async function reportOnParts(
  command: string,
  [ours, theirs]: readonly [TextLines, TextLines],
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
  const { verdict, differences } = report;
  return {
    ...report,
    differences: differences && {
      ...differences,
      ...(verdict === "truncated" && { missing_bytes: differences.missing_bytes + ours.left }),
      ...(verdict === "trailing-bytes" && { extra_bytes: differences.extra_bytes + theirs.left }),
    },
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

/** The line that was read last, and some after it. Empty ones don't count, because they don't in JSON. */
function linesFrom(file: TextLines, first: Uint8Array | null): Uint8Array[] {
  const lines: Uint8Array[] = [];
  let full = 0;
  for (let line = first; line !== null; line = file.next()) {
    if (line.some((byte) => byte > 0x20)) full++;
    if (lines.push(new Uint8Array(line)) === MOST_LINES || full > LINES_AFTER) break;
  }
  return lines;
}
