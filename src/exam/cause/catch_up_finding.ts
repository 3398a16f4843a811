import { capitalise } from "../../base/text/sentences.ts";
import type { Lab } from "../../labs/lab.ts";
import type { CatchUp, Heal } from "../../labs/parts/catch_up.ts";
import { idInLab } from "../../labs/parts/suite.ts";
import type { Report } from "../../report/schema.ts";
import type { Case, CatchUpFinding, ReplicationFinding } from "../exam.ts";

/**
 * Detects a bug in how followers replicate, or catch up after a heal, from which cases fail. Needs
 * only hashes, and no extra runs.
 */

export interface ComparedCase extends Pick<Case, "name" | "listing" | "is_example"> {
  readonly report:
    | (Pick<Report, "verdict" | "parameters"> & Partial<Pick<Report, "actual">>)
    | null;
}

interface HealedCase extends Heal {
  readonly name: string;
  readonly run: string;
  /** Like `run`, but also without the parameter that stops the run at the heal. */
  readonly workload: string;
  readonly isWrong: boolean;
  readonly sha256: string | undefined;
  readonly listing: Case["listing"];
  /** Whether a finding may cite this case. A random run's log shows only its example. */
  readonly isCitable: boolean;
}

/**
 * Returns a finding if the failures point to the heal, and no run without a heal fails.
 * `isHealTested` means that the program is known to have dumped followers right after the heal,
 * rather than always its leader.
 */
export function findCatchUpMistake(
  lab: Lab,
  cases: readonly ComparedCase[],
  isHealTested = false,
): CatchUpFinding | null {
  const { catch_up: catchUp } = lab;
  if (catchUp === undefined) return null;
  const failsWithoutHeal = ({ report, listing }: ComparedCase) =>
    report !== null &&
    (report.verdict !== "match" || listing?.verdict === "mismatch") &&
    catchUp.healOf(report.parameters) === null;
  if (cases.some(failsWithoutHeal)) return null;
  const healed = listHealedCases(catchUp, cases);
  if (findUncutFollower(catchUp, healed) !== undefined) return null;
  // Prefer runs that stop at the heal (fewest suspects), then followers that were cut off, then
  // early heals (easiest to read).
  healed.sort(
    (a, b) =>
      Number(b.stops) - Number(a.stops) ||
      Number(b.isCutOff) - Number(a.isCutOff) ||
      a.step - b.step,
  );
  return (
    findWrongStop(lab, catchUp, healed) ??
    findWrongFollower(lab, catchUp, healed) ??
    findWrongDigests(lab, catchUp, healed, isHealTested)
  );
}

/**
 * Whether a follower and its leader differ at the end of a healed run. That is a bug under both
 * Assay's rules and the course's.
 */
export function hasDivergedFollower(
  { catch_up: catchUp }: Lab,
  cases: readonly ComparedCase[],
): boolean {
  if (catchUp === undefined) return false;
  const healed = listHealedCases(catchUp, cases);
  // The last digest covers all replicas. If it is wrong but the dump is correct, some other replica
  // must differ.
  if (healed.some(({ isWrong, listing }) => !isWrong && listing?.ends_wrong)) return true;
  return [...Map.groupBy(healed, ({ run }) => run).values()].some(
    (replicas) => new Set(replicas.map(({ sha256, isWrong }) => sha256 ?? isWrong)).size > 1,
  );
}

/** A bug in all replicas may fail only followers' cases. Accept a chance of one in this many. */
const MIN_ODDS = 20n;

/**
 * Whether some follower's snapshot is wrong, while the leader's was compared and is always correct.
 * Unless both come from one run, too many cases must fail for that to be a coincidence.
 */
export function areOnlyFollowersWrong(lab: Lab, cases: readonly ComparedCase[]): boolean {
  const { catch_up: catchUp } = lab;
  if (catchUp === undefined) return false;
  const reports = cases.flatMap(({ report }) => report ?? []);
  const leaders = reports.filter(({ parameters }) => !catchUp.dumpsFollower(parameters));
  if (leaders.length === 0 || leaders.some(({ verdict }) => verdict !== "match")) return false;
  const wrong = reports.filter(({ verdict }) => verdict !== "match");
  if (wrong.length === 0) return hasDivergedFollower(lab, cases);
  const leaderRuns = new Set(leaders.map(({ parameters }) => runOf(catchUp, parameters)));
  if (wrong.some(({ parameters }) => leaderRuns.has(runOf(catchUp, parameters)))) return true;
  const countWays = (caseCount: number) => BigInt(caseCount) ** BigInt(wrong.length);
  return countWays(reports.length) >= MIN_ODDS * countWays(reports.length - leaders.length);
}

/**
 * Finds a wrong follower that was never cut off, which points away from the heal. Without --cut, a
 * program chooses its own followers, so more than `maxCut` of them must be wrong. Returns undefined
 * if a follower that was cut off is wrong right after the heal.
 */
function findUncutFollower(
  { maxCut }: CatchUp,
  healed: readonly HealedCase[],
): HealedCase | undefined {
  const wrong = healed.filter(({ follower, isWrong }) => follower !== null && isWrong);
  if (wrong.some(({ isCutOff, stops }) => isCutOff && stops)) return undefined;
  const inOpenCuts = new Set(
    wrong.flatMap(({ isCutOpen, follower }) => (isCutOpen ? follower : [])),
  );
  return wrong.find(
    ({ isCutOff, isCutOpen }) => !isCutOff && (!isCutOpen || inOpenCuts.size > maxCut),
  );
}

/** Returns a finding if only followers are wrong, including one that was never cut off. */
export function findReplicationMistake(
  lab: Lab,
  cases: readonly ComparedCase[],
): ReplicationFinding | null {
  const { catch_up: catchUp } = lab;
  if (catchUp === undefined || !areOnlyFollowersWrong(lab, cases)) return null;
  const uncut = cases.filter(
    ({ report }) => report && report.verdict !== "match" && !catchUp.hasCut(report.parameters),
  );
  const example =
    uncut.find(({ is_example }) => is_example) ??
    uncut[0] ??
    findUncutFollower(catchUp, listHealedCases(catchUp, cases));
  if (example === undefined) return null;
  return {
    case: example.name,
    message: "Only followers are wrong: the leader's snapshot is correct wherever it was compared.",
    fix: `${catchUp.replicationAdvice} (${catchUp.section}).`,
  };
}

/** Identifies a run: all parameters except the replica to dump. */
function runOf({ parameters: { replica } }: CatchUp, parameters: Report["parameters"]): string {
  return JSON.stringify({ ...parameters, [replica]: undefined });
}

function listHealedCases(catchUp: CatchUp, cases: readonly ComparedCase[]): HealedCase[] {
  const hasExample = cases.some(({ is_example }) => is_example);
  return cases.flatMap(({ name, report, listing, is_example = false }) => {
    const heal = report && catchUp.healOf(report.parameters);
    if (report === null || heal === null) return [];
    const { parameters, verdict, actual } = report;
    const run = runOf(catchUp, parameters);
    const workload = runOf(catchUp, { ...parameters, [catchUp.parameters.stop]: null });
    return {
      ...heal,
      name,
      run,
      workload,
      isWrong: verdict !== "match",
      sha256: actual?.sha256,
      listing,
      isCitable: is_example || !hasExample,
    };
  });
}

interface Lag {
  /** The failing case that the message cites. */
  readonly example: HealedCase;
  readonly who: string;
  readonly evidence: string;
  /** Whether the follower was compared right after the heal in any case. */
  readonly wasSeenAtHeal: boolean;
}

/**
 * Describes a follower that lags. Blames the heal itself, unless the follower was compared right
 * after the heal and every case that stops there passed.
 */
function describeLag(
  { procedure, advice, laterAdvice, replayAdvice }: CatchUp,
  healed: readonly HealedCase[],
  { example, who, evidence, wasSeenAtHeal }: Lag,
): Pick<CatchUpFinding, "message" | "fix"> {
  const message = `${who} hasn't converged after ${procedure}: ${evidence}.`;
  const stopped = healed.filter(({ stops }) => stops);
  if (!wasSeenAtHeal || stopped.some(({ isWrong }) => isWrong)) return { message, fix: advice };
  // A replay that loses only certain entries may pass the few workloads that stop at the heal.
  if (!stopped.some(({ workload }) => workload === example.workload))
    return { message, fix: `${replayAdvice} ${laterAdvice}` };
  return {
    message: `${who} is correct in every case that ends when ${procedure} returns, but wrong later: ${evidence}.`,
    fix: laterAdvice,
  };
}

function findWrongStop(
  lab: Lab,
  { parameters, procedure, stopAdvice }: CatchUp,
  healed: readonly HealedCase[],
): CatchUpFinding | null {
  const leaders = healed.filter(({ follower }) => follower === null);
  const wrong = leaders.filter(({ isWrong }) => isWrong);
  const first = wrong.find(({ isCitable }) => isCitable);
  const passesWithout = leaders.some(({ stops }) => !stops);
  if (first === undefined || !passesWithout || wrong.some(({ stops }) => !stops)) return null;
  const { flag, example } = lab.parameters[parameters.stop] ?? {};
  const message = `The leader is wrong only with ${flag} ${example}. In ${idInLab(lab, first.name)}, the run must end after ${procedure} in ${lab.step_name} ${first.step}.`;
  return { kind: "stop", case: first.name, message, fix: stopAdvice };
}

function areLeadersCorrect(healed: readonly HealedCase[]): boolean {
  const leaders = healed.filter(({ follower }) => follower === null);
  return leaders.length > 0 && !leaders.some(({ isWrong }) => isWrong);
}

function findWrongFollower(
  lab: Lab,
  catchUp: CatchUp,
  healed: readonly HealedCase[],
): CatchUpFinding | null {
  const leaders = healed.filter(({ follower }) => follower === null);
  const wrong = healed.filter(
    ({ follower, isWrong, isCitable }) => follower !== null && isWrong && isCitable,
  );
  const paired = wrong.find(({ run }) =>
    leaders.some((leader) => leader.run === run && !leader.isWrong),
  );
  const first = paired ?? (areLeadersCorrect(healed) ? wrong[0] : undefined);
  if (first === undefined) return null;
  const who = capitalise(`${lab.scope.row_name} ${first.follower}`);
  const where = paired ? "in the same run" : "wherever it was compared";
  const evidence = `its snapshot in ${idInLab(lab, first.name)} is wrong, but the leader's is correct ${where}`;
  const wasSeenAtHeal = healed.some(({ stops, follower }) => stops && follower === first.follower);
  return {
    kind: "follower",
    case: first.name,
    ...describeLag(catchUp, healed, { who, evidence, wasSeenAtHeal, example: first }),
  };
}

/**
 * Reports digests that go wrong at or after the heal. If any go wrong earlier, returns null: the
 * program may simply partition different replicas.
 */
function findWrongDigests(
  lab: Lab,
  catchUp: CatchUp,
  healed: readonly HealedCase[],
  wasSeenAtHeal: boolean,
): CatchUpFinding | null {
  const located = healed.flatMap((healedCase) => {
    const wrongStep = healedCase.listing?.first_step;
    return wrongStep == null ? [] : { ...healedCase, wrongStep };
  });
  const first = located.find(({ isCitable }) => isCitable);
  const mayBlameLeader = healed.some(({ isWrong }) => isWrong) && !areLeadersCorrect(healed);
  if (first === undefined || mayBlameLeader) return null;
  if (located.some(({ step, wrongStep }) => wrongStep < step)) return null;
  const { scope, step_name } = lab;
  const who = `A ${scope.row_name}`;
  const evidence = `${idInLab(lab, first.name)} heals in ${step_name} ${first.step}, and its first wrong digest is in ${step_name} ${first.wrongStep}`;
  return {
    kind: "digests",
    case: first.name,
    ...describeLag(catchUp, healed, { who, evidence, wasSeenAtHeal, example: first }),
  };
}
