import {
  enum8,
  group,
  type Layout,
  magic,
  named,
  repeat,
  repeatNodes,
  text,
  u32le,
} from "../../dumps/layout/layout.ts";
import { columnGetter, sharedViewSequence } from "../../dumps/layout/number_columns.ts";
import { lengthOfNumbered, numberedText } from "../../dumps/layout/numbered_text.ts";
import { storeAndDiff } from "../cluster/dumped_state.ts";
import type { Cluster } from "./cluster.ts";
import type { HistoryTree, TransactionId } from "./history.ts";
import { payloadText } from "./messages.ts";
import { type Node, ROLE_NAMES } from "./node.ts";

/** The source of a node's dump fields: the node, and the shared tree that stores its history. */
export interface NodeView {
  readonly node: Node;
  readonly histories: HistoryTree;
}

/** A cursor pointing at the transaction currently being encoded. */
export interface Transaction {
  readonly histories: HistoryTree;
  id: TransactionId;
}

function zxid(name: string, getId: (view: NodeView) => TransactionId) {
  return group<NodeView>(
    name,
    u32le("epoch", (view) => view.histories.epoch(getId(view))),
    u32le("counter", (view) => view.histories.counter(getId(view))),
  );
}

function nodes(cluster: Cluster) {
  const { histories } = cluster;
  return cluster.nodes.map((node) => ({ node, histories }));
}

function history(view: NodeView) {
  return iterateHistory(view, view.histories.transactions(view.node.last_zxid));
}

/** Iterates over a history, reusing one object for all its transactions. */
export function iterateHistory({ histories }: NodeView, ids: Int32Array) {
  return sharedViewSequence<Transaction>(ids, { histories, id: 0 });
}

const payload = numberedText<Transaction>(
  "zab-",
  columnGetter(({ histories }) => histories.proposals),
  ({ histories, id }) => payloadText(histories.proposal(id)),
);

/** The dump format, as specified in docs/specification/zab.md, "Canonical dump". */
export const layout: Layout<Cluster> = [
  magic("DSEZAB01"),
  u32le("node_count", (cluster) => cluster.nodes.length),
  repeatNodes(
    "nodes",
    "node_count",
    nodes,
    u32le("id", ({ node }) => node.id, "nodes are in ascending id order"),
    enum8("role", ROLE_NAMES, ({ node }) => node.role),
    u32le("current_epoch", ({ node }) => node.current_epoch),
    u32le("accepted_epoch", ({ node }) => node.accepted_epoch),
    zxid("last_zxid", ({ node }) => node.last_zxid),
    zxid("last_committed", ({ node }) => node.last_committed),
    u32le("history_len", ({ node, histories }) => histories.historyLength(node.last_zxid)),
    named(
      "transaction",
      repeat(
        "history",
        "history_len",
        history,
        group<Transaction>(
          "zxid",
          u32le(
            "epoch",
            columnGetter(({ histories }) => histories.epochs),
          ),
          u32le(
            "counter",
            columnGetter(({ histories }) => histories.counters),
          ),
        ),
        u32le("payload_len", lengthOfNumbered(payload)),
        text("payload", "payload_len", payload, "ASCII: the client command, zab-0, zab-1, …"),
      ),
      "zxid",
    ),
  ),
];

/**
 * Whether the dump has changed since the last call, whose values are kept in `numbers`. Comparing
 * each history's last transaction is enough, because a {@link HistoryTree} is append-only.
 */
export function hasChanged({ nodes }: Cluster, numbers: Int32Array): boolean {
  let changes = 0;
  let at = 0;
  for (const node of nodes) {
    changes |= storeAndDiff(numbers, at++, node.role);
    changes |= storeAndDiff(numbers, at++, node.current_epoch);
    changes |= storeAndDiff(numbers, at++, node.accepted_epoch);
    changes |= storeAndDiff(numbers, at++, node.last_zxid);
    changes |= storeAndDiff(numbers, at++, node.last_committed);
  }
  return changes !== 0;
}
