import { endedInStep } from "../../engine/shorter_runs/choose_runs.ts";
import { findSplit, type PeerProbe } from "../../engine/shorter_runs/split.ts";
import { lacks } from "../../engine/verdict/capabilities.ts";
import type { Split } from "../../report/exam/exam.ts";
import type { SuiteCase } from "../exam/cases.ts";
import type { Interruption } from "../interruption.ts";
import type { CommandLine } from "../options.ts";
import { DIVERGENCE_SEARCH_SECONDS, hashProbeOf } from "../program/hash_probe.ts";
import type { CrossRunner, DifferingPair } from "./cross_lab.ts";

/** Reruns a cross exam's programs on shorter runs to find the step where they diverge. */

export async function searchSplits(
  runner: CrossRunner<SuiteCase>,
  pairs: readonly DifferingPair<SuiteCase>[],
  commandLine: CommandLine,
  interruption: Interruption,
): Promise<{ readonly splits: Split[]; readonly notes: string[] }> {
  const { programs, capabilities } = runner;
  const end = commandLine.effort.now() + 1000 * DIVERGENCE_SEARCH_SECONDS;
  const shouldContinue = () => !interruption.isOver && commandLine.effort.now() <= end;
  const timed = (name: string) => ({
    ...runner.lab.settings,
    program: programs.find((program) => program.name === name)?.command ?? "",
  });
  const peerOf = (name: string): PeerProbe => ({
    name,
    ...timed(name),
    ...hashProbeOf(timed(name), shouldContinue),
  });

  const splits: Split[] = [];
  const notes: string[] = [];
  for (const { from, name, cases } of pairs) {
    const differing = cases.flatMap(({ testCase: { scenario }, hasOtherHash, digests }) =>
      hasOtherHash
        ? scenario
        : (endedInStep(scenario, digests?.first_step ?? null, capabilities) ?? []),
    );
    const split = await findSplit(
      [peerOf(from), peerOf(name)],
      differing,
      capabilities,
      (shorter) => runner.comparePair({ name: "", scenario: shorter }, from, name),
    );
    const { step_name } = cases[0].testCase.scenario.lab;
    const mayAddDigests =
      lacks(capabilities, "digests") && !runner.lab.settings.without.includes("digests");
    const advice = mayAddDigests ? "; add --digests to both" : "";
    if (split !== null) splits.push(split);
    else if (differing.length > 0 && !cases.some(({ digests }) => digests))
      notes.push(
        `shorter runs didn't reveal the ${step_name} where ${from} and ${name} diverge${advice}`,
      );
  }
  return { splits, notes };
}
