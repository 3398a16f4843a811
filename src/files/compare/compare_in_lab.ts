import { Problem } from "../../base/errors.ts";
import type { RunContext } from "../../base/run_context.ts";
import {
  checkDumps,
  type DumpPairFindings,
  isAdviceOneSided,
  UnreadableDumps,
} from "../../diagnose/check/check_dumps.ts";
import type { Lab } from "../../labs/lab.ts";
import { computeVersions } from "../../labs/version.ts";
import { buildDumpPairReport } from "../../report/build.ts";
import type { Report } from "../../report/schema.ts";
import { maskIgnoredSpans, withOriginalBytes } from "../diff/compare_files.ts";
import type { ByteSpan, TwoFiles } from "../diff/files_findings.ts";
import { caveatDocument } from "../report/match_messages.ts";

interface LabDumps {
  readonly names: readonly [a: string, b: string];
  readonly dumps: TwoFiles;
  /** Bytes that may differ. */
  readonly spans: readonly ByteSpan[];
  /** If false, a known correct dump becomes the expected side even if it comes second. */
  readonly isOrdered: boolean;
  /** Each file's `isKnownCorrect`. */
  readonly areKnownCorrect: readonly (boolean | undefined)[];
  commandFor(isSwapped: boolean): string;
}

/**
 * Compares two dumps using a built-in lab's field names. Throws a Problem if neither is a valid
 * dump.
 */
export async function compareInLab(
  lab: Lab,
  { names, dumps, spans, isOrdered, areKnownCorrect, commandFor }: LabDumps,
  runContext?: RunContext,
): Promise<{ readonly findings: DumpPairFindings; readonly report: Report }> {
  const [a, b] = names;
  const whole = await checkDumps(lab, dumps, isOrdered, runContext).catch((error) => {
    if (!(error instanceof UnreadableDumps)) throw error;
    const [errorA, errorB] = error.parseErrors;
    const detail = `neither file is a valid ${lab.id} dump: in ${a}, ${errorA}; in ${b}, ${errorB}`;
    throw new Problem("invalid-parameters", [{ parameter: "expected", detail }]);
  });
  const { swapped } = whole;
  const [expected, actual] = swapped === null ? [a, b] : [b, a];
  const { findings, compared, ignored, isAllIgnored } = await excludeSpans(
    spans,
    whole,
    runContext,
  );
  const isExpectedCorrect = areKnownCorrect[swapped === null ? 0 : 1] ?? whole.right_in !== null;
  const report = buildDumpPairReport(
    { ...findings, is_advice_one_sided: !isExpectedCorrect && isAdviceOneSided(compared) },
    await computeVersions(lab),
    commandFor(swapped !== null),
  );
  if (swapped !== null && "parseError" in swapped) {
    report.notes = [
      `${a} isn't a valid ${lab.id} dump (${swapped.parseError}), so ${b} is the expected side`,
    ];
  }
  if (spans.length > 0) {
    report.files = {
      expected,
      actual,
      read_as: "layout",
      doc: null,
      other_order: null,
      cause: null,
      elements: null,
      order: null,
      ignored: ignored.map(({ path, reason }) => ({ field: path, reason })),
      ignored_total: ignored.length,
      is_misfit: false,
      notes: [],
      ...caveatDocument(isAllIgnored),
    };
  }
  return { findings, report };
}

/**
 * Removes the differences within `spans` from the findings. Also returns the findings on
 * the masked dump that was `compared`, and the spans that had differences.
 */
async function excludeSpans(
  spans: readonly ByteSpan[],
  whole: DumpPairFindings,
  runContext: RunContext | undefined,
) {
  const { lab, expected, actual, swapped } = whole;
  const masked = maskIgnoredSpans([expected.bytes, actual.bytes], spans, 0);
  if (masked.differing.length === 0)
    return { findings: whole, compared: whole, ignored: [], isAllIgnored: false };
  const rest = await checkDumps(lab, [expected.bytes, masked.actual], true, runContext);
  const comparison = withOriginalBytes(rest.comparison, 0, actual.bytes);
  return {
    findings: { ...rest, actual, swapped, comparison },
    compared: rest,
    ignored: masked.differing,
    isAllIgnored: masked.isAllIgnored,
  };
}
