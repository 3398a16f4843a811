import { LIMITS } from "../../../base/limits.ts";
import { type RunContext, runInSlices } from "../../../base/run_context.ts";
import type { BinaryFormat } from "../../formats/binary/binary_format.ts";
import { type ParsedBinary, parseBinary } from "../../formats/binary/binary_tree.ts";
import { TOP } from "../../formats/binary/node_table.ts";
import type { DetectedBy, FormatCandidate } from "../../formats/index.ts";

/**
 * The bits of evidence that a format needs without a magic number or file name. It was checked on
 * 100,000 generated pairs of each kind, differing in one byte. At most 6 pairs of random bytes, of
 * fixed-width records or of varint records were misread, but 399 of tag-length-value records, which
 * resemble protobuf.
 */
const MIN_BITS_TO_RECOGNISE = 20;
/** With fewer bits, the format isn't even suggested. */
const MIN_BITS_TO_SUGGEST = 8;

export interface RecognisedFormat {
  readonly name: string;
  readonly sign: DetectedBy;
  readonly files: readonly ParsedBinary[];
}

export interface FormatRecognition {
  /** The parsed files; null if no format fits, or the evidence is weak or ambiguous. */
  readonly read: RecognisedFormat | null;
  /** If `read` is null: the formats that parse all files completely, as suggestions. */
  readonly possible: readonly string[];
  /** A format that the magic number or file name indicates, but in which no file parses. */
  readonly failed: RecognisedFormat | null;
}

/**
 * Parses one or two files in the first format that an option, magic number or file name indicates,
 * or else in the only one that fits. `explicitFormat` replaces the reader of the format that the
 * option names.
 */
export async function recogniseBinaryFormat(
  files: readonly Uint8Array[],
  candidates: readonly FormatCandidate[],
  explicitFormat?: BinaryFormat,
  runContext?: RunContext,
): Promise<FormatRecognition> {
  const maxNodes = runContext?.isServed ? LIMITS.served_binary_values : LIMITS.binary_values;
  const parsed: RecognisedFormat[] = [];
  let failed: RecognisedFormat | null = null;
  for (const { row, sign } of candidates) {
    const format = (sign === "option" && explicitFormat) || (await row.load());
    await runContext?.begin?.();
    // Most readers never yield, so yield before and after each long file.
    if (runContext?.counter.shouldYieldAfter(files[0]?.length ?? 0)) await runContext.pause();
    const known = format.prepare?.(files, maxNodes);
    const read: ParsedBinary[] = [];
    for (const bytes of files) {
      read.push(await runInSlices(parseBinary(format, bytes, known, maxNodes), runContext));
      if (runContext?.counter.shouldYieldAfter(bytes.length)) await runContext.pause();
      if (sign === "parsing" && !read.every(isPlausibleParse)) break;
    }
    const recognised = { name: row.name, sign, files: read };
    if (sign === "parsing") {
      if (read.every(isPlausibleParse)) parsed.push(recognised);
    } else if (
      sign === "option" ||
      read.some(({ parseError }) => parseError === null || parseError.isLimit)
    ) {
      return { read: recognised, possible: [], failed: null };
    } else failed ??= recognised;
  }
  const possible = parsed.filter((format) => evidenceOf(format) >= MIN_BITS_TO_SUGGEST);
  const [only] = parsed;
  if (only !== undefined && parsed.length === 1 && evidenceOf(only) >= MIN_BITS_TO_RECOGNISE) {
    return { read: only, possible: [], failed: null };
  }
  return { read: null, possible: possible.map(({ name }) => name), failed };
}

/**
 * Whether a trial parse reached the end or a limit, with only containers at the top level. Almost
 * any bytes parse as a sequence of scalars.
 */
function isPlausibleParse({ table, parseError }: ParsedBinary): boolean {
  return (
    (parseError === null || parseError.isLimit) &&
    table.parts(TOP).every((row) => table.type(row).shape !== undefined)
  );
}

/**
 * The lowest of the files' scores. They aren't summed, because a similar second file adds no
 * evidence.
 */
function evidenceOf({ files }: RecognisedFormat): number {
  return Math.min(...files.map(({ table }) => table.evidence));
}
