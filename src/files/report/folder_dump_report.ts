import { describeFilesDivergence } from "../../report/dump/verdict_text.ts";
import type { Report } from "../../report/schema.ts";
import { NOT_EXPECTED } from "../../report/text_parts/phrases.ts";
import { pathText } from "../../trees/path.ts";
import type { FilesFindings } from "../diff/files_findings.ts";
import { CONTENT } from "../formats/binary/node_type.ts";

/**
 * Turns the report on a folder's first wrong file into the report on its dump. Paths then begin with
 * the file, as `ignore` and `only` accept them.
 */
export function withWrongFile(report: Report, { folder }: FilesFindings): Report {
  const { files, first_divergence: first } = report;
  if (folder === undefined || files === undefined || first === null) return report;
  const { wrong, expected, actual } = folder;
  const entry = pathText([{ key: "name", value: JSON.stringify(wrong.path) }]);
  const inFile = (path: string) => `${entry}.${CONTENT}${/^[^[]/.test(path) ? "." : ""}${path}`;
  const differences = files.differences?.map((difference) => ({
    ...difference,
    path: inFile(difference.path),
    others: difference.others.map(inFile),
  }));
  const presence = wrong.sides[0] === undefined ? NOT_EXPECTED : "missing";
  const isPaired = !wrong.sides.includes(undefined);
  return {
    ...report,
    ...(!isPaired && { differences: null, alignment: null }),
    verdict: "mismatch",
    expected: { sha256: expected.sha256, size_bytes: expected.bytes.length },
    actual: { sha256: actual.sha256, size_bytes: actual.bytes.length },
    first_divergence: {
      ...first,
      field: isPaired ? (differences?.[0]?.path ?? inFile("")) : entry,
    },
    files: {
      ...files,
      file: wrong.path,
      ...(isPaired
        ? { finding: `in ${wrong.path}, ${describeFilesDivergence(report, first)}`, differences }
        : { finding: `${wrong.path} is ${presence}`, differences: [], notes: [] }),
    },
  };
}
