import { hash } from "node:crypto";
import { streamEventLog } from "../../src/diagnose/events/events_of_run.ts";
import { afterStep, scenarioOfFlags } from "../../src/labs/define.ts";
import { computeDigests } from "../../src/labs/digests/digests.ts";
import { runScenarioSync } from "../../src/labs/expected.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import type { Bug } from "../../src/labs/parts/bug.ts";

/**
 * An in-process program with one known bug, or none. It accepts all of its lab's scenario flags.
 */

const REFUSAL = { code: 2, stderr: "unknown flag" };

function inject(bug: Bug | undefined) {
  const variant = bug && { bug: bug.id, variant: 0 };
  return {
    options: { bugs: bug?.kind === "protocol" ? [variant] : [] },
    encoding: bug?.kind === "encoding" ? variant : undefined,
  };
}

export function dumpWithBug(scenario: Scenario, bug: Bug | undefined): Uint8Array {
  const { options, encoding } = inject(bug);
  return runScenarioSync(scenario, options).dump(encoding);
}

export function buggyProgram(
  lab: Lab,
  bug: Bug | undefined,
  outputs: "hashes only" | "all outputs",
) {
  return async (line: string) => {
    const [, flags, output, step] =
      /^(.*?)(?: --(dump|digests|events|dump-after)(?: (\d+))?)?$/.exec(line);
    if (flags.includes("--no-such-flag") || (output && outputs === "hashes only")) return REFUSAL;
    const scenario = scenarioOfFlags(lab, flags);
    const whole = { from: 0, until: scenario.steps, stride: 1 };
    if (output === "events")
      return { stdout: [...streamEventLog(scenario, whole, inject(bug))].join("") };
    if (output === "digests") {
      const digests = await Array.fromAsync(
        computeDigests(scenario, whole, { ...inject(bug), byteLimit: Number.POSITIVE_INFINITY }),
      );
      return { stdout: digests.map(({ step, sha256 }) => `${step} ${sha256}\n`).join("") };
    }
    const dump = dumpWithBug(step ? afterStep(scenario, step) : scenario, bug);
    return { stdout: output ? dump : hash("sha256", dump) };
  };
}
