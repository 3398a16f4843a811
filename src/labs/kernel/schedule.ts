/**
 * When client commands fall due. Command i of `proposals`, counted from 0, falls due at tick (i +
 * 1) * rounds / (proposals + 1), rounded down: this spreads them evenly over `rounds` ticks. The
 * limits of rounds and proposals keep the products below 2^53.
 */
export class ProposalSchedule {
  /** Commands 0 .. due-1 have fallen due. */
  due = 0;
  /** The tick in which the next command falls due. */
  private next_tick: number;
  private readonly rounds: number;
  private readonly proposals: number;

  constructor(rounds: number, proposals: number) {
    this.rounds = rounds;
    this.proposals = proposals;
    this.next_tick = this.tickOf(0);
  }

  /** Moves on to tick `t`. */
  advance(t: number): void {
    while (this.due < this.proposals && this.next_tick <= t) {
      this.due++;
      this.next_tick = this.tickOf(this.due);
    }
  }

  private tickOf(proposal: number): number {
    const product = (proposal + 1) * this.rounds;
    const parts = this.proposals + 1;
    return (product - (product % parts)) / parts;
  }
}
