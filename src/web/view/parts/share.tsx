import { type ComponentChildren, Fragment } from "preact";
import {
  describePlaceholder,
  isFromBuiltInLab,
  rerunWithPlaceholder,
} from "../../../report/dump/unknown_program.ts";
import type { Report } from "../../../report/schema.ts";
import { Rows } from "../verify/report.tsx";
import { CopyButton, CopyLine, DownloadButton, IS_LOCAL } from "./copy.tsx";

/** A link contains the whole state, so any Assay web UI can open it. */
const LOCAL_LINK_NOTE =
  " and points to your local oracle. Others can paste it into their own Assay web UI.";

/** The buttons below every verdict that save or copy its report, and copy its link. */
export function Share({
  link,
  holds,
  name,
  report,
  text,
  isDiagnosing,
  children,
}: {
  /** Null while the link is being built, or if the result is too large for a link. */
  link: string | null;
  /** What the link contains, such as "your dump". If there is no link, a sentence saying why. */
  holds: string;
  /** The report's file name, without an extension. */
  name: string;
  /** Renders the report as HTML. */
  report(): Promise<string>;
  /** The report as the command line prints it. */
  text(): string;
  /** Whether the search for causes is still running. Until it ends, the report is incomplete. */
  isDiagnosing: boolean;
  children?: ComponentChildren;
}) {
  return (
    <section class="share" aria-label="Share this result">
      <DownloadButton name={`${name}.html`} content={report} isDisabled={isDiagnosing}>
        Save report
      </DownloadButton>
      <CopyButton text={text} isDisabled={isDiagnosing}>
        Copy as text
      </CopyButton>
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

/** Adds the link to a report. Omits a local link, which other people couldn't open. */
export function withLink(report: Report, link: string | null): Report {
  return { ...report, reproduce: { ...report.reproduce, page: IS_LOCAL ? null : link } };
}

/** A collapsed section with a result's rarely needed facts, files and commands. */
export function ResultDetails({
  report,
  facts = [],
  notes,
  shared,
  name,
  children,
}: {
  report: Report;
  /** Labelled rows. Rows with empty text are omitted. */
  facts?: readonly (readonly [label: string, text: string])[];
  /** Shown before the facts. */
  notes?: ComponentChildren;
  /** The report to save; null until the search for causes has finished. */
  shared: Report | null;
  /** The prefix of the report's file name. */
  name: string;
  children?: ComponentChildren;
}) {
  const { program, curl, assay, expected_dump } = report.reproduce;
  const rerun = isFromBuiltInLab(report)
    ? [rerunWithPlaceholder(report)]
    : [program, curl ?? assay];
  const commands = [...rerun, expected_dump];
  const courseCommand = report.reproduce.arguments?.course_command;
  return (
    <details class="folded">
      <summary>Files, commands and background</summary>
      {notes}
      <Rows kind="note" rows={facts.filter(([, text]) => text !== "")} />
      <div class="actions">
        <DownloadButton
          name={`${name}-report.json`}
          content={() => `${JSON.stringify(shared, null, 2)}\n`}
          isDisabled={shared === null}
        >
          Report (JSON)
        </DownloadButton>
        {children}
      </div>
      {commands.map((line) => {
        if (line == null) return null;
        const note = describePlaceholder(line, courseCommand);
        return (
          <Fragment key={line}>
            <CopyLine text={line} label="the command" />
            {note !== null && <p class="hint">{note}</p>}
          </Fragment>
        );
      })}
    </details>
  );
}
