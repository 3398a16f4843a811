import { useRef } from "preact/hooks";
import type { Report } from "../../../report/schema.ts";
import { renderText } from "../../../report/text.ts";
import type { InputFile, WholeResult } from "../../engine/protocol.ts";
import type { CompareOutcome } from "../../model/compare/comparison.ts";
import { describeOptions, NO_FILES } from "../../model/compare/packed_files.ts";
import { addressOf, Outdated } from "../parts/copy.tsx";
import { ResultDetails, Share, withLink } from "../parts/share.tsx";
import { useCompare } from "./use_compare.ts";

interface ShareProps {
  readonly comparison: CompareOutcome;
  /** The compared pair, with the expected side first. */
  readonly files: readonly InputFile[];
  /** Verify's report for a known scenario, which has the cause. */
  readonly diagnosed: Report | undefined;
  readonly isDiagnosing: boolean;
}

/** Keeps the buttons while the same files are compared again. A click then gets the new result. */
export function ShareComparison(props: ShareProps) {
  const { sources, layoutError } = useCompare();
  const { link, set, compared, percent, error } = props.comparison;
  const isEmpty = set?.files.every((file) => file === null);
  const isReady = link !== undefined && percent === undefined && (compared != null || isEmpty);
  const isEdited = sources.kind === "pair" && sources.files.some((file) => file?.isPasted);
  const owner = isEdited ? "pasted text" : sources.id;
  const last = useRef({ owner: "", props });
  if (isReady) last.current = { owner, props };
  const hasFailed = !isReady && (error ?? layoutError) != null;
  if (hasFailed || last.current.owner !== owner) return null;
  return (
    <Outdated.Provider value={isReady ? null : "loading"}>
      <ShareResult {...last.current.props} />
    </Outdated.Provider>
  );
}

/** Offers the link and the report. A matching pair never stands for a larger comparison. */
function ShareResult({ comparison, files, diagnosed, isDiagnosing }: ShareProps) {
  const { compared, folders, whole, set = NO_FILES } = comparison;
  const { text = null, hasFiles = false } = comparison.link ?? {};
  const link = text && addressOf({ tab: "compare", files: text });
  const { layout_error: layoutError } = compared ?? folders?.result ?? {};
  const options = describeOptions(layoutError ? { ...set, layouts: [] } : set, whole);
  if (layoutError) options.push(`compared without the layout, which can't be read: ${layoutError}`);
  const [headline = "", ...details] = folders?.result?.lines ?? whole?.lines ?? [];
  const hasLayout = set.layouts.length > 0;
  const holds =
    link === null
      ? "These files are too large for a link."
      : describeLink(hasFiles, hasLayout, whole);
  const common = { link, holds, isDiagnosing, name: "diff-report" };
  // Only a built-in lab's dumps can't hold secrets. A report on other files must include neither
  // the files nor the link, which contains them.
  const embedsFiles = compared?.lab?.replacement === null && !hasLayout && whole === undefined;
  const part = whole ? [`this pair is part of a larger comparison: ${headline}`, ...details] : [];
  const toShare = (report: Report) => {
    const notes = [...part, ...options, ...(report.notes ?? [])];
    return { ...withLink(report, embedsFiles ? link : null), ...(notes.length > 0 && { notes }) };
  };
  const report = compared?.report;
  if (whole !== undefined && (report === undefined || report.verdict === "match")) {
    const all = { ...whole, lines: [headline, ...details, ...options] };
    return (
      <>
        <Share {...common} text={() => textOfWhole(all)} report={() => htmlOfWhole(all)} />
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

function describeLink(hasFiles: boolean, hasLayout: boolean, whole?: WholeResult): string {
  if (whole === undefined) return `both files${hasLayout ? " and the layout" : ""}`;
  if (!hasFiles)
    return `the overall result and its ${hasLayout ? "layout and " : ""}options, but no files`;
  return `this pair${hasLayout ? " with its layout" : ""} plus the overall result`;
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
