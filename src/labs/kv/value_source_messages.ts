import { LIMITS } from "../../base/limits.ts";
import { joinList } from "../../base/text/lists.ts";
import { plural } from "../../base/text/plural.ts";
import type { Work } from "../../base/work.ts";
import { ascii } from "../../dumps/layout/value.ts";
import { SplitMix64 } from "../kernel/splitmix64.ts";
import type { ParsedDumps } from "../lab.ts";
import type { ValueSource } from "../parts/value_source.ts";
import type { KvParameters } from "./parameters.ts";
import {
  drawOperation,
  type TracedSnapshot,
  traceSnapshot,
  type WrongEntry,
} from "./value_sources.ts";

/** Describes where a wrong snapshot's values come from, and what that suggests checking. */

type Kind = WrongEntry["kind"];

/** What the entries of each kind hold. `whose` is "its" or "their". */
const HELD_VALUES: Readonly<Record<Kind, (whose: string) => string>> = {
  replaced: (whose) => `the value of an earlier Put of ${whose} key`,
  deleted: (whose) => `the value of a Put from before ${whose} key was deleted`,
  drawn_by_del: (whose) => `the value that a Del of ${whose} key drew`,
  other_key: () => "the expected value of another key",
  never_written: (whose) => `a value never written to ${whose} key`,
};

/** A kind suggests a check only if it has this many entries, and this share of the wrong ones. */
const MIN_ENTRIES = 3;
const MIN_PERCENT = 80;
/** Wrong draws leave almost no entry correct. */
const MAX_PERCENT_CORRECT = 20;

/** Returns null if the snapshot can't be traced, or if all of its entries are correct. */
export function* findValueSource(
  parameters: KvParameters,
  dumps: ParsedDumps,
): Work<ValueSource | null> {
  const traced = yield* traceSnapshot(parameters, dumps);
  if (traced === null || traced.wrong.length === 0) return null;
  const { entries, wrong, missing } = traced;
  const byKind = Map.groupBy(wrong, ({ kind }) => kind);
  const groups = [...byKind].sort(([, a], [, b]) => b.length - a.length);
  const [kind, commonest] = groups[0] as (typeof groups)[number];
  const counts = Object.keys(HELD_VALUES).map((name) => [
    name,
    byKind.get(name as Kind)?.length ?? 0,
  ]);
  // A run that stops early also has old values, and a few values match by chance.
  const isPattern =
    traced.hasCorrectCommit &&
    commonest.length >= MIN_ENTRIES &&
    100 * commonest.length >= MIN_PERCENT * wrong.length;
  return {
    counts: { correct: entries.length - wrong.length, ...Object.fromEntries(counts), missing },
    sentence: describeCounts(groups, traced, parameters),
    example: describeExample(commonest[0] as WrongEntry),
    check: isPattern ? suggestCheck(kind, traced, parameters) : [],
  };
}

function describeCounts(
  groups: readonly (readonly [Kind, readonly WrongEntry[]])[],
  { entries, wrong, missing, committed }: TracedSnapshot,
  { ops }: KvParameters,
): string {
  const clauses = groups.map(([kind, { length }], i) => {
    const subject =
      i === 0 ? `${length} of your ${plural(entries.length, "entry", "entries")}` : length;
    return `${subject} ${length === 1 ? "holds" : "hold"} ${HELD_VALUES[kind](length === 1 ? "its" : "their")}`;
  });
  const correct = entries.length - wrong.length;
  clauses.push(`${correct || "none"} ${correct > 1 ? "are" : "is"} correct`);
  const sentences = [`${clauses.join("; ")}.`];
  if (missing > 0) sentences.push(`${plural(missing, "key is", "keys are")} missing.`);
  if (committed < ops)
    sentences.push(`This covers only the ${plural(committed, "committed operation")}.`);
  return sentences.join(" ");
}

function describeExample(entry: WrongEntry): string {
  const start = `For example, ${formatKey(entry.key)} is ${entry.value}`;
  switch (entry.kind) {
    case "replaced":
    case "deleted":
      return `${start}, from operation ${entry.put}. Operation ${entry.last} should have ${entry.kind} it.`;
    case "drawn_by_del":
      return `${start}, which the Del in operation ${entry.del} drew.`;
    case "other_key":
      return `${start}, which is the expected value of ${entry.otherKey}.`;
    case "never_written":
      return `${start}, expected ${entry.expected ?? "no such key"}.`;
  }
}

/** Quotes, escapes and truncates a key that isn't a plain word, since it may hold any bytes. */
function formatKey(key: string): string {
  const shown = key.slice(0, LIMITS.origin_key_bytes);
  if (/^\w+$/.test(key) && shown === key) return key;
  const bytes = Uint8Array.from(shown, (character) => character.charCodeAt(0));
  return `"${ascii(bytes)}${shown === key ? "" : "..."}"`;
}

function suggestCheck(kind: Kind, traced: TracedSnapshot, parameters: KvParameters): string[] {
  const { entries, wrong, hasCorrectKeys, hasPossibleKeys } = traced;
  switch (kind) {
    case "replaced":
      return ["Check that a Put replaces the old value."];
    case "deleted":
      return ["Check that a Del removes its key."];
    case "drawn_by_del":
      return ["Check how an operation's kind is decoded, and that a Del stores nothing."];
    case "other_key": {
      // Values that are all views of one buffer equal one key's value, although the keys are fine.
      const distinct = new Set(entries.map(({ value }) => value)).size;
      const isMisplaced = !hasCorrectKeys && 100 * distinct >= MIN_PERCENT * entries.length;
      return isMisplaced ? ["Check how the key is computed and written."] : [];
    }
    case "never_written": {
      if (hasCorrectKeys) return ["Check how the value is computed, stored and written."];
      const isNearlyAll =
        100 * (entries.length - wrong.length) <= MAX_PERCENT_CORRECT * entries.length;
      return hasPossibleKeys && isNearlyAll ? suggestCheckingDraws(parameters) : [];
    }
  }
}

function suggestCheckingDraws({ seed, keys }: KvParameters): string[] {
  const generator = new SplitMix64(seed.hi, seed.lo);
  const draws = Array.from({ length: 3 }, () => {
    generator.next();
    const halves = [...generator.out].map((half) => (half >>> 0).toString(16).padStart(8, "0"));
    return `0x${halves.join("")}`;
  });
  const { isPut, key, value } = drawOperation(new SplitMix64(seed.hi, seed.lo), keys, 0);
  return [
    "Check the seed, your generator (splitmix64), and the order of an operation's draws.",
    `This seed's first draws are ${joinList(draws)}, so operation 0 is ${isPut ? `Put ${key} = ${value}` : `Del ${key}`}.`,
  ];
}
