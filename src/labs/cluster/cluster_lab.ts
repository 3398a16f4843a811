import { clusterCuts } from "./cluster_cuts.ts";
import { clusterFailovers } from "./cluster_failovers.ts";
import {
  type ClusterParameters,
  declaration,
  normalizeCluster,
  OVERFLOW_SCENARIO,
  resolveCluster,
} from "./cluster_parameters.ts";
import { clusterTimerConstants } from "./fit_timing.ts";
import { clusterShortening } from "./shorter_run.ts";

/**
 * Returns the declarations shared by all labs that use the simulated network. Command payloads are
 * `prefix` followed by a number.
 */
export function clusterLab(id: string, prefix: string) {
  return {
    id,
    step_name: "tick",
    parameters: declaration,
    resolve: resolveCluster,
    normalize: normalizeCluster,
    steps: ({ rounds }: ClusterParameters) => rounds,
    shortening: clusterShortening,
    large: OVERFLOW_SCENARIO,
    cuts: clusterCuts,
    failovers: clusterFailovers,
    timer_constants: clusterTimerConstants(`${id}.md`),
    layout_section: `${id}.md, "Canonical dump"`,
    shown_parameters: [
      { name: "nodes", is_lower_bound: false, offset: 8 },
      { name: "proposals", is_lower_bound: true, prefix },
    ],
  };
}
