import { LIMITS } from "../../base/limits.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { countLines } from "../../base/text/input_text.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import {
  type Alignment,
  alignByChanges,
  alignFields,
  alignmentLimits,
  type NoAlignment,
} from "../../dumps/align/align.ts";
import type { AlignmentInput } from "../../dumps/align/interpretation.ts";
import { Comparator, type Comparison } from "../../dumps/compare/comparator.ts";
import { lineAt, RawFields } from "../../dumps/compare/raw_fields.ts";
import { alignedRangeEnd, type Change, equalEnds } from "../../trees/edit_script.ts";
import { compareFormats } from "./compare_formats.ts";
import type { CompareSettings, RawFindings, TwoFiles } from "./files_findings.ts";
import { type FormatDiff, mustCompareAsText } from "./format_diff.ts";
import { findDigestLines, findDigests } from "./raw/digests.ts";
import { findMovedBytes } from "./raw/moved_bytes.ts";
import type { DigestPair, RawObservation } from "./raw/observation.ts";
import { observeRaw } from "./raw/observe_raw.ts";
import { recogniseFiles } from "./recognise_files.ts";

/** The number of bytes around the difference that a report shows. */
const SHOWN_BYTES = 64;
/** How far to look back for the beginning of a line. */
const MAX_LOOKBACK_BYTES = 1024;

/** Compares two files without a layout: in a detected format, or as bytes. */
export async function compareRaw(
  [expected, originalActual]: TwoFiles,
  settings: CompareSettings,
  runContext: RunContext | undefined,
): Promise<RawFindings> {
  const ends = equalEnds(expected, originalActual);
  const isEqual = ends.prefix === Math.max(expected.length, originalActual.length);
  const kind = await recogniseFiles([expected, originalActual], settings, runContext);
  const areTexts = kind.contents[0].encoding !== null;
  const isSkipped = isEqual && !settings.parsesEqualFiles;
  const text = isSkipped
    ? null
    : await compareFormats([expected, originalActual], kind, settings, runContext);
  // Binary formats apply only to whole files, not to excerpts (`settings.start`).
  const isPlain =
    isSkipped || kind.binary.length === 0 || settings.start || mustCompareAsText(text, settings);
  const { binary, doubts } = isPlain
    ? { binary: null, doubts: [] }
    : await import("./binary/compare_binary.ts").then(({ compareBinary }) =>
        compareBinary([expected, originalActual], kind.binary, settings, runContext),
      );
  // If only ignored parts differ, treat the files as equal.
  const isSame = (binary ?? text)?.isSame === true;
  const actual = isSame ? expected : originalActual;
  const { prefix, suffix } = isSame ? equalEnds(expected, actual) : ends;
  const line = areTexts ? expected.lastIndexOf(0x0a, Math.max(0, prefix - 1)) + 1 : prefix;
  const isUnexplained = !isEqual && !isSame && binary === null && settings.start === undefined;
  const observation = isUnexplained
    ? await findBytePattern([expected, actual], text, runContext)
    : null;
  const observed = observation !== null && "changes" in observation ? observation.changes : null;
  // Widen the compared window to cover known changes, which may reach into the equal prefix or
  // suffix.
  const known = isSame ? null : (text?.changes ?? observed);
  const [earliest, latest] = [known?.[0], known?.at(-1)];
  const begin = Math.min(
    Math.max(line, prefix - MAX_LOOKBACK_BYTES),
    earliest?.expected_offset ?? Infinity,
  );
  const after =
    latest === undefined ? suffix : Math.min(suffix, expected.length - alignedRangeEnd(latest));
  const from = begin - SHOWN_BYTES;
  // Align the window to a 16-byte row of the hex view.
  const base = Math.max(0, 16 * Math.floor(from / 16));
  const cut = Math.max(0, after - SHOWN_BYTES);
  const parts = [expected, actual].map((bytes) => bytes.subarray(base, bytes.length - cut));
  const [expectedBytes, actualBytes] = parts as [Uint8Array, Uint8Array];
  const { start = { line: 0, offset: 0 } } = settings;
  const linesBefore = areTexts ? start.line + countLines(expected.subarray(0, base)) : null;
  const areUtf8 = () => kind.contents.every(({ isUtf8 }) => isUtf8());
  const fields = new RawFields(
    expectedBytes,
    actualBytes,
    start.offset + base,
    linesBefore,
    areUtf8,
  );
  const comparison = await compareInChunks(fields, expectedBytes, actualBytes, runContext);
  const { first } = comparison;
  const changes = known?.map((change) => ({
    ...change,
    expected_offset: change.expected_offset - base,
    actual_offset: change.actual_offset - base,
  }));
  const aligning = alignRaw(
    { text, binary },
    changes,
    { map: fields, expected: expectedBytes, actual: actualBytes },
    runContext,
  );
  // Don't align reversed numbers, whose zeros would look like a shift.
  const isInPlace = observation?.kind === "byte-order";
  // A masked report has no edits, because they would quote raw bytes.
  const isMasked = settings.mayHoldSecret && text !== null && binary === null;
  const isUnshown = settings.isBrief && (binary ?? text)?.diff.total;
  const skipped =
    isSame || isMasked || isUnshown ? "equal" : isInPlace ? "by-offset-is-as-good" : null;
  const mayBeMoved = text === null && first !== null && observation === null;
  return {
    read_as: areTexts ? "text" : "bytes",
    base: start.offset + base,
    left_out: start.offset + base + cut,
    // Take the actual line in full, since its length may differ from the expected line's.
    comparison:
      areTexts && first !== null
        ? { ...comparison, first: { ...first, actual: lineAt(actualBytes, first.field_offset) } }
        : comparison,
    alignment: skipped === null ? await runInSlices(aligning, runContext) : { skipped },
    changes: changes ?? null,
    moved: mayBeMoved ? findMovedBytes(expected, actual, { prefix, suffix }) : null,
    observation,
    ...(!areTexts && { differing_runs: countDifferingRuns(expectedBytes, actualBytes) }),
    text,
    binary,
    doubts,
    layout: null,
  };
}

async function findBytePattern(
  files: TwoFiles,
  text: FormatDiff | null,
  runContext: RunContext | undefined,
): Promise<RawObservation | DigestPair | null> {
  if (text === null) {
    return (
      (await runInSlices(
        observeRaw(files, runContext?.counter ?? new YieldCounter()),
        runContext,
      )) ?? findDigests(files)
    );
  }
  const [first] = text.diff.differences;
  const isLine = text.format === "text" && first?.what === "changed";
  return isLine ? findDigestLines(files, first.offsets) : null;
}

/**
 * Counts runs of differing bytes. The comparator's count is too high, because it splits runs at
 * each 16-byte row.
 */
function countDifferingRuns(expected: Uint8Array, actual: Uint8Array): number {
  const end = Math.min(expected.length, actual.length);
  let runs = 0;
  for (let at = 0; at < end; at++) {
    if (expected[at] !== actual[at] && (at === 0 || expected[at - 1] === actual[at - 1])) runs++;
  }
  return runs;
}

/**
 * A reduced search budget for files that a format has already explained. The full search can take
 * seconds.
 */
const MAX_STEPS_WITH_FORMAT = LIMITS.align_steps / 64;

/**
 * Builds the byte alignment from `changes` if known, or else by searching. Skips the search if the
 * format found a reordering.
 */
function* alignRaw(
  { text, binary }: Pick<RawFindings, "text" | "binary">,
  changes: readonly Change[] | undefined,
  { map, expected, actual }: Pick<AlignmentInput, "map" | "expected" | "actual">,
  runContext: RunContext | undefined,
): Work<Alignment | NoAlignment> {
  const full = alignmentLimits(runContext?.diagnosis_work);
  const limits =
    text || binary ? { ...full, steps: Math.min(full.steps, MAX_STEPS_WITH_FORMAT) } : full;
  if (text === null) {
    return yield* changes === undefined
      ? alignFields(map, expected, actual, limits)
      : alignByChanges(changes, map, expected, actual);
  }
  if (changes === undefined) {
    const isShort = Math.max(expected.length, actual.length) <= LIMITS.ordered_bytes;
    const isOrder = text.diff.differences.some(({ order }) => order !== null);
    if (!isShort || isOrder) return { skipped: "too-different" };
    return yield* alignFields(map, expected, actual, limits);
  }
  if (expected.length === 0) return { skipped: "too-different" };
  const hasShift = changes.some((change) => change.expected_size !== change.actual_size);
  if (!hasShift) return { skipped: "by-offset-is-as-good" };
  return yield* alignByChanges(changes, map, expected, actual);
}

const CHUNK_BYTES = 64 * 1024;

async function compareInChunks(
  fields: RawFields,
  expected: Uint8Array,
  actual: Uint8Array,
  runContext: RunContext | undefined,
): Promise<Comparison> {
  const comparator = new Comparator(fields, expected);
  for (let at = 0; at < actual.length; at += CHUNK_BYTES) {
    comparator.push(actual.subarray(at, at + CHUNK_BYTES));
    if (runContext?.counter.shouldYieldAfter(CHUNK_BYTES >>> 4)) await runContext.pause();
  }
  return comparator.finish();
}
