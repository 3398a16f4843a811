import { clusterSources } from "../cluster/cluster_sources.ts";

export const simulation = clusterSources("paxos", {
  except: [
    "hidden",
    ...["FOLLOWER", "CANDIDATE", "LEADER", "UNKNOWN", "NO_OP", "BITS", "valueText", "inOrder"],
    ...["releaseProposals", "releaseLatest", "trim", "trimmed", "withRoom", "grow"],
    ...["tell", "roundOf", "campaigned", "promiseCounted", "elected"],
    ...["steppedDown", "noOpProposed", "decided"],
  ],
  beside: ["witness", "changes", "no_ops", "release", "learnedSlots"],
});
