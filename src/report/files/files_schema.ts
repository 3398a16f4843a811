import * as z from "zod";
import { LIMITS } from "../../base/limits.ts";

/** The schema of a report's `files` field, which describes a comparison of two files. */
export const filesSchema = z.strictObject({
  expected: z.string(),
  actual: z.string(),
  file: z
    .string()
    .optional()
    .describe("If the dumps are folders, the first file that differs. Offsets refer to that file"),
  read_as: z
    .enum(["layout", "text", "bytes"])
    .describe("Whether locations are given as layout fields, text positions or bytes"),
  format: z
    .string()
    .optional()
    .describe("The format used to compare two differing files, as a value for the `as` option"),
  decoded_from: z
    .strictObject({ expected: z.string().nullable(), actual: z.string().nullable() })
    .optional()
    .describe(
      "How each file's bytes were encoded as text: hex, hex listing, base64, numbers, hex numbers or string literal; null if they weren't. Offsets, sizes and hashes refer to the decoded bytes",
    ),
  suggested_as: z
    .string()
    .optional()
    .describe("The `as` value that would decode files that were compared without decoding"),
  recognised_by: z
    .enum(["option", "magic", "name", "parsing"])
    .optional()
    .describe("Why this format was chosen. Binary formats only"),
  inner_formats: z
    .array(z.string())
    .optional()
    .describe("The formats used to compare embedded files"),
  faults: z
    .array(
      z.strictObject({
        file: z.enum(["expected", "actual"]),
        format: z.string(),
        offset: z.int().describe("Where parsing stopped, or where the embedded file begins"),
        path: z
          .string()
          .nullable()
          .describe("The path of the embedded file; null for the outer file"),
        message: z.string(),
        is_limit: z.boolean().describe("The file may be valid, but is too large"),
      }),
    )
    .optional()
    .describe("Places where a file can't be parsed in a binary format"),
  doc: z.string().nullable().describe("The layout's documentation for the first wrong field"),
  other_order: z
    .array(z.string())
    .nullable()
    .describe(
      "Fields for which reversing the byte order is enough to reproduce the actual file exactly",
    ),
  cause: z
    .strictObject({
      kind: z.enum(["byte-order", "width", "nul", "length", "padding", "element-order"]),
      fields: z.array(z.string()),
      description: z.string(),
    })
    .nullable()
    .optional()
    .describe("A single bug that is enough to reproduce the actual file exactly"),
  damage: z
    .strictObject({
      bug: z
        .string()
        .describe("The id of a transport bug, as in the built-in labs, or `printed-hash`"),
      title: z.string(),
      fix: z.string(),
      lacks_only_nuls: z
        .literal(true)
        .optional()
        .describe("Nothing but NUL bytes is missing, which a bug in the program could also cause"),
    })
    .optional()
    .describe(
      "Corruption in transit that turns the expected dump into exactly the actual one. Custom labs only",
    ),
  previous_sha256: z
    .string()
    .optional()
    .describe(
      "The hash that the case's recording replaced. If the wrong output has this hash, `doc` is null and the runbook row's `text` is empty. Custom labs only",
    ),
  elements: z
    .strictObject({
      total: z.int().describe("The number of elements that differ"),
      first: z
        .string()
        .nullable()
        .optional()
        .describe("The path of the difference that comes first in the dump"),
      differences: z
        .array(
          z.strictObject({
            what: z.enum(["missing", "added", "different"]),
            path: z
              .string()
              .describe(
                "The path to an element, identified by key, or to one of its fields, such as units[id=7].hp",
              ),
            expected: z.string().nullable(),
            actual: z.string().nullable(),
            description: z.string(),
          }),
        )
        .describe("The first few differences"),
      reordered: z.array(z.string()).describe("Lists whose elements are in a different order"),
    })
    .nullable()
    .optional()
    .describe(
      "Differences in lists that have an -assay-key, regardless of element position. Also covers a list without a key if only its order differs",
    ),
  order: z
    .strictObject({
      of: z.string().describe("A list in the layout, or `lines` or `bytes`"),
      count: z.int().nullable().describe("null for a very long list"),
      wrong: z
        .string()
        .optional()
        .describe("The path of the wrong value that changes the order, if there is one"),
      description: z.string(),
    })
    .nullable()
    .optional()
    .describe("The reordering at the first difference"),
  finding: z
    .string()
    .optional()
    .describe(
      "A description of the result: the first difference in text or JSON, the extra records at the end, or confirmation that all compared parts agree",
    ),
  besides: z
    .array(z.string())
    .optional()
    .describe("The first few other lines or JSON values that differ"),
  besides_total: z
    .int()
    .optional()
    .describe(
      "The number of other differences. One sentence may cover several; a reordering or formatting difference counts once",
    ),
  differences: z
    .array(
      z.strictObject({
        what: z.enum(["changed", "missing", "added", "moved", "respelled"]),
        path: z
          .string()
          .describe(
            "The path, in the syntax that `ignore` and `only` accept; empty for the whole file",
          ),
        expected: z.string().nullable().describe("null if the value is missing from that file"),
        actual: z.string().nullable().describe("For `moved`, the element that comes first"),
        expected_offset: z.int().describe("Where it begins, or would begin"),
        actual_offset: z.int(),
        expected_inner_offset: z
          .int()
          .optional()
          .describe("The offset in the unpacked bytes of the embedded file at `expected_offset`"),
        actual_inner_offset: z.int().optional(),
        form: z
          .string()
          .nullable()
          .describe("What to pass to `ignore`, if the values themselves don't differ"),
        count: z
          .int()
          .describe(
            "The number of places with this kind of difference. This entry describes the first",
          ),
        others: z.array(z.string()).describe("The next elements that are missing or added"),
      }),
    )
    .optional()
    .describe("The reported differences, as data"),
  unlisted: z.int().optional().describe("The number of differences that aren't listed"),
  floats: z
    .strictObject({
      count: z.int(),
      absolute: z.number(),
      relative: z.number(),
      ulp: z.number(),
      path: z.string().describe("Where the distance in ulp is largest"),
    })
    .optional()
    .describe("The floats that count as different, and their largest distance in each measure"),
  varying: z
    .strictObject({
      names: z
        .array(z.string())
        .describe("Values to pass to `ignore`: `timestamps`, or a word such as `pid=`"),
      lines: z.int().nullable().describe("null for a very long file"),
      first_other_line: z
        .int()
        .nullable()
        .describe("The first line that differs in any other way; null if none was found"),
    })
    .optional()
    .describe(
      "Lines of text that differ in timestamps, or in a word that differs in nearly every line, unless those are ignored",
    ),
  differing_runs: z
    .int()
    .optional()
    .describe("For files that are read as bytes: the number of contiguous ranges that differ"),
  observation: z
    .enum(["byte-order", "length-prefix", "zeros", "digests"])
    .optional()
    .describe(
      "The pattern that accounts for every differing byte in files with no format, or `digests` if two digests differ. `hint` describes it",
    ),
  hint: z
    .string()
    .optional()
    .describe(
      "What the wrong numbers or bytes have in common and what might cause it, or what decoding two text files would reveal",
    ),
  only_space: z
    .boolean()
    .optional()
    .describe("Both files are JSON with the same values, and only white space differs"),
  caveat: z
    .enum(["all-ignored", "guess"])
    .optional()
    .describe(
      "Set if the match didn't compare any values, or relies on a guess about protobuf that `finding` describes",
    ),
  ignored: z
    .array(z.strictObject({ field: z.string(), reason: z.string() }))
    .describe(`The first ${LIMITS.listed_ignored} ignored fields that differ`),
  ignored_total: z.int().optional().describe("The total number of ignored fields that differ"),
  notes: z
    .array(z.string())
    .describe("Where a file doesn't fit the layout, and what was compared less closely"),
  is_misread: z
    .literal(true)
    .optional()
    .describe("The layout reads a file at the wrong offsets, so correct fields may seem to differ"),
  is_shifted: z
    .literal(true)
    .optional()
    .describe("The first wrong field has only moved, because of the bytes before it"),
  is_misfit: z
    .boolean()
    .optional()
    .describe("The layout doesn't fit the expected file, so the first wrong field may be misread"),
});
