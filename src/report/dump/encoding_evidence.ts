import { type Cause, isEncodingOrTransport } from "../cause.ts";
import { OTHER_RUNS } from "../course/may_follow_course.ts";

/** The part of a report's summary that decides which advice it gets. */
export interface ShownEvidence {
  readonly causes: readonly Cause[];
  readonly isAmbiguous?: boolean;
  readonly isOnlyDumpWrong?: boolean;
}

/**
 * Whether the evidence points to how the dump is written or carried. Advice about the protocol, the
 * course's errata and the request for --events then move to the details.
 *
 * Another step's or scenario's dump doesn't count, because protocol bugs produce those by chance.
 */
export function pointsToEncoding({ isOnlyDumpWrong, isAmbiguous, causes }: ShownEvidence): boolean {
  if (isOnlyDumpWrong) return true;
  const isOtherRun = causes.some(({ id }) => OTHER_RUNS.includes(id));
  return isEncodingOrTransport({ causes }) && !isAmbiguous && !isOtherRun;
}
