export interface TimedNode {
  isTimerExpired(tick: number): boolean;
}

/** An upper bound on a correct election timeout, in ticks. */
export const MAX_ELECTION_TIMEOUT = 300;

/** The deadline of a timer that never expires. It exceeds the length of any run. */
export const NEVER = 2 ** 30;

/**
 * Finds the tick in which a node's election timer expires, by binary search with the node's own
 * (possibly buggy) rule. Assumes that an expired timer stays expired. Works on a copy of the node,
 * because the rule caches its result.
 */
export function electionDeadline(node: TimedNode): number {
  const copy: TimedNode = Object.assign(Object.create(Object.getPrototypeOf(node)), node);
  let [early, late] = [-1, NEVER];
  while (late - early > 1) {
    const middle = (early + late) >> 1;
    if (copy.isTimerExpired(middle)) late = middle;
    else early = middle;
  }
  return late;
}
