import { compareFiles } from "../../src/files/diff/compare_files.ts";
import type { FilesFindings } from "../../src/files/diff/files_findings.ts";
import type { LayoutFile } from "../../src/files/formats/kaitai/layout/read_layout.ts";
import { reportOfFiles } from "../../src/files/report/files_report.ts";
import { renderVerdict } from "../../src/report/dump/verdict_text.ts";
import type { Report } from "../../src/report/schema.ts";

export type TwoFiles = readonly [expected: Uint8Array, actual: Uint8Array];

export interface AssayOutput {
  readonly findings: FilesFindings;
  readonly report: Report;
  /** The first line of the text report. */
  readonly line: string;
}

export async function runAssay(
  files: TwoFiles,
  layout: LayoutFile | null = null,
  ignored: readonly string[] = [],
): Promise<AssayOutput> {
  const findings = await compareFiles(files, layout, { ignoredPaths: ignored, spans: [] });
  const report = reportOfFiles(findings, { expected: "a.bin", actual: "b.bin", layout: null }, "");
  return { findings, report, line: renderVerdict(report).trimEnd() };
}

/** A false statement in a report. `kind` groups statements that probably have the same cause. */
export interface FalseStatement {
  readonly kind: string;
  readonly said: string;
  readonly right: string;
}

export class StatementChecker {
  readonly wrong: FalseStatement[] = [];
  private readonly line: string;
  private readonly right: string;

  /** `line` is what Assay reported, and `correctAnswer` what it should have conveyed. */
  constructor(line: string, correctAnswer: string) {
    this.line = line;
    this.right = correctAnswer;
  }

  check(kind: string, isCorrect: boolean, said: unknown = this.line): void {
    if (!isCorrect) this.wrong.push({ kind, said: JSON.stringify(said), right: this.right });
  }
}
