/** A node with an election timer. */
export interface TimedNode {
  isTimerExpired(tick: number): boolean;
}

/** No election timer of a right run is longer, in ticks. */
export const LONGEST_TIMER = 300;

/** The deadline if none is found. No run has so many ticks. */
export const NEVER = 2 ** 30;

/**
 * The first tick in which a node's election timer has run out. It asks the node's own rule, which may be a wrong one, and assumes
 * that a timer that has run out stays so. It asks a copy of the node, because the rule stores what it computes.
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
