import { textSha256 } from "../../src/base/sha256.ts";
import { computeDigests } from "../../src/labs/digests/digests.ts";
import type { Scenario } from "../../src/labs/lab.ts";

/**
 * The SHA-256 of a run's whole `--digests` output (conformance/README.md). It covers every state.
 * Throws a WorkLimitError if there are too many bytes to hash or the simulation exceeds its limits.
 */
export async function digestsSha256(scenario: Scenario): Promise<string> {
  const lines: string[] = [];
  const range = { from: 0, until: scenario.steps, stride: 1 };
  for await (const { step, sha256 } of computeDigests(scenario, range)) {
    lines.push(`${step} ${sha256}\n`);
  }
  return textSha256(lines.join(""));
}
