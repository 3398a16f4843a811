import type { ComponentChildren } from "preact";
import {
  describePlaceholder,
  isFromBuiltInLab,
  rerunWithPlaceholder,
} from "../../../report/dump/unknown_program.ts";
import type { Report } from "../../../report/schema.ts";
import { Rows } from "../verify/report.tsx";
import { CopyButton, CopyLine, DownloadButton, IS_LOCAL } from "./copy.tsx";

/** A link holds the whole state, so any Assay instance can show it. */
const LOCAL_LINK_NOTE =
  " and points to your local oracle. Others can paste it into their own Assay web UI.";

/** The buttons below every verdict that save or copy its report, and copy its link. */
export function Share({
  link,
  holds,
  name,
  report,
  text,
  children,
}: {
  /** Null while the link is being built, or if the result is too large for a link. */
  link: string | null;
  /** What the link holds, such as "your dump". If there is no link, a sentence that says why. */
  holds: string;
  /** The file name of the report, without its extension. */
  name: string;
  /** Writes the report as HTML; null if there is none to save. */
  report: (() => Promise<string>) | null;
  /** The report as the command line prints it. */
  text(): Promise<string>;
  /** More buttons. */
  children?: ComponentChildren;
}) {
  return (
    <section class="share" aria-label="Share this result">
      {report !== null && (
        <>
          <DownloadButton name={`${name}.html`} content={report}>
            Save report
          </DownloadButton>
          <CopyButton text={text}>Copy as text</CopyButton>
        </>
      )}
      {link !== null && <CopyButton text={link}>Copy link</CopyButton>}
      {children}
      <span class="hint">
        {link === null
          ? holds
          : `The link contains ${holds}${IS_LOCAL ? LOCAL_LINK_NOTE : ". Opening it uploads nothing."}`}
      </span>
    </section>
  );
}

/** The report with its link, for people who don't have this page open. A link that only this computer can open is left out. */
export function withLink(report: Report, link: string | null): Report {
  return { ...report, reproduce: { ...report.reproduce, page: IS_LOCAL ? null : link } };
}

/** Rarely needed details of a result: facts, files and commands. Collapsed, below everything else. */
export function ResultDetails({
  report,
  facts = [],
  notes,
  complete,
  name,
  children,
}: {
  report: Report;
  /** Labels and texts. Empty texts are left out. */
  facts?: readonly (readonly [label: string, text: string])[];
  /** Shown before the facts. */
  notes?: ComponentChildren;
  /** The report after the search for causes. */
  complete(): Promise<Report>;
  /** The beginning of the report's file name. */
  name: string;
  /** More buttons. */
  children?: ComponentChildren;
}) {
  const { program, curl, assay, expected_dump } = report.reproduce;
  const rerun = isFromBuiltInLab(report)
    ? [rerunWithPlaceholder(report)]
    : [program, curl ?? assay];
  const commands = [...rerun, expected_dump];
  const placeholder = describePlaceholder(report.reproduce.arguments?.course_command);
  return (
    <details class="folded">
      <summary>Files, commands and background</summary>
      {notes}
      <Rows kind="note" rows={facts.filter(([, text]) => text !== "")} />
      <div class="actions">
        <DownloadButton
          name={`${name}-report.json`}
          content={async () => `${JSON.stringify(await complete(), null, 2)}\n`}
        >
          Report (JSON)
        </DownloadButton>
        {children}
      </div>
      {commands.map(
        (line) => line != null && <CopyLine key={line} text={line} label="the command" />,
      )}
      {placeholder !== null && <p class="hint">{placeholder}</p>}
    </details>
  );
}
