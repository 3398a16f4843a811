/** Raft has the standard cluster parameters (docs/specification/raft.md, "Parameters"). */
export {
  type ClusterParameters as RaftParameters,
  resolveCluster as resolve,
} from "../cluster/cluster_parameters.ts";
