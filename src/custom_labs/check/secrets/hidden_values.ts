import type { CompareSettings, FilesFindings } from "../../../files/diff/files_findings.ts";
import type { Difference } from "../../../trees/difference.ts";

const PLACEHOLDERS = ["{...}", "[...]"];
const NO_BYTES = new Uint8Array();

/** Drops the hex rows, the edits and the list of differing lines, but keeps their counts. */
export function withoutRawBytes(findings: FilesFindings, keepsFirst = false): FilesFindings {
  const { comparison, alignment, layout } = findings;
  const { first, groups } = comparison;
  const values = keepsFirst ? {} : { expected: NO_BYTES, actual: NO_BYTES, head: NO_BYTES };
  return {
    ...findings,
    comparison: {
      ...comparison,
      first: first && { ...first, ...values, context: [] },
      groups: layout === null ? [] : groups,
    },
    // A report says nothing about the alignment of equal files.
    alignment: "skipped" in alignment ? alignment : { skipped: "equal" },
    changes: null,
    hidesFirst: !keepsFirst,
  };
}

/** For a format that can't be masked, hides whatever may enclose an uncompared value. */
export function hideEnclosing(
  findings: FilesFindings,
  { ignoredPaths, only = [] }: CompareSettings,
): FilesFindings {
  const { binary, layout, comparison, doubts = [] } = findings;
  // A layout's first wrong field is compared, and so are bytes that differ outside all ranges.
  const isCompared =
    layout !== null ||
    (comparison.verdict === "mismatch" && ignoredPaths.length + only.length === 0);
  const differences = binary?.diff.differences.map(withPlaceholders);
  const hasPlaceholder = differences?.some(({ expected, actual }) =>
    [expected, actual].some((side) => PLACEHOLDERS.includes(side?.text ?? "")),
  );
  return {
    ...withoutRawBytes(findings, isCompared),
    ...(binary &&
      differences && { binary: { ...binary, diff: { ...binary.diff, differences } }, text: null }),
    doubts:
      !isCompared && (hasPlaceholder ?? true) ? [...doubts, { why: "hidden-values" }] : doubts,
  };
}

function withPlaceholders({ expected, actual, order, ...difference }: Difference): Difference {
  const hide = <Side extends { readonly text: string }>(side: Side): Side => {
    const placeholder = PLACEHOLDERS.find((text) => text[0] === side.text[0]);
    return { ...side, text: placeholder ?? side.text };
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
