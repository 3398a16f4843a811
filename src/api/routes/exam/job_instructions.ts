import { Problem } from "../../../base/errors.ts";
import { hex } from "../../../base/hex.ts";
import { shellSyntaxIn, splitWords } from "../../../base/text/split_words.ts";
import { copyName, inputHref } from "../../../custom_labs/inputs/input_cases.ts";
import type { ExecutionRequest, Instructions } from "../../../exam/curl_job/posted_suite.ts";
import { PERTURBATION } from "../../../exam/verdict/perturbation.ts";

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
    const encoded = wordsOf(lab, flags).map(encodeWord).join(" ");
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

/** Splits a case's flags into arguments. Throws a Problem if they need shell expansion. */
function wordsOf(lab: string, flags: string): string[] {
  if (shellSyntaxIn(flags) === null) return splitWords(flags);
  const detail = `${lab}: an earlier version recorded a case with flags that a shell expands; put them in single quotes, and run assay record`;
  throw new Problem("lab-file", [{ detail }]);
}

/** Encodes a word for `printf %b`, so the job needs no `eval`. The colon preserves empty words. */
function encodeWord(word: string): string {
  const escaped = word.replaceAll(/[^\w=,./-]+/g, (text) =>
    hex(new TextEncoder().encode(text)).replaceAll(/../g, "\\x$&"),
  );
  return `:${escaped}`;
}
