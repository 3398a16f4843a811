/** The ballot (0, 0), before any election. */
export const ZERO = 0;

/**
 * Represents the ballot (round, proposer) as the integer round * nodes + proposer, which has the
 * same order. An election raises the highest round by one, so within the limits on ticks and nodes
 * the integers stay below 2^31.
 */
export class Ballots {
  private readonly nodes: number;

  constructor(nodes: number) {
    this.nodes = nodes;
  }

  of(round: number, proposer: number): number {
    return round * this.nodes + proposer;
  }

  round(ballot: number): number {
    return Math.floor(ballot / this.nodes);
  }

  proposer(ballot: number): number {
    return ballot % this.nodes;
  }
}
