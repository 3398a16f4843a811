import { kv } from "../../../src/labs/kv/index.ts";
import { paxos } from "../../../src/labs/paxos/index.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { ACK_EPOCH } from "../../../src/labs/zab/messages.ts";
import {
  createProgramFactory,
  listWrongDumps,
  type SampleProgram,
} from "../../support/sample_programs.ts";
import { runStore } from "../../support/simple_store.ts";
import { UNPLANNED_REPLAYS, UNPLANNED_STORES, UNPLANNED_ZABS } from "./unplanned_bugs.ts";

/** The programs whose logs are pinned. Some are chosen, and the rest are sampled by id. */

const [zabs, stores, rafts, paxoses] = await Promise.all(
  [zab, kv, raft, paxos].map(createProgramFactory),
);

/** The course teaches or allows these differences from Assay's ZAB. */
const COURSE_RULES = ["delay-by-tick", "links-not-fifo", "heartbeat-no-commit"];

function buildCourseZab(ids: readonly string[], title = zabs.describe(ids), edit?): SampleProgram {
  return zabs.build([...COURSE_RULES, ...ids], `${title} It follows the course's rules.`, edit);
}

function buildStore(title: string, porting): SampleProgram {
  return {
    lab: kv,
    title,
    lacksEvents: true,
    run: (line, has) => runStore({ has, porting }, line),
  };
}

/** Builds a store with a wrong heal(), which can also print a follower right after that call. */
function buildReplayingStore(title: string, heal): SampleProgram {
  return {
    lab: kv,
    title,
    lacksEvents: true,
    needsAutoSuite: true,
    run: (line, has) => runStore({ has: [...has, "replica", "stop"], heal }, line),
  };
}

/** Changes a command line so that a cut link also cuts the sender's links to all higher ids. */
function cutLaterLinks(line: string): string {
  const nodes = Number(/--nodes (\d+)/.exec(line)[1]);
  return line.replace(/(\d+),(\d+)/g, (_, from, to) =>
    [...Array(nodes).keys()]
      .filter((peer) => peer >= Number(to) && peer !== Number(from))
      .map((peer) => `${from},${peer}`)
      .join(),
  );
}

const leaveOut = (method: string, suffix: string) => `${method}:statement-left-out:${suffix}`;

export const CORRECT = {
  zab: zabs.build([], "No bug."),
  courseZab: buildCourseZab([], "No bug."),
  store: buildStore("No bug in this kv.", {}),
};

export const UNFINISHED = {
  silent: buildCourseZab([leaveOut("node.Node.broadcast", "1bj9ht6")]),
  leaderless: buildCourseZab([leaveOut("node.Node.tryElect", "162adzv")]),
  undiscovered: buildCourseZab(
    [
      leaveOut("node.Node.becomeLeader", "01y1obl"),
      leaveOut("node.Node.checkDiscovery", "05gdpgf"),
    ],
    "A leader picks no new epoch, and skips check_sync after discovery.",
  ),
  unsynchronized: buildCourseZab([leaveOut("node.Node.onAckEpoch", "0f362mv")]),
  idle: buildCourseZab([leaveOut("cluster.Cluster.step", "1n5q7fg")], "Nothing is proposed."),
  unsentPropose: buildCourseZab(
    [leaveOut("node.Node.propose", "144kfmd"), "heartbeat-no-resync"],
    "The leader never sends Propose.",
  ),
  unsentCommit: buildCourseZab(["no-commit-broadcast"], "The leader never sends Commit."),
  uncommitted: buildCourseZab([leaveOut("node.Node.tryCommit", "1hitm29")]),
  stalledByCut: {
    lab: zab,
    title: "A node sends nothing to the peers after its first cut link. Every step is implemented.",
    run: (line, outputs) => CORRECT.courseZab.run(cutLaterLinks(line), outputs),
  },
};

const keepOldValue = ([key, value], state) => [
  key,
  value === null ? null : (state.get(key) ?? value),
];

function writeHeaderAsText(dump: Buffer): Buffer {
  const numbers = [dump.readBigUInt64LE(8), dump.readBigUInt64LE(16), dump.readUInt32LE(24)];
  return Buffer.concat([dump.subarray(0, 8), Buffer.from(numbers.join("")), dump.subarray(28)]);
}

export const STORES = {
  missingDigit: buildStore("splitmix64's last multiplier lacks a digit.", {
    multipliers: [0xbf58476d1ce4e7b5n, 0x94d049bb13311ebn],
  }),
  swappedDigits: buildStore("Two digits are swapped in splitmix64's first multiplier.", {
    multipliers: [0xbf58746d1ce4e7b5n, 0x94d049bb133111ebn],
  }),
  staleValue: buildStore("A Put never overwrites a value.", { entry: keepOldValue }),
  uncountedDel: buildStore("A Del of an absent key isn't counted in commit_index.", {
    entry: ([key, value], state) => (value === null && !state.has(key) ? null : [key, value]),
  }),
  twoBugs: buildStore("splitmix64 has Vigna's multiplier. And: A Put never overwrites a value.", {
    multipliers: [0xbf58476d1ce4e5b9n, 0x94d049bb133111ebn],
    entry: keepOldValue,
  }),
  unapplied: buildStore("Entries are stored and committed, but never applied.", {
    apply: () => undefined,
  }),
  decimalHeader: buildStore("The snapshot's three header numbers are written as decimal text.", {
    dump: writeHeaderAsText,
  }),
};

/** Programs whose likeliest cause is in correct code, or whose failures point to it. */
export const MISLEADING = {
  staleEpoch: zabs.build(
    [],
    "The NewEpoch handler replies with current_epoch instead of the message's epoch.",
    ({ cluster }) => {
      for (const node of cluster.nodes) {
        const send = node.send.bind(node);
        node.send = (to, type, epoch, ...rest) =>
          send(to, type, type === ACK_EPOCH ? node.current_epoch : epoch, ...rest);
      }
    },
  ),
  uncountedLeader: {
    lab: kv,
    title: "The leader doesn't count its own acknowledgement.",
    run: (line) =>
      runStore({ has: ["replica", "stop"], slip: "the leader's ack isn't counted" }, line),
  },
};

export const COUNTER_FROM_ZERO = buildCourseZab(["counter-from-zero"]);

/** Programs that no known bug or mutation reproduces, so every guess about them can be wrong. */
export const UNPLANNED = {
  zab: Object.entries(UNPLANNED_ZABS).map(([title, edit]) =>
    buildCourseZab([], title, ({ cluster }, parameters) => edit(cluster, parameters)),
  ),
  kv: [
    ...Object.entries(UNPLANNED_STORES).map(([title, porting]) => buildStore(title, porting)),
    ...Object.entries(UNPLANNED_REPLAYS).map(([title, heal]) => buildReplayingStore(title, heal)),
  ],
};

const buildEach = (build, ids: string[]) => ids.values().map((id) => build([id]));

/** Pairs changes that each fail alone. The cause index has none of these programs. */
function* buildPairs({ build, canCombine }, ids: string[]) {
  const failing = ids.values().filter((id) => !listWrongDumps(build([id])).next().done);
  for (const id of failing) {
    const pair = [id, failing.next().value];
    if (canCombine(pair)) yield build(pair);
  }
}

/** Lists the programs of each file in fixtures/logs. */
export function listProgramsByFile(): Record<string, SampleProgram[]> {
  const findWrongHash = (program: SampleProgram) => listWrongDumps(program).next().value?.sha256;
  const chosen = [...Object.values(UNFINISHED), ...Object.values(STORES), COUNTER_FROM_ZERO];
  const seen = new Set(chosen.map(findWrongHash));
  const hasNewWrongDump = (program: SampleProgram) => {
    const sha256 = findWrongHash(program);
    if (sha256 === undefined || seen.has(sha256)) return false;
    seen.add(sha256);
    return true;
  };
  const take = (count: number, programs) => programs.filter(hasNewWrongDump).take(count).toArray();
  return {
    correct: Object.values(CORRECT),
    zab_unfinished: Object.values(UNFINISHED),
    zab_known: [COUNTER_FROM_ZERO, ...take(9, buildEach(zabs.build, zabs.bugIds))],
    zab_unplanned: UNPLANNED.zab,
    zab_course: take(9, buildEach(buildCourseZab, zabs.mutationIds.toReversed())),
    zab_mutants: take(6, buildEach(zabs.build, zabs.mutationIds)),
    zab_pairs: take(4, buildPairs(zabs, zabs.mutationIds)),
    kv_course: Object.values(STORES),
    kv_unplanned: UNPLANNED.kv,
    kv_known: take(6, buildEach(stores.build, stores.bugIds)),
    kv_mutants: take(4, buildEach(stores.build, stores.mutationIds)),
    kv_pairs: [
      ...take(6, buildPairs(stores, stores.bugIds)),
      ...take(3, buildPairs(stores, stores.mutationIds.toReversed())),
    ],
    raft_mutants: take(3, buildEach(rafts.build, rafts.mutationIds)),
    paxos_mutants: take(3, buildEach(paxoses.build, paxoses.mutationIds.toReversed())),
  };
}
