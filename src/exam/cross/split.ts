import { runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { observeStep } from "../../diagnose/events/observed_step.ts";
import type { Scenario } from "../../labs/lab.ts";
import { chooseRuns } from "../divergence/choose_runs.ts";
import { describeActions } from "../divergence/shorter_run_messages.ts";
import { findWrongRunLength, type HashProbe } from "../divergence/wrong_length.ts";
import type { GroupDifference, Split } from "../exam.ts";
import type { Capabilities } from "../executions/capabilities.ts";

/**
 * Finds the step at which two programs diverge, by rerunning them with fewer steps. Neither has to
 * follow Assay's specification.
 */

export interface PeerProbe extends HashProbe {
  readonly name: string;
  readonly program: string;
}

/**
 * Finds the step; null if it can't. `differing` lists runs whose final hashes differ, and `compare`
 * reruns both programs to compare their dumps.
 */
export async function findSplit(
  peers: readonly [PeerProbe, PeerProbe],
  differing: readonly Scenario[],
  capabilities: Capabilities,
  compare: (scenario: Scenario) => Promise<GroupDifference | null>,
): Promise<Split | null> {
  const probe = { ...peers[1], peerHash: peers[0].hash };
  for (const scenario of await chooseRuns(differing, capabilities, probe)) {
    const wrongLength = await findWrongRunLength(scenario, probe);
    const difference = wrongLength && (await compare(wrongLength.wrong));
    if (!wrongLength || !difference) continue;
    const { wrong, right, isFirst } = wrongLength;
    const isRightInBoth = right !== null && (await probe.peerHash(right)) !== null;
    const node = difference.report?.first_divergence?.node ?? null;
    return {
      difference,
      step: wrong.steps === 0 ? null : wrong.steps - 1,
      step_name: wrong.lab.step_name,
      is_first: isFirst,
      equal_flags: isRightInBoth ? right.flags : null,
      flags: wrong.flags,
      commands: peers.map(({ program }) => `${program} ${wrong.flags}`),
      specified: await findSpecifiedSide(peers, wrong, node),
    };
  }
  return null;
}

/**
 * Finds the program that matches Assay's state after every step, if any. Only then do Assay's
 * events describe what it did.
 */
async function findSpecifiedSide(
  peers: readonly PeerProbe[],
  scenario: Scenario,
  node: number | null,
): Promise<Split["specified"]> {
  const { lab, steps } = scenario;
  const step = await runInSlices(observeStep(scenario, steps), undefined);
  const expected = await sha256Hex(step.after);
  for (const peer of peers) {
    if ((await peer.hash(scenario)) === expected && (await hasEveryState(peer, scenario)))
      return { name: peer.name, events: steps === 0 ? [] : describeActions(lab, step, node) };
  }
  return null;
}

async function hasEveryState(peer: PeerProbe, scenario: Scenario): Promise<boolean> {
  const run = scenario.start();
  try {
    for (let length = 1; length < scenario.steps; length++) {
      run.step();
      const shorter = scenario.shortened(length);
      if (shorter === null || !peer.prepare([shorter])) return false;
      if ((await peer.hash(shorter)) !== (await sha256Hex(run.dump()))) return false;
    }
    return true;
  } finally {
    run.release?.();
  }
}
