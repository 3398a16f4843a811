import { describeAlikeNames } from "../../files/report/disambiguate.ts";
import { notesOnWholePath } from "../../files/report/folder_dump_report.ts";
import type { Report } from "../../report/schema.ts";
import type { Case } from "../exam.ts";
import { examOfReport } from "../verdict/exam_of.ts";
import type { FolderPlan } from "./compare_folders.ts";
import {
  describeExcludedFiles,
  describeGuessedPair,
  describePartlyEqual,
  findingOf,
  GUESS_ADVICE,
  limitNotes,
  type WrongFile,
} from "./folder_messages.ts";

/** The result for a pair that has no report. `finding` is printed after the file's name. */
export type PlainResult =
  | { readonly isMatch: true; readonly finding: string | null }
  | { readonly isMatch: false; readonly finding: string };

/** How a front end reads the files of two folders. */
export interface FolderReader {
  readonly names: readonly [a: string, b: string];
  /** Whether only the first mismatch's report is shown. The later ones are brief, and aren't kept. */
  readonly showsOneReport: boolean;
  compare(pair: FolderPlan["pairs"][number], isBrief: boolean): Promise<Report | PlainResult>;
  /** Says why `compare` failed. Rethrows an error that should end the whole comparison. */
  describeError(error: Error): string;
}

export interface FolderVerdict {
  /** "no verdict" if no file is known to differ, but some weren't compared, or `isOnlyGuessed`. */
  readonly verdict: "match" | "mismatch" | "no verdict";
  /** A case for each pair in the plan's order, and then for each file without a partner. */
  readonly cases: readonly Case[];
  readonly wrong: readonly WrongFile[];
  /** How many of the `wrong` files couldn't be compared. */
  readonly uncompared: number;
  /** Whether the folders would match, if their pairing weren't a guess. */
  readonly isOnlyGuessed: boolean;
  /** The report on the first pair that differs, or else the last report. */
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
  const remarks: string[] = [];
  const addPlain = (name: string, { isMatch, finding }: PlainResult) => {
    const note = finding && `${name} ${finding}`;
    cases.push({ name, outcome: isMatch ? "passed" : "failed", ...NO_REPORT, note });
    if (!isMatch) wrong.push({ name, finding });
    else if (note !== null) remarks.push(note);
  };
  for (const pair of plan.pairs) {
    const [name] = pair.names;
    const hasMismatch: boolean = shown !== null && shown.verdict !== "match";
    const isBrief = reader.showsOneReport && hasMismatch;
    try {
      const report = await reader.compare(pair, isBrief);
      if ("isMatch" in report) {
        addPlain(name, report);
        continue;
      }
      if (isBrief && report.verdict !== "match") {
        addPlain(name, { isMatch: false, finding: findingOf(report) });
        continue;
      }
      // Keep a copy, whose strings take a tenth of the memory of those built piece by piece.
      cases.push(...examOfReport(structuredClone(report), name, report.reproduce.program).cases);
      if (!hasMismatch) shown = report;
      if (report.verdict !== "match") wrong.push({ name, finding: findingOf(report) });
    } catch (error) {
      // Record the error and go on with the other files.
      const message = reader.describeError(error as Error);
      errors.push(error);
      cases.push(undecidedCase(name, message));
      wrong.push({ name, finding: `not compared: ${message}` });
    }
  }
  if (errors.length > 0 && errors.length === plan.pairs.length) throw errors[0];
  for (const [i, names] of plan.unpaired.entries()) {
    const finding = `is only in ${reader.names[i]}`;
    for (const name of names) addPlain(name, { isMatch: false, finding });
  }
  if (wrong.length === 0) plan.confirmMatch();
  const alike = describeAlikeNames(...plan.unpaired);
  const first = cases.find(({ report }) => report?.first_divergence);
  const notes = [
    ...(first?.report ? notesOnWholePath(first.name, first.report) : []),
    ...plan.notes,
    ...describeExcludedFiles(plan.leftOut),
    ...(alike === null ? [] : [alike]),
    ...describePartlyEqual(cases),
    ...limitNotes(remarks),
  ];
  const isOnlyGuessed = wrong.length === 0 && plan.pairs.some(({ isGuess }) => isGuess);
  if (isOnlyGuessed) {
    notes.push(GUESS_ADVICE);
    for (const [i, { names, isGuess }] of plan.pairs.entries())
      if (isGuess) cases[i] = undecidedCase(names[0], describeGuessedPair(names[1]));
  }
  const badVerdict = wrong.length === errors.length ? "no verdict" : "mismatch";
  const verdict = wrong.length === 0 && !isOnlyGuessed ? "match" : badVerdict;
  return { verdict, cases, wrong, uncompared: errors.length, isOnlyGuessed, shown, notes };
}

function undecidedCase(name: string, message: string): Case {
  const trouble = { kind: "bad-output", message, stderr: "" } as const;
  return { name, outcome: "trouble", ...NO_REPORT, trouble };
}
