import type { CatchUp } from "../parts/catch_up.ts";
import { LEADER } from "./cluster.ts";
import type { KvParameters } from "./parameters.ts";

type Numbers = Pick<KvParameters, "ops" | "replica" | "stop"> & {
  readonly cut_until: number | null;
};

/** docs/specification/kv.md, "Operations". */
export const catchUp: CatchUp = {
  procedure: "heal()",
  parameters: { replica: "replica", stop: "stop" },
  progress: "commit_index",
  bugs: ["heal-forgotten", "heal-live-log", "heal-aliased-log", "gap-refused"],
  advice:
    "heal() must call truncate_and_replay on each follower that was cut off: take the leader's log, empty the state, and apply all that the leader has committed.",
  laterAdvice:
    "There are three suspects: propose(), which must reach every connected follower; a partition that heal() didn't clear; and the log that its truncate_and_replay left behind, which no snapshot shows.",
  replayAdvice:
    "No failing run was compared when heal() returned, so also check that the replay applies every committed entry.",
  stopAdvice:
    "End the run when heal() returns, before that operation draws or proposes anything. heal() must not change the leader.",
  hasCut: ({ workload }) => workload === "partition",
  healOf(parameters) {
    const { ops, cut_until, replica, stop } = parameters as Numbers;
    if (cut_until === null || cut_until >= ops) return null;
    const follower = replica === LEADER ? null : replica;
    return { step: cut_until, follower, stops: stop === "heal" };
  },
};
