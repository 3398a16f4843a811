/** Joins items as in prose: `0`, `0 and 2`, `0, 1 and 2`. */
export function joinList(items: readonly (number | string)[], word = "and"): string {
  if (items.length < 2) return items.join("");
  return `${items.slice(0, -1).join(", ")} ${word} ${items.at(-1)}`;
}

/** Formats `node 3` or `nodes 0 and 2`. */
export function nounWithIds(noun: string, ids: readonly number[]): string {
  return `${noun}${ids.length === 1 ? "" : "s"} ${joinList(ids)}`;
}

/** A sentence names at most this many nodes individually. */
const MAX_NAMED_IDS = 8;

/** Like {@link nounWithIds}, but gives only the count for a long list: `51 nodes`. */
export function nounWithIdsOrCount(noun: string, ids: readonly number[]): string {
  return ids.length > MAX_NAMED_IDS ? `${ids.length} ${noun}s` : nounWithIds(noun, ids);
}

/** Formats `tick 7` or `ticks 7 to 9`. `until` is exclusive. */
export function describeStepRange(noun: string, from: number, until: number): string {
  return until - from <= 1 ? `${noun} ${from}` : `${noun}s ${from} to ${until - 1}`;
}
