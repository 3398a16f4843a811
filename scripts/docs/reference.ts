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

/** Tabulates rows. Advice that one of the `earlier` labs has too is replaced by a link. */
function runbookTable(runbook: Lab["runbook"], earlier: readonly Lab[] = []): string {
  const rows = runbook.map(({ where, culprit, source }) => {
    const other = earlier.find((lab) => lab.runbook.some((row) => row.culprit === culprit));
    return [
      source === "published" ? `${where} (published)` : where,
      // Markdown would read the <i> in cmd-<i> as a tag.
      other ? `See [${code(other.id)}](#${other.id}).` : culprit.replaceAll("<", "\\<"),
    ];
  });
  return table(["first difference", "advice"], rows);
}

function labRunbook(lab: Lab, index: number): string {
  const { title } = documentOf(lab);
  return [
    `<a id="${lab.id}"></a>`,
    `## [${code(lab.id)}](../specification/${lab.id}.md), ${title}`,
    runbookTable(
      lab.runbook.filter((row) => !sharedRows.includes(row)),
      LABS.slice(0, index),
    ),
  ].join("\n\n");
}

/** The whole text of docs/reference/errors.md. */
export function errorsPage(): string {
  return pageOf(
    "# Error codes",
    "When Assay can't process a request, it reports one of these error codes. On the command line, `assay` [exits with 2](commands.md#exit-codes) for all of them.",
    problemTable(),
  );
}

/** The whole text of docs/reference/runbooks.md. */
export function runbooksPage(): string {
  return pageOf(
    "# Runbooks",
    "A runbook says what to check, given a dump's first wrong byte. Published rows come from [the course](../course.md), whose advice `--details` paraphrases; Assay added the rest.",
    ...LABS.map(labRunbook),
    "## All labs",
    "These rows take precedence over each lab's own.",
    runbookTable(sharedRows),
  );
}

function pageOf(...paragraphs: readonly string[]): string {
  return `${["<!-- npm run docs writes this page. -->", ...paragraphs].join("\n\n")}\n`;
}
