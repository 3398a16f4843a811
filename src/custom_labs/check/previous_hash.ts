import type { Report } from "../../report/schema.ts";
import type { CustomCase } from "../cases/read_cases.ts";
import { type CustomLab, expectationOf } from "../custom_lab.ts";

/**
 * Adds the hash that the case's recording replaced to the report on a wrong output. If the report
 * compares those two recordings, it loses the layout's texts, which may state the old rules, and
 * the other causes. Under --cross, either side may be the old one.
 */
export function withPreviousHash(report: Report, lab: CustomLab, testCase: CustomCase): Report {
  const { verdict, expected, actual, files, first_divergence: first } = report;
  const recording = expectationOf(lab, testCase);
  if (verdict === "match" || files === undefined || !recording?.previous_sha256) return report;
  const { sha256, previous_sha256 } = recording;
  const hashes = [expected.sha256, actual.sha256];
  if (!hashes.includes(sha256)) return report;
  if (!hashes.includes(previous_sha256)) return { ...report, files: { ...files, previous_sha256 } };
  const { damage: _, hint: __, ...kept } = files;
  return {
    ...report,
    first_divergence: first && {
      ...first,
      culprit: first.culprit && { ...first.culprit, text: "" },
    },
    files: { ...kept, doc: null, cause: null, other_order: null, previous_sha256 },
  };
}
