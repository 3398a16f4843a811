import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import type { CustomLab } from "../../custom_labs/custom_lab.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import type { StepRange } from "../../labs/digests/digests.ts";
import { SCHEMA_VERSION } from "../../labs/version.ts";
import type { DigestsReport } from "../../report/runs/digests_report.ts";
import { customLabVersions } from "./check_custom.ts";

/**
 * Compares submitted digests, which are `stride` steps apart, with a range of the recorded ones. A
 * digest may be any word.
 */
export function customDigestsReport(
  lab: CustomLab,
  { name }: CustomCase,
  expected: DigestList,
  actual: DigestList,
  { from, until, stride }: StepRange,
  reproduce: DigestsReport["reproduce"],
): DigestsReport {
  const next = actual.first + actual.words.length * stride;
  const start = Math.max(from, actual.first);
  const skipped = (start - actual.first) / stride;
  const stepAt = (i: number) => start + i * stride;
  const actualWords = actual.words.slice(skipped).filter((_, i) => stepAt(i) < until);
  const expectedWords = actualWords.map((_, i) => expected.words[stepAt(i) - expected.first]);
  const differing = expectedWords.flatMap((word, i) => (word === actualWords[i] ? [] : [i]));
  const [at] = differing;
  const again =
    at === undefined ? -1 : expectedWords.findIndex((word, i) => i > at && word === actualWords[i]);
  const lines = expectedWords.length;
  const isTruncated = next < until;
  const missing_lines = Math.ceil((until - from) / stride) - lines;
  const extra_lines = actual.words.length - lines;
  return {
    schema_version: SCHEMA_VERSION,
    verdict: verdictOf(at !== undefined, isTruncated, extra_lines, missing_lines > 0),
    lab: lab.id,
    scenario: name,
    parameters: {},
    steps: expected.words.length,
    part: { from, until, stride },
    listing: {
      lines,
      first_step: actual.first,
      last_step: lines === 0 ? null : stepAt(lines - 1),
      stride,
      missing_from: isTruncated ? Math.max(from, next) : null,
      missing_lines,
      extra_lines,
    },
    first_divergence:
      at === undefined
        ? null
        : {
            step: stepAt(at),
            line: skipped + at + 1,
            is_exact: at > 0 ? stride === 1 : start === expected.first,
            expected_sha256: expectedWords[at] as string,
            actual_sha256: actualWords[at] as string,
            last_agreeing_step: at > 0 ? stepAt(at - 1) : null,
            differing_lines: differing.length,
            agrees_again: again < 0 ? null : stepAt(again),
            shift: null,
          },
    account: null,
    diagnosis: null,
    versions: customLabVersions(lab),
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
