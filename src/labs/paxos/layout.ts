import {
  enum8,
  group,
  type Layout,
  magic,
  named,
  repeatKeyed,
  repeatNodes,
  text,
  u32le,
  u64le,
} from "../../dumps/layout/layout.ts";
import { columnGetter, sharedViewSequence } from "../../dumps/layout/number_columns.ts";
import { lengthOfNumbered, numberedText } from "../../dumps/layout/numbered_text.ts";
import { storeAndDiff } from "../cluster/dumped_state.ts";
import type { Ballots } from "./ballots.ts";
import type { Cluster } from "./cluster.ts";
import { type Node, ROLE_NAMES } from "./node.ts";
import { type Choice, type PValue, type PValues, valueText } from "./pvalues.ts";

/** The source of a node's dump fields: the node, and the shared tables that its ids refer to. */
export interface NodeView {
  readonly node: Node;
  readonly ballots: Ballots;
  readonly pvalues: PValues;
}

/** A cursor pointing at the accepted or learned slot currently being encoded. */
export interface SlotView {
  readonly ballots: Ballots;
  readonly pvalues: PValues;
  /** Maps a pvalue to its (slot, value) row in pvalues.ts; null if `id` already is one. */
  readonly choices: Int32Array | null;
  id: PValue | Choice;
}

export const slotNumberOf = columnGetter<SlotView>(
  ({ pvalues }) => pvalues.slots,
  ({ choices }) => choices,
);
/** Reads the number of the slot's client value, or NO_OP. */
export const valueNumberOf = columnGetter<SlotView>(
  ({ pvalues }) => pvalues.values,
  ({ choices }) => choices,
);

function ballot<T extends { readonly ballots: Ballots }>(name: string, of: (view: T) => number) {
  return group<T>(
    name,
    u32le("round", (view) => view.ballots.round(of(view))),
    u32le("proposer", (view) => view.ballots.proposer(of(view))),
  );
}

function nodes({ nodes, ballots, pvalues }: Cluster) {
  return nodes.map((node) => ({ node, ballots, pvalues }));
}

/** Iterates over slots, reusing one cursor for all of them. */
function slots({ ballots, pvalues }: NodeView, ids: Int32Array, choices: Int32Array | null) {
  return sharedViewSequence<SlotView>(ids, { ballots, pvalues, choices, id: 0 });
}

function accepts(view: NodeView) {
  return slots(view, view.node.accepts.inOrder(), view.pvalues.choices);
}

function learned(view: NodeView) {
  return slots(view, view.node.learned.inOrder(), null);
}

const slot = u64le("slot", slotNumberOf, "in ascending order, from 0");
const clientValue = numberedText("val-", valueNumberOf, (view) => valueText(valueNumberOf(view)));
const value_len = u32le("value_len", lengthOfNumbered(clientValue));
const value = text<SlotView>(
  "value",
  "value_len",
  clientValue,
  "ASCII: a client's value, val-0, val-1, …; a no-op is empty",
);

/** The dump format, as specified in docs/specification/paxos.md, "Canonical dump". */
export const layout: Layout<Cluster> = [
  magic("DSEPAX01"),
  u32le("node_count", (cluster) => cluster.nodes.length),
  repeatNodes(
    "nodes",
    "node_count",
    nodes,
    u32le("id", ({ node }) => node.id, "nodes are in ascending id order"),
    ballot("promised", ({ node }) => node.promised),
    enum8("role", ROLE_NAMES, ({ node }) => node.role),
    ballot("my_ballot", ({ node }) => node.my_ballot),
    u32le("accepts_len", ({ node }) => node.accepts.size),
    named(
      "accepted slot",
      repeatKeyed(
        "accepts",
        "accepts_len",
        "slot",
        accepts,
        slot,
        ballot<SlotView>("ballot", ({ pvalues, id }) => pvalues.ballot(id)),
        value_len,
        value,
      ),
    ),
    u32le("learned_len", ({ node }) => node.learned.size),
    named(
      "learned slot",
      repeatKeyed("learned", "learned_len", "slot", learned, slot, value_len, value),
    ),
  ),
];

/** Whether the dump has changed since the last call, whose values are kept in `numbers`. */
export function hasChanged({ nodes }: Cluster, numbers: Int32Array): boolean {
  let changes = 0;
  let at = 0;
  for (const node of nodes) {
    changes |= storeAndDiff(numbers, at++, node.promised);
    changes |= storeAndDiff(numbers, at++, node.role);
    changes |= storeAndDiff(numbers, at++, node.my_ballot);
    changes |= storeAndDiff(numbers, at++, node.accepts.changes);
    changes |= storeAndDiff(numbers, at++, node.learned.changes);
  }
  return changes !== 0;
}
