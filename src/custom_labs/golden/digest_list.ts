import { textSha256 } from "../../base/sha256.ts";
import { plural } from "../../base/text/plural.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import { parseDigestLine } from "../../labs/digests/digest_line.ts";

/** The result of comparing two digest lists. The `DigestsCheck` schema documents its fields. */
export interface DigestComparison {
  readonly verdict: "match" | "mismatch";
  readonly expected_sha256: string;
  readonly actual_sha256: string;
  readonly first_step: number | null;
  readonly extra_lines: number;
  readonly agrees_again: number | null;
}

/** The result for text that doesn't parse as digests. */
export interface UnparsedDigests {
  /** For example: `line 1 is "step hash"; expected a number and a word for each step`. */
  readonly parseError: string;
  /** Whether the program seems to have tried to print digests, rather than something else. */
  readonly looksLikeDigests: boolean;
}

/** Counts lines, and how many are numbered consecutively from 0 or 1, in any format. */
class StepLineCounter {
  lines = 0;
  private numbered = 0;

  take(text: string): void {
    // Lines that end with a bare CR arrive as one string.
    for (const line of text.trim().split(/\r+/)) {
      const number = Number(/\d+/.exec(line)?.[0] ?? Number.NaN);
      if (number === this.lines || number === this.lines + 1) this.numbered++;
      this.lines++;
    }
  }

  /** Whether the lines are numbered consecutively, or there are exactly `steps` of them. */
  looksLikeDigests(steps: number | null): boolean {
    return this.lines > 1 && (this.numbered === this.lines || this.lines === steps);
  }
}

/** Parses a run's digests, ignoring empty lines. `steps` is the expected count, if it is known. */
export function readDigests(
  text: string,
  steps: number | null = null,
): DigestList | UnparsedDigests {
  const words: string[] = [];
  const count = new StepLineCounter();
  let [first, read, parseError] = [0, 0, null as string | null];
  for (const [index, whole] of text.split(/\r*\n|\r/).entries()) {
    if (whole.trim() === "") continue;
    count.take(whole);
    const line = parseDigestLine(whole);
    if (line !== null) read++;
    if (parseError !== null) continue;
    if (words.length === 0 && line !== null) first = line.step;
    const next = first + words.length;
    if (line?.step === next) words.push(line.word);
    else {
      const [actual, expected] =
        line === null
          ? [JSON.stringify(whole.trim().slice(0, 80)), "a number and a word for each step"]
          : [`for step ${line.step}`, `step ${next}`];
      parseError = `line ${index + 1} is ${actual}; expected ${expected}`;
    }
  }
  const { lines } = count;
  if (parseError === null && lines > 0) return { first, words };
  const looksLikeDigests = (read > 0 && 2 * read >= lines) || count.looksLikeDigests(steps);
  return { parseError: parseError ?? "the output is empty", looksLikeDigests };
}

export function digestText({ first, words }: DigestList): string {
  return words.map((word, i) => `${first + i} ${word}\n`).join("");
}

/** Finds the first step whose digests differ, and the first later step where they agree again. */
export async function compareDigests(
  expected: DigestList,
  actual: DigestList,
): Promise<DigestComparison> {
  const wordAt = ({ first, words }: DigestList, step: number) => words[step - first];
  const start = Math.min(expected.first, actual.first);
  const end = Math.min(...[expected, actual].map(({ first, words }) => first + words.length));
  let [first, again] = [null, null] as [number | null, number | null];
  for (let step = start; step < end; step++) {
    const isSame = wordAt(expected, step) === wordAt(actual, step);
    if (!isSame) first ??= step;
    else if (first !== null) again ??= step;
  }
  const extra_lines = actual.first + actual.words.length - (expected.first + expected.words.length);
  return {
    verdict: first === null && extra_lines === 0 ? "match" : "mismatch",
    expected_sha256: await textSha256(digestText(expected)),
    actual_sha256: await textSha256(digestText(actual)),
    first_step: first,
    extra_lines,
    agrees_again: again,
  };
}

/**
 * Whether two programs seem to compute digests the same way, judging by whether any step agrees. If
 * none does, the states may also just differ from the first step on.
 */
export function areDigestsComparable(
  expected: DigestList,
  actual: DigestList,
  { first_step, agrees_again }: DigestComparison,
): boolean {
  if (expected.first !== actual.first) return false;
  return first_step === null || agrees_again !== null || first_step > expected.first;
}

/** Describes a wrong first step or a wrong number of steps; null if both match. */
export function describeStepMismatch(expected: DigestList, actual: DigestList): string | null {
  if (actual.first !== expected.first) {
    return `--digests starts with step ${actual.first}; expected ${expected.first}`;
  }
  const [steps, expectedSteps] = [actual.words.length, expected.words.length];
  return steps === expectedSteps
    ? null
    : `--digests has ${plural(steps, "step")}; expected ${expectedSteps}`;
}
