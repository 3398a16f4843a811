import { nodeInvariants, quorumOf } from "../cluster/node_invariants.ts";
import type { DumpInvariant } from "../lab.ts";
import { numberIn, quoted } from "../parts/dump_invariant.ts";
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

/** Compares ballots. Negative if `a` is lower. */
function compare(a: Ballot, b: Ballot): number {
  return a.round !== b.round ? a.round - b.round : a.proposer - b.proposer;
}

function shown({ round, proposer }: Ballot): string {
  return `(${round}, ${proposer})`;
}

function shownValue(value: string): string {
  return value === NO_OP ? "the no-op" : quoted(value);
}

const { ofHeads, ofNode, ofNodeAsStated, ofNodes, ofNodesAsStated } =
  nodeInvariants<Node>(invariants);

function isStanding({ role }: Node): boolean {
  return role > FOLLOWER && role < ROLE_NAMES.length;
}

/** Every ballot that a node has, with the path of its field. (0, 0) means no ballot, except in an accept. */
function* ballotsOf({ promised, my_ballot, accepts }: Node): Iterable<[string, Ballot]> {
  if (compare(promised, ZERO) !== 0) yield ["promised", promised];
  if (compare(my_ballot, ZERO) !== 0) yield ["my_ballot", my_ballot];
  for (const [index, { ballot }] of accepts.entries()) yield [`accepts[${index}].ballot`, ballot];
}

function* notInOrder(name: string, slots: readonly { readonly slot: bigint }[]): Iterable<string> {
  for (const [index, { slot }] of slots.entries()) {
    const before = slots[index - 1]?.slot;
    if (before === undefined || before < slot) continue;
    yield `${name}[${index}], slot ${slot}, comes after slot ${before}`;
  }
}

function* notOwn({ promised, my_ballot }: Node, index: number): Iterable<string> {
  if (compare(my_ballot, promised) > 0) {
    yield `my_ballot ${shown(my_ballot)} is above promised ${shown(promised)}`;
  }
  if (compare(my_ballot, ZERO) !== 0 && my_ballot.proposer !== index) {
    yield `my_ballot is ${shown(my_ballot)}`;
  }
}

function* nobodyStoodFor(nodes: readonly Node[]): Iterable<string> {
  for (const [index, node] of nodes.entries()) {
    for (const [where, ballot] of ballotsOf(node)) {
      const proposer = nodes[ballot.proposer];
      if (ballot.round === 0 || proposer === undefined) {
        yield `node ${index}: ${where} is ${shown(ballot)}`;
      } else if (compare(proposer.my_ballot, ballot) < 0) {
        yield `node ${index}: ${where} is ${shown(ballot)}, and node ${ballot.proposer} has stood under ${shown(proposer.my_ballot)} at most`;
      }
    }
  }
}

function* promisedByFew(nodes: readonly Node[]): Iterable<string> {
  const promised = nodes.map((node) => node.promised).sort((a, b) => compare(b, a));
  const highest = promised[quorumOf(nodes) - 1] ?? ZERO;
  const limitText = `the highest that a quorum has promised is ${shown(highest)}`;
  for (const [index, { role, my_ballot, accepts }] of nodes.entries()) {
    if (role === LEADER && compare(my_ballot, highest) > 0) {
      yield `node ${index}: it leads under ${shown(my_ballot)}; ${limitText}`;
    }
    for (const [place, { ballot }] of accepts.entries()) {
      if (compare(ballot, highest) <= 0) continue;
      yield `node ${index}: accepts[${place}].ballot is ${shown(ballot)}; ${limitText}`;
    }
  }
}

/** The value accepted for a slot and ballot, and the nodes that accepted it. */
interface Accepted {
  readonly slot: bigint;
  readonly ballot: Ballot;
  readonly value: string;
  readonly by: Set<number>;
}

/** The accepts of all nodes by slot and ballot. If they contradict each other, the value of the first node counts. */
function acceptedOf(nodes: readonly Node[]): Map<string, Accepted> {
  const accepted = new Map<string, Accepted>();
  for (const [index, { accepts }] of nodes.entries()) {
    for (const { slot, ballot, value } of accepts) {
      const key = `${slot}:${shown(ballot)}`;
      const one = accepted.get(key) ?? { slot, ballot, value, by: new Set<number>() };
      accepted.set(key, one);
      if (one.value === value) one.by.add(index);
    }
  }
  return accepted;
}

function* valuesOfOneBallot(nodes: readonly Node[]): Iterable<string> {
  const accepted = acceptedOf(nodes);
  for (const [index, { accepts }] of nodes.entries()) {
    for (const { slot, ballot, value } of accepts) {
      const one = accepted.get(`${slot}:${shown(ballot)}`);
      if (one === undefined || one.value === value) continue;
      const [first = index] = one.by;
      yield `nodes ${first} and ${index}: slot ${slot} under ${shown(ballot)} is ${shownValue(one.value)} and ${shownValue(value)}`;
    }
  }
}

function* chosenReplaced(nodes: readonly Node[]): Iterable<string> {
  const quorum = quorumOf(nodes);
  const chosen = new Map<bigint, Accepted>();
  for (const one of acceptedOf(nodes).values()) {
    const other = chosen.get(one.slot);
    if (one.by.size < quorum) continue;
    if (other === undefined || compare(one.ballot, other.ballot) < 0) chosen.set(one.slot, one);
  }
  for (const [index, { accepts }] of nodes.entries()) {
    for (const { slot, ballot, value } of accepts) {
      const one = chosen.get(slot);
      if (one === undefined || compare(ballot, one.ballot) <= 0 || value === one.value) continue;
      yield `node ${index}: slot ${slot} is ${shownValue(value)} under ${shown(ballot)}; a quorum has accepted ${shownValue(one.value)} under ${shown(one.ballot)}`;
    }
  }
}

function* disagreements(nodes: readonly Node[]): Iterable<string> {
  const known = new Map<bigint, { readonly value: string; readonly index: number }>();
  for (const [index, { learned }] of nodes.entries()) {
    for (const { slot, value } of learned) {
      const other = known.get(slot);
      if (other === undefined) known.set(slot, { value, index });
      else if (other.value !== value) {
        yield `nodes ${other.index} and ${index}: slot ${slot} is ${shownValue(other.value)} and ${shownValue(value)}`;
      }
    }
  }
}

function* learnedOfFew(nodes: readonly Node[]): Iterable<string> {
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
      yield `node ${index}: it has learned ${shownValue(value)} for slot ${slot}, which ${held} of ${nodes.length} nodes have accepted`;
    }
  }
}

function* valuesOfTwoSlots(nodes: readonly Node[]): Iterable<string> {
  const slots = new Map<string, bigint>();
  for (const [index, { accepts, learned }] of nodes.entries()) {
    for (const { slot, value } of [...accepts, ...learned]) {
      if (value === NO_OP) continue;
      const other = slots.get(value);
      if (other === undefined) slots.set(value, slot);
      else if (other !== slot) {
        yield `node ${index}: ${quoted(value)} stands in slot ${slot}, and also in slot ${other}`;
      }
    }
  }
}

/** docs/specification/paxos.md, "Invariants": those that can be checked on a dump alone. */
export const dumpInvariants: readonly DumpInvariant[] = [
  ...ofHeads(ROLE_NAMES),
  ofNodeAsStated("ballot-is-own", notOwn),
  ofNodeAsStated("leader-promised-itself", function* (node) {
    const { role, promised, my_ballot } = node;
    if (!isStanding(node)) return;
    if (compare(my_ballot, ZERO) === 0) yield `it is a ${ROLE_NAMES[role]} under (0, 0)`;
    else if (compare(promised, my_ballot) !== 0) {
      yield `it is a ${ROLE_NAMES[role]} under ${shown(my_ballot)}, and has promised ${shown(promised)}`;
    }
  }),
  ofNodes(
    "ballot-was-stood-for",
    "A ballot other than (0, 0) has a round of 1 at least, and its proposer a my_ballot of at least it; an accept's is not (0, 0).",
    nobodyStoodFor,
  ),
  ofNodes(
    "ballot-promised-by-quorum",
    "A quorum of nodes has promised at least the ballot of any Leader and of any accept.",
    promisedByFew,
  ),
  ofNode(
    "slots-ascending",
    "The slots of accepts, and those of learned, stand in strictly ascending order.",
    function* ({ accepts, learned }) {
      yield* notInOrder("accepts", accepts);
      yield* notInOrder("learned", learned);
    },
  ),
  ofNodeAsStated("accepts-within-promised", function* ({ promised, accepts }) {
    for (const [index, { ballot }] of accepts.entries()) {
      if (compare(ballot, promised) <= 0) continue;
      yield `accepts[${index}].ballot ${shown(ballot)} is above promised ${shown(promised)}`;
    }
  }),
  ofNodesAsStated("one-value-per-ballot", valuesOfOneBallot),
  ofNodes(
    "chosen-stays",
    "What a quorum has accepted for a slot under one ballot is the value of every accept of the slot under a higher one.",
    chosenReplaced,
  ),
  ofNodesAsStated("agreement", disagreements),
  ofNodes(
    "learned-on-quorum",
    "A quorum of nodes has accepted a learned value for its slot.",
    learnedOfFew,
  ),
  ofNodes(
    "value-has-one-slot",
    "A value other than the no-op stands in one slot only, whoever has accepted or learned it.",
    valuesOfTwoSlots,
  ),
  ofNode(
    "value-is-numbered",
    "A value is val- and a decimal number without leading zeros, or empty.",
    function* ({ accepts, learned }) {
      for (const [name, slots] of [
        ["accepts", accepts],
        ["learned", learned],
      ] as const) {
        for (const [index, { value }] of slots.entries()) {
          if (value === NO_OP || numberIn(value, "val-") !== null) continue;
          yield `${name}[${index}] has the value ${quoted(value)}`;
        }
      }
    },
  ),
];
