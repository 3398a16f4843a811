import {
  enum8,
  integerOrNone,
  type Layout,
  magic,
  named,
  repeat,
  repeatNodes,
  text,
  u32le,
  u64le,
} from "../../dumps/layout/layout.ts";
import { columnGetter, sharedViewSequence } from "../../dumps/layout/number_columns.ts";
import { lengthOfNumbered, numberedText } from "../../dumps/layout/numbered_text.ts";
import { storeAndDiff } from "../cluster/dumped_state.ts";
import type { Cluster } from "./cluster.ts";
import type { EntryId } from "./log.ts";
import { NONE, type Node, ROLE_NAMES } from "./node.ts";

/** The source of a node's dump fields: the node, and the cluster that stores its log. */
export interface NodeView {
  readonly node: Node;
  readonly cluster: Cluster;
}

/** A cursor pointing at the log entry currently being encoded. */
export interface Entry {
  readonly cluster: Cluster;
  id: EntryId;
}

function nodes(cluster: Cluster) {
  return cluster.nodes.map((node) => ({ node, cluster }));
}

function log(view: NodeView) {
  return logOf(view, view.cluster.logs.entries(view.node.last_entry));
}

/** Iterates over log entries, reusing one cursor for all of them. */
export function logOf({ cluster }: NodeView, ids: Int32Array) {
  return sharedViewSequence<Entry>(ids, { cluster, id: 0 });
}

const payload = numberedText<Entry>(
  "cmd-",
  columnGetter(({ cluster }) => (cluster.rules.payload === "plain" ? cluster.logs.commands : null)),
  ({ cluster, id }) => cluster.payload(cluster.logs.command(id)),
);

/** The dump format, as specified in docs/specification/raft.md, "Canonical dump". */
export const layout: Layout<Cluster> = [
  magic("DSERAFT1"),
  u32le("node_count", (cluster) => cluster.nodes.length),
  repeatNodes(
    "nodes",
    "node_count",
    nodes,
    u32le("id", ({ node }) => node.id, "nodes are in ascending id order"),
    u64le("current_term", ({ node }) => node.current_term),
    integerOrNone("i64le", "voted_for", NONE, ({ node }) => node.voted_for),
    enum8("role", ROLE_NAMES, ({ node }) => node.role),
    u64le("commit_index", ({ node }) => node.commit_index),
    u32le("log_len", ({ node }) => node.length),
    named(
      "entry",
      repeat(
        "log",
        "log_len",
        log,
        u64le<Entry>(
          "term",
          columnGetter(({ cluster }) => cluster.logs.terms),
        ),
        u32le("payload_len", lengthOfNumbered(payload), "0 for a no-op"),
        text(
          "payload",
          "payload_len",
          payload,
          "ASCII: the client command, cmd-0, cmd-1, …; empty for a no-op",
        ),
      ),
    ),
  ),
];

/**
 * Whether the dump has changed since the last call, whose values are kept in `numbers`. Comparing
 * each log's last entry is enough, because a {@link LogTree} is append-only.
 */
export function hasChanged({ nodes }: Cluster, numbers: Int32Array): boolean {
  let changes = 0;
  let at = 0;
  for (const node of nodes) {
    changes |= storeAndDiff(numbers, at++, node.current_term);
    changes |= storeAndDiff(numbers, at++, node.voted_for);
    changes |= storeAndDiff(numbers, at++, node.role);
    changes |= storeAndDiff(numbers, at++, node.commit_index);
    changes |= storeAndDiff(numbers, at++, node.last_entry);
  }
  return changes !== 0;
}
