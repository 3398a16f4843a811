import type { CustomLab } from "../../custom_labs/custom_lab.ts";
import type { CompareSettings, FilesFindings } from "../../files/diff/files_findings.ts";
import { FORMS } from "../../files/diff/format_diff.ts";
import { ignoredNames } from "../../files/formats/kaitai/naming/ignored_fields.ts";
import { isAllLines } from "../../report/files/difference_messages.ts";
import type { Report } from "../../report/schema.ts";
import type { Diff, Difference } from "../../trees/difference.ts";

/**
 * People often leave a token or a key out of a comparison, so a value that isn't compared may be a
 * secret. A report on a case with an input then hides the objects, lists and lines that may enclose
 * it. Short fragments remain, such as the text before a syntax error.
 */

/** Whether any value is left uncompared. Ignoring a value's order or spelling hides nothing. */
export function mayHoldSecret(
  { layout }: CustomLab,
  { ignoredPaths, only = [], spans }: CompareSettings,
): boolean {
  const inLayout = layout === null ? [] : ignoredNames(layout, { withTolerance: false });
  const paths = ignoredPaths.filter((name) => !FORMS.includes(name));
  return inLayout.length + paths.length + only.length + spans.length > 0;
}

const HIDDEN = "(hidden)";

/** Builds a report with `build`, but without its quotes of objects, lists, lines and raw bytes. */
export function reportWithoutSecrets(
  findings: FilesFindings,
  build: (findings: FilesFindings) => Report,
): Report {
  const { text, binary, layout } = findings;
  // Lines of plain text are quoted with their ignored parts masked, unless a note says otherwise.
  const areLinesMasked = text?.format === "text" && text.notes.length === 0;
  const report = build({
    ...findings,
    text: text && { ...text, diff: hideEnclosing(text.diff, areLinesMasked) },
    ...(binary && { binary: { ...binary, diff: hideEnclosing(binary.diff, true) } }),
  });
  const first = report.first_divergence;
  const isLine = layout === null && first?.type === "utf8";
  const line = {
    expected_value: HIDDEN,
    actual_value: HIDDEN,
    expected_bytes: "",
    actual_bytes: "",
  };
  return {
    ...report,
    first_divergence: first && { ...first, context: [], ...(isLine && line) },
    differences: layout && report.differences,
    alignment: null,
  };
}

function hideEnclosing(diff: Diff, showsLines: boolean): Diff {
  const hideIn = (difference: Difference): Difference => {
    const isLine = !showsLines && isAllLines(difference.path.slice(0, -1));
    const hide = <Quote extends { readonly text: string }>(quote: Quote): Quote => {
      const brackets = { "{": "{...}", "[": "[...]" }[quote.text.charAt(0)];
      return { ...quote, text: brackets ?? (isLine ? HIDDEN : quote.text) };
    };
    const { expected, actual, order } = difference;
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
  };
  return { ...diff, differences: diff.differences.map(hideIn) };
}
