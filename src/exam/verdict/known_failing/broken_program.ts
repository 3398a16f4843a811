import { EMPTY_SHA256 } from "../../../base/hash_text.ts";
import { errorSummary } from "../../../base/text/error_output.ts";
import { formatName } from "../../case_facts.ts";
import type { Case } from "../../exam.ts";
import type { ResultRow } from "./ruling.ts";

/**
 * Says why a program's failures must not be listed; null if every program works at all. A list of
 * all the cases would make a program pass that doesn't start, or never calls its library.
 */
export function findBrokenProgram(
  names: readonly string[],
  rows: readonly ResultRow[],
): string | null {
  for (const [i, name] of (names.length > 0 ? names : ["the program"]).entries()) {
    const results = rows.flatMap((row) => (row[0]?.cross ? row[0] : row[i]) ?? []);
    if (results.some((result) => hasPassed(result, name))) continue;
    const outputs = results.flatMap((result) => outputIn(result, name) ?? []);
    const actual = new Set(outputs.map((output) => output.actual));
    const expected = new Set(outputs.map((output) => output.expected));
    if (outputs.every((output) => output.actual === EMPTY_SHA256))
      return [
        `${name} passed no case and gave no output to compare`,
        ...describeTrouble(results[0], name),
      ].join("\n");
    if (actual.size === 1 && expected.size > 1)
      return `${name} passed no case, and gave the same output in ${outputs.length} cases that expect different ones`;
  }
  return null;
}

/** A correct rejection counts too: it passes only if the program accepts some valid input. */
function hasPassed(result: Case, program: string): boolean {
  const { outcome, cross } = result;
  if (cross === undefined) return outcome === "passed" || result.report?.verdict === "match";
  if (cross.baseline?.is_answer) return cross.baseline.agreeing.includes(program);
  const agrees = cross.groups.some((group) => group.length > 1 && group.includes(program));
  return agrees && outputIn(result, program) !== null;
}

/** The hashes of a program's output and the expected one. With --cross, the others' may stand in. */
function outputIn({ report, cross }: Case, program: string) {
  if (cross === undefined)
    return report && { actual: report.actual.sha256, expected: report.expected.sha256 };
  const { outputs = [], baseline } = cross;
  const output = outputs.find(({ name }) => name === program);
  const others = outputs.filter((other) => other !== output).map(({ sha256 }) => sha256);
  const expected = baseline?.is_answer ? baseline.sha256 : others.join();
  return output ? { actual: output.sha256, expected } : null;
}

function describeTrouble(result: Case | undefined, program: string): string[] {
  const trouble = result?.cross
    ? result.cross.failures?.find(({ name }) => name === program)?.trouble
    : result?.trouble;
  if (!result || !trouble) return [];
  const message = `In ${formatName(result.name)}, ${trouble.message}`;
  return [message, errorSummary(trouble.stderr)].filter(Boolean);
}
