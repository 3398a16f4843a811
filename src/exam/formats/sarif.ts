import { LIMITS } from "../../base/limits.ts";
import { plural } from "../../base/text/plural.ts";
import { HI, LO, splitmix64 } from "../../labs/kernel/splitmix64.ts";
import { courseBlock } from "../../report/blocks.ts";
import { errataLinkBlock } from "../../report/course/errata.ts";
import { firstDivergenceOf } from "../../report/dump/rebuilt_dump.ts";
import { publishedDumpsBlock } from "../../report/files/files_summary.ts";
import type { Report } from "../../report/schema.ts";
import { selectBlocks } from "../../report/text_parts/block.ts";
import { visible } from "../../report/text_parts/visible.ts";
import type { Answer, CaseRow } from "../answer/answer.ts";
import type { FailureClass } from "../answer/failure_class.ts";
import { nameInProgram } from "../answer/programs_exam.ts";
import { formatName } from "../case_facts.ts";
import type { Case, Exam } from "../exam.ts";
import { renderOverview } from "../text/answer_text.ts";
import { formatTitle, TOOL } from "../text/case_lines.ts";
import { rowAdviceNotes } from "../text/case_text.ts";
import type { ExamFailure } from "../verdict/exam_status.ts";

const VERSION = "2.1.0";
const SCHEMA = `https://json.schemastore.org/sarif-${VERSION}.json`;

/**
 * Renders the exam as a SARIF 2.1.0 log with a run for each program. Each class of failures is a
 * rule (3.49), so a new bug raises a new alert. Known failures are omitted, because GitHub raises
 * alerts even for suppressed results. Section numbers refer to the OASIS standard.
 */
export function renderSarif(answers: readonly Answer[]): string {
  const hasFailure = answers.some(({ rows }) => rows.some(({ isFailing }) => isFailing));
  const runs = answers.map((answer) => runOf(answer, hasFailure));
  const log = { $schema: SCHEMA, version: VERSION, runs };
  return `${JSON.stringify(log, null, 2)}\n`;
}

/**
 * The exam-level failures that raise an alert. The other kinds mean that the exam reached no
 * verdict.
 */
const RULES_OF_FAILURES: Partial<Record<ExamFailure["kind"], Omit<FailureClass, "id">>> = {
  "stale-entry": {
    short: "An entry of the known-failing list matches no case",
    full: "Remove the entry from the known-failing list.",
  },
  "random-runs": {
    short: "Random runs differed",
    full: "The program and the reference differed in random runs, but the report has no failing case for them.",
  },
};

/**
 * Builds one program's SARIF run. `hasFailure` says whether any program failed a case, in which
 * case an exam that --fail-fast left unfinished isn't an error.
 */
function runOf(answer: Answer, hasFailure: boolean): object {
  const { name, exam, rows, failures } = answer;
  const rules = new Map<string, FailureClass>();
  const indexOf = (rule: FailureClass): number => {
    if (!rules.has(rule.id)) rules.set(rule.id, rule);
    return [...rules.keys()].indexOf(rule.id);
  };
  const results = [
    ...rows.flatMap((row) => {
      const rule = row.failureClass;
      if (rule === null) return [];
      return result(exam, { ...row, name: nameInProgram(name, row) }, rule.id, indexOf(rule));
    }),
    ...failures.flatMap((failure) => {
      const words = RULES_OF_FAILURES[failure.kind];
      if (words === undefined) return [];
      const id = `${formatName(exam.lab)}/${failure.kind}`;
      return resultOfFailure(exam, failure, id, indexOf({ id, ...words }));
    }),
  ];
  const lacksVerdict = failures.some(
    ({ kind, isInterruption }) =>
      kind === "empty-exam" ||
      kind === "missing-inputs" ||
      kind === "same-output" ||
      (kind === "unfinished" && (isInterruption || !hasFailure)),
  );
  const omitted = results.splice(LIMITS.sarif_results).length;
  const limit = `${plural(omitted, "more result")} left out, because GitHub accepts at most ${LIMITS.sarif_results} in a run.`;
  const concluding = [...renderOverview([answer]), ...(omitted > 0 ? [limit] : [])]
    .map(messageText)
    .join("\n");
  return {
    tool: {
      driver: {
        name: TOOL,
        version: exam.versions.engine,
        rules: [...rules.values()].map(({ id, short, full }) => ({
          id,
          shortDescription: { text: messageText(short) },
          fullDescription: { text: messageText(full) },
          help: { text: messageText(full) },
          defaultConfiguration: { level: "error" },
        })),
      },
    },
    ...(name !== "" && { automationDetails: { id: categoryOf(exam) } }),
    invocations: [
      {
        // Whether the tool did what it was asked (3.20), not whether the program passed.
        executionSuccessful:
          !lacksVerdict && rows.every(({ trouble }) => trouble?.kind !== "oracle"),
        // The exam's conclusion (3.20.21).
        ...(concluding !== "" && {
          toolExecutionNotifications: [{ level: "note", message: { text: concluding } }],
        }),
        toolConfigurationNotifications: failures.map(({ message }) => ({
          level: "error",
          message: { text: messageText(message) },
        })),
      },
    ],
    results,
    properties: { ...exam.versions, left_out: exam.left_out },
  };
}

/**
 * Keeps the runs of several programs apart (3.17.3). A single run has no category, because it would
 * override the upload's own, and a matrix's jobs would replace each other's alerts.
 */
function categoryOf({ lab, suite, program }: Exam): string {
  return `${[TOOL, lab, suite, program].map(encodeUri).join("/")}/`;
}

function result(exam: Exam, row: CaseRow, ruleId: string, ruleIndex: number): object {
  const { outcome, report, summary } = row;
  const bytes = bytesOf(report);
  const field = report?.first_divergence?.field ?? "";
  const notes = rowAdviceNotes(row);
  const course = row.cross
    ? []
    : selectBlocks([courseBlock(summary), errataLinkBlock(summary)]).flatMap(({ lines }) => lines);
  const published = report === null ? [] : publishedDumpsBlock(report).lines;
  const parts = [`${formatTitle(row)}: ${row.reason}`, ...notes, ...course, ...published];
  return {
    ruleId,
    ruleIndex,
    level: "error",
    message: { text: messageText(parts.join("; ")) },
    locations: locationsOf(exam, row),
    // The fingerprint excludes the offset, which may shift between runs, and the field of a rebuilt
    // dump, which would reopen the alerts of earlier versions.
    partialFingerprints: fingerprintsOf([exam.program, row.name, ruleId, field]),
    properties: { outcome, command: row.rerun, ...bytes },
  };
}

function resultOfFailure(
  exam: Exam,
  { name, message }: ExamFailure,
  ruleId: string,
  ruleIndex: number,
): object {
  return {
    ruleId,
    ruleIndex,
    level: "error",
    message: { text: messageText(message) },
    locations: locationsOf(exam, { name, report: null }),
    partialFingerprints: fingerprintsOf([exam.program, name, ruleId]),
  };
}

/**
 * Identifies the same problem across runs (3.27.17). GitHub reads only primaryLocationLineHash. Its
 * upload action would derive that from the source line, which results may share.
 */
function fingerprintsOf(parts: readonly string[]): object {
  const identity = parts.map((part) => visible(part)).join(" ");
  return { primaryLocationLineHash: `${hashOf(identity)}:1`, "case/v1": identity };
}

/** The dump's file name in a report's `reproduce` commands. */
const DUMP = "dump.bin";

/**
 * Builds an alert's location (3.28): the case's line or a file's first, and the field's path. GitHub rejects
 * the whole log if a result has no file, so the dump is the fallback.
 */
function locationsOf(
  exam: Exam,
  { name, report, artifact, place }: Pick<Case, "name" | "report" | "artifact" | "place">,
): object[] {
  const field = firstDivergenceOf(report)?.field ?? null;
  const uri = (artifact ?? exam.artifact ?? DUMP).split("/").map(encodeUri).join("/");
  const line = (artifact && place?.line) || 1;
  const region = { startLine: line, startColumn: 1, endLine: line, endColumn: 1 };
  return [
    {
      physicalLocation: { artifactLocation: { uri }, region },
      ...(field !== null && {
        logicalLocations: [
          {
            name: visible(field),
            fullyQualifiedName: visible(`${name} ${field}`),
            kind: "member",
          },
        ],
      }),
    },
  ];
}

/** Hashes a string to 16 hex digits. */
function hashOf(text: string): string {
  const halves = new Int32Array(2);
  for (let i = 0; i < text.length; i++) {
    splitmix64(halves[HI] as number, (halves[LO] as number) ^ text.charCodeAt(i), halves);
  }
  return [...halves].map((half) => (half >>> 0).toString(16).padStart(8, "0")).join("");
}

/**
 * Returns the byte range from the first difference to the end of its field. If the dump has already
 * ended there, the length is 0, which marks a position between bytes.
 */
function bytesOf(report: Report | null): { byteOffset: number; byteLength: number } | null {
  const first = firstDivergenceOf(report);
  if (first === null) return null;
  const end = first.field_offset + first.actual_bytes.length / 2;
  return { byteOffset: first.offset, byteLength: Math.max(0, end - first.offset) };
}

/**
 * Encodes a URI segment (RFC 3986, 3.3). A lone surrogate has no UTF-8 form, and becomes U+FFFD.
 */
function encodeUri(text: string): string {
  return encodeURIComponent(text.toWellFormed());
}

/**
 * Escapes a plain text message (3.11.3). Braces are placeholders unless doubled (3.11.5). Viewers
 * treat `[text](target)` as a link (3.11.6) even after a backslash, so its parenthesis becomes
 * `\x28`. A path such as `history[4]` is unchanged.
 */
function messageText(text: string): string {
  return visible(text).replace(/[{}]/g, "$&$&").replaceAll("](", "]\\x28");
}
