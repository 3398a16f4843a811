import type { RecordedCase } from "../diagnose/recorded/read_cases.ts";
import type { RecordedLab } from "../diagnose/recorded/recorded_lab.ts";
import type { DigestList } from "../labs/any_lab.ts";
import { SCHEMA_VERSION } from "../labs/version.ts";
import type { DigestsReport } from "../report/runs/digests_report.ts";
import { recordedVersions } from "./check_recorded.ts";

/** Compares what a program printed with `--digests` to the recorded digests. A digest may be any word. */
export function recordedDigestsReport(
  lab: RecordedLab,
  { name }: RecordedCase,
  expected: DigestList,
  actual: DigestList,
  reproduce: DigestsReport["reproduce"],
): DigestsReport {
  const from = expected.first;
  const until = from + expected.words.length;
  const last = actual.first + actual.words.length - 1;
  const [start, end] = [Math.max(from, actual.first), Math.min(until - 1, last)];
  const [expectedWords, actualWords] = [expected, actual].map(({ first, words }) =>
    words.slice(start - first, end - first + 1),
  ) as [string[], string[]];
  const differing = expectedWords.flatMap((word, i) => (word === actualWords[i] ? [] : [i]));
  const [at] = differing;
  const again =
    at === undefined ? -1 : expectedWords.findIndex((word, i) => i > at && word === actualWords[i]);
  const lines = expectedWords.length;
  const isTruncated = last < until - 1;
  const extra_lines = actual.words.length - lines;
  return {
    schema_version: SCHEMA_VERSION,
    verdict: verdictOf(at !== undefined, isTruncated, extra_lines, lines < expected.words.length),
    lab: lab.id,
    scenario: name,
    parameters: {},
    steps: expected.words.length,
    part: { from, until, stride: 1, step: 1 },
    listing: {
      lines,
      first_step: actual.first,
      last_step: lines === 0 ? null : end,
      stride: 1,
      missing_from: isTruncated ? Math.max(from, last + 1) : null,
      missing_lines: expected.words.length - lines,
      extra_lines,
    },
    first_divergence:
      at === undefined
        ? null
        : {
            step: start + at,
            line: start + at - actual.first + 1,
            is_exact: at > 0 || start === from,
            expected_sha256: expectedWords[at] as string,
            actual_sha256: actualWords[at] as string,
            last_agreeing_step: at > 0 ? start + at - 1 : null,
            differing_lines: differing.length,
            agrees_again: again < 0 ? null : start + again,
            shift: null,
          },
    account: null,
    diagnosis: null,
    versions: recordedVersions(lab),
    reproduce,
  };
}

function verdictOf(
  isWrong: boolean,
  isTruncated: boolean,
  extraLines: number,
  isPart: boolean,
): DigestsReport["verdict"] {
  if (isWrong) return "mismatch";
  if (isTruncated) return "truncated";
  if (extraLines > 0) return "trailing-lines";
  return isPart ? "partial" : "match";
}
