import type { Alignment, NoAlignment } from "../align/align.ts";
import type { Change } from "../align/edit_script.ts";
import type { BinaryFindings } from "../binary/binary_diff.ts";
import type { Diff } from "../difference.ts";
import type { Digests, RawObservation } from "../layout/causes/observation.ts";
import type { IgnoredField } from "../layout/layout_differences.ts";
import type { ReorderedList } from "../layout/layout_orders.ts";
import type { ResizedField } from "../layout/resized_field.ts";
import type { ToldFields } from "../layout/told_fields.ts";
import type { DifferentWidths, WrittenOtherwise } from "../layout/written_otherwise.ts";
import type { WrongField } from "../layout/wrong_field.ts";
import type { Comparison } from "../stream/comparator.ts";
import type { FormatDiff, NamedParts } from "./format_diff.ts";
import type { MovedBytes } from "./moved_bytes.ts";
import type { RecurringBytes } from "./recurring_bytes.ts";

/** A dump that was given, and its hash. */
export interface GivenDump {
  readonly bytes: Uint8Array;
  readonly sha256: string;
}

/** Bytes that may differ, both included. */
export interface ByteSpan {
  readonly from: number;
  readonly until: number;
}

/** Fields and bytes that may differ, in addition to those that the layout ignores. Without a layout, fields are members of JSON. */
export interface Ignoring extends NamedParts {
  readonly spans: readonly ByteSpan[];
}

/** The result of reading a dump with a layout. */
export interface LayoutReading {
  /** A message if the layout ends before the dump; otherwise null. */
  readonly shortness: string | null;
  /** What was passed over in the layout itself. */
  readonly warnings: readonly string[];
  readonly fault: string | null;
  /** The path of the field at which the reading stopped; null if it didn't. */
  readonly unread: string | null;
  readonly breaches: readonly string[];
}

/** The findings about two files of any program. */
export interface FilesFindings extends Omit<WrittenOtherwise, "moved">, Partial<BinaryFindings> {
  readonly expected: GivenDump;
  readonly actual: GivenDump;
  /** How places are named: by the layout's fields, by lines, or by offsets. */
  readonly read_as: "layout" | "text" | "bytes";
  /** Offsets of `comparison` and `alignment` count from here: equal beginnings of large files are left out. */
  readonly base: number;
  /** Equal bytes that were left out, at both ends. */
  readonly left_out: number;
  readonly comparison: Comparison;
  readonly alignment: Alignment | NoAlignment;
  /** All bytes that differ by the layout or by lines, ignored ones too: put into the expected file, they give the actual one. */
  readonly changes?: readonly Change[] | null;
  /** The first wrong field as the layout reads it; null without a layout, and where no field has a name. */
  readonly wrong: WrongField | null;
  /** The parts at the first difference that are only in another order; null if something else differs there. */
  readonly moved: ReorderedList | MovedBytes | null;
  /** The fields or elements that the layout reads after the expected end; null if those bytes may be other output. */
  readonly extra?: { readonly path: string; readonly count: number } | null;
  /** Without a layout: the fixed distance at which bytes differ, if there is one. */
  readonly recurring?: RecurringBytes | null;
  /** Without a layout: what the differing bytes have in common. */
  readonly observation?: RawObservation | Digests | null;
  /** For plain bytes: how many runs of them differ, compared offset by offset. */
  readonly differing_runs?: number;
  /** Numbers of another width; then `comparison` lists what differs apart from that. */
  readonly widths: DifferentWidths | null;
  /** The first ignored fields that differ. */
  readonly ignored: readonly IgnoredField[];
  readonly ignored_total: number;
  /** Whether fields were compared although they may differ, because the layout doesn't fit where they end. */
  readonly ignores_nothing?: boolean;
  /** Whether anything may differ. Then a cause says nothing about those bytes. */
  readonly has_ignored?: boolean;
  /** The differing fields of a layout; null if it doesn't fit, or if a guess explains them. */
  readonly told?: ToldFields | null;
  /** A field of another size that shifts all later ones; then `comparison` lists only that field. */
  readonly resized?: ResizedField | null;
  /** How far the floats of a layout differ. */
  readonly distances?: Pick<Diff, "floats" | "tolerated">;
  /** Chosen fields that neither file has, or that are ignored. */
  readonly uncompared?: readonly string[];
  /** Lists whose elements were only compared by index, because they are too long for a server. */
  readonly by_index?: readonly string[];
  /** How the files differ in their format of text; null if they are equal or have none, or with a layout. */
  readonly text: FormatDiff | null;
  /** How the layout fits each file; null without a layout. */
  readonly readings: readonly [LayoutReading, LayoutReading] | null;
}

export type TwoFiles = readonly [expected: Uint8Array, actual: Uint8Array];

/** What the comparison of two files finds, beside the files themselves. */
export type Compared = Omit<FilesFindings, "expected" | "actual" | "ignored" | "ignored_total">;
