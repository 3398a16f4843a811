import type { RunEvent } from "./events.ts";

/** A phase of a run, such as an election, described in the lab's own terms. */
export interface Episode {
  /** For example `election`, `leadership` or `cut`. */
  readonly kind: string;
  /** The steps from <= step < until. The range is empty if the run hasn't reached the episode. */
  readonly from: number;
  readonly until: number;
  /** The nodes involved. */
  readonly nodes: readonly number[];
  /** A few words: `Term 2: node 3 is elected`. */
  readonly title: string;
  /** A description in a sentence or two. */
  readonly sentences: readonly string[];
}

/** By row of the lab's scope: the values of its columns. */
export type NodeRows = readonly (readonly (number | string)[])[];

/** The scenario of a run: its number of steps and its parsed parameters. */
export interface NarratedScenario {
  readonly steps: number;
  readonly values: object;
}

/** Observes a run from its start, and emits each episode when it is over. */
export interface Narrator {
  event(event: RunEvent): void;
  /** Called after each step. */
  step(step: number, rows: NodeRows): void;
  /** Called when the run ends. Emits the unfinished episodes. */
  end(): void;
}

/** Creates the narrator for a run of `scenario` whose initial state is `first`. */
export type Narration = (
  scenario: NarratedScenario,
  first: NodeRows,
  emit: (episode: Episode) => void,
) => Narrator;

/** `0`, `0 and 2`, `0, 1 and 2`. */
export function joinList(items: readonly (number | string)[], word = "and"): string {
  if (items.length < 2) return items.join("");
  return `${items.slice(0, -1).join(", ")} ${word} ${items.at(-1)}`;
}

/** `node 3`, `nodes 0 and 2`. */
export function nounWithIds(noun: string, ids: readonly number[]): string {
  return `${noun}${ids.length === 1 ? "" : "s"} ${joinList(ids)}`;
}

/** A sentence names at most this many nodes individually. */
const MAX_NAMED_IDS = 8;

/** Like {@link nounWithIds}, but gives only the count for a long list: `51 nodes`. */
export function nounWithIdsOrCount(noun: string, ids: readonly number[]): string {
  return ids.length > MAX_NAMED_IDS ? `${ids.length} ${noun}s` : nounWithIds(noun, ids);
}

/** `tick 7`, `ticks 7 to 9`: from <= step < until. */
export function describeStepRange(noun: string, from: number, until: number): string {
  return until - from <= 1 ? `${noun} ${from}` : `${noun}s ${from} to ${until - 1}`;
}

export function capitalise(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Removes the full stop, so that a sentence can serve as a title or a clause. */
export function withoutFullStop(sentence: string): string {
  return sentence.replace(/\.$/, "");
}

/** Compares numbers such as 4 or 2.1, part by part. Negative if `a` is lower. */
export function compareDottedNumbers(a: string, b: string): number {
  const others = b.split(".").map(Number);
  for (const [i, part] of a.split(".").map(Number).entries()) {
    const difference = part - (others[i] as number);
    if (difference !== 0) return difference;
  }
  return 0;
}
