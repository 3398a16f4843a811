import type { FloatSummaries } from "../../../trees/difference.ts";
import type { FilesExplanation } from "./explain_files.ts";
import type { ReportedFields } from "./reported_fields.ts";
import type { ResizedField } from "./resized_field.ts";
import type { WrongField } from "./wrong_field.ts";

export interface LayoutParseResult {
  /** A message if the layout ends before the dump; otherwise null. */
  readonly shortness: string | null;
  /** Warnings about parts of the layout that were skipped. */
  readonly warnings: readonly string[];
  readonly parseError: string | null;
  /** The path of the field at which parsing stopped; null if it didn't. */
  readonly unread: string | null;
  readonly violations: readonly string[];
}

/**
 * The findings that need a layout. If `widths` is set, the comparison omits the width differences.
 */
export interface LayoutFindings extends Omit<FilesExplanation, "moved"> {
  /** The first wrong field as the layout reads it; null where no field has a name. */
  readonly wrong: WrongField | null;
  /** Whether a dump was parsed at the wrong offsets from some field on. */
  readonly isMisread: boolean;
  /** Whether the first wrong field has only moved. */
  readonly isShifted: boolean;
  /**
   * The fields or elements that the layout reads after the expected end; null if those bytes may be
   * other output.
   */
  readonly extra: { readonly path: string; readonly count: number } | null;
  /**
   * Whether ignored fields were compared anyway, because the dumps differ in bytes that the layout
   * can't read.
   */
  readonly ignores_nothing?: boolean;
  /** Whether any fields or bytes are ignored. If so, `cause` explains only the compared ones. */
  readonly has_ignored: boolean;
  /** The differing fields; null if the layout doesn't fit, or if a guess explains them. */
  readonly reported: ReportedFields | null;
  /** A resized field that shifts all later ones. If set, the comparison lists only that field. */
  readonly resized: ResizedField | null;
  readonly distances?: FloatSummaries;
  /** The `--only` names that neither file has, or that are ignored. */
  readonly uncompared: readonly string[];
  /** Lists whose elements were only compared by index, because they are too long for a server. */
  readonly by_index: readonly string[];
  readonly parseResults: readonly [LayoutParseResult, LayoutParseResult];
}
