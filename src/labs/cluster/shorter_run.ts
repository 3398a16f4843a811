import type { Shortening } from "../define.ts";
import type { ClusterParameters } from "./cluster_parameters.ts";
import { outagesText } from "./fault_plans.ts";

/**
 * Shortens a run without moving its commands. They are spread evenly over `rounds`, so if they
 * would move, they become explicit `request` ticks.
 */
export const clusterShortening: Shortening<ClusterParameters> = {
  shorten({ rounds, proposals, outage, request = [] }, ticks) {
    const due = dueTicks(rounds, proposals).filter((tick) => tick < ticks);
    const staysDue = dueTicks(ticks, due.length).every((tick, i) => tick === due[i]);
    const requested = request.map(({ tick }) => tick).filter((tick) => tick < ticks);
    return {
      rounds: String(ticks),
      proposals: String(staysDue ? due.length : 0),
      outage: outagesText(outage.filter(({ from }) => from < ticks)) || null,
      request: requested.concat(staysDue ? [] : due).join() || null,
    };
  },
  pin({ rounds, proposals, request = [] }) {
    const ticks = dueTicks(rounds, proposals).concat(request.map(({ tick }) => tick));
    return { proposals: "0", request: ticks.join() || null };
  },
  steady: ({ rounds }) =>
    [0, rounds - 1].map((count) => ({ proposals: String(count), request: null })),
};

function dueTicks(rounds: number, proposals: number): number[] {
  const ticks: number[] = [];
  for (let i = 1; i <= proposals; i++) ticks.push(Math.floor((i * rounds) / (proposals + 1)));
  return ticks;
}
