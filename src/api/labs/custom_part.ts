import { Problem } from "../../base/errors.ts";
import { readDigests } from "../../custom_labs/golden/digest_list.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import type { StepRange } from "../../labs/digests/digests.ts";

/**
 * Parses digests submitted for the range `asked`, and narrows the range to the recorded steps,
 * which needn't start at 0. Throws a Problem if the digests are invalid or all outside that range.
 */
export function readSubmittedPart(
  text: string,
  expected: DigestList,
  asked: StepRange,
): { actual: DigestList; part: StepRange } {
  const { until, stride } = asked;
  const actual = readDigests(text, null, stride);
  if (!("words" in actual)) throw invalidBody(actual.parseError);
  const { first, words } = actual;
  if (first < asked.from || (first - asked.from) % stride !== 0) {
    throw invalidBody(
      `the first line is for step ${first}, but the query starts at step ${asked.from}`,
    );
  }
  const from = asked.from + stride * Math.ceil(Math.max(0, expected.first - asked.from) / stride);
  if (Math.max(from, first) >= Math.min(until, first + words.length * stride)) {
    throw invalidBody(
      `the run has none of these steps; expected steps from ${from} to ${until - 1}`,
    );
  }
  return { actual, part: { from, until, stride } };
}

function invalidBody(detail: string): Problem {
  return new Problem("invalid-body", [{ detail }]);
}
