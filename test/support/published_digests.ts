import { computeDigests } from "../../src/labs/digests/digests.ts";
import { LABS } from "../../src/labs/index.ts";
import { published } from "./scenarios.ts";

/** The expected output of `--digests` for a published scenario. */
export async function publishedDigests(id: string, scenarioId: string): Promise<string> {
  const lab = LABS.find((candidate) => candidate.id === id);
  if (lab === undefined) throw new Error(`no lab ${id}`);
  const scenario = published(lab, scenarioId);
  let lines = "";
  for await (const { step, sha256 } of computeDigests(scenario, {
    from: 0,
    until: scenario.steps,
    stride: 1,
  })) {
    lines += `${step} ${sha256}\n`;
  }
  return lines;
}
