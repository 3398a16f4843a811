/** ZAB has the standard cluster parameters (docs/specification/zab.md, "Parameters"). */
export {
  type ClusterParameters as ZabParameters,
  resolveCluster as resolve,
} from "../cluster/cluster_parameters.ts";
