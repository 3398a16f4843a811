import { capitalise } from "../../base/text/sentences.ts";
import { healBefore } from "../../labs/healed.ts";
import type { Lab } from "../../labs/lab.ts";
import type { CatchUp, Heal } from "../../labs/parts/catch_up.ts";
import { idInLab } from "../../labs/parts/suite.ts";
import type { Report } from "../schema.ts";
import type { Case, CatchUpFinding } from "./exam.ts";

/** Finds a mistake in the catch-up by which cases fail. It needs only hashes, and no further run. */

export interface ComparedCase extends Pick<Case, "name" | "listing"> {
  readonly report: Pick<Report, "verdict" | "parameters"> | null;
}

interface HealedCase extends Heal {
  readonly name: string;
  /** The parameters without the replica. */
  readonly run: string;
  readonly isWrong: boolean;
  readonly listing: Case["listing"];
}

/** null if a run without a heal fails, or if nothing points to the heal. */
export function findCatchUpMistake(
  lab: Lab,
  cases: readonly ComparedCase[],
): CatchUpFinding | null {
  const { catch_up: catchUp } = lab;
  if (catchUp === undefined) return null;
  const healed: HealedCase[] = [];
  for (const { name, report, listing } of cases) {
    if (report === null) continue;
    const { parameters, verdict } = report;
    const heal = healBefore({ lab, parameters, after: null });
    const isWrong = verdict !== "match";
    if (heal === null && (isWrong || listing?.verdict === "mismatch")) return null;
    const run = JSON.stringify({ ...parameters, [catchUp.parameters.replica]: undefined });
    if (heal !== null) healed.push({ ...heal, name, run, isWrong, listing });
  }
  // A run that stops at the heal leaves the fewest suspects, and a short one is easiest to read.
  healed.sort((a, b) => Number(b.stops) - Number(a.stops) || a.step - b.step);
  return (
    findWrongStop(lab, catchUp, healed) ??
    findWrongFollower(lab, catchUp, healed) ??
    findWrongDigests(lab, catchUp, healed)
  );
}

function findWrongStop(
  lab: Lab,
  { parameters, procedure, stopAdvice }: CatchUp,
  healed: readonly HealedCase[],
): CatchUpFinding | null {
  const leaders = healed.filter(({ follower }) => follower === null);
  const wrong = leaders.filter(({ isWrong }) => isWrong);
  const [first] = wrong;
  const passesWithout = leaders.some(({ stops }) => !stops);
  if (first === undefined || !passesWithout || wrong.some(({ stops }) => !stops)) return null;
  const { flag, example } = lab.parameters[parameters.stop] ?? {};
  const message = `The leader is wrong only with ${flag} ${example}. In ${idInLab(lab, first.name)}, the run must end with the ${procedure} of ${lab.step_name} ${first.step}.`;
  return { kind: "stop", case: first.name, message, fix: stopAdvice };
}

function findWrongFollower(
  lab: Lab,
  { procedure, advice }: CatchUp,
  healed: readonly HealedCase[],
): CatchUpFinding | null {
  const leaders = healed.filter(({ follower }) => follower === null);
  const wrong = healed.filter(({ follower, isWrong }) => follower !== null && isWrong);
  const paired = wrong.find(({ run }) => leaders.some((one) => one.run === run && !one.isWrong));
  const areLeadersCorrect = leaders.length > 0 && !leaders.some(({ isWrong }) => isWrong);
  const first = paired ?? (areLeadersCorrect ? wrong[0] : undefined);
  if (first === undefined) return null;
  const who = capitalise(`${lab.scope.row_name} ${first.follower}`);
  const where = paired ? "in the same run" : "wherever it was compared";
  const message = `${who} hasn't converged after ${procedure}: its snapshot in ${idInLab(lab, first.name)} is wrong, but the leader's is correct ${where}.`;
  return { kind: "follower", case: first.name, message, fix: advice };
}

/** Digests that turn wrong before the heal may only show that the program cuts off other replicas. */
function findWrongDigests(
  lab: Lab,
  { procedure, advice }: CatchUp,
  healed: readonly HealedCase[],
): CatchUpFinding | null {
  const located = healed.flatMap(({ name, step, listing }) =>
    listing?.first_step == null ? [] : { name, step, wrongStep: listing.first_step },
  );
  const [first] = located;
  if (first === undefined || healed.some(({ isWrong }) => isWrong)) return null;
  if (located.some(({ step, wrongStep }) => wrongStep < step)) return null;
  const { scope, step_name } = lab;
  const message = `A ${scope.row_name} hasn't converged after ${procedure}: ${idInLab(lab, first.name)} heals in ${step_name} ${first.step}, and its first wrong digest is that of ${step_name} ${first.wrongStep}.`;
  return { kind: "digests", case: first.name, message, fix: advice };
}
