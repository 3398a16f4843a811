import { isText } from "../../../base/pasted/contents.ts";
import type { RunContext } from "../../../base/run_context.ts";
import type { CustomCase } from "../../../custom_labs/cases/read_cases.ts";
import type { CompareSettings, FilesFindings } from "../../../files/diff/files_findings.ts";
import type { Report } from "../../../report/schema.ts";
import type { Diff, Difference } from "../../../trees/difference.ts";
import { maskDiff } from "./masked_diff.ts";

/**
 * People often leave a token or a key out of a comparison, so a value that isn't compared may be a
 * secret. A report on text masks it. Other formats can't be masked, so a report on a case with an
 * input hides whatever may enclose it.
 */

type Builder = (findings: FilesFindings) => Report;

const HIDDEN = "(hidden)";
const WHY_HIDDEN = "some values are hidden, because they may contain a field that isn't compared";
const ONLY_MASKED =
  "the values differ only in the part shown as ***, which may be a field that isn't compared";

/** Builds a report on a mismatch with `build`, but without the values that aren't compared. */
export async function reportWithoutSecrets(
  findings: FilesFindings,
  build: Builder,
  { input }: CustomCase,
  settings: CompareSettings,
  runContext?: RunContext,
): Promise<Report> {
  const { text, binary, layout, expected } = findings;
  if (text === null || binary) {
    // A text that is compared with a binary output would be quoted as bytes.
    const hasText = !binary && layout === null && isText(expected.bytes);
    return input !== undefined || hasText
      ? reportWithPlaceholders(findings, build, settings)
      : build(findings);
  }
  const masked = await maskDiff(text, settings, runContext);
  const report = withoutRawBytes(build({ ...findings, text: masked }));
  const [difference] = masked.diff.differences;
  if (difference?.what === "changed" && difference.expected?.text === difference.actual?.text)
    report.files?.notes.push(ONLY_MASKED);
  return report;
}

/** Drops the hex rows, the edits and the list of differing lines, but keeps their counts. */
function withoutRawBytes(report: Report): Report {
  const { first_divergence: first, differences, files } = report;
  const isListed = differences === null || files?.read_as === "layout";
  return {
    ...report,
    first_divergence: first && { ...first, context: [] },
    differences: isListed ? differences : { ...differences, groups: [] },
    alignment: null,
  };
}

function reportWithPlaceholders(
  findings: FilesFindings,
  build: Builder,
  { ignoredPaths, only = [] }: CompareSettings,
): Report {
  const { binary, layout } = findings;
  const hidden = binary && { ...binary, diff: hideEnclosing(binary.diff) };
  const report = withoutRawBytes(
    build({ ...findings, ...(hidden && { binary: hidden, text: null }) }),
  );
  const { first_divergence: first, files, verdict } = report;
  // A layout's first wrong field is compared, and so are bytes that differ outside all ranges.
  const isCompared =
    layout !== null || (verdict === "mismatch" && ignoredPaths.length + only.length === 0);
  if (first === null || isCompared) return report;
  const hasPlaceholder = files?.differences?.some(({ expected, actual }) =>
    [expected, actual].some((text) => PLACEHOLDERS.includes(text ?? "")),
  );
  if (hasPlaceholder ?? true) files?.notes.push(WHY_HIDDEN);
  const values = {
    expected_value: HIDDEN,
    actual_value: HIDDEN,
    expected_bytes: "",
    actual_bytes: "",
  };
  return { ...report, first_divergence: { ...first, ...values } };
}

const PLACEHOLDERS = ["{...}", "[...]"];

function hideEnclosing(diff: Diff): Diff {
  const hide = <Quote extends { readonly text: string }>(quote: Quote): Quote => {
    const placeholder = PLACEHOLDERS.find((text) => text[0] === quote.text[0]);
    return { ...quote, text: placeholder ?? quote.text };
  };
  const hideIn = ({ expected, actual, order, ...difference }: Difference): Difference => ({
    ...difference,
    expected: expected && hide(expected),
    actual: actual && hide(actual),
    order: order && {
      ...order,
      moved: { ...order.moved, first: order.moved.first.map(hide) },
      divergence: [hide(order.divergence[0]), hide(order.divergence[1])],
    },
  });
  return { ...diff, differences: diff.differences.map(hideIn) };
}
