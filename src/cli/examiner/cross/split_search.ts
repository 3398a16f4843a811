import { findSplit, type PeerProbe } from "../../../exam/cross/split.ts";
import { endedInStep } from "../../../exam/divergence/choose_runs.ts";
import type { Split } from "../../../exam/exam.ts";
import type { CommandLine } from "../../arguments/options.ts";
import { DIVERGENCE_SEARCH_SECONDS, hashProbeOf } from "../../program/hash_probe.ts";
import type { Interruption } from "../../system/interruption.ts";
import type { SuiteCase } from "../cases.ts";
import { flagsEndingAt } from "../simulated/shrunk_failures.ts";
import type { CrossRunner, DifferingPair } from "./cross_lab.ts";

/** Reruns a cross exam's programs on shorter runs to find the step where they diverge. */

export async function searchSplits(
  runner: CrossRunner<SuiteCase>,
  pairs: readonly DifferingPair<SuiteCase>[],
  commandLine: CommandLine,
  interruption: Interruption,
): Promise<Split[]> {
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
  for (const { from, name, cases } of pairs) {
    const example = cases.find(({ isExample }) => isExample);
    const searched = example ? [example] : cases;
    const differing = searched.flatMap(({ testCase: { scenario }, hasOtherHash, digests }) =>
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
    if (split === null) continue;
    const isOfExample =
      example && split.flags === flagsEndingAt(example.testCase.scenario, split.step);
    splits.push(isOfExample ? { ...split, case: example.testCase.name } : split);
  }
  return splits;
}
