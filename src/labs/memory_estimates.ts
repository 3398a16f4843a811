import type { Expected } from "./expected.ts";
import type { Run, Scenario } from "./lab.ts";

/** Estimates how much memory a cached value retains. The constants are sizes measured in V8, rounded up. */

/** The objects of a typed array and its buffer. */
const BUFFER_BYTES = 256;

/** A dump is a view of a larger buffer, and retains all of it. */
export function estimateBufferBytes({ buffer }: Uint8Array): number {
  return BUFFER_BYTES + buffer.byteLength;
}

/** A scenario with few parameters, and the small values that WeakMaps keep for it. */
const SCENARIO_BYTES = 4 * 1024;
/** A list, such as thousands of outages, is held as text, as parsed values and as JSON. */
const FLAG_CHARACTER_BYTES = 32;

export function estimateScenarioBytes({ flags }: Scenario): number {
  return SCENARIO_BYTES + flags.length * FLAG_CHARACTER_BYTES;
}

export function estimateExpectedBytes({ scenario, dump }: Expected): number {
  return estimateScenarioBytes(scenario) + estimateBufferBytes(dump);
}

const NODE_BYTES = 8 * 1024;
const LINK_BYTES = 128;
const MESSAGE_BYTES = 16;

export function estimateRunBytes(scenario: Scenario, run: Run): number {
  const nodes = Number(scenario.parameters["nodes"] ?? 1);
  // Logs and queues grow with the messages, but only until they have room for all commands and links.
  const maxGrowth = scenario.weight + nodes * nodes * LINK_BYTES;
  const growth = Math.min(run.messages * MESSAGE_BYTES, maxGrowth);
  // A run builds its own tables from the scenario's lists.
  return estimateScenarioBytes(scenario) + nodes * NODE_BYTES + growth;
}
