import type { TimerForm } from "../parts/events.ts";
import { deadlinesWith, EXPECTED_TIMING } from "./timing.ts";

/**
 * Declares a node's election and heartbeat timers. `deadline` is the trace column with the election
 * deadline; `election` and `heartbeat` describe when each timer fires.
 */
export function clusterTimers(deadline: string, election: string, heartbeat: string): TimerForm[] {
  const section = "on_tick";
  const due = (timer: string) => (values: object, node: number, tick: number) =>
    deadlinesWith(EXPECTED_TIMING, values)(timer, node, tick);
  return [
    { name: "election", deadline, due: due("election"), section, when: election },
    {
      name: "heartbeat",
      deadline: "heartbeat_due",
      due: due("heartbeat"),
      section,
      role: "Leader",
      when: heartbeat,
    },
  ];
}
