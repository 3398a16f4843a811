import type { Case } from "../../report/exam/exam.ts";
import { examOfReport } from "../../report/exam/exam_of.ts";
import { describeAlikeNames } from "../../report/files/disambiguate.ts";
import {
  describeExcludedFiles,
  describePartlyEqual,
  findingOf,
  type WrongFile,
} from "../../report/files/folder_messages.ts";
import type { Report } from "../../report/schema.ts";
import type { FolderPlan } from "./compare_folders.ts";

/** How a front end reads the files of two folders. */
export interface FolderReader {
  readonly names: readonly [a: string, b: string];
  compare(pair: FolderPlan["pairs"][number]): Promise<Report>;
  /** Says why `compare` failed. Rethrows an error that should end the whole comparison. */
  describeError(error: Error): string;
}

export interface FolderVerdict {
  /** "no verdict" if no file is known to differ, but some couldn't be compared. */
  readonly verdict: "match" | "mismatch" | "no verdict";
  /** A case for each pair in the plan's order, and then for each file without a partner. */
  readonly cases: readonly Case[];
  readonly wrong: readonly WrongFile[];
  /** How many of the `wrong` files couldn't be compared. */
  readonly uncompared: number;
  /** The report on the first pair that differs, or else on the last one. */
  readonly shown: Report | null;
  readonly notes: string[];
}

const NO_REPORT = { command: "", report: null, trouble: null, note: null, seconds: null };

/** Compares two folders file by file. Throws the first error if no pair could be compared. */
export async function judgeFolders(plan: FolderPlan, reader: FolderReader): Promise<FolderVerdict> {
  const cases: Case[] = [];
  const wrong: WrongFile[] = [];
  const errors: unknown[] = [];
  let shown: Report | null = null;
  for (const pair of plan.pairs) {
    const [name] = pair.names;
    try {
      const report = await reader.compare(pair);
      cases.push(...examOfReport(report, name, report.reproduce.program).cases);
      if (shown === null || shown.verdict === "match") shown = report;
      if (report.verdict !== "match") wrong.push({ name, finding: findingOf(report) });
    } catch (error) {
      // Record the error and go on with the other files.
      const message = reader.describeError(error as Error);
      errors.push(error);
      const trouble = { kind: "bad-output", message, stderr: "" } as const;
      cases.push({ name, outcome: "trouble", ...NO_REPORT, trouble });
      wrong.push({ name, finding: `not compared: ${message}` });
    }
  }
  if (shown === null && errors.length > 0) throw errors[0];
  for (const [i, names] of plan.unpaired.entries()) {
    for (const name of names) {
      const finding = `is only in ${reader.names[i]}`;
      cases.push({ name, outcome: "failed", ...NO_REPORT, note: `${name} ${finding}` });
      wrong.push({ name, finding });
    }
  }
  if (wrong.length === 0) plan.confirmMatch();
  const alike = describeAlikeNames(...plan.unpaired);
  const notes = [
    ...plan.notes,
    ...describeExcludedFiles(plan.leftOut),
    ...(alike === null ? [] : [alike]),
    ...describePartlyEqual(cases),
  ];
  const badVerdict = wrong.length === errors.length ? "no verdict" : "mismatch";
  const verdict = wrong.length === 0 ? "match" : badVerdict;
  return { verdict, cases, wrong, uncompared: errors.length, shown, notes };
}
