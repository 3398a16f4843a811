import { labDocument } from "../../src/api/labs/documents.ts";
import { PROBLEMS } from "../../src/base/errors.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { sharedRows } from "../../src/labs/parts/runbook.ts";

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

/** The invariants of a single dump, in the words that reports use. */
export function invariantTable({ dump_invariants = [] }: Lab): string {
  return table(
    ["id", "invariant"],
    dump_invariants.map(({ id, statement }) => [code(id), statement]),
  );
}

type LabDocument = ReturnType<typeof labDocument>;

const documentOf = (lab: Lab): LabDocument =>
  labDocument(lab, { engine: "", specification: lab.specification, suite_sha256: "" });

function runbookTable(runbook: Lab["runbook"]): string {
  const rows = runbook.map(({ where, culprit, published_text, source, exception }) => {
    // Don't repeat advice that has a row of its own.
    const isOwnRow = runbook.some((row) => row.culprit === exception?.advice);
    const texts = [published_text, culprit, isOwnRow ? undefined : exception?.advice];
    return [
      source === "published" ? `${where} (published)` : where,
      texts.filter((text) => text !== undefined).join(" Assay's advice: "),
    ];
  });
  return table(["first difference", "likely cause"], rows);
}

function labRunbook(lab: Lab): string {
  const { title } = documentOf(lab);
  return [
    `<a id="${lab.id}"></a>`,
    `## [${code(lab.id)}](../specification/${lab.id}.md), ${title}`,
    runbookTable(lab.runbook.filter((row) => !sharedRows.includes(row))),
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
  return pageOf(
    "# Runbooks",
    "A runbook maps the location of the first wrong byte in a dump to its most likely cause, and a report quotes the row that applies. Rows marked as published come from [the course](../course.md); Assay added the rest.",
    ...LABS.map(labRunbook),
    "## All labs",
    "These rows take precedence over each lab's own.",
    runbookTable(sharedRows),
  );
}

function pageOf(...paragraphs: readonly string[]): string {
  return `${["<!-- npm run docs writes this page. -->", ...paragraphs].join("\n\n")}\n`;
}
