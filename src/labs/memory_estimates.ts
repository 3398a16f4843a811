import type { Expected } from "./expected.ts";
import type { Run, Scenario } from "./lab.ts";

/** Estimates the memory that cached values retain, from sizes measured in V8 and rounded up. */

/** The fixed overhead of a typed array and its ArrayBuffer. */
const BUFFER_BYTES = 256;

/** Counts the whole underlying buffer, because a dump is a view that keeps all of it alive. */
export function estimateBufferBytes({ buffer }: Uint8Array): number {
  return BUFFER_BYTES + buffer.byteLength;
}

/** The size of a scenario with few parameters, including the WeakMap values keyed by it. */
const SCENARIO_BYTES = 4 * 1024;
/** Bytes per character of the flags. A long list is held as a string, parsed and as JSON. */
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
  // Cap the growth: logs and queues stop growing once they can hold all commands and links.
  const maxGrowth = scenario.weight + nodes * nodes * LINK_BYTES;
  const growth = Math.min(run.messages * MESSAGE_BYTES, maxGrowth);
  // Count the scenario again, because a run builds its own tables from the scenario's lists.
  return estimateScenarioBytes(scenario) + nodes * NODE_BYTES + growth;
}
