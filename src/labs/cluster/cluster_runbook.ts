import type { DumpObject, DumpValue } from "../../dumps/layout/read_dump.ts";
import type { DivergenceSite, Lab, RunbookRow } from "../lab.ts";
import { EXTRA_BYTES, endsWithNewline } from "../parts/runbook.ts";

/** Runbook rows for labs whose dump is a list of nodes. */

/** Returns a predicate that matches a first difference in any of these field kinds. */
export function matchKinds(...list: readonly string[]) {
  return ({ kind }: DivergenceSite): boolean => list.includes(kind);
}

/** Returns the submitted u32 minus the expected one, or 0 if the field isn't a u32. */
export function excess({ type, expected, actual }: DivergenceSite): number {
  if (type !== "u32le" || expected.length !== 4 || actual.length !== 4) return 0;
  return numberOf(actual) - numberOf(expected);
}

function numberOf(bytes: Uint8Array): number {
  return bytes.reduceRight((number, byte) => number * 256 + byte, 0);
}

/** Opens the advice for a field that records who won an election. */
export const CHECK_TIMING_FIRST =
  "This field depends on whose timer expires first, so start with the random numbers, the timer and message delivery.";

/** Replaces a row's advice if an epoch or a similar election counter is too high. */
export function tooManyElections(
  advice: string,
  isInField: (place: DivergenceSite) => boolean,
): NonNullable<RunbookRow["exception"]> {
  return { advice, matches: (place) => isInField(place) && excess(place) > 0 };
}

/** A leader's role in every lab's dump. */
export const LEADER_ROLE = 2;

/**
 * Gives the lab's advice for followers if the field of this kind is correct in every leader. It
 * replaces a row's advice, which also covers what only a leader does.
 */
export function adviseOnFollowers(
  { follower_advice }: Lab,
  { kind, readDumps }: DivergenceSite,
): string | undefined {
  // Reduce `nodes[].log_len` and `nodes[].log[].term` to `log`.
  const field = kind.split(".")[1]?.replace(/(_len|\[\])$/, "") ?? "";
  const advice = follower_advice?.[field];
  const dumps = advice && readDumps?.();
  if (!dumps) return undefined;
  const listLeaders = ({ nodes }: DumpObject) =>
    (nodes as readonly DumpObject[])
      .filter(({ role }) => role === LEADER_ROLE)
      .map((node) => `${node["id"]}: ${formatValue(node[field])}`)
      .join();
  const leaders = listLeaders(dumps.expected);
  const isCorrect = leaders !== "" && leaders === listLeaders(dumps.actual);
  return isCorrect ? `The leader's ${field} is correct. ${advice}` : undefined;
}

function formatValue(value: DumpValue | undefined): string {
  return typeof value === "object" ? `(${Object.values(value).map(formatValue)})` : String(value);
}

/** The row for a wrong node count. `source` varies: the course publishes it for only one lab. */
export function nodeCountRow(source: RunbookRow["source"]): RunbookRow {
  return {
    id: "node_count",
    where: "0x08-0x0b, node_count",
    culprit:
      "node_count is a u32 that equals --nodes. Check its width, and how the flag is parsed.",
    ...(source === "published" && { published_text: "Check that --nodes is parsed correctly." }),
    encoding: true,
    source,
    parameter: "nodes",
    matches: matchKinds("node_count"),
  };
}

export const nodeIdRow: RunbookRow = {
  id: "node-id",
  where: "a node's id",
  culprit:
    "Nodes are written in ascending id order, from 0. Check for an unsorted map, or an earlier field that is missing, extra or the wrong size.",
  encoding: true,
  source: "assay",
  matches: matchKinds("nodes[].id"),
};

export const trailingBytesRow: RunbookRow = {
  id: "end",
  where: "after the last byte of the dump",
  culprit: "Nothing may follow the last node. Check for a trailing newline or other output.",
  encoding: true,
  source: "assay",
  matches: matchKinds("end_of_dump"),
  culpritAt: (place) =>
    endsWithNewline(place) ? "A newline was written after the dump." : EXTRA_BYTES,
};
