import type { DivergenceSite, RunbookRow } from "../lab.ts";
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

/** Advice for fields that depend on who wins an election, which any change in timing can affect. */
export const CHECK_NETWORK =
  "The bug is often outside the protocol: check the random numbers, the message delays and which links are cut.";

/** Replaces a row's advice if an epoch or a similar election counter is too high. */
export function tooManyElections(
  advice: string,
  isInField: (place: DivergenceSite) => boolean,
): NonNullable<RunbookRow["exception"]> {
  return { advice, matches: (place) => isInField(place) && excess(place) > 0 };
}

/** The row for a wrong node count. `source` varies: the course publishes it for only one lab. */
export function nodeCountRow(source: RunbookRow["source"]): RunbookRow {
  return {
    id: "node_count",
    where: "0x08-0x0b, node_count",
    culprit: "Check that --nodes is parsed correctly.",
    source,
    parameter: "nodes",
    matches: matchKinds("node_count"),
  };
}

export const nodeIdRow: RunbookRow = {
  id: "node-id",
  where: "a node's id",
  culprit:
    "The nodes aren't sorted by id, or an earlier field is missing, extra or the wrong size.",
  source: "assay",
  matches: matchKinds("nodes[].id"),
};

export const trailingBytesRow: RunbookRow = {
  id: "end",
  where: "after the last byte of the dump",
  culprit: "The dump is followed by a trailing newline, or by data that isn't in the layout.",
  source: "assay",
  matches: matchKinds("end_of_dump"),
  culpritAt: (place) =>
    endsWithNewline(place) ? "A newline was written after the dump." : EXTRA_BYTES,
};
