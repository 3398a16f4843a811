import type { Case, Exam, GroupDifference } from "../exam/exam.ts";
import { idOfCase } from "../exam/summary.ts";
import { EMPTY_SUMMARY, isExplained } from "../report_summary.ts";
import type { Answer, OddAnswer } from "./answer.ts";
import { type BrokenInvariant, describeBrokenDump } from "./broken_invariant.ts";
import { chooseLead, ranksAtLeast } from "./leads.ts";
import { findPatterns } from "./pattern.ts";

/** Collects the findings of a cross exam, and chooses the run for its lead. Both are about one pair of programs, the one that differs most often. */

type PlainChoice = (exam: Exam, name: string) => Answer;

/** `plain` has the failed case and the case in trouble. */
export function chooseCrossAnswer(plain: Answer, choosePlain: PlainChoice): Answer {
  const { exam } = plain;
  const { logs = [], splits = [], differing_runs, ignored_flags } = exam.cross ?? {};
  const odd = chooseOddAnswers(exam, choosePlain);
  const broken = findBrokenPort(exam);
  const published = plain.isPublished ? plain.failure : undefined;
  const pair = published?.cross?.differences[0] ?? logs[0] ?? splits[0]?.difference;
  const log = logs.find((one) => pair && one.name === pair.name);
  const hasLines = log !== undefined && log.line !== null;
  const pairSplit = splits.find(({ difference }) => pair && isOfPair(difference, pair));
  const leadingOdd = odd.find(({ leadKind }) =>
    ranksAtLeast(leadKind, hasLines ? "event" : "state"),
  );
  const { kind, pattern, next } = chooseLead({
    isNondeterministic: differing_runs !== undefined,
    ignoresFlags: ignored_flags !== undefined,
    summary: EMPTY_SUMMARY,
    patterns: findPatterns(exam),
    broken,
    cross: {
      hasOddLead: leadingOdd !== undefined,
      hasDifferingLogs: hasLines,
      hasSplit: pairSplit !== undefined,
    },
  });
  const none = { odd, leadingOdd: undefined, log: undefined, split: undefined };
  const answer = { ...plain, leadKind: kind, pattern, broken, cross: none };
  if (kind === "odd-program" && leadingOdd !== undefined) {
    const { shownCase, next } = leadingOdd;
    return { ...answer, shownCase, isFailureShown: false, cross: { ...none, leadingOdd }, next };
  }
  // Such a lead needs neither the logs nor the split of one run.
  if (next !== "investigate") return { ...answer, next: plain.failure ? [] : plain.next };

  const isLogged = ({ cross, outcome }: Case) =>
    outcome === "failed" && log !== undefined && log.flags === cross?.flags;
  const failure = published ?? exam.cases.find(isLogged) ?? plain.failure;
  // The logs of a published case say more than the states of another run.
  const split = published && hasLines ? undefined : pairSplit;
  // A step says more than a final state, but a note would be lost.
  const isFailureShown =
    published !== undefined || split === undefined || (!hasLines && failure?.note != null);
  const isSplit = ({ cross }: Case) => cross?.flags === split?.flags;
  return {
    ...answer,
    failure,
    isFailureShown,
    shownCase: isFailureShown ? failure?.name : exam.cases.find(isSplit)?.name,
    cross: { ...none, log, split },
  };
}

function isOfPair(
  difference: GroupDifference,
  { from, name }: Record<"from" | "name", string>,
): boolean {
  return [from, name].every((one) => one === difference.from || one === difference.name);
}

/** An invariant that one program breaks where another keeps it. */
function findBrokenPort(exam: Exam): BrokenInvariant | null {
  for (const one of exam.cases) {
    const { broken } = one.cross?.differences.find((other) => other.broken) ?? {};
    if (broken === undefined) continue;
    const dump = `In ${idOfCase(exam, one)}, the dump of ${broken.name}`;
    const sentence = describeBrokenDump(dump, broken.invariant, broken.detail);
    return { invariant: broken.invariant, sentence, command: null };
  }
  return null;
}

function chooseOddAnswers({ cross, ...exam }: Exam, choosePlain: PlainChoice): OddAnswer[] {
  // Any port from the course has the published hashes. It may also match one other case, or random runs that end before its rules act.
  const computed = exam.cases.filter((one) => one.cross?.baseline?.provenance === "computed");
  const hasAssaysRules =
    (computed.length > 1 && !cross?.is_random) ||
    exam.cases.some((one) =>
      one.cross?.outputs?.every(({ digests_command }) => digests_command !== null),
    );
  return (cross?.odd ?? []).flatMap(({ name, like, conclusion, ...found }) => {
    const program = cross?.programs.find((one) => one.name === name)?.command ?? "";
    // The course is no excuse for differing from the other port.
    const unmarked = conclusion && { ...conclusion, beyond_course: undefined };
    const answer = choosePlain({ ...exam, ...found, program, conclusion: unmarked }, name);
    const isUseful = answer.failure !== undefined && (hasAssaysRules || isExplained(answer.lead));
    return isUseful && !found.differing_runs ? { ...answer, like } : [];
  });
}
