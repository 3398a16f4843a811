import { Problem } from "../../base/errors.ts";
import { hex } from "../../base/hex.ts";
import { shellSyntaxIn, splitWords } from "../../base/text/split_words.ts";
import type { ExecutionRequest, Instructions } from "../../engine/suite/posted_suite.ts";
import { PERTURBATION } from "../../engine/verdict/perturbation.ts";
import { DUMP_PLACEHOLDER, namesDumpPath, needsDumpFlag } from "../../recorded/case_output.ts";
import { copyName, inputHref, queryValue } from "../../recorded/input_cases.ts";
import type { RecordedCase } from "../../recorded/read_cases.ts";
import { IF_SPECIFICATION } from "../../report/course/course_messages.ts";
import { visible } from "../../report/text_parts/visible.ts";
import type { LabAdapter } from "../labs/lab_adapter.ts";

/**
 * Formats instructions for post_dumps.sh, one per line. Users keep copies of that script, so the
 * format must stay compatible. See docs/reference/job.md.
 */
export function renderInstructions(
  lab: string,
  { runs, sends, notes, parts }: Instructions,
): string {
  const lines = [...notes].map(([name, word]) => `note ${name} ${word}`);
  let fetched: ExecutionRequest["input"];
  for (const { name, flags, input, isPerturbed, readsFile, hasFormerRules } of runs.values()) {
    if (input && input !== fetched) lines.push(`input ${copyName(input)} ${inputHref(lab, input)}`);
    fetched = input;
    const encoded = wordsOf(lab, "a case", flags).map(encodeWord).join(" ");
    // Under the 0.8 rules `{dump}` is plain text, so escape its `d` to hide it from the script.
    const words = hasFormerRules ? encoded.replaceAll("\\x7bdump", "\\x7b\\x64ump") : encoded;
    lines.push(
      `run ${name} ${isPerturbed ? PERTURBATION.value : "-"} ${readsFile ? "file" : "stdout"} ${words}`,
    );
  }
  for (const name of sends) lines.push(`send ${name}`);
  for (const names of parts) lines.push(`compare ${names.join(" ")}`);
  return lines.map((line) => `${line}\n`).join("");
}

/**
 * Formats a suite for older copies of post_dumps.sh. Each line begins with its kind, and the script
 * skips unknown kinds. The total comes first, so that a truncated response can't be mistaken for a
 * smaller suite.
 */
export function renderJob(lab: LabAdapter, ids: readonly string[]): string {
  if (lab.inputs !== undefined) return renderInputs(lab, lab.inputs);
  requireNoPlaceholder(lab);
  const dumpFlag = needsDumpFlag("", { flags: "", ...lab.recorded?.outputOf("") })
    ? ["--dump"]
    : [];
  const cases = ids.map((id) => ({
    id,
    words: [...wordsOf(lab.id, id, lab.flagsOf(id)), ...dumpFlag],
  }));
  const used = new Set(cases.flatMap(({ words }) => words));
  const optional = Object.values(lab.simulation?.parameters ?? {})
    .filter(({ required, flag }) => !required && used.has(flag))
    .map(({ flag }) => flag);
  const thorough = lab.simulation?.suites.find(({ id }) => id === "thorough");
  const isSmaller = thorough !== undefined && ids.length < thorough.scenarios.length;
  const lines = [
    `total ${cases.length}`,
    `if-refused The program rejected its flags. This suite needs ${[...optional, "--dump"].join(", ")}.`,
    ...(isSmaller
      ? [`if-passed ${IF_SPECIFICATION}, run SUITE=thorough next: it catches far more bugs.`]
      : []),
    ...cases.map(({ id, words }) => `case ${id} ${words.map(encodeWord).join(" ")}`),
  ];
  return `${lines.join("\n")}\n`;
}

/** Rejects a lab with `{dump}` in its flags, which older copies of the script can't replace. */
export function requireNoPlaceholder({ id, recorded }: LabAdapter): void {
  if (!recorded?.cases.some(namesDumpPath)) return;
  const detail = `${id} has ${DUMP_PLACEHOLDER} in its flags, which this copy of the script can't replace; download the oracle's /post_dumps.sh again`;
  throw new Problem("invalid-parameters", [{ detail }]);
}

/**
 * Formats an input-file lab for older scripts. It uses separate line kinds, so a script that
 * doesn't support them falls short of the total instead of passing.
 */
function renderInputs(
  { id: lab, leftOut, recorded }: LabAdapter,
  cases: readonly RecordedCase[],
): string {
  // These scripts decide the verdict themselves, so only an error keeps them from passing.
  const [missing] = recorded?.missingInputs ?? [];
  if (missing !== undefined) throw new Problem("lab-file", [{ detail: `${lab}: ${missing}` }]);
  const lines = cases.flatMap(({ name, input, isRejected }) => {
    if (input === undefined) return [];
    const words = [visible(name), inputHref(lab, input), copyName(input)].map(encodeWord);
    return `${isRejected ? "reject" : "accept"} ${queryValue(name)} ${words.join(" ")}\n`;
  });
  if (leftOut) lines.unshift(`if-passed ${leftOut} left out by lab.yaml.\n`);
  return `total ${cases.length}\n${lines.join("")}`;
}

/** Splits a case's flags into arguments. Throws a Problem if they need shell expansion. */
function wordsOf(lab: string, id: string, flags: string): string[] {
  if (shellSyntaxIn(flags) === null) return splitWords(flags);
  const detail = `${lab}: an earlier version recorded ${id} with flags that a shell expands; put them in single quotes, and run assay record`;
  throw new Problem("lab-file", [{ detail }]);
}

/** Encodes a word for `printf %b`, so the job needs no `eval`. The colon preserves empty words. */
function encodeWord(word: string): string {
  const escaped = word.replaceAll(/[^\w=,./-]+/g, (text) =>
    hex(new TextEncoder().encode(text)).replaceAll(/../g, "\\x$&"),
  );
  return `:${escaped}`;
}
