import { labDocument } from "../../src/api/routes/documents.ts";
import { PROBLEMS } from "../../src/base/errors.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";

/** Generates parts of the documents from the program's own data, for `npm run docs`. */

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
  return table(["code", "HTTP status", "meaning"], rows);
}

type LabDocument = ReturnType<typeof labDocument>;
type Runbook = LabDocument["runbook"];

const documentOf = (lab: Lab): LabDocument =>
  labDocument(lab, { engine: "", specification: lab.specification, suite_sha256: "" });

function runbookTable(runbook: Runbook): string {
  const rows = runbook.map(({ where, culprit, source }) => [
    source === "published" ? `${where} (published)` : where,
    culprit,
  ]);
  return table(["where", "likely culprit"], rows);
}

/** The rows that the runbooks of all labs have. */
function sharedRows([first, ...others]: readonly Runbook[]): Runbook {
  const isIn = (runbook: Runbook, { where, culprit }: Runbook[number]) =>
    runbook.some((row) => row.where === where && row.culprit === culprit);
  return (first ?? []).filter((row) => others.every((runbook) => isIn(runbook, row)));
}

function labRunbook(lab: Lab, shared: ReadonlySet<string>): string {
  const { title, runbook } = documentOf(lab);
  return [
    `### [${code(lab.id)}](specification/${lab.id}.md), ${title}`,
    runbookTable(runbook.filter(({ where }) => !shared.has(where))),
  ].join("\n\n");
}

const GLOSSARY = [
  [
    "lab",
    "A simulation that Assay knows, or a folder with the expected dumps of your own program.",
  ],
  ["oracle", "Assay as a server: the API and the web UI."],
  [
    "course",
    "The course in distributed systems whose exercises the built-in labs reconstruct. Some messages call an exercise *the original lab*. [The course's page](course.md) says how it differs from Assay's specification.",
  ],
  ["published", "Taken from the course, not added by Assay."],
  ["port", "One implementation of a lab's program, such as the one in Go."],
  ["scenario", "The parameters of one run, such as `--seed 42 --nodes 3 …`."],
  [
    "run",
    "One execution of your program, or of Assay's simulation. The code and the job's protocol call a run of your program a *start*.",
  ],
  ["tick", "One step of a run, counted from 0. In `kv` it is an operation."],
  ["dump", "A run's state as bytes."],
  ["layout", "The description of a dump's fields."],
  ["digests", "A hash of the state after each tick: the output of `--digests`."],
  ["event log", "Every message, timer and proposal of a run: the output of `--events`."],
  ["Assay's own flags", "The optional flags that Assay adds to the course's, such as `--outage`."],
  ["suite", "A list of scenarios with their expected hashes."],
  [
    "exam",
    "A test of a program on every scenario of a suite. `assay exam` runs one on your machine.",
  ],
  ["curl job", "The script `post_dumps.sh`, which runs an exam against an oracle."],
  ["case", "One scenario in an exam, such as `zab/A`."],
  [
    "in trouble",
    "A case without a verdict, because the program crashed, timed out or printed a broken output. It never passes.",
  ],
  ["runbook", "A lab's offset table: what a first difference in each field usually means."],
  ["known bug", "A catalogued mistake, with its cause and fix. `assay bugs` lists them."],
  ["mutation", "A small edit of Assay's simulation, which Assay tries as a possible bug."],
  [
    "reproduce",
    "A bug reproduces your output if Assay's simulation with that bug writes the same output.",
  ],
];

/** The whole text of docs/reference.md. */
export function reference(): string {
  const shared = sharedRows(LABS.map((lab) => documentOf(lab).runbook));
  const places = new Set(shared.map(({ where }) => where));
  return `${[
    "# Reference",
    "`npm run docs` writes this page. See also [the contract](../conformance/README.md) and [limits](limits.md). The [specification](specification/README.md) has each lab's parameters, dump layout and invariants; `GET /v1/labs/{lab}` has them as JSON, with the columns of a trace.",
    "## Glossary",
    table(["word", "meaning"], GLOSSARY),
    "## Error codes",
    "These codes say why a request was refused. The command line then ends with [exit code 2](cli.md#exit-codes).",
    problemTable(),
    "## Runbooks",
    "A report names the row that its first wrong byte falls into. Rows that aren't marked as published have the source `assay`. `GET /v1/labs/{lab}` also lists the rows that all labs share, for reversed bytes and for files that are cut off or aren't dumps.",
    ...LABS.map((lab) => labRunbook(lab, places)),
  ].join("\n\n")}\n`;
}
