import { labDocument } from "../../src/api/labs/documents.ts";
import { PROBLEMS } from "../../src/base/errors.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";

/** Generates parts of the manual from Assay's own data, for `npm run docs`. */

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`;
  return [line(head), line(head.map(() => "---")), ...rows.map(line)].join("\n");
}

export const code = (text: string): string => `\`${text}\``;

function problemTable(): string {
  const rows = Object.entries(PROBLEMS).map(([name, { status, title }]) => [
    code(name),
    String(status),
    title,
  ]);
  return table(["code", "HTTP status", "title"], rows);
}

type LabDocument = ReturnType<typeof labDocument>;
type Runbook = LabDocument["runbook"];

const documentOf = (lab: Lab): LabDocument =>
  labDocument(lab, { engine: "", specification: lab.specification, suite_sha256: "" });

function runbookTable(runbook: Lab["runbook"]): string {
  const rows = runbook.map(({ where, culprit, source, exception }) => [
    source === "published" ? `${where} (published)` : where,
    exception ? `${culprit} Assay's advice: ${exception.advice}` : culprit,
  ]);
  return table(["first difference", "likely cause"], rows);
}

/** The rows that appear in every runbook. */
function sharedRows([first, ...others]: readonly Runbook[]): Runbook {
  const isIn = (runbook: Runbook, { where, culprit }: Runbook[number]) =>
    runbook.some((row) => row.where === where && row.culprit === culprit);
  return (first ?? []).filter((row) => others.every((runbook) => isIn(runbook, row)));
}

function labRunbook(lab: Lab, shared: ReadonlySet<string>): string {
  const { title } = documentOf(lab);
  return [
    `## [${code(lab.id)}](../specification/${lab.id}.md), ${title}`,
    runbookTable(lab.runbook.filter(({ where }) => !shared.has(where))),
  ].join("\n\n");
}

/** The whole text of docs/reference/errors.md. */
export function errorsPage(): string {
  return pageOf(
    "# Error codes",
    "When Assay can't process a request, it reports one of these error codes. The table shows the status and title of the HTTP response. On the command line, `assay` [exits with 2](commands.md#exit-codes) for all of them.",
    problemTable(),
  );
}

/** The whole text of docs/reference/runbooks.md. */
export function runbooksPage(): string {
  const shared = sharedRows(LABS.map((lab) => documentOf(lab).runbook));
  const places = new Set(shared.map(({ where }) => where));
  return pageOf(
    "# Runbooks",
    "A runbook maps the location of the first wrong byte in a dump to its most likely cause, and a report quotes the row that applies. Rows marked as published come from [the course](../course.md); Assay added the rest.",
    "This page omits the rows that all labs share, which cover reversed bytes, truncated files and files that aren't dumps. `GET /v1/labs/{lab}` returns the complete runbook.",
    ...LABS.map((lab) => labRunbook(lab, places)),
  );
}

function pageOf(...paragraphs: readonly string[]): string {
  return `${["<!-- npm run docs writes this page. -->", ...paragraphs].join("\n\n")}\n`;
}
