import { nounWithIds } from "../../base/text/lists.ts";
import { capitalise } from "../../base/text/sentences.ts";
import type { RunEvent } from "../parts/events.ts";
import type { ProposalTracking } from "../parts/log_entry.ts";
import type { Episode, Narration, Narrator, NodeRows } from "../parts/narration.ts";
import type { Values } from "../parts/parameter_types.ts";
import { type declaration, resolve, stopOf } from "./parameters.ts";

const [NETWORK, LOG_LENGTH, COMMIT_INDEX] = [0, 1, 2] as const;

/** Summarises a run as cuts, and ranges of committed or uncommitted operations. */
export const narration: Narration = ({ values }, first, emit) =>
  new KvNarrator(first, emit, stopOf(resolve(values as Values<typeof declaration>)));

interface OperationRange {
  readonly from: number;
  readonly committed: boolean;
  readonly cut: readonly number[];
  count: number;
}

class KvNarrator implements Narrator {
  private readonly emit: (episode: Episode) => void;
  /** With `--stop heal`, the last step, which heals but runs no operation. */
  private readonly stop: number | null;
  private rows: NodeRows;
  private range: OperationRange | null = null;
  private committed = false;
  private cutFrom = -1;
  private stepsMade = 0;

  constructor(first: NodeRows, emit: (episode: Episode) => void, stop: number | null) {
    this.stop = stop;
    this.rows = first;
    this.emit = emit;
  }

  event(event: RunEvent): void {
    if (event.kind === "proposed")
      this.committed = (event as { committed?: unknown }).committed === true;
  }

  step(step: number, rows: NodeRows): void {
    const before = this.rows;
    this.rows = rows;
    this.stepsMade = step + 1;
    const [cut, formerly] = [cutOff(rows), cutOff(before)];
    if (cut.length > 0 && formerly.length === 0) this.cutFrom = step;
    if (cut.length === 0 && formerly.length > 0)
      this.emitCut(formerly, step, `The cut ends in operation ${step}.`);
    if (step === this.stop) return;
    const { range, committed } = this;
    const isSame =
      range !== null && range.committed === committed && range.cut.join() === cut.join();
    if (!isSame) {
      this.endRange(before);
      this.range = { from: step, committed, cut, count: 1 };
    } else range.count++;
  }

  end(): void {
    this.endRange(this.rows);
    const cut = cutOff(this.rows);
    if (cut.length === 0) return;
    this.emitCut(cut, this.stepsMade, "The cut lasts until the run ends.");
  }

  private emitCut(cut: readonly number[], until: number, end: string): void {
    this.emit({
      kind: "cut",
      from: this.cutFrom,
      until,
      nodes: cut,
      title: `${capitalise(nounWithIds("replica", cut))} ${cut.length === 1 ? "is" : "are"} cut off`,
      sentences: [
        `${this.rows.length - cut.length} of ${this.rows.length} replicas stay connected.`,
        end,
      ],
    });
  }

  /** Emits the current range's episode. `rows` are the states after its last operation. */
  private endRange(rows: NodeRows): void {
    if (this.range === null) return;
    const { from, committed, cut, count } = this.range;
    const connected = rows.length - cut.length;
    const majority = Math.floor(rows.length / 2) + 1;
    const leader = rows[0];
    const operations = `${count} ${count === 1 ? "operation" : "operations"}`;
    const [are, wait] = count === 1 ? ["is", "waits"] : ["are", "wait"];
    const next = from + count;
    // Once a majority is back, the next operation also commits the earlier ones.
    const isLater = next < this.stepsMade && Number(this.rows[0]?.[COMMIT_INDEX]) >= next;
    const end = isLater
      ? `${wait}, and ${are} committed in operation ${next}`
      : `${are} not committed`;
    const all = rows.length;
    const why = committed
      ? connected === all
        ? `All ${all} replicas are connected and get each operation.`
        : `${connected} of ${all} replicas are connected, so a majority gets each operation.`
      : cut.includes(0)
        ? "The leader, replica 0, is cut off, so no other replica gets its operations."
        : `Only ${connected} of ${all} replicas are connected, but a majority needs ${majority}.`;
    this.emit({
      kind: "operations",
      from,
      until: from + count,
      nodes: [0],
      title: `${operations} ${committed ? `${are} committed` : end}`,
      sentences: [
        why,
        `Afterwards, the leader's log has length ${leader?.[LOG_LENGTH]}, with ${leader?.[COMMIT_INDEX]} committed.`,
      ],
    });
    this.range = null;
  }
}

function cutOff(rows: NodeRows): number[] {
  return rows.flatMap((row, id) => (row[NETWORK] === "cut off" ? [id] : []));
}

/** Each operation becomes the next entry of the leader's log, and stays there. */
export const tracking: ProposalTracking = {
  name: "entry",
  committed: "commit_index",
  idsInMessage: () => [],
};
