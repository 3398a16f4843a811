import type { Case, Exam, GroupDifference } from "../exam/exam.ts";
import { idOfCase } from "../exam/summary.ts";
import { isExplained } from "../report_summary.ts";
import type { Answer, OddAnswer } from "./answer.ts";
import { type BrokenInvariant, describeBrokenDump } from "./broken_invariant.ts";
import type { LeadKind } from "./choose_lead.ts";

/** Chooses the lead and the run of a cross exam. Both are about one pair of programs, the one that differs most often. */

type PlainChoice = (exam: Exam, name: string) => Answer;

/** The leads of a plain answer that say more than the first differing line of two event logs. */
const BEFORE_LOGS: readonly (LeadKind | null)[] = ["certain", "pattern", "cause", "event"];

/** `plain` has the failed case and the case in trouble. */
export function chooseCrossAnswer(plain: Answer, choosePlain: PlainChoice): Answer {
  const { exam } = plain;
  const { logs = [], splits = [], differing_runs, ignored_flags } = exam.cross ?? {};
  const odd = chooseOddAnswers(exam, choosePlain);
  const none = { odd, leadingOdd: undefined, log: undefined, split: undefined };
  const broken = findBrokenPort(exam);
  if (differing_runs || ignored_flags)
    return {
      ...plain,
      leadKind: "certain",
      broken,
      cross: none,
      next: plain.failure ? [] : plain.next,
    };

  const published = plain.isPublished ? plain.failure : undefined;
  const pair = published?.cross?.differences[0] ?? logs[0] ?? splits[0]?.difference;
  const log = logs.find((one) => pair && one.name === pair.name);
  const hasLines = log !== undefined && log.line !== null;
  const leadingOdd = odd.find(({ leadKind }) =>
    hasLines ? BEFORE_LOGS.includes(leadKind) : leadKind !== null,
  );
  if (leadingOdd !== undefined) {
    const { leadKind, shownCase, next } = leadingOdd;
    return {
      ...plain,
      leadKind,
      shownCase,
      isFailureShown: false,
      cross: { ...none, leadingOdd },
      next,
    };
  }

  // The logs and the split of one run say less than what all failures share.
  if (plain.pattern !== null) return { ...plain, leadKind: "pattern", broken, cross: none };

  const isLogged = ({ cross, outcome }: Case) =>
    outcome === "failed" && log?.commands[0]?.endsWith(` ${cross?.flags} --events`);
  const failure = published ?? exam.cases.find(isLogged) ?? plain.failure;
  const found = splits.find(({ difference }) => pair && isOfPair(difference, pair));
  // The logs of a published case say more than the states of another run.
  const split = published && hasLines ? undefined : found;
  // A step says more than a final state, but a note would be lost.
  const isFailureShown =
    published !== undefined || split === undefined || (!hasLines && failure?.note != null);
  const isSplit = ({ cross }: Case) => cross?.flags === split?.flags;
  return {
    ...plain,
    failure,
    leadKind: hasLines ? "event" : broken ? "invariant" : split ? "state" : null,
    isFailureShown,
    shownCase: isFailureShown ? failure?.name : exam.cases.find(isSplit)?.name,
    broken,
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
