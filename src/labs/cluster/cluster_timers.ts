import { moduloU32, type U64 } from "../../base/u64.ts";
import { HI, LO, splitmix64 } from "../kernel/splitmix64.ts";
import type { TimerForm } from "../parts/events.ts";

/** The two timers of a cluster with a leader. `deadline` names the election timer's; the others say when each one runs out. */
export function clusterTimers(deadline: string, election: string, heartbeat: string): TimerForm[] {
  const section = "on_tick";
  return [
    { name: "election", deadline, due: electionDue, section, when: election },
    {
      name: "heartbeat",
      deadline: "heartbeat_due",
      due: heartbeatDue,
      section,
      role: "Leader",
      when: heartbeat,
    },
  ];
}

/** The deadline that `reset_timer(tick)` sets. All clusters with elections have the same rule. */
function electionDue(values: object, node: number, tick: number): number {
  const { seed } = values as { readonly seed: U64 };
  const halves = new Int32Array(2);
  splitmix64(seed.hi, seed.lo ^ node ^ tick, halves);
  return tick + 150 + moduloU32(halves[HI] as number, halves[LO] as number, 150);
}

/** The tick of the heartbeat that follows one in `tick`. */
function heartbeatDue(_values: object, _node: number, tick: number): number {
  return tick + 50;
}
