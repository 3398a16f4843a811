import type { Draws } from "../../../src/labs/kernel/draws.ts";
import { REPLICAS } from "../../../src/labs/kv/parameters.ts";
import { parseQueryPairs } from "../../../src/labs/parts/suite_data.ts";
import type { RunDrawer } from "./run_drawer.ts";

const HEAL_WORKLOADS = [
  // With few keys, a Del during the cut removes an older key.
  "seed=1&ops=12&keys=4",
  "seed=2&ops=60&keys=10",
  // With many keys, no entry overwrites another.
  "seed=3&ops=200&keys=5000",
  // Scenario B
  "seed=7&ops=2000&keys=128",
  // Only a cut without a quorum leaves entries that heal() must not apply.
  "seed=4&ops=40&keys=6&cut=1,2,3",
];

const U32_MAX = 2 ** 32 - 1;

/** Each has as few flags as it can, because a program must support them all to get the case. */
const EDGES = [
  "ops=0&replica=4",
  "ops=0&stop=heal",
  // With fewer than four operations, the default cut begins at 0. With one, it ends there too.
  "ops=1&stop=heal",
  "ops=3&cut=1,2,3&stop=heal",
  // Without a quorum, nothing commits for as long as the cut lasts.
  "ops=12&cut=1,2,3&cut_from=0&cut_until=0",
  "ops=12&cut=1,2,3&cut_from=0&replica=1&stop=heal",
  "ops=12&cut_from=0&cut_until=0&replica=3",
  "ops=12&cut_from=0&cut_until=0&stop=heal",
  "ops=12&cut_from=0&cut_until=12&replica=3",
  `ops=12&cut=0&cut_until=${U32_MAX}`,
  `ops=12&cut=0,1,2,3,4&cut_from=${U32_MAX}&cut_until=${U32_MAX}`,
];

export const STORE_RUNS: RunDrawer = {
  probes: [
    "cut=2",
    "cut_from=2",
    "cut_until=1600",
    "replica=4",
    "cut=2&cut_from=2&cut_until=9999&replica=2",
    "stop=heal",
  ],
  probed: "B",

  short(lab, draws) {
    const ops = draws.between(1, draws.pick([8, 40, 300]));
    const keys = draws.between(1, draws.pick([3, 12, 150, 5000, 4294967295]));
    return lab.scenario(
      workload(draws, ops, keys, draws.pick(["default", "default", "partition"])),
    );
  },

  recovery(lab, draws) {
    const ops = draws.between(4, 40);
    const given = workload(draws, ops, draws.between(2, 12), "partition");
    // A third of the runs keep the default cut, so they need only one extra flag, --replica.
    if (draws.below(3) === 0) return lab.scenario(given.set("replica", draws.pick(["3", "4"])));
    const bits = draws.between(1, 2 ** REPLICAS - 1);
    const cut = Array.from({ length: REPLICAS }, (_, id) => id).filter((id) => (bits >> id) & 1);
    const until = ops - 1 - draws.below(2);
    given
      .set("cut", cut.join())
      .set("replica", String(draws.pick([...cut, draws.below(REPLICAS)])));
    return lab.scenario(
      given.set("cut_from", String(draws.below(until))).set("cut_until", String(until)),
    );
  },

  edges: (lab, draws) =>
    EDGES.map((query) =>
      lab.scenario(new Map([...workload(draws, 0, 6, "partition"), ...parseQueryPairs(query)])),
    ),

  // The course doesn't say which replicas are cut off, so dump each replica in turn. All workloads
  // but the last let the program choose the cut.
  heal: (lab) =>
    HEAL_WORKLOADS.flatMap((query) =>
      Array.from({ length: REPLICAS }, (_, id) =>
        lab.scenario(
          new Map(parseQueryPairs(`${query}&workload=partition&replica=${id}&stop=heal`)),
        ),
      ),
    ),
};

function workload(draws: Draws, ops: number, keys: number, name: string): Map<string, string> {
  const seed = draws.below(4) === 0 ? draws.u64() : String(draws.below(1000));
  return new Map(Object.entries({ seed, ops: String(ops), keys: String(keys), workload: name }));
}
