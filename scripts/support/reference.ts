import { PROBLEMS } from "../../src/errors.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { LIMITS } from "../../src/limits.ts";
import { labDocument } from "../../src/routes/documents.ts";

/** Generates parts of the documents from the program's own data, for `npm run docs`. */

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`;
  return [line(head), line(head.map(() => "---")), ...rows.map(line)].join("\n");
}

export const code = (text: string): string => `\`${text}\``;

/**
 * A table of limits and reasons for each group. The headings and reasons are the comments in src/limits.ts; `source` is the text of
 * that file.
 */
export function limitTables(source: string): string {
  const groups: { title: string; rows: string[][] }[] = [];
  for (const [, title, reason, name] of source.matchAll(LIMIT)) {
    if (title !== undefined) groups.push({ title, rows: [] });
    else {
      const value = String(LIMITS[name as keyof typeof LIMITS]);
      groups.at(-1)?.rows.push([code(name as string), value, reason as string]);
    }
  }
  return groups
    .map(({ title, rows }) => `## ${title}\n\n${table(["limit", "value", "reason"], rows)}`)
    .join("\n\n");
}

/** Matches the heading of a group, or a limit with its reason. */
const LIMIT = /^ {2}\/\/ (.*)$|^ {2}\/\*\* (.*) \*\/\n {2}(\w+):/gm;

export function problemTable(): string {
  const rows = Object.entries(PROBLEMS).map(([name, { status, exit, title }]) => [
    code(name),
    String(status),
    String(exit),
    title,
  ]);
  return table(["code", "HTTP status", "exit code", "meaning"], rows);
}

type LabDocument = ReturnType<typeof labDocument>;
type Runbook = LabDocument["runbook"];

const documentOf = (lab: Lab): LabDocument =>
  labDocument(lab, { engine: "", specification: lab.specification, suite_sha256: "" });

function runbookTable(runbook: Runbook): string {
  const rows = runbook.map(({ where, culprit, source }) => [where, culprit, source]);
  return table(["where", "likely culprit", "source"], rows);
}

/** The rows that the runbooks of all labs have. */
function sharedRows([first, ...others]: readonly Runbook[]): Runbook {
  const isIn = (runbook: Runbook, { where, culprit }: Runbook[number]) =>
    runbook.some((row) => row.where === where && row.culprit === culprit);
  return (first ?? []).filter((row) => others.every((runbook) => isIn(runbook, row)));
}

function labReference(lab: Lab, shared: ReadonlySet<string>): string {
  const { title, summary, parameters, layout, scope, runbook, invariants, not_pinned } =
    documentOf(lab);
  return [
    `## ${code(lab.id)}, ${title}`,
    `${summary} The specification is [specification/${lab.id}.md](specification/${lab.id}.md).`,
    "### Parameters",
    table(
      ["name", "flag", "expected", "default", "meaning"],
      parameters.map((p) => [
        code(p.name),
        code(p.flag),
        p.expected,
        p.default ?? "required",
        `${p.description}${p.extension ? " (Our extension.)" : ""}`,
      ]),
    ),
    "### Layout of a dump",
    table(
      ["field", "type", "bytes", "note"],
      layout.map((row) => [code(row.field), code(row.type), row.size, row.note]),
    ),
    `### What a trace shows of a ${scope.row_name}`,
    table(
      ["name", "type", "meaning"],
      scope.columns.map((column) => [code(column.name), column.type, column.description]),
    ),
    "### Runbook",
    runbookTable(runbook.filter(({ where }) => !shared.has(where))),
    "### Invariants",
    table(
      ["id", "statement"],
      invariants.map((row) => [code(row.id), row.statement]),
    ),
    "### What the published hashes don't check",
    not_pinned.map((statement) => `- ${statement}`).join("\n"),
  ].join("\n\n");
}

const GLOSSARY = [
  [
    "lab",
    "A simulation that Assay knows, or a folder with the expected dumps of your own program.",
  ],
  ["oracle", "Assay as a server: the API and the web UI."],
  ["scenario", "The parameters of one run, such as `--seed 42 --nodes 3 …`."],
  ["tick", "One step of a run, counted from 0. In `kv` it is an operation."],
  ["dump", "A run's state as bytes."],
  ["layout", "The description of a dump's fields."],
  ["digests", "A hash of the state after each tick: the output of `--digests`."],
  ["event log", "Every message, timer and proposal of a run: the output of `--events`."],
  ["suite", "A list of scenarios with their expected hashes."],
  ["case", "One scenario in an exam, such as `zab/A`."],
  ["published", "Taken from the original lab's own page, not added by Assay."],
  ["runbook", "A lab's offset table: what a first difference in each field usually means."],
  ["known bug", "A catalogued mistake, with its cause and fix. `assay bugs` lists them."],
  ["mutation", "A small edit of Assay's simulation, tried to see whether it gives your bytes."],
];

/** The whole text of docs/reference.md. */
export function reference(): string {
  const shared = sharedRows(LABS.map((lab) => documentOf(lab).runbook));
  const places = new Set(shared.map(({ where }) => where));
  return `${[
    "# Reference",
    "`npm run docs` writes this page from the source code. [Limits](limits.md) have a page of their own.",
    "## Error codes",
    problemTable(),
    "## Runbook of all labs",
    "A runbook says what the first difference usually means. Each lab below has further rows. Their source is `published` if they come from the lab's own page, else `assay`.",
    runbookTable(shared),
    ...LABS.map((lab) => labReference(lab, places)),
    "## Glossary",
    table(["word", "meaning"], GLOSSARY),
  ].join("\n\n")}\n`;
}
