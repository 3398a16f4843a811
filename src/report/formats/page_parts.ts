import type { Exam } from "../exam/exam.ts";

/** The parts that the Markdown and HTML formats share. */

export function headOfCases({ files }: Exam): string[] {
  return [files ? "file" : "case", "outcome", "offset", "field", "expected", "actual"];
}

/** Says what was examined, and by which version. Files have no lab or suite. */
export function describeExamined(exam: Exam, quote = (name: string) => name): string {
  const { program, lab, suite, versions, files } = exam;
  const engine = `engine ${quote(versions.engine)}`;
  if (files) return engine;
  return [
    ...(program === "" ? [] : [`program ${quote(program)}`]),
    `lab ${quote(lab)}`,
    `suite ${quote(suite)}`,
    engine,
    `specification ${quote(versions.specification)}`,
  ].join(", ");
}
