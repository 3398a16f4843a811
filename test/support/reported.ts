import { compareFiles } from "../../src/files/diff/compare_files.ts";
import type { CompareSettings } from "../../src/files/diff/files_findings.ts";
import { reportOfFiles } from "../../src/files/report/files_report.ts";
import { renderText } from "../../src/report/text.ts";

/**
 * Compares two text files without a layout. Returns the report's first line without the verdict,
 * then its findings without the hex rows.
 */
export async function reportLines(
  expected: string,
  actual: string | Uint8Array,
  names: Partial<CompareSettings> = {},
): Promise<string[]> {
  const texts = [expected, actual].map((text) =>
    typeof text === "string" ? new TextEncoder().encode(text) : text,
  );
  const [expectedBytes, actualBytes] = texts as [Uint8Array, Uint8Array];
  const findings = await compareFiles([expectedBytes, actualBytes], null, {
    ignoredPaths: [],
    spans: [],
    ...names,
  });
  const report = reportOfFiles(findings, { expected: "a", actual: "b", layout: null }, "");
  const [first = ""] = renderText(report).split("\n\n");
  return first
    .split("\n")
    .filter(
      (line) =>
        line !== "" &&
        !/^ +(rerun |hint |[0-9a-f]{8} {2}[-+ ] |[-+] [0-9a-f]{2}\b|\^\^)/.test(line),
    )
    .map((line) => line.replace(/^\S+ +b(, byte \d+)?: /, "").trim());
}
