import { clusterSources } from "../cluster/cluster_sources.ts";

export const simulation = clusterSources("raft", {
  except: [
    "hidden",
    ...["ROOT", "releaseJumps", "NO_OP", "FOLLOWER", "CANDIDATE", "LEADER"],
    ...["elected", "noOpAppended", "payload"],
    ...["voteWithoutReset", "resumeCandidacy", "lowerCommit"],
    ...["appendWithLateReset", "commitUnchecked", "WrongVotes", "returnsEarly", "jumpBack"],
  ],
  beside: [
    "timerFired",
    "elected",
    "noOpAppended",
    "wrongLogOrder",
    "WrongVotes",
    "returnsEarly",
    "jumpBack",
  ],
});
