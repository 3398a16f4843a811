import { areEqual } from "../../base/bytes.ts";
import { hex } from "../../base/hex.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { alignmentLimits } from "../../dumps/align/align.ts";
import type { Comparison } from "../../dumps/compare/comparator.ts";
import type { LayoutFile } from "../formats/kaitai/layout/read_layout.ts";
import { compareRaw } from "./compare_raw.ts";
import type {
  ByteSpan,
  CompareSettings,
  FilesFindings,
  RawFindings,
  TwoFiles,
} from "./files_findings.ts";
import { isUnappliedName, LimitReached, NothingCompared, selectionOf } from "./format_diff.ts";
import type { IgnoredField } from "./layout/layout_differences.ts";

/** Compares two arbitrary files, using the layout if there is one. Takes linear time. */
export async function compareFiles(
  files: TwoFiles,
  layout: LayoutFile | null,
  settings: CompareSettings,
  runContext?: RunContext,
): Promise<FilesFindings> {
  const findings = await compareOnce(files, layout, settings, runContext);
  const ignoresParts = layout?.hasIgnored || !selectionOf(settings).isEmpty;
  if (findings.comparison.verdict === "match" || settings.spans.length === 0 || !ignoresParts)
    return findings;
  // Retry without the byte ranges. An ignored field of a different size shifts later bytes, so
  // masking a range may have overwritten the wrong ones.
  const whole = await compareOnce(files, layout, { ...settings, spans: [] }, runContext).catch(
    (error) => {
      if (error instanceof NothingCompared || error instanceof LimitReached) return findings;
      throw error;
    },
  );
  return whole.comparison.verdict === "match" ? whole : findings;
}

async function compareOnce(
  files: TwoFiles,
  layout: LayoutFile | null,
  settings: CompareSettings,
  runContext: RunContext | undefined,
): Promise<FilesFindings> {
  const [expected, actual] = files;
  const hashedFiles = {
    expected: { bytes: expected, sha256: await sha256Hex(expected) },
    actual: { bytes: actual, sha256: await sha256Hex(actual) },
  };
  const before = settings.start?.offset ?? 0;
  const spans = maskIgnoredSpans(files, settings.spans, before);
  const compared = [expected, spans.actual] as const;
  // Skip the layout for equal files, which have no differences to name.
  if (layout === null || (areEqual(...compared) && !settings.parsesEqualFiles)) {
    let findings = await compareRaw(compared, settings, runContext);
    // Overwriting the ignored ranges with the expected bytes may have broken the JSON, or moved its
    // parse error.
    if (spans.differing.length > 0 && looksLikeInvalidJson(findings)) {
      const whole = await compareFiles(files, null, { ...settings, spans: [] }, runContext);
      const { text } = whole;
      if (text?.format === "json") {
        return { ...whole, text: { ...text, notes: [...text.notes, { why: "spans-break-json" }] } };
      }
      findings = {
        ...findings,
        text: findings.text && { ...findings.text, broken: text?.broken ?? null },
      };
    }
    const comparison = withOriginalBytes(findings.comparison, findings.base - before, actual);
    const named = ((findings.binary?.diff ?? findings.text)?.ignored ?? []).map(
      ({ name, reason }) => ({
        path: name,
        reason,
      }),
    );
    const ignored = [...spans.differing, ...named];
    const isMixed = spans.differing.length > 0 && comparison.verdict !== "match";
    const notes = [
      ...(findings.text?.notes ?? []),
      ...(isMixed ? [{ why: "spans" } as const] : []),
    ];
    const text = findings.text && { ...findings.text, notes };
    const isAllIgnored = spans.isAllIgnored || (findings.binary ?? text)?.isAllIgnored === true;
    return {
      ...hashedFiles,
      ...findings,
      comparison,
      text,
      ignored,
      ignored_total: ignored.length,
      isAllIgnored,
    };
  }
  const { compareByLayout } = await import("./layout/compare_by_layout.ts");
  const limits = alignmentLimits(runContext?.diagnosis_work);
  const layoutComparison = await runInSlices(
    compareByLayout(compared, actual, layout, settings, limits),
    runContext,
  );
  return {
    ...hashedFiles,
    ...layoutComparison,
    ignored: [...spans.differing, ...layoutComparison.ignored],
    ignored_total: spans.differing.length + layoutComparison.ignored_total,
    layout: {
      ...layoutComparison.layout,
      has_ignored: spans.differing.length > 0 || layoutComparison.layout.has_ignored,
    },
  };
}

/** Whether the report would suggest that the actual file isn't valid JSON. */
function looksLikeInvalidJson({ text }: RawFindings): boolean {
  if (text === null || text.isSame) return false;
  return text.broken?.file === "actual" || text.notes.some(isUnappliedName);
}

/**
 * Restores the actual file's bytes in the hex context. The comparison saw the expected bytes in all
 * ignored ranges.
 */
export function withOriginalBytes(
  comparison: Comparison,
  base: number,
  actual: Uint8Array,
): Comparison {
  const { first } = comparison;
  if (first === null) return comparison;
  const context = first.context.map((row) => {
    const from = base + row.offset;
    return { ...row, actual: hex(actual.subarray(from, from + row.actual.length / 2)) };
  });
  return { ...comparison, first: { ...first, context } };
}

/**
 * Overwrites the ignored `spans` in a copy of `actual` with the expected bytes. `before` is the
 * file offset at which both arrays start.
 */
export function maskIgnoredSpans(
  [expected, actual]: TwoFiles,
  spans: readonly ByteSpan[],
  before: number,
) {
  const differing: IgnoredField[] = [];
  if (spans.length === 0) return { actual, differing, isAllIgnored: false };
  const changed = new Uint8Array(actual);
  for (const { from, until } of spans) {
    const [start, end] = [Math.max(0, from - before), Math.max(0, until + 1 - before)];
    const expectedBytes = expected.subarray(start, Math.min(end, actual.length));
    if (expectedBytes.every((byte, i) => byte === actual[start + i])) continue;
    changed.set(expectedBytes, start);
    differing.push({ path: `bytes ${from} to ${until}`, reason: "--ignore" });
  }
  const firstCompared = spans
    .toSorted((a, b) => a.from - b.from)
    .reduce((at, { from, until }) => (from <= at ? Math.max(at, until + 1) : at), before);
  const isAllIgnored =
    differing.length > 0 &&
    expected.length === actual.length &&
    firstCompared >= before + actual.length;
  return { actual: changed, differing, isAllIgnored };
}
