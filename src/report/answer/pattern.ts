import type { Exam } from "../exam/exam.ts";

/** What the failing cases of an exam share. It is a fact about them, whatever the cause. */
export interface Pattern {
  readonly message: string;
  /** What to check. */
  readonly fix: string;
  /** The case that shows it best. */
  readonly case: string;
  /** Whether only the first wrong state says who is wrong, and in which field. */
  readonly needsDivergence: boolean;
}

export function patternOf({ conclusion }: Pick<Exam, "conclusion">): Pattern | null {
  const found = conclusion?.catch_up;
  return found === undefined ? null : { ...found, needsDivergence: found.kind === "digests" };
}
