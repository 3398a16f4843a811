import { capital } from "../../labs/parts/narration.ts";
import type { Departure, LabSummary, SetTimer } from "../engine/protocol.ts";
import type { Item } from "./drawn_items.ts";
import type { DrawnWindow } from "./drawn_window.ts";
import { changesIn, type Timeline, valueAt } from "./timeline.ts";

/** For drawing two runs side by side. */

/** Draws the same message types in both windows: a type that is left out of one is left out of the other. */
export function alike(a: DrawnWindow, b: DrawnWindow): readonly [DrawnWindow, DrawnWindow] {
  return [withTypesOf(a, b), withTypesOf(b, a)];
}

function withTypesOf(own: DrawnWindow, other: DrawnWindow): DrawnWindow {
  const types = own.types.map((one, i) => {
    const twin = other.types[i];
    return one.shown === "drawn" && twin !== undefined ? { ...one, shown: twin.shown } : one;
  });
  const drawn = new Set(types.flatMap(({ type, shown }) => (shown === "drawn" ? [type] : [])));
  return { ...own, types, messages: own.messages.filter(({ type }) => drawn.has(type)) };
}

/** The keys of items that only the first run has. Messages are compared without their numbers. */
export function ownItems(items: readonly Item[], others: readonly Item[]): ReadonlySet<string> {
  const left = new Map<string, number>();
  for (const text of others.map(textOf)) left.set(text, (left.get(text) ?? 0) + 1);
  const own = new Set<string>();
  for (const item of items) {
    const text = textOf(item);
    const count = left.get(text) ?? 0;
    if (count === 0) own.add(item.key);
    else left.set(text, count - 1);
  }
  return own;
}

function textOf(item: Item): string {
  if (!("message" in item)) return `${item.event.tick} ${item.event.words}`;
  const { kind, type, from, to, sent, tick, contents } = item.message;
  return JSON.stringify([kind, type, from, to, sent, tick, contents]);
}

/**
 * What each run does in a step: where they part, the event that differs; else the first value that does, such as `Node 0's
 * commit_index becomes 1.` and `Node 0's commit_index stays 0.`
 */
export function partingInWords(
  { sides, sentence, step: first }: Pick<Departure, "sides" | "sentence" | "step">,
  right: Timeline,
  other: Timeline,
  lab: Pick<LabSummary, "scope">,
  step: number,
): readonly [right: string, other: string] {
  const [ours, theirs] = differingValues(right, other, lab, step) ?? [];
  const same = "All values are the same in both runs.";
  if (step !== first) return [ours ?? same, theirs ?? same];
  if (sides === null) return [ours ?? "", theirs ?? sentence ?? ""];
  const nothing = "Nothing of that happens.";
  return [sides.right ?? ours ?? nothing, sides.other ?? theirs ?? nothing];
}

/** The first shown value that differs after a step; null if all are equal. */
function differingValues(
  right: Timeline,
  other: Timeline,
  { scope }: Pick<LabSummary, "scope">,
  step: number,
): readonly string[] | null {
  for (const [node, row] of right.tracks.entries()) {
    for (const [column, own] of row.entries()) {
      const twin = other.tracks[node]?.[column];
      if (twin === undefined || valueAt(own, step) === valueAt(twin, step)) continue;
      const name = `${capital(scope.row_name)} ${node}'s ${scope.columns[column]?.name}`;
      return [own, twin].map(
        (track) =>
          `${name} ${changesIn(track, step) ? "becomes" : "stays"} ${valueAt(track, step)}.`,
      );
    }
  }
  return null;
}

/** Why a timer should still run: `Node 0 heard from leader 1 in tick 392, so its timer should run until 642.` */
export function setTimerInWords(
  { node, from, step, deadline }: SetTimer,
  { tracks }: Pick<Timeline, "tracks">,
  { scope, step_name }: Pick<LabSummary, "scope" | "step_name">,
): string {
  const state = scope.columns.findIndex(({ name }) => name === scope.state);
  const track = from === null ? undefined : tracks[from]?.[state];
  const isLeader =
    track !== undefined && valueAt(track, step) === scope.columns[state]?.values?.at(-1);
  const what =
    from === null ? "set its timer" : `heard from ${isLeader ? "leader" : scope.row_name} ${from}`;
  return `${capital(scope.row_name)} ${node} ${what} in ${step_name} ${step}, so its timer should run until ${deadline}. With the bug it runs out earlier.`;
}
