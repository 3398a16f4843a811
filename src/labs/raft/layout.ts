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

/** A node with its cluster, which has the logs and payloads. The fields of a node are read from this. */
export interface NodeView {
  readonly node: Node;
  readonly cluster: Cluster;
}

/** An entry of a log that is being written. */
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

/** The entries to write. */
export function logOf({ cluster }: NodeView, ids: Int32Array) {
  return sharedViewSequence<Entry>(ids, { cluster, id: 0 });
}

const payload = numberedText<Entry>(
  "cmd-",
  columnGetter(({ cluster }) => (cluster.rules.payload === "plain" ? cluster.logs.commands : null)),
  ({ cluster, id }) => cluster.payload(cluster.logs.command(id)),
);

/** docs/specification/raft.md, "Canonical dump". */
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

/** Whether the dump has changed since the last call. A log is determined by its last entry, because a {@link LogTree} only grows. */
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
