import type { DeadlineRule } from "../parts/timer_constants.ts";
import type { ClusterParts } from "./cluster_misreadings.ts";
import { NEVER } from "./election_deadline.ts";
import type { MisreadableNode } from "./misread_nodes.ts";

/** Every cluster lab's node has `heartbeat_due`, though some keep it private. */
type HeartbeatNode = MisreadableNode & { heartbeat_due: number };

/**
 * Runs a cluster with different timer deadlines. It patches the nodes from outside, so that correct
 * runs have no overhead.
 */
export class RetimedLoop {
  private readonly cluster: ClusterParts & { step(): void };
  private readonly nodes: readonly HeartbeatNode[];
  private readonly deadline: DeadlineRule;
  /** By node: the tick in which it last set its heartbeat timer. */
  private readonly starts = new Map<number, number>();

  /** The cluster must not have run yet, because this replaces its nodes' timers. */
  constructor(cluster: RetimedLoop["cluster"], deadline: DeadlineRule) {
    this.cluster = cluster;
    this.nodes = cluster.nodes as readonly MisreadableNode[] as readonly HeartbeatNode[];
    this.deadline = deadline;
    for (const node of this.nodes) {
      node.isTimerExpired = (now) => now >= deadline("election", node.id, node.timer_start, now);
    }
  }

  /**
   * Runs a tick with heartbeat_due forced to 0 (due) or NEVER. Any other value afterwards means
   * that the node reset its timer.
   */
  step(): void {
    const { tick } = this.cluster;
    for (const node of this.nodes) {
      node.heartbeat_due = tick >= this.heartbeatDue(node, tick) ? 0 : NEVER;
    }
    this.cluster.step();
    for (const node of this.nodes) {
      if (node.heartbeat_due !== 0 && node.heartbeat_due !== NEVER) this.starts.set(node.id, tick);
      node.heartbeat_due = this.heartbeatDue(node, tick);
    }
  }

  private heartbeatDue({ id }: HeartbeatNode, now: number): number {
    const start = this.starts.get(id);
    return start === undefined ? 0 : this.deadline("heartbeat", id, start, now);
  }
}
