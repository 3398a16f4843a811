import { join } from "node:path";
import { Problem } from "../base/errors.ts";
import type { CompareContext, Comparer } from "../engine/files/compare.ts";
import { planFolders } from "../engine/files/compare_folders.ts";
import type { CompareOptions } from "../engine/files/compare_options.ts";
import type { Case } from "../report/exam/exam.ts";
import { buildExam, examOfReport, TWO_FOLDERS } from "../report/exam/exam_of.ts";
import { describeAlikeNames } from "../report/files/disambiguate.ts";
import { labOfFiles } from "../report/files/files_report.ts";
import {
  describeAgreeing,
  describeExcludedFiles,
  describeMatchingFolders,
  describePartlyEqual,
  findingOf,
  type WrongFile,
  wrongFilesTable,
} from "../report/files/folder_messages.ts";
import type { Report } from "../report/schema.ts";
import { renderText } from "../report/text.ts";
import { type Paint, verdictLine } from "../report/text_parts/labelled.ts";
import { visible } from "../report/text_parts/visible.ts";
import { findArtifact } from "./artifact.ts";
import { writeOutputs } from "./exam_output.ts";
import { pairFiles } from "./files.ts";
import type { CommandLine } from "./options.ts";
import { protectInput } from "./output_files/check_files.ts";
import { EXIT, messagesOf, UsageError } from "./usage.ts";

/**
 * Compares two folders file by file, reports the first differing pair, and lists the others.
 * Returns the exit code.
 */
export async function diffFolders(
  a: string,
  b: string,
  commandLine: CommandLine,
  reportOn: (a: string, b: string, comparer: Comparer) => Promise<Report>,
  options: CompareOptions,
  context: CompareContext,
): Promise<number> {
  const paired = pairFiles(a, b);
  const { pairs, unpaired, leftOut, confirmMatch } = await planFolders(paired, options, context);
  for (const { names } of pairs) {
    protectInput(commandLine, join(a, names[0]), "one of the compared files");
    protectInput(commandLine, join(b, names[1]), "one of the compared files");
  }
  const cases: Case[] = [];
  const wrong: WrongFile[] = [];
  const errors: Error[] = [];
  /** The first pair that differs, or else the last one. */
  let shown: Report | null = null;
  const uncompared = { command: "", report: null, trouble: null, note: null, seconds: null };
  for (const { names, comparer } of pairs) {
    const [name, other] = names;
    try {
      const report = await reportOn(join(a, name), join(b, other), comparer);
      cases.push(...examOfReport(report, name, report.reproduce.program).cases);
      if (shown === null || shown.verdict === "match") shown = report;
      if (report.verdict !== "match") wrong.push({ name, finding: findingOf(report) });
    } catch (error) {
      // Record the error and go on with the other files.
      if (!(error instanceof UsageError || error instanceof Problem)) throw error;
      errors.push(error);
      const message = messagesOf(error).join("; ");
      const trouble = { kind: "bad-output", message, stderr: "" } as const;
      cases.push({ name, outcome: "trouble", ...uncompared, trouble });
      wrong.push({ name, finding: `not compared: ${message}` });
    }
  }
  if (shown === null && errors.length > 0) throw errors[0];
  for (const [i, names] of unpaired.entries()) {
    for (const name of names) {
      const finding = `is only in ${[a, b][i]}`;
      cases.push({ name, outcome: "failed", ...uncompared, note: `${name} ${finding}` });
      wrong.push({ name, finding });
    }
  }
  const alike = describeAlikeNames(...unpaired);
  const notes = [
    ...paired.notes,
    ...describeExcludedFiles(leftOut),
    ...(alike === null ? [] : [alike]),
    ...describePartlyEqual(cases),
  ];
  if (wrong.length === 0) confirmMatch();
  const mismatch = shown?.verdict === "match" ? null : shown;
  const isMatch = mismatch === null;
  const agreeing = cases.length - wrong.length;
  const [first, ...others] = wrong;
  const agree = first === undefined ? describeMatchingFolders(cases) : describeAgreeing(agreeing);
  // Several wrong files get a table, and one mismatch gets its report. A single uncompared file
  // appears only in this note.
  const singleFileNote = isMatch && first !== undefined ? `; ${first.name} ${first.finding}` : "";
  // Files that weren't compared aren't known to differ.
  const isUndecided = wrong.length === errors.length;
  const total =
    others.length > 0
      ? `, ${wrong.length} ${isUndecided ? "not compared" : "don't"}`
      : singleFileNote;
  const badVerdict = isUndecided ? "no verdict" : "mismatch";
  const verdict = first === undefined ? "match" : badVerdict;
  const end = [...(isMatch ? [] : [agree + total]), ...notes];
  const describe = (paint: Paint) => [
    isMatch
      ? `${verdictLine(verdict, visible(`${b}: ${agree}${total}`), paint)}\n`
      : renderText(mismatch, paint, commandLine.has("details")),
    others.length > 0 ? wrongFilesTable(wrong) : "",
    end.map((text) => `  ${paint("prose", visible(text))}\n`).join(""),
  ];
  const { lab, versions } = shown ?? labOfFiles(null);
  const facts = { program: "", lab, suite: TWO_FOLDERS, versions };
  const artifact = isMatch ? null : findArtifact("", [mismatch.files?.actual ?? b]);
  const more = { artifact, files: [a, b], ...(notes.length > 0 && { notes }) };
  writeOutputs(commandLine, buildExam(facts, cases, [], more), (paint) =>
    describe(paint)
      .filter((text) => text !== "")
      .join("\n"),
  );
  if (errors.length > 0) return EXIT.noVerdict;
  return wrong.length === 0 ? EXIT.match : EXIT.divergence;
}
