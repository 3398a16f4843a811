/** Paxos has the standard cluster parameters (docs/specification/paxos.md, "Parameters"). */
export {
  type ClusterParameters as PaxosParameters,
  resolveCluster as resolve,
} from "../cluster/cluster_parameters.ts";
