import { areEqual } from "../../base/bytes.ts";
import { isFolderDump } from "../../files/compare/folder_dump.ts";
import type { CompareSettings, FilesFindings } from "../../files/diff/files_findings.ts";
import { haveSameValues } from "../../files/diff/layout/read_and_compare.ts";
import { IGNORE_LEFTOVER_KEY } from "../../files/formats/kaitai/layout/field_type.ts";
import type { LayoutFile } from "../../files/formats/kaitai/layout/read_layout.ts";
import { describePlace } from "../../files/report/difference_messages.ts";
import { orderDocument } from "../../files/report/order_messages.ts";
import { visible } from "../../report/text_parts/visible.ts";
import { compareLabDumps } from "./check_custom.ts";
import { maskFindings } from "./secrets/masked_findings.ts";

const LISTED_NAMES = 8;

/** Whether two dumps are equal, apart from fields that may differ. */
function agree(layout: LayoutFile | null, expected: Uint8Array, actual: Uint8Array): boolean {
  if (areEqual(expected, actual)) return true;
  return layout !== null && !isFolderDump(expected) && haveSameValues(layout, expected, actual);
}

export interface RunVariation {
  readonly what: string;
  /** Selects the advice, which differs by kind: a layout can't ignore JSON values, for example. */
  readonly kind: "fields" | "json" | "order" | "leftover";
}

/**
 * Compares the dumps from two runs of one command. Returns null if they differ at most in ignored
 * fields.
 */
export async function changedBetween(
  layout: LayoutFile | null,
  dump: Uint8Array,
  again: Uint8Array,
  settings: CompareSettings = { ignoredPaths: [], spans: [] },
): Promise<RunVariation | null> {
  if (agree(layout, dump, again)) return null;
  const compared = await compareLabDumps([dump, again], layout, settings);
  const { comparison } = compared;
  if (comparison.verdict === "match") return null;
  // A path may hold a secret. The byte comparison only supplies the numbers of lines.
  const masked = await maskFindings(compared, { ...settings, arePeers: true }, false);
  const { what, kind } = describeDumpVariation({ ...masked, comparison });
  const isMasked = masked.doubts?.some(({ why }) => why === "masked-words") && what.includes("***");
  return { what: isMasked ? `${what} (*** masks a possible secret)` : what, kind };
}

function describeDumpVariation(findings: FilesFindings): RunVariation {
  const { folder } = findings;
  if (folder === undefined) return describeVariation(findings);
  const { path, sides, kinds } = folder.wrong;
  if (kinds) return { what: `the kind or target of ${visible(path) || "the dump"}`, kind: "json" };
  if (sides.includes(undefined)) return { what: `the presence of ${visible(path)}`, kind: "json" };
  const { what, kind } = describeVariation(findings);
  // Without a layout, advise `ignore`, as for JSON.
  const isKept = kind === "order" || findings.layout !== null;
  return { what: `${what} in ${visible(path)}`, kind: isKept ? kind : "json" };
}

function describeVariation(findings: FilesFindings): RunVariation {
  const { layout, expected, actual, folder } = findings;
  const isUnnamed = layout === null && !findings.binary && folder === undefined;
  if (isUnnamed && expected.bytes.length !== actual.bytes.length) {
    const what = `the dump's size (${expected.bytes.length} and ${actual.bytes.length} bytes)`;
    return { what, kind: "fields" };
  }
  const order = orderDocument(findings);
  if (order !== null) return { what: `the order of ${order.of}`, kind: "order" };
  const { text, binary } = findings;
  const read = binary ?? (text?.format === "json" || folder ? text : null);
  const values = read?.diff.differences.map(({ path }) => describePlace(path)) ?? [];
  const fieldsOrKinds = findings.comparison.groups.flatMap(({ kind, count, fields }) =>
    layout === null || count === 1 ? fields.map(({ path }) => path) : [kind],
  );
  const names = values.length > 0 ? values : fieldsOrKinds;
  const hidden = names.length - LISTED_NAMES;
  const more = hidden > 0 ? ` and ${hidden} more` : "";
  const what = `${names.slice(0, LISTED_NAMES).join(", ")}${more}`;
  const isLeftover = findings.layout?.wrong?.culprit?.includes(IGNORE_LEFTOVER_KEY) === true;
  if (isLeftover && names.length === 1) return { what, kind: "leftover" };
  return { what, kind: values.length > 0 && !binary ? "json" : "fields" };
}
