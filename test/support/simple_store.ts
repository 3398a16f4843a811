import { hash } from "node:crypto";

/**
 * A `kv` program based on the course, with real logs. It shares no code with the lab, and can have
 * bugs that the lab can't simulate.
 */

const MASK = 2n ** 64n - 1n;

export interface SimpleStore {
  /** The optional flags that the program supports, without dashes. */
  readonly has: readonly string[];
  readonly ignoresUnknown?: boolean;
  readonly cut?: readonly number[];
  /** The cut begins at operation `ops / cutDivisor`. */
  readonly cutDivisor?: number;
  readonly slip?:
    | keyof typeof SLIPS
    | keyof typeof WRONG_REPLAYS
    | "the stop comes after the proposal"
    | "the cut isn't cleared"
    | "proposals stop at a quorum"
    | "the leader's ack isn't counted"
    | "heal() ends all commits"
    | "only three acks commit"
    | "followers store other values";
  /** A custom heal(), with the same signature as the functions in SLIPS. */
  readonly heal?: (healed, leader) => void;
  readonly porting?: Porting;
}

/** Replacements for the code around the replication. */
interface Porting {
  /** splitmix64's two multipliers. */
  multipliers?: readonly [bigint, bigint];
  /** Replaces splitmix64's shifts. */
  shift?(value: bigint, bits: bigint): bigint;
  /** Returns an operation's r1, r2 and r3. */
  draws?(draw: () => bigint): bigint[];
  /** Turns an operation's draws into a `[key, value]` log entry. A Del has the value null. */
  decode?(draws: bigint[], keys: bigint): [string, bigint | null];
  apply?(state: Map<string, bigint>, key: string, value: bigint | null): void;
  /** Changes a `[key, value]` log entry, given the leader's state. Returns null to skip it. */
  entry?(correct, state: Map<string, bigint>): [string, bigint | null] | null;
  number?(flag: string, text: string): bigint;
  /** Reorders the sorted keys for the dump. */
  order?(keys: string[]): string[];
  dump?(correct: Buffer): Buffer;
  sha256?(dump: Buffer): string;
}

export function decodeDraws([r1, r2, r3]: bigint[], keys: bigint): [string, bigint | null] {
  return [`k${r2 % keys}`, r1 >> 62n === 3n ? null : r3 % 10000n];
}

export function applyEntry(state: Map<string, bigint>, key: string, value: bigint | null) {
  if (value === null) state.delete(key);
  else state.set(key, value);
}

function commitTo(replica, index: number) {
  for (; replica.commit < Math.min(index, replica.log.length); replica.commit++)
    replica.apply(replica.state, ...replica.log[replica.commit]);
}

function replay(replica, { log, commit }) {
  Object.assign(replica, { log: [...log], commit: 0, state: new Map() });
  commitTo(replica, commit);
}

/** Wrong versions of heal(). Each gets the followers that were cut off, and the leader. */
export const SLIPS = {
  "nobody is replayed": () => undefined,
  "only the first is replayed": ([first], leader) => replay(first, leader),
  "the replay ends early": (healed, { log, commit }) => {
    for (const replica of healed) replay(replica, { log, commit: commit - 1 });
  },
  "the states are merged": (healed, { log, commit, state }) => {
    for (const replica of healed)
      Object.assign(replica, {
        log: [...log],
        commit,
        state: new Map([...replica.state, ...state]),
      });
  },
};

/** More wrong versions of heal(), whose bugs are within the replay. */
export const WRONG_REPLAYS = {
  "applies nothing": (healed, { log, commit }) => {
    for (const replica of healed)
      Object.assign(replica, { log: [...log], commit, state: new Map() });
  },
  "skips deletes": (healed, { log, commit }) => {
    const puts = log.filter(([, value]) => value !== null);
    for (const replica of healed)
      Object.assign(replica, { log: [...log], commit, state: new Map(puts) });
  },
  "appends to the log": (healed, { log, commit }) => {
    for (const replica of healed) replay(replica, { log: [...replica.log, ...log], commit });
  },
};

function snapshotOf({ commit, state }, order = (keys: string[]) => keys) {
  const keys = order([...state.keys()].sort());
  const dump = Buffer.alloc(28 + 16 * keys.length + keys.join("").length);
  let at = dump.writeBigUInt64LE(BigInt(commit), dump.write("DSEDKV20"));
  at = dump.writeUInt32LE(keys.length, dump.writeBigUInt64LE(1n, at));
  for (const key of keys) {
    at = dump.writeUInt32LE(key.length, at);
    at += dump.write(key, at);
    at = dump.writeBigUInt64LE(state.get(key), dump.writeUInt32LE(8, at));
  }
  return dump;
}

/** Runs the store with a command line, and returns its output. */
export function runStore(store: SimpleStore, line: string) {
  const { has, ignoresUnknown, cut = [3, 4], cutDivisor = 4, slip } = store;
  const known = ["seed", "ops", "keys", "scenario", ...has];
  const pairs = line.split(/ ?--/).flatMap((pair) => (pair ? [pair.split(" ")] : []));
  const taken = pairs.filter(([name]) => known.includes(name));
  if (taken.length < pairs.length && !ignoresUnknown) return { code: 2, stderr: "unknown flag" };
  const flags = Object.fromEntries(taken.map(([name, value = true]) => [name, value]));

  const {
    multipliers = [0xbf58476d1ce4e7b5n, 0x94d049bb133111ebn],
    shift = (value, bits) => value >> bits,
    draws = (draw) => [draw(), draw(), draw()],
    decode = decodeDraws,
    apply = applyEntry,
    entry = (correct) => correct,
    number = (_, text) => BigInt(text),
    order,
    dump: written = (dump) => dump,
    sha256 = (dump) => hash("sha256", dump),
  } = store.porting ?? {};
  let seed = number("seed", flags.seed);
  const draw = () => {
    seed = (seed + 0x9e3779b97f4a7c15n) & MASK;
    const mixed = ((seed ^ shift(seed, 30n)) * multipliers[0]) & MASK;
    const last = ((mixed ^ shift(mixed, 27n)) * multipliers[1]) & MASK;
    return last ^ shift(last, 31n);
  };
  const replicas = Array.from({ length: 5 }, () => ({
    log: [],
    commit: 0,
    state: new Map(),
    apply,
  }));
  const [leader] = replicas;
  const [ops, isCut] = [Number(flags.ops), flags.scenario === "partition"];
  const sent = (correct) =>
    slip === "followers store other values" && correct[1] !== null ? [correct[0], 0n] : correct;
  let away = [];
  let digests = "";
  for (let i = 0; i < ops; i++) {
    if (isCut && i === Math.floor(ops / cutDivisor)) away = cut.map((id) => replicas[id]);
    const heals = isCut && i === Math.floor((ops * 3) / 4);
    if (heals) {
      const wrongHeal = store.heal ?? SLIPS[slip] ?? WRONG_REPLAYS[slip];
      if (wrongHeal) wrongHeal(away, leader);
      else for (const replica of away) replay(replica, leader);
      if (slip !== "the cut isn't cleared") away = [];
      if (flags.stop && slip !== "the stop comes after the proposal") break;
    }
    const proposed = entry(decode(draws(draw), number("keys", flags.keys)), leader.state);
    if (proposed !== null) leader.log.push(proposed);
    const connected = replicas.filter((replica) => !away.includes(replica));
    if (slip === "proposals stop at a quorum") connected.length = 3;
    for (const replica of connected.slice(1)) {
      if (replica.log.length === leader.log.length - 1) replica.log.push(sent(leader.log.at(-1)));
      else replay(replica, leader);
    }
    const acks = connected.length - Number(slip === "the leader's ack isn't counted");
    const isStuck =
      (slip === "heal() ends all commits" && isCut && i >= Math.floor((ops * 3) / 4)) ||
      (slip === "only three acks commit" && acks > 3);
    for (const replica of acks >= 3 && !isStuck ? connected : [])
      commitTo(replica, leader.log.length);
    if (flags.digests)
      digests += `${i} ${hash("sha256", Buffer.concat(replicas.map((replica) => snapshotOf(replica))))}\n`;
    if (heals && flags.stop) break;
  }
  const dump = written(snapshotOf(replicas[Number(flags.replica ?? 0)], order));
  return { stdout: flags.digests ? digests : flags.dump ? dump : sha256(dump) };
}
