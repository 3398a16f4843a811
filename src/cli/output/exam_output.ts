import type { Exam, ProgramsExam } from "../../exam/exam.ts";
import { REPORT_FORMATS } from "../../exam/formats/formats.ts";
import { HTML } from "../../exam/formats/html.ts";
import { PROGRAMS_FORMATS } from "../../exam/formats/programs_formats.ts";
import type { CommandLine } from "../arguments/options.ts";
import { type TextRenderer, writeRendered } from "./output.ts";

const EXAM_FORMATS = { ...REPORT_FORMATS, html: HTML };

/** Whether a requested format shows the reports and commands of the cases that pass. */
export function showsPassingReports({ outputs }: CommandLine): boolean {
  return outputs.some(({ format }) => format === "json");
}

/**
 * Writes an exam in every requested format. `text` renders the text format, of which
 * `printBeginning` has already printed `beginning`.
 */
export function writeOutputs(
  commandLine: CommandLine,
  exam: Exam,
  text: TextRenderer,
  beginning = "",
): void {
  writeRendered(commandLine, (format) => EXAM_FORMATS[format].render(exam), text, beginning);
}

/** Writes the exam of one program, or a table of several. */
export function writeExams(
  commandLine: CommandLine,
  programs: ProgramsExam["programs"],
  text: TextRenderer,
): void {
  const [only, ...others] = programs;
  if (only !== undefined && others.length === 0) writeOutputs(commandLine, only.exam, text);
  else writeRendered(commandLine, (format) => PROGRAMS_FORMATS[format]({ programs }), text);
}
