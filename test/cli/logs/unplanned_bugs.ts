import { LOOKING } from "../../../src/labs/zab/node.ts";
import { applyEntry, decodeDraws, WRONG_REPLAYS } from "../../support/simple_store.ts";

/**
 * Model-written bugs that a person might make in a port, by title. None is a known bug or a
 * mutation. Don't add them to the catalogue: they show what Assay says about bugs it doesn't know.
 */

/** Replaces a method of an object. The replacement gets the original as its first argument. */
function wrap(object, name: string, replacement) {
  const original = object[name].bind(object);
  object[name] = (...args) => replacement(original, ...args);
}

/** Replaces a method of every node. The replacement also gets the node, before the original. */
function wrapNodes({ nodes }, name: string, replacement) {
  for (const node of nodes) wrap(node, name, (...args) => replacement(node, ...args));
}

/** Each edits a ZAB cluster before its first tick. */
export const UNPLANNED_ZABS = {
  "The schedule divides in floating point, so a proposal between two ticks is never due.": (
    cluster,
    { rounds, proposals },
  ) =>
    wrapNodes(cluster, "propose", (_, propose, i) => {
      if (((i + 1) * rounds) % (proposals + 1) === 0) propose(i);
    }),
  "The queue of payloads is never emptied, so each new payload repeats the earlier ones.": (
    cluster,
  ) =>
    wrapNodes(cluster, "propose", (_, propose, last) => {
      for (let i = 0; i <= last; i++) propose(i);
    }),
  "The schedule numbers a payload by its tick.": (cluster) =>
    wrapNodes(cluster, "propose", (_, propose) => propose(cluster.tick)),
  "A node that has a leader starts a new election when it gets a vote.": (cluster) =>
    wrapNodes(cluster, "onLookForLeader", (node, onLookForLeader, tick, ...vote) => {
      if (node.role !== LOOKING) node.startElection(tick);
      onLookForLeader(tick, ...vote);
    }),
  "Votes are counted per message, not per voter.": (cluster) =>
    wrapNodes(cluster, "onTick", (node, onTick, tick) => {
      if (node.role === LOOKING) node.vote_tally[node.vote_candidate]++;
      onTick(tick);
    }),
  "An election ends when a quorum has voted, whichever candidates the votes are for.": (cluster) =>
    wrapNodes(cluster, "tryElect", (node, _, tick) => {
      if (node.vote_view.filter((candidate) => candidate >= 0).length < node.quorum) return;
      if (node.vote_candidate === node.id) node.becomeLeader(tick);
      else node.follow(node.vote_candidate, tick);
    }),
  "The network removes messages from a list while it iterates, so it loses every second one.": (
    cluster,
  ) => {
    const arrivals = new Map();
    wrap(cluster, "receive", (receive, ...message) => {
      const index = arrivals.get(cluster.tick) ?? 0;
      arrivals.set(cluster.tick, index + 1);
      if (index % 2 === 0) receive(...message);
    });
  },
  "The network stops delivering a tick's messages at the first one on a cut link.": (cluster) => {
    let stoppedIn = -1;
    wrap(cluster.network.links, "loses", (loses, from, to) => {
      if (loses(from, to)) stoppedIn = cluster.tick;
      return stoppedIn === cluster.tick;
    });
  },
  "The network isolates every node that --partition names, instead of cutting links.": (
    cluster,
    { partition = [] },
  ) => {
    const isolated = new Set(partition.flatMap((link) => Object.values(link)));
    wrapNodes(cluster, "handle", (node, handle, tick, from, ...message) => {
      if (!isolated.has(node.id) && !isolated.has(from)) handle(tick, from, ...message);
    });
  },
  "The leader appends each proposal to its own history twice.": (cluster) =>
    wrapNodes(cluster, "propose", (node, propose, i) => {
      propose(i);
      node.last_zxid = cluster.histories.adopt(node.last_zxid, node.last_zxid);
    }),
  "A follower appends a transaction when it is proposed, and again when it is committed.": (
    cluster,
  ) =>
    wrapNodes(cluster, "advanceCommit", (node, advanceCommit, zxid) => {
      const before = node.last_committed;
      advanceCommit(zxid);
      if (node.last_committed !== before)
        node.last_zxid = cluster.histories.adopt(node.last_zxid, node.last_committed);
    }),
};

/** Each is the `porting` of a simple store. */
export const UNPLANNED_STORES = {
  "splitmix64 shifts signed integers, which copies the top bit.": {
    shift: (value, bits) => BigInt.asUintN(64, BigInt.asIntN(64, value) >> bits),
  },
  "The generator returns doubles, which lose each draw's low bits.": {
    draws: (draw) => [draw(), draw(), draw()].map((r) => BigInt.asUintN(64, BigInt(Number(r)))),
  },
  "Decoding copies only the first byte of a value.": {
    decode: ([r1, r2, r3], keys) => decodeDraws([r1, r2, (r3 % 10000n) % 256n], keys),
  },
  "The key's number is formatted in hex.": {
    decode: (draws, keys) => [`k${(draws[1] % keys).toString(16)}`, decodeDraws(draws, keys)[1]],
  },
  "Decoding a Del falls through to Put for every second key.": {
    decode: ([r1, r2, r3], keys) => decodeDraws([r2 % 2n === 0n ? 0n : r1, r2, r3], keys),
  },
  "A Del removes every key that begins with its key.": {
    apply(state, key, value) {
      if (value !== null) state.set(key, value);
      else for (const other of state.keys()) if (other.startsWith(key)) state.delete(other);
    },
  },
  "A Put adds its value to the old one.": {
    apply: (state, key, value) =>
      applyEntry(state, key, value === null ? null : value + (state.get(key) ?? 0n)),
  },
  "A Del looks its key up with an operator that inserts an absent key.": {
    apply: (state, key, value) => applyEntry(state, key, value ?? (state.has(key) ? null : 0n)),
  },
};

/** Each is the heal() of a simple store. */
export const UNPLANNED_REPLAYS = {
  "A replay clears the state, but doesn't reset commit_index to 0.": (healed, { log, commit }) => {
    for (const replica of healed) {
      const state = new Map();
      for (const entry of log.slice(replica.commit, commit)) applyEntry(state, ...entry);
      Object.assign(replica, { log: [...log], commit, state });
    }
  },
  "A replay skips every Del.": WRONG_REPLAYS["skips deletes"],
};

/** Not a bug, but a change that a team makes on purpose: a value is r3 % 1000. */
export const SMALLER_VALUES = {
  decode: ([r1, r2, r3], keys) => decodeDraws([r1, r2, r3 % 1000n], keys),
};
