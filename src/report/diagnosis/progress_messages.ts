import type { StagedDump } from "../../diagnose/dump/staged_dumps.ts";
import { healBefore } from "../../labs/healed.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { RunStage } from "../../labs/parts/stages.ts";
import type { RunProgress } from "../schema.ts";

/**
 * Says how far a run got (diagnose/dump/staged_dumps.ts). It names the step that didn't finish
 * without blaming it: the step may be unwritten, wrong, or stalled by other code. With `isStalled`,
 * that step works in other scenarios, so the sentence doesn't point to its rules.
 */
export function progressDocument(
  { lab, published }: Scenario,
  { leader, followers }: Pick<StagedDump, "leader" | "followers">,
  sha256: string,
  isStalled = false,
): RunProgress {
  const { stages = [] } = lab;
  const reached = [leader, followers ?? leader] as const;
  const completed = stages.slice(0, Math.min(...reached));
  const next = stages[completed.length] as RunStage;
  const trigger = Math.max(...reached) === completed.length ? next.trigger : undefined;
  const { section } = trigger ?? next;

  const last = completed.at(-1);
  const correct = last ? `the ${last.correct} are correct, but ` : "";
  const missing = `${describeWhoLags(...reached)} ${next.action}`;
  const step = `${next.step} didn't finish${trigger ? `; it starts with ${trigger.name}` : ""}`;
  const sentences = [`In scenario ${published?.id}, ${correct}${missing}.`];
  if (!isStalled) sentences.push(`${step} (${section}).`);
  if (leader === 0 && followers === 0) sentences.push("Messages may not be arriving.");
  // After the first stage, followers advance only on the leader's messages. A message that is never
  // sent leaves the same dump as one that is ignored.
  if (leader > Math.max(completed.length, 1))
    sentences.push("Check what the leader sends, and how the followers handle it.");
  const other = lab.scenarios.find((scenario) => scenario.sha256 === sha256);
  return {
    leader,
    followers,
    sentence: sentences.join(" "),
    section,
    withheld_rows: [
      ...stages.filter((stage) => stage !== next).flatMap(({ rows = [] }) => rows),
      ...stages.slice(leader).flatMap(({ follower_rows = [] }) => follower_rows),
    ],
    ...(other && { other_scenario: other.id }),
    ...(isStalled && { is_stalled: true }),
  };
}

/** Says that a dump is the correct state at the heal; null if the run has no heal. */
export function healProgressDocument(scenario: Scenario): RunProgress | null {
  const { lab, listed } = scenario;
  const heal = healBefore(scenario);
  if (lab.catch_up === undefined || heal === null) return null;
  const { procedure, stuckAdvice, section } = lab.catch_up;
  const dump = listed === null ? "The dump" : `In scenario ${listed.id}, the dump`;
  const fact = `${dump} is exactly the correct state at ${procedure}, in ${lab.step_name} ${heal.step}: nothing has changed since.`;
  const sentence = `${fact} ${stuckAdvice} (${section}).`;
  return { is_at_heal: true, sentence, section, withheld_rows: [] };
}

function describeWhoLags(leader: number, followers: number): string {
  if (leader === followers) return "no node has";
  // Before its first stage, a node has its role only in the expected dump.
  const article = Math.min(leader, followers) === 0 ? "the expected" : "the";
  return leader < followers ? `${article} leader hasn't` : `${article} followers haven't`;
}
