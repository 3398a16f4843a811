import { healBefore } from "../labs/healed.ts";
import type { Lab } from "../labs/lab.ts";
import { catchUpFlagsOf } from "../labs/scenario_flags.ts";
import type { Case, Exam } from "../report/exam/exam.ts";
import type { ExaminedScenario } from "./shared_property.ts";
import type { Capabilities } from "./verdict/capabilities.ts";

/**
 * Builds the exam's `untested_heal` field, unless a follower was compared right after a heal.
 * Support for the replica flag comes from `probeResults`. Healed runs can't reveal it, because all
 * their replicas are equal.
 */
export function findUntestedHeal(
  lab: Lab,
  examined: readonly ExaminedScenario[],
  probeResults: Capabilities,
): Pick<Exam, "untested_heal"> {
  const flags = catchUpFlagsOf(lab);
  if (lab.catch_up === undefined || flags === null) return {};
  const healed = examined.flatMap(({ scenario, result }) => {
    const heal = healBefore(scenario);
    return heal === null ? [] : { ...heal, hasDigests: hasDigests(result) };
  });
  const followers = healed.filter(({ follower }) => follower !== null);
  const { procedure, parameters } = lab.catch_up;
  const isStopped = followers.some(({ stops }) => stops);
  if (isStopped && probeResults[flags.replica] !== "ignored") return {};

  const isMissing = (name: string, flag: string) =>
    probeResults[flag] === undefined
      ? !examined.some(({ scenario }) => scenario.query.some(([parameter]) => parameter === name))
      : probeResults[flag] !== "offered";
  const flag_names = (["replica", "stop"] as const)
    .filter((name) => isMissing(parameters[name], flags[name]))
    .map((name) => `--${flags[name]}`);
  const stop = lab.parameters[parameters.stop];
  const needs_flags = flag_names.map((flag) =>
    flag === stop?.flag ? `${flag} ${stop.example}` : flag,
  );
  const isSeenLater = followers.length > 0 || healed.some((healedCase) => healedCase.hasDigests);
  const followers_seen = isStopped ? "unknown" : isSeenLater ? "later" : "never";
  return { untested_heal: { procedure, followers_seen, flag_names, needs_flags } };
}

/**
 * Builds the exam's `untested_partition` field, unless a correct output has a follower behind the
 * leader. Healed replicas are all equal, so they also pass if nothing was ever cut off.
 */
export function findUntestedPartition(
  { catch_up }: Lab,
  examined: readonly ExaminedScenario[],
): Pick<Exam, "untested_partition"> {
  if (catch_up === undefined) return {};
  const isLagSeen = examined.some(({ scenario, result: { report, listing, cross } }) =>
    catch_up.outputsWithLag(scenario.parameters).some((output) =>
      output === "digests"
        ? listing?.verdict === "match"
        : // Ports that merely agree with each other may all skip the partition.
          report?.verdict === "match" || !!cross?.baseline?.agreeing.length,
    ),
  );
  return isLagSeen ? {} : { untested_partition: true };
}

/** Whether digests were compared. A digest covers every replica, including followers. */
function hasDigests({ listing, cross }: Case): boolean {
  return (
    listing !== undefined || !!cross?.outputs?.some((output) => output.digests_command !== null)
  );
}
