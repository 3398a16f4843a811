import { quotedOption } from "../../report/text_parts/local_commands.ts";
import { visibleCommand } from "../../report/text_parts/visible.ts";
import { mayHideWrongValue } from "../../report/unmasked.ts";
import type { Answer } from "../answer/answer.ts";

/**
 * Groups the failing programs whose reports are the same apart from their names and commands, in program
 * order. `render` gives one program's report.
 */
export function groupSameReports(
  answers: readonly Answer[],
  render: (answer: Answer) => readonly string[],
): Answer[][] {
  if (answers.length === 1) return [[...answers]];
  const withoutCommands = (answer: Answer) => {
    const { exam, next } = answer;
    // A next step's command may name other programs too, so compare only its prose.
    const steps = next.flatMap(({ lineParts }) => lineParts.map(([prose]) => prose));
    const hashes = exam.cases.flatMap(({ report }) =>
      report && mayHideWrongValue(report) ? report.actual.sha256 : [],
    );
    return [...render({ ...answer, name: "", next: [], sharedChanges: [] }), ...steps, ...hashes]
      .join("\n")
      .replaceAll(quotedOption("program", exam.program), "")
      .replaceAll(visibleCommand(exam.program), "");
  };
  const groups = Map.groupBy(answers, (answer) =>
    answer.status === "passed" ? answer : withoutCommands(answer),
  );
  return [...groups.values()];
}
