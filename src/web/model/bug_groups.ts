import type { SuiteSummary } from "../engine/protocol.ts";

/**
 * Groups a suite's bugs into protocol bugs, dump format bugs, uncaught bugs, and differences from
 * Assay's specification. Within a group, bugs caught by the fewest scenarios come first.
 */
export function bugGroups(bugs: SuiteSummary["bugs"]) {
  const sorted = bugs.toSorted((a, b) => a.catching.length - b.catching.length);
  const {
    protocol = [],
    format = [],
    unseen = [],
    differences = [],
  } = Object.groupBy(sorted, ({ kind, catching, difference }) =>
    difference
      ? "differences"
      : catching.length === 0
        ? "unseen"
        : kind === "protocol"
          ? kind
          : "format",
  );
  return { protocol, format, unseen, differences };
}
