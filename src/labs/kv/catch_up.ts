import type { CatchUp } from "../parts/catch_up.ts";
import { LEADER } from "./cluster.ts";
import { declaration, type KvParameters, REPLICAS } from "./parameters.ts";

type Numbers = Pick<KvParameters, "ops" | "replica" | "stop"> & {
  readonly cut: readonly number[] | null;
  readonly cut_from: number | null;
  readonly cut_until: number | null;
};

/** Describes heal() for diagnosis; see docs/specification/kv.md, "Operations". */
export const catchUp: CatchUp = {
  procedure: "heal()",
  parameters: { replica: "replica", stop: "stop", cut: ["cut", "cut_from", "cut_until"] },
  maxCut: (REPLICAS - 1) / 2,
  progress: "commit_index",
  bugs: ["heal-forgotten", "heal-live-log", "heal-aliased-log", "gap-refused"],
  advice:
    "heal() must call truncate_and_replay on each follower that was cut off: copy the leader's log, clear the state, reset commit_index to 0, and apply every entry that the leader has committed.",
  laterAdvice:
    "Check that propose() reaches every connected follower, that heal() clears the partition, and that truncate_and_replay leaves the correct log, which isn't in the snapshot.",
  replayAdvice:
    "First check that the replay in heal() applies every committed entry: this run wasn't compared right after it.",
  stopAdvice:
    "End the run when heal() returns, before that operation draws or proposes anything. heal() must not change the leader. Without --cut-until, it runs in operation ops * 3 / 4: multiply first.",
  stuckAdvice:
    "Check that heal() copies the leader's log without changing it, ends the partition, and leaves every follower with the whole log",
  replicationAdvice:
    "Check replication: what propose sends to each follower, and how a follower appends it (try_append), commits it and is dumped",
  section: 'kv.md, "Operations"',
  hasCut: ({ workload }) => workload === "partition",
  dumpsFollower: ({ replica }) => replica !== LEADER,
  healOf(parameters) {
    const { ops, cut, cut_until, replica, stop } = parameters as Numbers;
    if (cut === null || cut_until === null || cut_until >= ops) return null;
    const follower = replica === LEADER ? null : replica;
    const isCutOff = cut.includes(replica) || cut.includes(LEADER);
    const isCutOpen = cut.join() === declaration.cut.default;
    return { step: cut_until, follower, stops: stop === "heal", isCutOff, isCutOpen };
  },
  outputsWithLag(parameters) {
    const { ops, cut, cut_from, cut_until, replica } = parameters as Numbers;
    if (cut === null || cut_from === null || cut_until === null) return [];
    const isCut = cut.length > 0 && cut_from < Math.min(cut_until, ops);
    const hasQuorum = !cut.includes(LEADER) && 2 * new Set(cut).size < REPLICAS;
    if (!isCut || !hasQuorum) return [];
    return cut_until >= ops && cut.includes(replica) ? ["dump", "digests"] : ["digests"];
  },
};
