import type { DumpPairFindings } from "../../diagnose/check/check_dumps.ts";
import type { Lab } from "../../labs/lab.ts";
import type { LabEntry } from "../../labs/lab_entry.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import type { Report } from "../../report/schema.ts";
import type { FilesFindings } from "../diff/files_findings.ts";

/** A report with its findings, for front ends that display the files. */
export type ComparedPair = {
  readonly report: Report;
  /** The `ignore` names that were applied. With `isLenient`, invalid ones are left out. */
  readonly ignored: readonly string[];
} & (
  | {
      readonly lab: null;
      readonly findings: FilesFindings;
      /** The corruption in transit that turns the expected file into exactly the actual file. */
      readonly damage: Bug | null;
    }
  | {
      readonly lab: Lab;
      readonly findings: DumpPairFindings;
      /** Each file's lab, if they are from different labs. */
      readonly apart: readonly LabEntry[] | null;
    }
);
