import { plural } from "../base/text/plural.ts";
import { shellWord } from "../base/text/shell_word.ts";
import {
  type Answer,
  closestCauses,
  isExplained,
  isOfWriting,
  type Next,
  NO_ANSWER,
} from "./answer.ts";
import { isSure } from "./blocks.ts";
import { runToTellApart } from "./diagnosis/diagnosis_words.ts";
import { stepNameOf } from "./exam/verdict_text.ts";
import type { DiagnosisDocument, Report } from "./schema.ts";
import { givenParameters, parameterOptions } from "./words/local_commands.ts";

/** The next step. The causes decide what it is, and the caller how it is done. */

/** What would help most after a wrong dump or hash. */
export type Need =
  | "fix"
  /** The dump behind a hash. */
  | "dump"
  /** The dump without other output. */
  | "dump-alone"
  /** A scenario that tells the causes apart. */
  | "scenario"
  /** The first wrong tick. */
  | "step"
  /** The output of the right command: this one is no dump of the run at any tick. */
  | "command";

/** Null if the report can't suggest anything, as for two files of the user's own. */
export function needOf(report: Report, answer: Answer): Need | null {
  const { verdict, first_divergence: first, diagnosis, files, provenance } = report;
  const { causes } = answer;
  if (verdict === "match") return null;
  const isSingle = isExplained(answer) && causes.length === 1;
  if (first === null && !isSingle) return "dump";
  // Only in a lab is the dump a program's standard output.
  const isOfLab = files === undefined || provenance !== "given";
  const isStray = !isExplained(answer) && !files?.elements && !files?.finding;
  if (verdict === "trailing-bytes" && isOfLab && isStray) return "dump-alone";
  if (!/^(published|computed)$/.test(provenance)) return null;
  if (isSingle || isOfWriting(answer)) return "fix";
  if (isExplained(answer) && decidingScenario(diagnosis) !== null) return "scenario";
  const isOtherRun = first?.field_offset === 0 || causes[0]?.id === "other-parameter";
  return isOtherRun ? "command" : "step";
}

/** A saved report may have `told_apart_by` without `decided_by`. */
export function decidingScenario(diagnosis: DiagnosisDocument | null): string | null {
  return diagnosis?.decided_by ?? diagnosis?.told_apart_by[0] ?? null;
}

export function fixInWords({ causes: [first] }: Pick<Answer, "causes">): string {
  return first !== undefined && isSure(first) ? "Fix it" : "If your code has this bug, fix it";
}

/** The next step in a text report, whose own commands show whether its reader has `assay` or only curl. */
export function nextOfDump(report: Report, answer: Answer): Next | null {
  const said = (text: string): Next => ({ text, command: null });
  switch (needOf(report, answer)) {
    case null:
      return nextOfMatch(report);
    case "fix":
      // The program is right then, and the cause's own fix is all there is to do.
      if (answer.causes[0]?.kind === "transport") return null;
      return said(`${fixInWords(answer)}, and check the new dump.`);
    case "dump":
      return said("Submit the dump itself to see the first wrong field.");
    case "dump-alone":
      return said("Write the dump alone: all other output belongs on standard error.");
    case "scenario":
      return said(runToTellApart(decidingScenario(report.diagnosis) ?? ""));
    case "command":
      return said("Check that this is the command that wrote the file.");
    case "step":
      return nextOfRun(report);
  }
}

/** Which scenario to run after a match; null if none says more. */
export function nextOfMatch({
  unseen,
  scenario,
}: Pick<Report, "unseen" | "scenario">): Next | null {
  if (unseen === null || unseen.next === null) return null;
  const { bugs, next } = unseen;
  const text = `Run scenario ${next.scenario} too: it catches ${next.sees} of the ${plural(bugs.length, "known bug")} that ${scenario} lets pass.`;
  return { text, command: null };
}

/** Looks into the run. The state after one tick often comes from a bisection, so that would be no step forward. */
function nextOfRun(report: Report): Next | null {
  const { lab, scenario, after, reproduce } = report;
  const { command, curl, assay } = reproduce;
  if (command === undefined) return null;
  const text = `Find the first wrong ${stepNameOf(report)}:`;
  if (curl !== null) {
    const post = curl
      .replace("@dump.bin", "@-")
      .replace("/verify?", "/digests/verify?")
      .replace(/&after=\d+/, "");
    return { text, command: `${command} --digests | ${post}` };
  }
  const called = assay?.split(" verify --lab ")[0] ?? "assay";
  const run = scenario === null ? givenParameters(report) : [["scenario", scenario] as const];
  const program = shellWord(command.split(" --")[0] ?? command);
  const options = `--lab ${lab} ${parameterOptions(run)} --program ${program}`;
  return after === null
    ? { text, command: `${called} bisect ${options}` }
    : { text: "Look for the rule that it breaks:", command: `${called} explain ${options}` };
}

/** The answer on digests, or on a whole exam. `hasAssay` is false for somebody who may have only curl. */
export function answerOfDiagnosis(
  diagnosis: DiagnosisDocument | null,
  seen: string,
  hasAssay: boolean,
): Answer {
  if (diagnosis === null) return NO_ANSWER;
  const answer = { ...NO_ANSWER, seen, causes: closestCauses(diagnosis) };
  const text = isExplained(answer) ? moreEvidence(diagnosis, answer, hasAssay) : null;
  return { ...answer, next: text === null ? null : { text, command: null } };
}

/** What would leave fewer causes, or prove the only one; null if it just has to be fixed. */
function moreEvidence(diagnosis: DiagnosisDocument, answer: Answer, hasAssay: boolean) {
  const { next } = diagnosis;
  const [first] = answer.causes;
  const isDone = first !== undefined && isSure(first) && next?.ask !== "events";
  if (isDone || isOfWriting(answer)) return null;
  const scenario = decidingScenario(diagnosis);
  if (scenario !== null) return runToTellApart(scenario);
  if (hasAssay || next === null) return next?.why ?? null;
  if (next.ask === "listing") return "Post the program's --digests to find the first wrong step.";
  return next.ask === "fresh" ? null : next.why;
}
