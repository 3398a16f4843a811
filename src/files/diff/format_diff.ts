import { Problem } from "../../base/errors.ts";
import { type Contents, TEXT_ENCODING } from "../../base/pasted/contents.ts";
import type { Diff, IgnoredDifference } from "../../trees/difference.ts";
import type { Change } from "../../trees/edit_script.ts";
import {
  KEY_TYPES,
  MEMBER_ORDER,
  parseSelectionRule,
  Selection,
  type SelectionRule,
  type SelectionScope,
  VALUE_SPELLING,
} from "../../trees/selection.ts";
import type { Tolerance } from "../../trees/tolerance.ts";
import type { ParseError, Tree } from "../../trees/tree.ts";
import type { BinaryFormat } from "../formats/binary/binary_format.ts";
import type { RaggedRow } from "../formats/format.ts";
import type { BrokenJson } from "../formats/json/json_parse_error.ts";
import { LINE_ENDS } from "../formats/lines/text_value.ts";
import { unescapePath } from "./escaped_text.ts";
import type { LineTracker } from "./line_tracker.ts";
import type { WrongValues } from "./wrong_values.ts";

/** The "forms": differences of formatting, not value. `--ignore` accepts them for any file. */
export const FORMS = [MEMBER_ORDER, VALUE_SPELLING, KEY_TYPES, LINE_ENDS, TEXT_ENCODING];

export interface FormatSettings {
  /** The names from `--ignore`: paths, {@link FORMS} and line masks. */
  readonly ignoredPaths: readonly string[];
  /** The paths from `--only`. If empty, everything is compared. */
  readonly only?: readonly string[];
  readonly tolerance?: Tolerance;
  /** Whether the whitespace between JSON values may differ even without any option. */
  readonly ignoresWhitespace?: boolean;
  /** The fields of a JSON object that may differ or be absent, although no option names them. */
  readonly optionalFields?: readonly string[] | undefined;
  /** Whether to parse even equal files, to find out if any of their values is compared. */
  readonly parsesEqualFiles?: boolean;
  /** The format from `--as`. */
  readonly as?: string | undefined;
  /** A reader built from the user's schema, which replaces the format's default reader. */
  readonly reader?: BinaryFormat;
  /** Used to detect the format by extension. */
  readonly fileNames?: readonly [expected: string, actual: string];
  readonly listed?: number;
  /**
   * Set if only the verdict and the differences will be shown, as for a file in an archive or in a
   * table. A format then finds no byte edits, and collects no values for hints.
   */
  readonly isBrief?: boolean;
  /** Set for a custom lab that leaves a value uncompared, which its reports must not quote. */
  readonly mayHoldSecret?: boolean;
  /** For excerpts, the number of lines and bytes before them; absent for whole files. */
  readonly start?: { readonly line: number; readonly offset: number };
}

export function selectionOf({ ignoredPaths, only = [], tolerance }: FormatSettings): Selection {
  return new Selection(
    ignoredPaths.map(unescapePath).map(parseSelectionRule),
    only.map(unescapePath).map(parseSelectionRule),
    tolerance,
  );
}

/**
 * Whether to skip binary formats such as PEM, because the texts already match or an option selects
 * lines, which decoding would lose.
 */
export function mustCompareAsText(
  text: FormatDiff | null,
  { ignoredPaths, only = [] }: FormatSettings,
): boolean {
  const namesLines = [...ignoredPaths, ...only].some((name) => /^line(\[|$)/.test(name));
  return text !== null && (text.isSame || namesLines);
}

/** Explains why the comparison covered less, or more, than the user would expect. */
export type FormatNote =
  /** The files aren't both of the format that the user has named. */
  | { readonly why: "other-format"; readonly name: string }
  /**
   * The magic number or file name indicates a format in which neither file parses. The error is
   * from the expected file.
   */
  | { readonly why: "unread"; readonly name: string; readonly parseError: ParseError }
  /** Both files parse in these formats, but that may be chance. */
  | { readonly why: "possible"; readonly names: readonly string[] }
  /** An `--ignore` name had no effect, because plain text has no named values. */
  | { readonly why: "no-names"; readonly name: string }
  /** `--only` had no effect, because plain text has no named values. */
  | { readonly why: "all-lines"; readonly name: string }
  /** A lab's `only` selected nothing in these dumps, so it was dropped. */
  | { readonly why: "all-fields"; readonly reason: string }
  /** Assay replaced the ignored bytes with the expected ones before it read the actual text. */
  | { readonly why: "spans" }
  /**
   * The ignored bytes were compared after all, because overwriting them with the expected bytes
   * breaks the actual JSON.
   */
  | { readonly why: "spans-break-json" }
  /** Neither file has a value of this name. `near` is the path that was probably meant. */
  | (AbsentName & { readonly why: "not-found"; readonly near: string | null })
  /** A row with too few or too many cells differs, and no option can select its columns. */
  | (RaggedRow & { readonly why: "ragged-row" })
  /** Several separators fit a table, so it was compared line by line. */
  | { readonly why: "ambiguous-table"; readonly separators: readonly string[] }
  /** The JSON is too deeply nested, so it was compared line by line. */
  | { readonly why: "too-deep" }
  /** A report masks words that may be copies of an uncompared value. */
  | { readonly why: "masked-words" }
  /** A report hides values in a format that can't be masked. */
  | { readonly why: "hidden-values" }
  /** The search for inserted and missing lines or elements stopped early. */
  | { readonly why: "given-up" };

/** Whether a note says that a name did nothing, because the files were read as plain text. */
export function isUnappliedName({ why }: FormatNote): boolean {
  return why === "no-names" || why === "all-lines";
}

/** A text's tree, and what the options select in it. */
export interface ParsedText {
  readonly format: string;
  readonly tree: Tree;
  readonly scope: SelectionScope;
}

export interface DiffPass {
  readonly diff: Diff;
  readonly parsed: readonly [expected: ParsedText, actual: ParsedText];
  readonly values: Pick<WrongValues, "list" | "isAll">;
  /** Where the lines differ; null unless the format is line-based. */
  readonly places: LineTracker | null;
}

/**
 * How two files differ in their format. A difference's `offsets` refer to the original files; all
 * other offsets to the decoded `contents`.
 */
export interface FormatDiff extends DiffPass {
  /** The name in the table of formats. */
  readonly format: string;
  readonly contents: Contents;
  /** Set if the `contents` may hold secrets: each side's lines that may be quoted, by their offset. */
  readonly maskedLines?: readonly ReadonlyMap<number, Uint8Array>[];
  /** The ignored parts of lines. */
  readonly masks: readonly string[];
  /** The byte changes from a line diff; null if there are too many, or if lines are reordered. */
  readonly changes: readonly Change[] | null;
  readonly broken: BrokenJson | null;
  /** Whether plain text lines or scalars are mixed in with JSON lines. */
  readonly hasText: boolean;
  readonly isSame: boolean;
  /** Whether the files agree only because every value is ignored. */
  readonly isAllIgnored: boolean;
  /** Whether the text encodings differ and aren't ignored. */
  readonly hasOtherEncoding: boolean;
  /** The ignored names whose values differ. */
  readonly ignored: readonly Pick<IgnoredDifference, "name" | "reason">[];
  readonly notes: readonly FormatNote[];
  /**
   * For excerpts: the lines and bytes that precede them; null for whole files. Counts then cover
   * only the excerpts.
   */
  readonly start: NonNullable<FormatSettings["start"]> | null;
}

/**
 * Thrown if a comparison hits a limit before finding a difference. The bytes differ, but the
 * options may allow that, so there is no verdict.
 */
export class LimitReached extends Problem {
  readonly limit: string;

  constructor(limit: string) {
    const detail = `no verdict, because Assay hit a limit before finding a difference: ${limit}`;
    super("work-limit-exceeded", [{ detail }]);
    this.limit = limit;
  }
}

/** An `--ignore` or `--only` name that selects nothing, and the format's hint at the reason. */
export interface AbsentName {
  readonly name: string;
  readonly hint?: SelectionRule["hint"];
}

/** Appends the hint about an absent name, if there is one. */
export function withHint(text: string, hint: AbsentName["hint"]): string {
  return hint === undefined ? text : `${text} (${hint})`;
}

export class NothingCompared extends Error {
  /** What neither file has, such as `hp or mp`; null if the message gives another reason. */
  readonly absent: string | null;

  constructor(absent: string | null, why = `neither file has ${absent}`) {
    super(why);
    this.absent = absent;
  }
}
