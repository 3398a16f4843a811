import { healBefore } from "../../labs/healed.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { catchUpFlagsOf } from "../../labs/scenario_flags.ts";
import type { Capabilities } from "../executions/capabilities.ts";
import type { Untested } from "../untested_schema.ts";
import type { ExaminedScenario } from "./shared_property.ts";

/** Says which outputs Assay compared in one scenario. */
export interface ComparedRun {
  readonly scenario: Scenario;
  /** Whether digests were compared. A digest covers every replica, including followers. */
  readonly hasDigests: boolean;
  /** Which outputs are known to match Assay's own. */
  readonly isCorrect: Readonly<Record<"dump" | "digests", boolean>>;
}

export function comparedRunOf({ scenario, result }: ExaminedScenario): ComparedRun {
  const { report, listing, cross } = result;
  return {
    scenario,
    hasDigests:
      listing !== undefined || !!cross?.outputs?.some((output) => output.digests_command !== null),
    isCorrect: {
      // Ports that merely agree with each other may all skip the partition.
      dump: report?.verdict === "match" || !!cross?.baseline?.agreeing.length,
      digests: listing?.verdict === "match" && listing.from_step === undefined,
    },
  };
}

/** Finds the parts of a lab's recovery that these runs can't have tested. */
export function findUntested(
  lab: Lab,
  runs: readonly ComparedRun[],
  probeResults: Capabilities,
): Untested {
  return { ...findUntestedHeal(lab, runs, probeResults), ...findUntestedPartition(lab, runs) };
}

/**
 * Builds the `untested_heal` field, unless a follower was compared right after a heal.
 * Support for the replica flag comes from `probeResults`. Healed runs can't reveal it, because all
 * their replicas are equal.
 */
function findUntestedHeal(
  lab: Lab,
  runs: readonly ComparedRun[],
  probeResults: Capabilities,
): Untested {
  const flags = catchUpFlagsOf(lab);
  if (lab.catch_up === undefined || flags === null) return {};
  const healed = runs.flatMap(({ scenario, hasDigests }) => {
    const heal = healBefore(scenario);
    return heal === null ? [] : { ...heal, hasDigests };
  });
  const followers = healed.filter(({ follower }) => follower !== null);
  const { procedure, parameters } = lab.catch_up;
  const isStopped = followers.some(({ stops }) => stops);
  if (isStopped && probeResults[flags.replica] !== "ignored") return {};

  const isMissing = (name: string, flag: string) =>
    probeResults[flag] === undefined
      ? !runs.some(({ scenario }) => scenario.query.some(([parameter]) => parameter === name))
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
 * Builds the `untested_partition` field, unless a correct output has a follower behind the
 * leader. Healed replicas are all equal, so they also pass if nothing was ever cut off.
 */
function findUntestedPartition({ catch_up }: Lab, runs: readonly ComparedRun[]): Untested {
  if (catch_up === undefined) return {};
  const isLagSeen = runs.some(({ scenario, isCorrect }) =>
    catch_up.outputsWithLag(scenario.parameters).some((output) => isCorrect[output]),
  );
  return isLagSeen ? {} : { untested_partition: true };
}
