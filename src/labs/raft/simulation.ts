import { clusterSources } from "../cluster/cluster_sources.ts";

export const simulation = clusterSources("raft", {
  except: [
    "hidden",
    ...["ROOT", "releaseJumps", "NO_OP", "FOLLOWER", "CANDIDATE", "LEADER"],
    ...["elected", "noOpAppended", "payload"],
  ],
  beside: [
    ...["timerFired", "elected", "noOpAppended"],
    // Rules that guard code which only a known bug runs
    ...["wrongLogOrder", "refusedAppendResetsTimer", "emptyAppendIsAnswered"],
    ...["commitFollowsCheck", "commitIsKept", "refusalGoesBackOne"],
  ],
});
