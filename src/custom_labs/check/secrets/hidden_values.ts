import { isText } from "../../../base/pasted/contents.ts";
import type { CompareSettings, FilesFindings } from "../../../files/diff/files_findings.ts";
import { detectFormats } from "../../../files/formats/index.ts";
import type { Difference } from "../../../trees/difference.ts";
import { ALL_LINES } from "../../../trees/path.ts";

const PLACEHOLDERS = ["{...}", "[...]"];
const ARCHIVE_FORMATS = ["gzip", "zlib", "tar", "zip"];
const HIDDEN = "(hidden)";
const NO_BYTES = new Uint8Array();

/** Drops the hex rows, the edits and the list of differing lines, but keeps their counts. */
export function withoutRawBytes(findings: FilesFindings, keepsFirst = false): FilesFindings {
  const { comparison, alignment, layout } = findings;
  const { first, groups } = comparison;
  const isParsed = layout?.parseResults.every(({ parseError }) => parseError === null);
  const hasFields = isParsed && !layout?.isMisread && !layout?.ignores_nothing;
  const values = keepsFirst ? {} : { expected: NO_BYTES, actual: NO_BYTES, head: NO_BYTES };
  return {
    ...findings,
    comparison: {
      ...comparison,
      first: first && { ...first, ...values, context: [] },
      // The group without a kind has the bytes that no field covers.
      groups: hasFields ? groups.filter(({ kind }) => kind !== "") : [],
    },
    // A report says nothing about the alignment of equal files.
    alignment: "skipped" in alignment ? alignment : { skipped: "equal" },
    changes: null,
    hidesFirst: !keepsFirst,
  };
}

/**
 * For a format that can't be masked, hides whatever may enclose an uncompared value. A case without
 * an input keeps its hex rows, unless they would show a text or an archive.
 */
export function hideEnclosing(
  findings: FilesFindings,
  settings: CompareSettings,
  hasInput: boolean,
): FilesFindings {
  if (!hasInput && !mayHoldText(findings, settings)) return findings;
  const { binary, layout, comparison, folder, doubts = [] } = findings;
  const hasNames = ({ ignoredPaths, only = [] }: CompareSettings) =>
    ignoredPaths.length + only.length > 0;
  const hidesLines = hasNames(folder?.wrong.settings ?? settings);
  // Without names, a byte that differs is outside all ignored ranges.
  const isCompared = layout
    ? layout.wrong !== null && !layout.wrong.mayBeIgnored && !layout.ignores_nothing
    : comparison.verdict === "mismatch" && !hasNames(settings);
  const listed = (binary?.diff ?? layout?.reported)?.differences ?? [];
  const differences = listed.map((difference) => {
    if (layout === null)
      return withPlaceholders(difference, hidesLines && quotesPackedText(difference));
    // In a layout, only a changed value is sure to be one compared field.
    return difference.what === "changed" ? difference : withPlaceholders(difference, true);
  });
  const hasPlaceholder = differences.some(({ expected, actual }) =>
    [expected, actual].some((side) => [...PLACEHOLDERS, HIDDEN].includes(side?.text ?? "")),
  );
  const isHiding = hasPlaceholder || !(isCompared || binary);
  return {
    // If a layout can't read the actual field, its bytes run on into the next ones.
    ...withoutRawBytes(findings, isCompared && layout?.wrong?.actual !== null),
    ...(binary && { binary: { ...binary, diff: { ...binary.diff, differences } }, text: null }),
    layout: layout && {
      ...layout,
      reported: layout.reported && { ...layout.reported, differences },
      ...(!isCompared && { wrong: null }),
      ...(layout.ignores_nothing && { reported: null, keyed: null }),
    },
    doubts: isHiding ? [...doubts, { why: "hidden-values" }] : doubts,
  };
}

/** Whether a side is a compressed file or an archive, or a text that is compared with bytes. */
function mayHoldText(findings: FilesFindings, settings: CompareSettings): boolean {
  const { binary, layout, expected, actual, folder, doubts = [] } = findings;
  if (layout !== null) return false;
  const texts = settings.arePeers ? [expected, actual] : [expected];
  if (!binary && texts.some(({ bytes }) => isText(bytes))) return true;
  // If neither side can be read, a magic number matched by chance.
  if (doubts.some(({ why }) => why === "unread")) return false;
  const candidates = [expected, actual].flatMap(
    ({ bytes }) => detectFormats([bytes, bytes], folder?.wrong.settings ?? settings).binary,
  );
  return candidates.some(({ row }) => ARCHIVE_FORMATS.includes(row.name));
}

/** Whether a difference in a packed file may quote more than one compared field. */
function quotesPackedText({ what, path, region, innerOffsets }: Difference): boolean {
  if (innerOffsets === undefined) return false;
  const isRow = path.slice(-2).includes(ALL_LINES) || "key" in (path.at(-1) ?? {});
  return region === "bytes" || isRow || ["added", "missing"].includes(what);
}

/** Replaces objects and lists, or with `hidesAll` any value. */
function withPlaceholders(
  { expected, actual, order, ...difference }: Difference,
  hidesAll: boolean,
): Difference {
  const hide = <Side extends { readonly text: string }>(side: Side): Side => {
    const placeholder = PLACEHOLDERS.find((text) => text[0] === side.text[0]);
    return { ...side, text: placeholder ?? (hidesAll ? HIDDEN : side.text) };
  };
  return {
    ...difference,
    expected: expected && hide(expected),
    actual: actual && hide(actual),
    order: order && {
      ...order,
      moved: { ...order.moved, first: order.moved.first.map(hide) },
      divergence: [hide(order.divergence[0]), hide(order.divergence[1])],
    },
  };
}
