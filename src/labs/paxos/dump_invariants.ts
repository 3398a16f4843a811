import { nodeInvariants, quorumOf } from "../cluster/node_invariants.ts";
import type { DumpInvariant } from "../lab.ts";
import { numberIn, quoteDumpText } from "../parts/dump_invariant.ts";
import { invariants } from "./invariants.ts";
import { FOLLOWER, LEADER, ROLE_NAMES } from "./node.ts";

interface Ballot {
  readonly round: number;
  readonly proposer: number;
}

interface Accept {
  readonly slot: bigint;
  readonly ballot: Ballot;
  readonly value: string;
}

interface LearnedSlot {
  readonly slot: bigint;
  readonly value: string;
}

interface Node {
  readonly id: number;
  readonly promised: Ballot;
  readonly role: number;
  readonly my_ballot: Ballot;
  readonly accepts: readonly Accept[];
  readonly learned: readonly LearnedSlot[];
}

const ZERO: Ballot = { round: 0, proposer: 0 };
const NO_OP = "";

function compare(a: Ballot, b: Ballot): number {
  return a.round !== b.round ? a.round - b.round : a.proposer - b.proposer;
}

function formatBallot({ round, proposer }: Ballot): string {
  return `(${round}, ${proposer})`;
}

function formatValue(value: string): string {
  return value === NO_OP ? "the no-op" : quoteDumpText(value);
}

const { idAndRoleInvariants, perNode, perNodeById, acrossNodes, acrossNodesById } =
  nodeInvariants<Node>(invariants);

function isCandidateOrLeader({ role }: Node): boolean {
  return role > FOLLOWER && role < ROLE_NAMES.length;
}

/** Yields each of a node's ballots with its field path. Outside accepts, (0, 0) means none. */
function* ballotsOf({ promised, my_ballot, accepts }: Node): Iterable<[string, Ballot]> {
  if (compare(promised, ZERO) !== 0) yield ["promised", promised];
  if (compare(my_ballot, ZERO) !== 0) yield ["my_ballot", my_ballot];
  for (const [index, { ballot }] of accepts.entries()) yield [`accepts[${index}].ballot`, ballot];
}

function* findUnorderedSlots(
  name: string,
  slots: readonly { readonly slot: bigint }[],
): Iterable<string> {
  for (const [index, { slot }] of slots.entries()) {
    const before = slots[index - 1]?.slot;
    if (before === undefined || before < slot) continue;
    yield `${name}[${index}] (slot ${slot}) comes after slot ${before}`;
  }
}

function* checkOwnBallot({ promised, my_ballot }: Node, index: number): Iterable<string> {
  if (compare(my_ballot, promised) > 0) {
    yield `my_ballot ${formatBallot(my_ballot)} is above promised ${formatBallot(promised)}`;
  }
  if (compare(my_ballot, ZERO) !== 0 && my_ballot.proposer !== index) {
    yield `my_ballot is ${formatBallot(my_ballot)}`;
  }
}

function* findUnproposedBallots(nodes: readonly Node[]): Iterable<string> {
  for (const [index, node] of nodes.entries()) {
    for (const [where, ballot] of ballotsOf(node)) {
      const proposer = nodes[ballot.proposer];
      if (ballot.round === 0 || proposer === undefined) {
        yield `node ${index}: ${where} is ${formatBallot(ballot)}`;
      } else if (compare(proposer.my_ballot, ballot) < 0) {
        yield `node ${index}: ${where} is ${formatBallot(ballot)}, but node ${ballot.proposer}'s my_ballot is only ${formatBallot(proposer.my_ballot)}`;
      }
    }
  }
}

function* findBallotsWithoutQuorum(nodes: readonly Node[]): Iterable<string> {
  const promised = nodes.map((node) => node.promised).sort((a, b) => compare(b, a));
  const highest = promised[quorumOf(nodes) - 1] ?? ZERO;
  const limitText = `a quorum has only promised ${formatBallot(highest)}`;
  for (const [index, { role, my_ballot, accepts }] of nodes.entries()) {
    if (role === LEADER && compare(my_ballot, highest) > 0) {
      yield `node ${index}: it leads under ${formatBallot(my_ballot)}, but ${limitText}`;
    }
    for (const [place, { ballot }] of accepts.entries()) {
      if (compare(ballot, highest) <= 0) continue;
      yield `node ${index}: accepts[${place}].ballot is ${formatBallot(ballot)}, but ${limitText}`;
    }
  }
}

/** The value accepted for a slot and ballot, and the nodes that accepted it. */
interface AcceptedValue {
  readonly slot: bigint;
  readonly ballot: Ballot;
  readonly value: string;
  readonly by: Set<number>;
}

/** Groups all nodes' accepts by slot and ballot. If values conflict, the first node's wins. */
function acceptedOf(nodes: readonly Node[]): Map<string, AcceptedValue> {
  const accepted = new Map<string, AcceptedValue>();
  for (const [index, { accepts }] of nodes.entries()) {
    for (const { slot, ballot, value } of accepts) {
      const key = `${slot}:${formatBallot(ballot)}`;
      const acceptance = accepted.get(key) ?? { slot, ballot, value, by: new Set<number>() };
      accepted.set(key, acceptance);
      if (acceptance.value === value) acceptance.by.add(index);
    }
  }
  return accepted;
}

function* findConflictingAccepts(nodes: readonly Node[]): Iterable<string> {
  const accepted = acceptedOf(nodes);
  for (const [index, { accepts }] of nodes.entries()) {
    for (const { slot, ballot, value } of accepts) {
      const acceptance = accepted.get(`${slot}:${formatBallot(ballot)}`);
      if (acceptance === undefined || acceptance.value === value) continue;
      const [first = index] = acceptance.by;
      yield `nodes ${first} and ${index}: slot ${slot} under ${formatBallot(ballot)} has both ${formatValue(acceptance.value)} and ${formatValue(value)}`;
    }
  }
}

function* findReplacedChoices(nodes: readonly Node[]): Iterable<string> {
  const quorum = quorumOf(nodes);
  const chosen = new Map<bigint, AcceptedValue>();
  for (const acceptance of acceptedOf(nodes).values()) {
    const earliest = chosen.get(acceptance.slot);
    if (acceptance.by.size < quorum) continue;
    if (earliest === undefined || compare(acceptance.ballot, earliest.ballot) < 0)
      chosen.set(acceptance.slot, acceptance);
  }
  for (const [index, { accepts }] of nodes.entries()) {
    for (const { slot, ballot, value } of accepts) {
      const chosenValue = chosen.get(slot);
      if (
        chosenValue === undefined ||
        compare(ballot, chosenValue.ballot) <= 0 ||
        value === chosenValue.value
      )
        continue;
      yield `node ${index}: slot ${slot} is ${formatValue(value)} under ${formatBallot(ballot)}, but a quorum accepted ${formatValue(chosenValue.value)} under ${formatBallot(chosenValue.ballot)}`;
    }
  }
}

function* findDisagreements(nodes: readonly Node[]): Iterable<string> {
  const known = new Map<bigint, { readonly value: string; readonly index: number }>();
  for (const [index, { learned }] of nodes.entries()) {
    for (const { slot, value } of learned) {
      const other = known.get(slot);
      if (other === undefined) known.set(slot, { value, index });
      else if (other.value !== value) {
        yield `nodes ${other.index} and ${index}: slot ${slot} has both ${formatValue(other.value)} and ${formatValue(value)}`;
      }
    }
  }
}

function* findLearnedWithoutQuorum(nodes: readonly Node[]): Iterable<string> {
  const holders = new Map<string, Set<number>>();
  for (const [index, { accepts }] of nodes.entries()) {
    for (const { slot, value } of accepts) {
      const key = `${slot}:${value}`;
      const by = holders.get(key) ?? new Set<number>();
      holders.set(key, by.add(index));
    }
  }
  for (const [index, { learned }] of nodes.entries()) {
    for (const { slot, value } of learned) {
      const held = holders.get(`${slot}:${value}`)?.size ?? 0;
      if (held >= quorumOf(nodes)) continue;
      yield `node ${index}: it has learned ${formatValue(value)} for slot ${slot}, which ${held} of ${nodes.length} nodes have accepted`;
    }
  }
}

function* findValuesInTwoSlots(nodes: readonly Node[]): Iterable<string> {
  const slots = new Map<string, bigint>();
  for (const [index, { accepts, learned }] of nodes.entries()) {
    for (const { slot, value } of [...accepts, ...learned]) {
      if (value === NO_OP) continue;
      const other = slots.get(value);
      if (other === undefined) slots.set(value, slot);
      else if (other !== slot) {
        yield `node ${index}: ${quoteDumpText(value)} is in slot ${slot} and in slot ${other}`;
      }
    }
  }
}

/** The invariants in docs/specification/paxos.md that can be checked on a dump alone. */
export const dumpInvariants: readonly DumpInvariant[] = [
  ...idAndRoleInvariants(ROLE_NAMES),
  perNodeById("ballot-is-own", checkOwnBallot),
  perNodeById("leader-promised-itself", function* (node) {
    const { role, promised, my_ballot } = node;
    if (!isCandidateOrLeader(node)) return;
    if (compare(my_ballot, ZERO) === 0) yield `it is a ${ROLE_NAMES[role]} under (0, 0)`;
    else if (compare(promised, my_ballot) !== 0) {
      yield `it is a ${ROLE_NAMES[role]} under ${formatBallot(my_ballot)}, but has promised ${formatBallot(promised)}`;
    }
  }),
  acrossNodes(
    "ballot-was-stood-for",
    "Every ballot b except (0, 0) has round >= 1, and its proposer has my_ballot >= b. No accept has ballot (0, 0).",
    findUnproposedBallots,
  ),
  acrossNodes(
    "ballot-promised-by-quorum",
    "A quorum of nodes has promised at least the ballot of any Leader and of any accept.",
    findBallotsWithoutQuorum,
  ),
  perNode(
    "slots-ascending",
    "The slots of accepts, and those of learned, are in strictly ascending order.",
    function* ({ accepts, learned }) {
      yield* findUnorderedSlots("accepts", accepts);
      yield* findUnorderedSlots("learned", learned);
    },
  ),
  perNodeById("accepts-within-promised", function* ({ promised, accepts }) {
    for (const [index, { ballot }] of accepts.entries()) {
      if (compare(ballot, promised) <= 0) continue;
      yield `accepts[${index}].ballot ${formatBallot(ballot)} is above promised ${formatBallot(promised)}`;
    }
  }),
  acrossNodesById("one-value-per-ballot", findConflictingAccepts),
  acrossNodes(
    "chosen-stays",
    "Once a quorum accepts a value under one ballot, every accept of that slot under a higher ballot has the same value.",
    findReplacedChoices,
  ),
  acrossNodesById("agreement", findDisagreements),
  acrossNodes(
    "learned-on-quorum",
    "A quorum of nodes has accepted a learned value for its slot.",
    findLearnedWithoutQuorum,
  ),
  acrossNodes(
    "value-has-one-slot",
    "A value other than the no-op is in one slot only, whoever has accepted or learned it.",
    findValuesInTwoSlots,
  ),
  perNode(
    "value-is-numbered",
    "A value is val- and a decimal number without leading zeros, or empty.",
    function* ({ accepts, learned }) {
      for (const [name, slots] of [
        ["accepts", accepts],
        ["learned", learned],
      ] as const) {
        for (const [index, { value }] of slots.entries()) {
          if (value === NO_OP || numberIn(value, "val-") !== null) continue;
          yield `${name}[${index}] has the value ${quoteDumpText(value)}`;
        }
      }
    },
  ),
];
