import type { Lab, Run, ScopeValue } from "../lab.ts";
import type { EntryRange } from "../parts/log_entry.ts";
import { capital, listed } from "../parts/narration.ts";
import { entryAt } from "./replaced_entries.ts";

const NO_OP = "a no-op";

/** Up to this many entries are named one by one, and up to this many are counted. */
const [NAMED, COUNTED] = [3, 100];

/** Entries of a log in words, for example `cmd-0`, `cmd-1 and cmd-2`, or `7 entries up to cmd-9`. */
export interface EntryNames {
  readonly text: string;
  /** The same at the beginning of a sentence. Commands aren't capitalised. */
  readonly first: string;
  readonly isOne: boolean;
}

/** Names the commands in a part of a node's current log; null if the node doesn't have these entries. */
export function entryNames(run: Run, node: number, range: EntryRange): EntryNames | null {
  const { last, after, isMore } = range;
  const names: string[] = [];
  for (const { id, command } of run.log?.(node, last) ?? []) {
    if (id === after || names.length > COUNTED) break;
    names.push(command === "" ? NO_OP : command);
    if (after === undefined) break;
  }
  const [latest] = names;
  if (latest === undefined) return null;
  const isOne = names.length === 1;
  if (names.length <= NAMED) {
    const [earliest, ...others] = names.toReversed();
    const first = earliest === NO_OP ? capital(NO_OP) : (earliest as string);
    return { text: listed(names.toReversed()), first: listed([first, ...others]), isOne };
  }
  const count = names.length > COUNTED ? `over ${COUNTED}` : names.length;
  const text = `${count} ${isMore ? "more entries," : "entries"} up to ${latest}`;
  return { text, first: capital(text), isOne };
}

type Row = readonly ScopeValue[];

/** How many entries to search for those that can't be committed yet. */
const WAITING = 100;

/** For example `by node 1's count, 2 of 3 nodes have`. More nodes may have the entry, and with a bug also fewer. */
export function holdersInWords(
  run: Run,
  { scope }: Lab,
  node: number,
  entry: string,
  least = "",
): string {
  const [count, nodes] = [run.holders?.(node, entry), run.scope().length];
  // Without messages, a leader sees the other logs.
  const whose = scope.message_types.length === 0 ? "" : `by ${scope.row_name} ${node}'s count, `;
  if (count === undefined) return `${whose}enough ${scope.row_name}s have`;
  const all = `${nodes} ${scope.row_name}${nodes === 1 ? "" : "s"}`;
  return `${whose}${least}${count} of ${all} ${count === 1 ? "has" : "have"}`;
}

/** The entries of older terms that a leader can't commit yet although it knows that a majority has them; null if there are none. */
export function waitingEntries(run: Run, lab: Lab, node: number, row: Row): EntryRange | null {
  const own = lab.telling?.ownTerm?.(row) ?? null;
  if (own === null) return null;
  const majority = Math.floor(run.scope().length / 2) + 1;
  let last = own.committed;
  while (last - own.committed < WAITING) {
    const next = String(last + 1);
    const reign = entryAt(run, node, next)?.reign ?? null;
    if (reign === null || reign === own.term) break;
    if ((run.holders?.(node, next) ?? 0) < majority) break;
    last++;
  }
  return last === own.committed ? null : { after: String(own.committed), last: String(last) };
}

/** Says why a leader can't commit entries yet although a majority has them. A sentence without a full stop. */
export function waitingInWords(run: Run, lab: Lab, node: number, range: EntryRange): string | null {
  const names = entryNames(run, node, range);
  if (names === null) return null;
  const have = `${holdersInWords(run, lab, node, range.last)} ${names.text}`;
  const they = names.isOne ? "it is" : "they are";
  const { row_name, reign } = lab.scope;
  return `${capital(have)}, but ${row_name} ${node} can't commit ${them(names)} yet: ${they} ${ofTerms(run, lab, node, range)}, and a leader counts only entries of its own ${reign?.word}`;
}

/** Says what a leader has just committed, and why. Sentences without the last full stop. */
export function committedInWords(
  run: Run,
  lab: Lab,
  node: number,
  row: Row,
  range: EntryRange,
): string | null {
  const all = entryNames(run, node, range);
  if (all === null) return null;
  const older = lastOlder(run, node, range, lab.telling?.ownTerm?.(row)?.term ?? null);
  const committed = (names: EntryNames, least = ""): string =>
    `${names.first} ${are(names)} committed: ${holdersInWords(run, lab, node, range.last, least)} ${them(names)}`;
  if (older === null) return committed(all);
  const left = { ...range, last: older };
  // Only a wrong program does that.
  if (older === range.last) {
    return `${committed(all, "at least ")}, though ${all.isOne ? "it is" : "they are"} ${ofTerms(run, lab, node, left)}`;
  }
  const [own, before] = [
    entryNames(run, node, { after: older, last: range.last }),
    entryNames(run, node, left),
  ];
  if (own === null || before === null) return committed(all);
  return `${committed(own)}. With ${them(own)} ${before.text}, ${ofTerms(run, lab, node, left)}, ${are(before)} committed too`;
}

const are = ({ isOne }: EntryNames): string => (isOne ? "is" : "are");
const them = ({ isOne }: EntryNames): string => (isOne ? "it" : "them");

/** The last entry of a range with an older term than the leader's; null if there is none, or if terms don't matter. */
function lastOlder(
  run: Run,
  node: number,
  { last, after }: EntryRange,
  term: string | null,
): string | null {
  if (term === null) return null;
  for (const { id, reign } of run.log?.(node, last) ?? []) {
    if (id === after) return null;
    if (reign !== term) return id;
  }
  return null;
}

/** For example `of term 1` or `of terms 1 and 3`. */
function ofTerms(run: Run, { scope }: Lab, node: number, { last, after }: EntryRange): string {
  const terms = new Set<string>();
  for (const { id, reign } of run.log?.(node, last) ?? []) {
    if (id === after) break;
    terms.add(reign);
    if (after === undefined) break;
  }
  const all = [...terms].sort((a, b) => Number(a) - Number(b));
  return `of ${scope.reign?.word}${all.length === 1 ? "" : "s"} ${listed(all)}`;
}
