import { EMPTY_SUMMARY, isExplained } from "../../report/report_summary.ts";
import { idOfCase } from "../case_facts.ts";
import type { Case, Exam, GroupDifference } from "../exam.ts";
import { sharedFaultOf } from "../verdict/shared_fault.ts";
import type { Answer, OddAnswer } from "./answer.ts";
import { describeBrokenDump, type InvariantFinding } from "./broken_invariant.ts";
import { chooseLead, ranksAtLeast } from "./leads.ts";
import { findPatterns } from "./pattern.ts";
import { findSharedViolation } from "./shared_violation.ts";

/**
 * Collects a cross exam's findings, and chooses the run that illustrates the lead. Both concern a
 * single pair of programs, normally the pair that disagrees most often.
 */

type ChoosePlainAnswer = (exam: Exam, name: string) => Answer;

/** Extends `plain`, which already has `failure` and `trouble`, with the cross exam's findings. */
export function chooseCrossAnswer(plain: Answer, choosePlain: ChoosePlainAnswer): Answer {
  const { exam, publishedOrExample } = plain;
  const {
    logs = [],
    splits = [],
    wrong_ports = [],
    differing_runs,
    ignored_flags,
  } = exam.cross ?? {};
  const odd = chooseOddAnswers(exam, choosePlain);
  const example = plain.failure?.is_example ? plain.failure : undefined;
  const pair = publishedOrExample?.cross?.differences[0] ?? logs[0] ?? splits[0]?.difference;
  const broken = findBrokenPort(exam, example ? [example] : exam.cases);
  const log = logs.find((candidate) => pair && candidate.name === pair.name);
  const hasDifferingLogs = log !== undefined && log.line !== null;
  const pairSplit = splits.find(({ difference }) => pair && concernsPair(difference, pair));
  const leadingOdd = odd
    .filter(({ failure }) => example === undefined || failure?.name === example.name)
    .find(({ leadKind }) => ranksAtLeast(leadKind, hasDifferingLogs ? "event" : "state"));
  const { kind, pattern, next } = chooseLead({
    isNondeterministic: differing_runs !== undefined,
    ignoresFlags: ignored_flags !== undefined,
    summary: EMPTY_SUMMARY,
    patterns: findPatterns(exam),
    broken,
    cross: {
      hasOddLead: leadingOdd !== undefined,
      hasDifferingLogs,
      hasSplit: pairSplit !== undefined,
    },
  });
  const shared = findSharedViolation(exam);
  const baseCross = {
    odd,
    leadingOdd: undefined,
    log: undefined,
    split: undefined,
    wrongPorts: [],
    shared,
  };
  const answer = { ...plain, leadKind: kind, pattern, broken, cross: baseCross };
  if (kind === "odd-program" && leadingOdd !== undefined) {
    const { shownCase, next } = leadingOdd;
    return {
      ...answer,
      shownCase,
      isFailureShown: false,
      cross: { ...baseCross, leadingOdd },
      next,
    };
  }
  // If the programs never disagree, a shared violation replaces the failed case's report.
  if (shared?.isWarning === false && sharedFaultOf(plain.failure?.cross)) {
    const failure = shared.example;
    return { ...answer, failure, shownCase: failure.name, isFailureShown: false };
  }
  // The lead already tells the user what to do, so omit the event logs and the split.
  if (next !== "investigate") {
    const isCited = ({ name, outcome }: Case) => outcome === "failed" && name === pattern?.case;
    const failure = publishedOrExample ?? exam.cases.find(isCited) ?? plain.failure;
    return { ...answer, failure, shownCase: failure?.name, next: failure ? [] : plain.next };
  }

  const isLogged = ({ cross, outcome }: Case) =>
    outcome === "failed" && log !== undefined && log.flags === cross?.flags;
  const failure = publishedOrExample ?? exam.cases.find(isLogged) ?? plain.failure;
  const hasEncodingBug = wrong_ports.some(
    ({ names, encoding_bugs }) =>
      encoding_bugs && names.some((name) => name === pair?.from || name === pair?.name),
  );
  // The shown case's differing event logs, or its encoding bug, say more than a split in another
  // run.
  const isOtherRun =
    publishedOrExample !== undefined && pairSplit?.case !== publishedOrExample.name;
  const split = isOtherRun && (hasDifferingLogs || hasEncodingBug) ? undefined : pairSplit;
  // Show the split instead of the failed case, unless that case is published or the example, or its
  // note would be lost.
  const isFailureShown =
    publishedOrExample !== undefined ||
    split === undefined ||
    (!hasDifferingLogs && failure?.note != null);
  const isSplit = ({ cross }: Case) => cross?.flags === split?.flags;
  return {
    ...answer,
    failure,
    isFailureShown,
    shownCase: isFailureShown ? failure?.name : exam.cases.find(isSplit)?.name,
    cross: { ...baseCross, log, split, wrongPorts: wrong_ports },
  };
}

export function concernsPair(
  difference: GroupDifference,
  { from, name }: Record<"from" | "name", string>,
): boolean {
  return [from, name].every(
    (program) => program === difference.from || program === difference.name,
  );
}

/** Finds an invariant that one program breaks and another preserves in the same case. */
function findBrokenPort(exam: Exam, cases: readonly Case[]): InvariantFinding | null {
  for (const testCase of cases) {
    const { broken } = testCase.cross?.differences.find((difference) => difference.broken) ?? {};
    if (broken === undefined) continue;
    const dump = `In ${idOfCase(exam, testCase)}, the dump of ${broken.name}`;
    const sentence = describeBrokenDump(dump, broken.invariant, broken.detail);
    return { invariant: broken.invariant, sentence, command: null };
  }
  return null;
}

function chooseOddAnswers({ cross, ...exam }: Exam, choosePlain: ChoosePlainAnswer): OddAnswer[] {
  // Matching a few cases doesn't prove that a port follows Assay's rules. Any port of the course
  // matches the published hashes. It may also match one other case, or random runs that end before
  // the rules differ.
  const computed = exam.cases.filter(
    (testCase) => testCase.cross?.baseline?.provenance === "computed",
  );
  const hasAssaysRules =
    (computed.length > 1 && !cross?.is_random) ||
    exam.cases.some((testCase) =>
      testCase.cross?.outputs?.every(({ digests_command }) => digests_command !== null),
    );
  return (cross?.odd ?? []).flatMap(({ name, like, conclusion, ...oddResults }) => {
    const program = cross?.programs.find((candidate) => candidate.name === name)?.command ?? "";
    // The ports must agree with each other, so the course's rules can't excuse this difference.
    const unmarked = conclusion && { ...conclusion, beyond_course: undefined };
    const answer = choosePlain({ ...exam, ...oddResults, program, conclusion: unmarked }, name);
    const isUseful = answer.failure !== undefined && (hasAssaysRules || isExplained(answer.lead));
    return isUseful && !oddResults.differing_runs ? { ...answer, like } : [];
  });
}
