import type { RightDump } from "../../oracle/any_lab.ts";
import { judgeRecorded, recordedVersions } from "../../recorded/judge_recorded.ts";
import type { RecordedCase } from "../../recorded/read_cases.ts";
import type { Case } from "../../report/exam/exam.ts";
import { examOf } from "../../report/exam/exam_of.ts";
import { renderExamText } from "../../report/exam/exam_text.ts";
import { folderCommand } from "../../report/exam/folder_command.ts";
import { isListingFailure } from "../../report/exam/summary.ts";
import { renderText } from "../../report/text.ts";
import { blocksOf, labelled } from "../../report/words/labelled.ts";
import { shellWord } from "../../report/words/shell_word.ts";
import { visible } from "../../report/words/visible.ts";
import { artifactOf } from "../artifact.ts";
import { timeoutOf, wholeNumber } from "../options.ts";
import { checkOutputs, writeOutputs } from "../output.ts";
import { dumpOfProgram } from "../program/program_dump.ts";
import { programOf } from "../program/program_word.ts";
import { exitCodeOf, type Invocation, UsageError } from "../usage.ts";
import { examineCase } from "./exam_in_folder.ts";
import { firstWrongStep, type StepFinding } from "./first_wrong_step.ts";
import { digestsCommand, dumpCommand, reproducedInFolder } from "./folder_commands.ts";
import { caseOfLine, type FolderLine, folderOf, readFolderLine } from "./folder_line.ts";
import { ProgramDigests } from "./program_digests.ts";
import { linesBefore, stateDifference } from "./state_difference.ts";

/** `assay bisect` for a lab in a folder. */
export async function bisectInFolder(folder: string, call: Invocation): Promise<number> {
  const takes = ["program", "steps", "ignore", "format", "output", "color"] as const;
  const asked = await readFolderLine(folder, call, takes);
  const { line, lab, right } = asked;
  checkOutputs(line);
  const program = programOf(line);
  const one = caseOfLine(asked);
  const steps = line.text("steps") === undefined ? null : wholeNumber(line, "steps", 1, 1, 2 ** 40);
  const { result, before } =
    right.reference === null
      ? { result: await byRecordedDigests(asked, program, one), before: [] }
      : await bisected(asked, program, one, steps);
  const facts = { program, lab: lab.id, suite: "bisection", versions: recordedVersions(lab) };
  const exam = examOf({ ...facts, assay: line.assay }, [result], [], {
    artifact: artifactOf(program),
  });
  const text =
    right.reference === null ? textByDigests(asked, program, one, result) : textOf(result, before);
  writeOutputs(line, exam, text ?? renderExamText(exam));
  return exitCodeOf(exam);
}

/** Finds the first wrong step by the recorded digests. Dumps of single steps aren't recorded. */
async function byRecordedDigests(
  asked: FolderLine,
  program: string,
  one: RecordedCase,
): Promise<Case> {
  const { line, lab, right } = asked;
  const timeout = timeoutOf(line);
  const known = lab.manifest?.program ?? "";
  const example = known === "" ? "" : `, such as ${shellWord(known)}`;
  const refuse = (why: string): never => {
    throw new UsageError(`--reference is missing; expected the right program${example}. ${why}`);
  };
  if (line.texts("ignore").length > 0) return refuse("Recorded digests cover what --ignore names");
  const expected = await right.digestsOf(one);
  if (expected === null) return refuse("Without it, bisect needs recorded digests");
  const digests = new ProgramDigests(program, timeout);
  const result = await examineCase(asked, { program, digests, timeout }, one);
  if (result.outcome !== "trouble" && result.listing === undefined) {
    return refuse(
      digests.lacks.length > 0
        ? "Without it, your program needs --digests"
        : "None of your program's digests is like a recorded one: it makes them in another way, or is wrong from the first step on",
    );
  }
  const name = `${lab.id}/${one.name}`;
  if (result.outcome !== "passed") return { ...result, name };
  return { ...result, name, note: `all ${expected.words.length} steps are right, by --digests` };
}

/** The result, and the lines before the first wrong one if the states are texts. */
interface Bisected {
  readonly result: Case;
  readonly before: readonly string[];
}

async function bisected(
  asked: FolderLine,
  program: string,
  one: RecordedCase,
  steps: number | null,
): Promise<Bisected> {
  const { line, lab, right, ignoring } = asked;
  const timeoutMilliseconds = timeoutOf(line);
  const search = { lab, right, one, program, timeoutMilliseconds, steps, ignoring };
  const finding = await firstWrongStep(search);
  const step = finding.kind === "divergence" ? finding.step : null;
  const facts = {
    name: `${lab.id}/${one.name}`,
    command: dumpCommand(program, one, step),
    report: null,
    note: null,
    seconds: null,
  };
  const alone = (result: Case): Bisected => ({ result, before: [] });
  if (finding.kind === "trouble") {
    return alone({ ...facts, outcome: "trouble", trouble: finding.trouble });
  }
  const reproduce = reproducedInFolder(asked, program, one, step);
  const judged = (expected: RightDump, dump: Uint8Array, parts = ignoring) =>
    judgeRecorded(lab, one, expected, dump, "the program's dump", reproduce, undefined, parts);
  const listing = finding.digests === null ? {} : { listing: finding.digests };
  const found = { ...facts, trouble: null, ...listing, note: noteOn(finding) };
  if (finding.kind === "divergence") {
    const { right: expected, dump } = finding.states;
    const difference = await stateDifference(lab.layout, ignoring, expected.dump, dump);
    const { only = [], line = null } = difference ?? {};
    const report = await judged(expected, dump, { ...ignoring, only });
    const before = line === null ? [] : linesBefore(dump, line);
    return { result: { ...found, outcome: "failed", report }, before };
  }
  const dump = await dumpOfProgram(program, one.flags, timeoutMilliseconds);
  if (!Buffer.isBuffer(dump)) return alone({ ...facts, outcome: "trouble", trouble: dump });
  const report = await judged(await right.dumpOf(one), dump);
  if (report.verdict !== "match") {
    const note = `${found.note}, but the final dump is not`;
    return alone({ ...found, outcome: "failed", report, note });
  }
  return alone(
    finding.digests?.verdict === "mismatch"
      ? { ...found, outcome: "failed", report, command: digestsCommand(program, one) }
      : { ...found, outcome: "passed", report },
  );
}

/** Describes the finding, and claims no more than was compared. */
function noteOn(finding: Exclude<StepFinding, { kind: "trouble" }>): string {
  if (finding.kind === "agreement") {
    const { steps, isComplete } = finding;
    return isComplete
      ? `the states after all ${steps} steps are right`
      : `the state after the last of ${steps} steps is right; without --digests, no other was compared`;
  }
  const { step, earlier, doubt, isForm } = finding;
  if (isForm) {
    return `all values are right, but from step ${step} on they are written in another way`;
  }
  const place =
    earlier === null
      ? `step ${step} is wrong and step ${step - 1} right; earlier steps may be wrong too. To be sure, give both programs --digests`
      : `the first wrong step is ${step}${earlier === "digests" ? ", by --digests" : ""}`;
  return doubt === null ? place : `${place}. But ${doubt}`;
}

/** The finding as text; null if there was trouble, or if only digests are wrong. */
function textOf(one: Case, before: readonly string[] = []): string | null {
  const { report, note } = one;
  if (report === null || isListingFailure(one)) return null;
  if (report.verdict === "match") return `MATCH  ${note}\n`;
  const lines = blocksOf([labelled("before", ...before.map(visible))]);
  return `${note}\n\n${renderText(report)}${lines === "" ? "" : `\n${lines}`}`;
}

/** The finding of {@link byRecordedDigests} as text, with the command that names the wrong fields. */
function textByDigests(
  asked: FolderLine,
  program: string,
  one: RecordedCase,
  result: Case,
): string | null {
  const { report, listing } = result;
  const step = listing?.first_step ?? null;
  if (result.outcome === "passed") return textOf(result);
  if (report === null || step === null) return null;
  const again = listing?.agrees_again ?? null;
  const reference = asked.lab.manifest?.program || "REFERENCE";
  const next = folderCommand(
    "bisect",
    { assay: asked.line.assay, program },
    folderOf(asked),
    one.name,
    { reference },
  );
  const isRightAtTheEnd = isListingFailure(result);
  const sentence = [
    `the first wrong step is ${step}, by --digests`,
    ...(again === null ? [] : [`step ${again} is right again`]),
    ...(isRightAtTheEnd ? ["the final dump is right"] : []),
  ];
  const blocks = [
    sentence.join("; "),
    ...(isRightAtTheEnd ? [] : [renderText(report).trimEnd()]),
    labelled("next", "See what is wrong there, if both programs have --dump-after:", next).join(
      "\n",
    ),
  ];
  return `${blocks.join("\n\n")}\n`;
}
