import type { Draws } from "../kernel/draws.ts";
import { REPLICAS } from "./parameters.ts";

/** Generates a valid scenario of moderate size, with a random cut and dumped replica. */
export function randomScenario(draws: Draws): Map<string, string> {
  const ops = draws.between(0, draws.pick([10, 300, 2000]));
  const parameters = new Map([
    ["seed", draws.u64()],
    ["ops", String(ops)],
    ["keys", String(draws.pick([1, 11, 128, draws.between(1, 5000), 4294967295]))],
    ["workload", draws.pick(["default", "partition"])],
  ]);
  if (draws.below(2) === 0) parameters.set("replica", String(draws.below(REPLICAS)));
  if (parameters.get("workload") === "default") return parameters;
  if (draws.below(2) === 0) {
    const bits = draws.between(1, 2 ** REPLICAS - 1);
    const ids = Array.from({ length: REPLICAS }, (_, id) => id).filter((id) => (bits >> id) & 1);
    parameters.set("cut", ids.join(","));
  }
  if (draws.below(2) === 0) {
    const from = draws.below(ops + 2);
    parameters.set("cut_from", String(from));
    parameters.set("cut_until", String(from + draws.below(ops + 2)));
  }
  return parameters;
}

/**
 * Generates edge cases: a key count that isn't a power of two, a cut that starts or ends within one
 * operation of either end of the run, or a heal late enough to show in the snapshot.
 */
export function directedScenario(draws: Draws): Map<string, string> {
  const ops = draws.pick([draws.below(12), draws.between(10, 120), draws.between(100, 700)]);
  const parameters = new Map([
    ["seed", draws.pick([draws.u64(), String(draws.below(1000))])],
    ["ops", String(ops)],
    ["keys", String(draws.pick([1, 3, 6, 10, 100, 127, 1000, 65537, 2147483659, 4294967291]))],
    ["workload", draws.pick(["default", "partition", "partition", "partition"])],
    ["replica", String(draws.below(REPLICAS))],
  ]);
  if (parameters.get("workload") === "default") return parameters;
  const bits = draws.between(1, 2 ** REPLICAS - 1);
  const ids = Array.from({ length: REPLICAS }, (_, id) => id).filter((id) => (bits >> id) & 1);
  parameters.set("cut", ids.join(","));
  const from = draws.pick([0, 1, draws.below(ops + 1)]);
  const late = Math.max(from, ops - 1 + draws.below(3) - draws.pick([0, 0, draws.below(8)]));
  parameters.set("cut_from", String(from));
  parameters.set(
    "cut_until",
    String(draws.pick([from, from + 1, late, from + draws.below(ops + 2)])),
  );
  return parameters;
}
