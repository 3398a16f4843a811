import type { Scenario } from "../../labs/lab.ts";
import type { Case } from "../../report/exam/exam.ts";
import { examOf } from "../../report/exam/exam_of.ts";
import { renderExamText } from "../../report/exam/exam_text.ts";
import { accountLines } from "../../report/runs/trace_words.ts";
import { renderText } from "../../report/text.ts";
import { artifactOf } from "../artifact.ts";
import { bisectedCase } from "../exam/bisected_case.ts";
import { versionsBehind } from "../exam/examine.ts";
import { firstDivergence, type ProgramFinding } from "../exam/first_divergence.ts";
import { labFolderIn } from "../lab_folder/lab_option.ts";
import { labOf, labsIn, readCommandLine, scenarioOf, timeoutOf } from "../options.ts";
import { judgeOf, stateOracleOf } from "../oracles/oracles.ts";
import { checkOutputs, writeOutputs } from "../output.ts";
import { programOf } from "../program/program_word.ts";
import { exitCodeOf, type Invocation, UsageError } from "../usage.ts";

export const help = `assay bisect --program CMD --lab LAB (--scenario ID | parameters) [options]

Finds the first tick (operation) after which your program's state is wrong. Prints which fields are wrong, and what a
right run does in that tick.

Your program needs --dump-after. If it has --digests too, every state is compared. Without it, a long run is searched by
halves: the tick found is wrong and the one before it right, but earlier ones may be wrong too.

  --program CMD         the command that starts your program, as a shell takes it
  --endpoint URL        ask an oracle over HTTP instead of the built-in engine
  --reference CMD       for a lab in a folder: the program that gives the right states. Both need --dump-after.
                        Without it, recorded digests tell the first wrong step, but not its fields.
  --steps N             for a lab in a folder: how many steps the run has. Needed if no program has --digests.
  --ignore NAME         for a lab in a folder: what may differ, as for assay diff
  --timeout SECONDS     for each run of the program (default 60)
  --format F, --output FILE, --color WHEN   as for assay exam
`;

export async function run(call: Invocation): Promise<number> {
  const folder = labFolderIn(call.args);
  if (folder !== null) {
    const { bisectInFolder } = await import("../lab_folder/bisect_in_folder.ts");
    return bisectInFolder(folder, call);
  }
  const line = readCommandLine(
    call,
    ["program", "lab", "scenario", "timeout", "endpoint", "format", "output", "color"],
    { labs: await labsIn(call.args) },
  );
  checkOutputs(line);
  const lab = await labOf(line);
  const program = programOf(line);
  const scenario = scenarioOf(line, lab);
  if (scenario.steps === 0) throw new UsageError(`the run has no ${lab.step_name} to look into`);
  const timeout = timeoutOf(line);

  const endpoint = line.text("endpoint");
  const judge = await judgeOf(line);
  const finding = await firstDivergence(program, scenario, timeout, stateOracleOf(endpoint));
  const bisection = { program, judge, timeoutMilliseconds: timeout };
  const one = await bisectedCase(bisection, scenario, finding);
  const versions = await versionsBehind([one], lab);
  const exam = examOf(
    { assay: line.assay, program, lab: lab.id, suite: "bisection", versions },
    [one],
    [],
    {
      artifact: artifactOf(program),
    },
  );
  writeOutputs(line, exam, textOf(scenario, finding, one) ?? renderExamText(exam));
  return exitCodeOf(exam);
}

/** The finding as text; null if the case's own report says it all. */
function textOf(
  scenario: Scenario,
  finding: ProgramFinding,
  { outcome, report, note }: Case,
): string | null {
  if (outcome === "passed" && note !== null) return `MATCH  ${note}\n`;
  if (finding.kind !== "divergence" || report === null) return null;
  return [
    `${note ?? ""}`,
    "",
    renderText(report).trimEnd(),
    "",
    ...accountLines(scenario.lab, finding.account),
    "",
  ].join("\n");
}
