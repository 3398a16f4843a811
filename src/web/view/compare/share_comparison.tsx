import { EMPTY_STATE, fragmentOf } from "../../../report/links/page_url.ts";
import type { Report } from "../../../report/schema.ts";
import { renderText } from "../../../report/text.ts";
import type { InputFile } from "../../engine/protocol.ts";
import type { CompareOutcome } from "../../model/compare/comparison.ts";
import type { PackedLink, WholeResult } from "../../model/compare/packed_files.ts";
import { ResultDetails, Share, withLink } from "../parts/share.tsx";

/** Offers the link and the report. Neither shows a match for a pair if the whole doesn't match. */
export function ShareComparison({
  comparison: { compared, whole, set },
  link: { text, hasFiles },
  files,
  diagnosed,
  isDiagnosing,
}: {
  comparison: CompareOutcome;
  link: PackedLink;
  /** The compared pair, with the expected side first. */
  files: readonly InputFile[];
  /** Verify's report for a known scenario, which has the cause. */
  diagnosed: Report | undefined;
  isDiagnosing: boolean;
}) {
  const link =
    text && `${location.origin}/${fragmentOf({ ...EMPTY_STATE, tab: "compare", files: text })}`;
  const hasLayout = Boolean(set?.layouts.length);
  const holds =
    link === null
      ? "These files are too large for a link."
      : describeLink(hasFiles, hasLayout, whole);
  const common = { link, holds, isDiagnosing, name: "diff-report" };
  // Only a built-in lab's dumps can't hold secrets. A report on other files must include neither
  // the files nor the link, which contains them.
  const embedsFiles = compared?.lab?.replacement === null && !hasLayout && whole === undefined;
  const toShare = (report: Report) => withWhole(withLink(report, embedsFiles ? link : null), whole);
  const report = compared?.report;
  if (whole !== undefined && (report === undefined || isOutranked(report, whole))) {
    return (
      <>
        <Share {...common} text={() => textOfWhole(whole)} report={() => htmlOfWhole(whole)} />
        {report !== undefined && <ResultDetails {...{ report }} shared={null} name="diff" />}
      </>
    );
  }
  if (report === undefined) return null;
  const shared = toShare(diagnosed ?? report);
  const html = async () => {
    const [{ htmlOfReport }, { savedDumps }] = await Promise.all([
      import("../../../exam/formats/html.ts"),
      import("../../model/saved_dumps.ts"),
    ]);
    const title = files.map(({ name }) => name).join(" and ");
    const sides = compared?.sides?.isExcerpt ? null : (compared?.sides ?? null);
    return htmlOfReport(shared, title, savedDumps(files, sides, { embedsFiles }));
  };
  return (
    <>
      <Share {...common} text={() => renderText(shared)} report={html} />
      <ResultDetails {...{ report }} shared={toShare(report)} name="diff" />
    </>
  );
}

/** Whether a pair matches, although the comparison that it is a part of doesn't. */
export function isOutranked(report: Report, whole: WholeResult | undefined): boolean {
  return report.verdict === "match" && whole !== undefined && whole.verdict !== "match";
}

function describeLink(hasFiles: boolean, hasLayout: boolean, whole?: WholeResult): string {
  if (whole === undefined) return `both files${hasLayout ? " and the layout" : ""}`;
  if (!hasFiles)
    return `the overall result and its ${hasLayout ? "layout and " : ""}options, but no files`;
  return `this pair${hasLayout ? " with its layout" : ""} plus the overall result`;
}

function withWhole(report: Report, whole: WholeResult | undefined): Report {
  if (whole === undefined) return report;
  const note = `this pair is part of a larger comparison: ${whole.lines[0]}`;
  return { ...report, notes: [note, ...(report.notes ?? [])] };
}

function textOfWhole({ verdict, lines }: WholeResult): string {
  return `${verdict.toUpperCase()}  ${lines.join("\n  ")}\n`;
}

async function htmlOfWhole({ verdict, lines: [headline = "", ...lines] }: WholeResult) {
  const { escapeHtml, escapeHtmlLines, htmlDocument } = await import(
    "../../../report/text_parts/html_document.ts"
  );
  const kind = verdict === "match" ? "verdict match" : "verdict";
  return htmlDocument("Assay: comparison", [
    `<p class="${kind}">${escapeHtml(`${verdict.toUpperCase()} ${headline}`)}</p>`,
    `<pre>${escapeHtmlLines(lines)}</pre>`,
  ]);
}
