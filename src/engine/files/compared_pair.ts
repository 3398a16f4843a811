import type { DumpPairFindings } from "../../diagnose/check/check_dumps.ts";
import type { FilesFindings } from "../../files/diff/files_findings.ts";
import type { Lab } from "../../labs/lab.ts";
import type { LabEntry } from "../../labs/lab_entry.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import type { Report } from "../../report/schema.ts";

/** A report with its findings, for a front end that draws the files. */
export type ComparedPair = {
  readonly report: Report;
  /** The names that were ignored: all given ones, unless the context `isLenient`. */
  readonly ignored: readonly string[];
} & (
  | {
      readonly lab: null;
      readonly findings: FilesFindings;
      /** The transport corruption that turns the expected file into exactly the actual file. */
      readonly damage: Bug | null;
    }
  | {
      readonly lab: Lab;
      readonly findings: DumpPairFindings;
      /** The labs of the files, if they aren't the same. */
      readonly apart: readonly LabEntry[] | null;
    }
);
