import type { SuggestedStep } from "../../report/report_summary.ts";
import { quotedOption } from "../../report/text_parts/local_commands.ts";
import type { Case, Exam } from "../exam.ts";
import { folderCommand } from "./exam_commands.ts";
import type { Programs } from "./programs_exam.ts";

/**
 * Suggests comparing a case's wrong dump with that of a program that has the expected hash. Returns
 * null unless both programs wrote dumps.
 */
export function suggestPassingPeer(
  exam: Exam,
  { name, report, wrote_dump }: Case,
  programs: Programs,
): SuggestedStep | null {
  if (!wrote_dump || exam.folder === undefined) return null;
  const isCorrectDump = (other: Case) =>
    other.name === name && other.wrote_dump && other.report?.verdict === "match";
  const passing = programs.find((other) => other.exam.cases.some(isCorrectDump));
  const failing = programs.find((other) => other.exam.program === exam.program);
  if (passing === undefined || failing === undefined) return null;
  const pair = [passing, failing];
  // Without --names, the programs would be named after their commands.
  const hasGivenNames = pair.some((other) => !other.exam.program.includes(other.name));
  const more = [
    quotedOption("program", exam.program),
    ...(hasGivenNames ? [quotedOption("names", `${passing.name},${failing.name}`)] : []),
    "--cross",
  ];
  // Put the passing program first, so that its dump becomes the expected side.
  const first = { ...exam, program: passing.exam.program };
  const options = { reference: null, more };
  return {
    text: `${passing.name} has the expected hash. Compare the two dumps to locate the byte:`,
    command: folderCommand("exam", first, exam.folder, report?.scenario ?? "", options),
  };
}
