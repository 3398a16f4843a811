import { LIMITS } from "../../base/limits.ts";
import type { Lab, Run } from "../lab.ts";
import type { LogEntry } from "../parts/log_entry.ts";
import { listed } from "../parts/narration.ts";
import { changesBetween } from "./changes.ts";

/** The most entries in a sentence. */
const NAMED = 4;

/** The commands that a node's log loses from a place on, and those that it takes instead. */
export interface Replacement {
  readonly place: number;
  readonly gone: readonly string[];
  readonly taken: readonly string[];
  /** Whether the node had committed the first that it loses. */
  readonly wasCommitted: boolean;
}

/** What a node's log has lost in the dump `after`; null if nothing. `committed` is the number of entries that the node had committed. */
export function replacedEntries(
  { field_map, telling }: Lab,
  node: number,
  [before, after]: readonly [before: Uint8Array, after: Uint8Array],
  committed: number,
): Replacement | null {
  const changed = changesBetween(
    field_map,
    [{ prefix: "", dump: before }],
    [{ prefix: "", dump: after }],
    LIMITS.listed_changes,
  );
  const prefix = `nodes[${node}].${telling?.log?.name}[`;
  const entries = changed.listed.filter(
    ({ field }) => field.startsWith(prefix) && field.endsWith("].payload"),
  );
  const gone = entries.filter((entry) => entry.before !== null);
  const taken = entries.filter((entry) => entry.after !== null);
  const [first] = gone;
  if (first === undefined) return null;
  const place = Number.parseInt(first.field.slice(prefix.length), 10) + 1;
  return {
    place,
    gone: gone.map((entry) => String(entry.before)),
    taken: taken.map((entry) => String(entry.after)),
    wasCommitted: place <= committed,
  };
}

/** The entry of a node's log with this id; null if there is none. */
export function entryAt(run: Run, node: number, id: string): LogEntry | null {
  for (const entry of run.log?.(node, id) ?? []) return entry;
  return null;
}

/** The same for a single entry; null if it is unchanged. */
export function replacedEntry(before: LogEntry, after: LogEntry | null): Replacement | null {
  if (after === null || after.command === before.command) return null;
  const { place, command, isCommitted } = before;
  return { place, gone: [command], taken: [after.command], wasCommitted: isCommitted };
}

/**
 * For example `drops cmd-1, which was never committed, and takes cmd-3`. It says that only of a right run. For other runs,
 * it names a node that has committed the entry, if there is one.
 */
export function replacementInWords(
  { place, gone, taken, wasCommitted }: Replacement,
  run: Run,
  isRight: boolean,
): string {
  const hasCommitted = (node: number) =>
    [...(run.log?.(node, null) ?? [])].some(
      (one) => one.place === place && one.isCommitted && one.command === gone[0],
    );
  const remark = (): string => {
    const first = gone.length === 1 ? "it" : inWords(gone.slice(0, 1));
    if (wasCommitted) return `, though it had committed ${first}`;
    if (isRight) return `, which ${gone.length === 1 ? "was" : "were"} never committed`;
    const witness = [...run.scope().keys()].find(hasCommitted);
    return witness === undefined ? "" : `, though node ${witness} has committed ${first}`;
  };
  const said = remark();
  const takes = taken.length === 0 ? "" : `${said && ","} and takes ${inWords(taken)}`;
  return `drops ${inWords(gone)}${said}${takes}`;
}

function inWords(payloads: readonly string[]): string {
  const shown = payloads.slice(0, NAMED).map((one) => (one === "" ? "a no-op" : one));
  const more = payloads.length - shown.length;
  return listed(more > 0 ? [...shown, `${more} more`] : shown);
}
