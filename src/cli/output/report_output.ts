import { examOfReport } from "../../exam/verdict/exam_of.ts";
import type { Report } from "../../report/schema.ts";
import { renderText } from "../../report/text.ts";
import type { CommandLine } from "../arguments/options.ts";
import { EXIT } from "../arguments/usage.ts";
import { findArtifact } from "./artifact.ts";
import { type TextRenderer, writeRendered } from "./output.ts";

/**
 * Writes the report on one dump in every requested format, as an exam with the single case `name`.
 * `command` reproduces the result, and a GitHub alert points at one of `files`. Returns the exit
 * code.
 */
export async function writeReport(
  commandLine: CommandLine,
  report: Report,
  { name, command, files, compared, beginning }: ReportedCase,
): Promise<number> {
  const text: TextRenderer = (paint, isDetailed) => renderText(report, paint, isDetailed);
  if (commandLine.outputs.every(({ format }) => format === "text")) {
    writeRendered(commandLine, () => "", text, beginning);
  } else {
    // Import lazily: loading the other formats takes longer than comparing two small files.
    const { writeOutputs } = await import("./exam_output.ts");
    const more = { artifact: findArtifact("", files), ...(compared && { files: compared }) };
    writeOutputs(commandLine, examOfReport(report, name, command, more), text, beginning);
  }
  return report.verdict === "match" ? EXIT.match : EXIT.divergence;
}

interface ReportedCase {
  readonly name: string;
  readonly command: string;
  readonly files: readonly string[];
  /** The expected and the actual file, if the report compares two. */
  readonly compared?: string[];
  /** The text that `printBeginning` has already printed. */
  readonly beginning?: string;
}
