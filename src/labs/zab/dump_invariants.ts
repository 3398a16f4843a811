import {
  findDuplicateLeaders,
  findUnorderedCommands,
  nodeInvariants,
  quorumOf,
} from "../cluster/node_invariants.ts";
import type { DumpInvariant } from "../lab.ts";
import { numberIn, quoteDumpText } from "../parts/dump_invariant.ts";
import { invariants } from "./invariants.ts";
import { LEADING, ROLE_NAMES } from "./node.ts";

interface Zxid {
  readonly epoch: number;
  readonly counter: number;
}

interface Transaction {
  readonly zxid: Zxid;
  readonly payload: string;
}

interface Node {
  readonly id: number;
  readonly role: number;
  readonly current_epoch: number;
  readonly accepted_epoch: number;
  readonly last_zxid: Zxid;
  readonly last_committed: Zxid;
  readonly history: readonly Transaction[];
}

const ZERO: Zxid = { epoch: 0, counter: 0 };

function compare(a: Zxid, b: Zxid): number {
  return a.epoch - b.epoch || a.counter - b.counter;
}

function formatZxid({ epoch, counter }: Zxid): string {
  return `${epoch}.${counter}`;
}

const { idAndRoleInvariants, perNode, perNodeById, acrossNodes, acrossNodesById } =
  nodeInvariants<Node>(invariants);

/** Counts a node's committed transactions. Returns null if its history lacks last_committed. */
function committedLength({ history, last_committed }: Node): number | null {
  if (compare(last_committed, ZERO) === 0) return 0;
  const last = history.findLastIndex(({ zxid }) => compare(zxid, last_committed) === 0);
  return last === -1 ? null : last + 1;
}

/** Finds the first index below `length` at which two histories differ, or returns null. */
function firstDifference(
  a: readonly Transaction[],
  b: readonly Transaction[],
  length: number,
): number | null {
  for (let i = 0; i < length; i++) {
    const [fromA, fromB] = [a[i] as Transaction, b[i] as Transaction];
    if (compare(fromA.zxid, fromB.zxid) !== 0 || fromA.payload !== fromB.payload) return i;
  }
  return null;
}

/**
 * Compares each node only with the longest committed prefix. Nodes that agree with it also agree
 * with each other.
 */
function* findDisagreements(nodes: readonly Node[]): Iterable<string> {
  let longest = { index: 0, length: 0 };
  for (const [index, node] of nodes.entries()) {
    const length = committedLength(node);
    if (length === null) {
      yield `node ${index}: it has committed ${formatZxid(node.last_committed)}, which is not in its history`;
    } else if (length > longest.length) longest = { index, length };
  }
  const { history } = nodes[longest.index] ?? { history: [] };
  for (const [index, node] of nodes.entries()) {
    const place = firstDifference(node.history, history, committedLength(node) ?? 0);
    if (place === null) continue;
    yield `nodes ${index} and ${longest.index}: they committed different transactions at history[${place}]`;
  }
}

function* findCommitsWithoutQuorum(nodes: readonly Node[]): Iterable<string> {
  const holders = new Map<string, number>();
  for (const { history } of nodes) {
    // Count each node only once, even if a wrong history has the same zxid twice.
    for (const zxid of new Set(history.map((transaction) => formatZxid(transaction.zxid)))) {
      holders.set(zxid, (holders.get(zxid) ?? 0) + 1);
    }
  }
  for (const [index, { last_committed }] of nodes.entries()) {
    const zxid = formatZxid(last_committed);
    const held = holders.get(zxid) ?? 0;
    if (compare(last_committed, ZERO) === 0 || held >= quorumOf(nodes)) continue;
    yield `node ${index}: it has committed ${zxid}, which is on ${held} of ${nodes.length} nodes`;
  }
}

function* findEpochsWithoutQuorum(nodes: readonly Node[]): Iterable<string> {
  // The highest epoch that a quorum has accepted.
  const accepted = nodes.map(({ accepted_epoch }) => accepted_epoch).sort((a, b) => b - a);
  const highest = accepted[quorumOf(nodes) - 1] ?? 0;
  for (const [index, { current_epoch }] of nodes.entries()) {
    if (current_epoch <= highest) continue;
    yield `node ${index}: current_epoch is ${current_epoch}, but a quorum has only accepted epoch ${highest}`;
  }
}

function findLeadersSharingEpoch(nodes: readonly Node[]): Iterable<string> {
  const led = nodes.map(({ role, current_epoch, accepted_epoch }) =>
    role === LEADING && current_epoch === accepted_epoch ? current_epoch : null,
  );
  return findDuplicateLeaders("epoch", led);
}

function* findConflictingPayloads(nodes: readonly Node[]): Iterable<string> {
  const known = new Map<string, { readonly payload: string; readonly index: number }>();
  for (const [index, { history }] of nodes.entries()) {
    for (const { zxid, payload } of history) {
      const other = known.get(formatZxid(zxid));
      if (other === undefined) known.set(formatZxid(zxid), { payload, index });
      else if (other.payload !== payload) {
        yield `nodes ${other.index} and ${index}: zxid ${formatZxid(zxid)} has both ${quoteDumpText(other.payload)} and ${quoteDumpText(payload)}`;
      }
    }
  }
}

function* findUnorderedZxids({ history }: Node): Iterable<string> {
  let before = ZERO;
  for (const [index, { zxid }] of history.entries()) {
    const successor = zxid.epoch === before.epoch ? before.counter + 1 : 1;
    if (compare(zxid, before) <= 0 || zxid.counter !== successor) {
      const after = index === 0 ? "comes first" : `comes after ${formatZxid(before)}`;
      yield `history[${index}] (zxid ${formatZxid(zxid)}) ${after}`;
    }
    before = zxid;
  }
}

/** The invariants in docs/specification/zab.md that can be checked on a dump alone. */
export const dumpInvariants: readonly DumpInvariant[] = [
  ...idAndRoleInvariants(ROLE_NAMES),
  perNodeById("current-within-accepted", function* ({ current_epoch, accepted_epoch }) {
    if (current_epoch <= accepted_epoch) return;
    yield `current_epoch ${current_epoch} is above accepted_epoch ${accepted_epoch}`;
  }),
  perNode("leader-has-accepted", "A node that leads has accepted_epoch >= 1.", function* (node) {
    if (node.role === LEADING && node.accepted_epoch === 0) yield "it leads with accepted_epoch 0";
  }),
  acrossNodes(
    "one-discovered-leader-per-epoch",
    "For each epoch e, at most one Leading node has current_epoch = accepted_epoch = e.",
    findLeadersSharingEpoch,
  ),
  acrossNodes(
    "current-accepted-by-quorum",
    "A quorum of nodes has an accepted_epoch of at least any node's current_epoch.",
    findEpochsWithoutQuorum,
  ),
  perNode(
    "last-zxid-ends-history",
    "last_zxid is the zxid of the history's last transaction, and ZERO where it is empty.",
    function* ({ last_zxid, history }) {
      const last = history.at(-1)?.zxid ?? ZERO;
      if (compare(last, last_zxid) === 0) return;
      yield `last_zxid is ${formatZxid(last_zxid)}, but its history ends with ${formatZxid(last)}`;
    },
  ),
  perNode(
    "history-within-current",
    "last_zxid.epoch <= current_epoch.",
    function* ({ last_zxid, current_epoch }) {
      if (last_zxid.epoch <= current_epoch) return;
      yield `last_zxid ${formatZxid(last_zxid)} has an epoch above current_epoch ${current_epoch}`;
    },
  ),
  perNodeById("committed-within-history", function* ({ last_committed, last_zxid }) {
    if (compare(last_committed, last_zxid) <= 0) return;
    yield `last_committed ${formatZxid(last_committed)} is above last_zxid ${formatZxid(last_zxid)}`;
  }),
  perNodeById("history-contiguous", findUnorderedZxids),
  acrossNodesById("committed-prefixes-agree", findDisagreements),
  acrossNodes(
    "committed-on-quorum",
    "A committed transaction is in the histories of a quorum of nodes.",
    findCommitsWithoutQuorum,
  ),
  acrossNodes(
    "one-payload-per-zxid",
    "Transactions of the same zxid have the same payload, whoever has them.",
    findConflictingPayloads,
  ),
  perNode(
    "payload-is-command",
    "A payload is zab- and a decimal number without leading zeros.",
    function* ({ history }) {
      for (const [index, { payload }] of history.entries()) {
        if (numberIn(payload, "zab-") === null)
          yield `history[${index}] has the payload ${quoteDumpText(payload)}`;
      }
    },
  ),
  perNode(
    "payloads-ascending",
    "The numbers of a history's payloads strictly ascend.",
    ({ history }) => findUnorderedCommands("history", history, "zab-"),
  ),
];
