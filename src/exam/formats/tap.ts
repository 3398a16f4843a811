import { visible } from "../../report/text_parts/visible.ts";
import type { Answer, CaseRow } from "../answer/answer.ts";
import { mergeAnswers } from "../answer/merged_answer.ts";
import { formatName } from "../case_facts.ts";
import { renderOverview } from "../text/answer_text.ts";
import { rowLines } from "../text/case_text.ts";

/** The fields of a YAML diagnostic. Multi-line text is a list of lines. */
type Diagnostic = Readonly<Record<string, string | number | readonly string[] | null>>;

/**
 * Renders the exam in the Test Anything Protocol (testanything.org). It declares version 13,
 * because `prove` rejects 14. A known failure is `not ok` with the TODO directive, which harnesses
 * don't count as a failure.
 */
export function renderTap(answers: readonly Answer[]): string {
  const { rows, failures, totals } = mergeAnswers(answers);
  const points = [
    ...rows.map((row) => ({
      isOk: row.outcome === "passed",
      name: formatName(row.name),
      directive:
        row.outcome === "known-failing"
          ? ` # TODO ${formatName(row.known_reason ?? "known failing")}`
          : "",
      diagnostic: row.outcome === "passed" ? null : diagnostic(row),
    })),
    ...failures.map(({ kind, name, message }) => ({
      isOk: false,
      name,
      directive: "",
      diagnostic: { message, outcome: kind },
    })),
  ];
  const lines = ["TAP version 13", `1..${points.length}`];
  for (const [index, { isOk, name, directive, diagnostic: block }] of points.entries()) {
    lines.push(`${isOk ? "ok" : "not ok"} ${index + 1} - ${description(name)}${directive}`);
    if (block !== null) lines.push(...yaml(block));
  }
  lines.push(...[...renderOverview(answers), totals].map(comment));
  return `${lines.join("\n")}\n`;
}

function comment(line: string): string {
  return `# ${line}`.trimEnd();
}

/** Escapes `#`, which would start a directive, and backslashes (TAP 14, "Escaping"). */
function description(name: string): string {
  return name.replaceAll("\\", "\\\\").replaceAll("#", "\\#");
}

function diagnostic(row: CaseRow): Diagnostic {
  const { outcome, trouble, divergence: place } = row;
  return {
    message: row.reason,
    outcome,
    trouble: trouble?.kind ?? null,
    verdict: row.verdict,
    offset: place?.offset ?? null,
    field: place?.field ?? null,
    expected: place?.expected ?? null,
    actual: place?.actual ?? null,
    reproduced_by: row.cause || null,
    command: row.rerun,
    text: outcome === "failed" || outcome === "trouble" ? rowLines(row) : null,
  };
}

/**
 * Renders a diagnostic block, indented by two spaces ("YAML Diagnostics"). Strings are written as
 * JSON, which is valid YAML 1.2, so no text can end the string or block early, or be read as
 * another type.
 */
function yaml(block: Diagnostic): string[] {
  const lines = Object.entries(block).flatMap(([key, value]) => {
    if (value === null) return [];
    if (typeof value === "number") return [`${key}: ${value}`];
    if (typeof value === "string") return [`${key}: ${JSON.stringify(visible(value))}`];
    return [`${key}:`, ...value.map((line) => `  - ${listItem(line)}`)];
  });
  return ["---", ...lines, "..."].map((line) => `  ${line}`);
}

/**
 * Quotes a list item, and escapes a colon after its first word. `prove` would read that as a
 * mapping, even inside quotes.
 */
function listItem(line: string): string {
  return JSON.stringify(line).replace(/(?<=^[^ ]+ *):(?= )/g, "\\x3a");
}
