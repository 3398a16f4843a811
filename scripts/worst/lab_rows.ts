import { gzipSync } from "node:zlib";
import { LIMITS } from "../../src/base/limits.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { lastExplainRequest } from "./explain_request.ts";
import { DUMP_HEADERS, GOALS, type RequestRow, TEXT_HEADERS } from "./row.ts";

const MILLION_KEYS = "seed=1&ops=1000000&keys=4294967295";
const NOTHING_COMMITS = `${MILLION_KEYS}&workload=partition&cut=0&cut_from=0&cut_until=1000000`;
const zeroDigests = (from: number, lines: number): string =>
  Array.from({ length: lines }, (_, i) => `${from + i} ${"0".repeat(64)}\n`).join("");
const hashes = (from: number): string => zeroDigests(from, LIMITS.bisect_digests);

/** An outage of all links between three nodes, from tick 8 until 508. */
const ALL_CUT = [0, 1, 2]
  .flatMap((src) => [0, 1, 2].filter((dst) => dst !== src).map((dst) => `8,508,${src},${dst}`))
  .join();
const BURST = `seed=1&nodes=3&rounds=1000&proposals=290000&outage=${ALL_CUT}`;
/** With two nodes, one of them sends all its commands in one tick. */
const BOTH_CUT = "seed=1&nodes=2&rounds=1000&proposals=590000&outage=8,508,0,1,8,508,1,0";
/**
 * Cuts the two directions between two nodes alternately, so that the leader changes hundreds of
 * times.
 */
const ALTERNATING_OUTAGES = Array.from({ length: LIMITS.outages }, (_, i) => {
  const from = 600 + 900 * i;
  return `${from},${from + 300},${i % 2},${1 - (i % 2)}`;
}).join();
const BOMB = gzipSync(new Uint8Array(70 * 1024 * 1024), { level: 9 });
const WRONG_EVENT = JSON.stringify({
  kind: "sent",
  tick: 1,
  seq: 1,
  from: 0,
  to: 1,
  type: "LookForLeader",
  contents: { epoch: 1, zxid: { epoch: 1, counter: 1 }, candidate: 0 },
});
const GZIP = { "Content-Encoding": "gzip", "Content-Type": "application/octet-stream" };
const FORM = { "Content-Type": "application/x-www-form-urlencoded" };

/** Caches the result of `lastExplainRequest` by bug or mutation id. */
const EXPLAIN_BODIES = new Map<string, Promise<string>>();

function explainBody(id: string, change: string): Promise<string> {
  const lab = LABS.find((candidate) => candidate.id === id) as Lab;
  const known = EXPLAIN_BODIES.get(change) ?? lastExplainRequest(lab, change);
  EXPLAIN_BODIES.set(change, known);
  return known;
}

/**
 * Requests to explain a program: with whole suites and new scenarios, or with one scenario of large
 * states.
 */
const EXPLAIN_ROWS: readonly RequestRow[] = [
  ...Object.entries({
    zab: "parameters:partition.src:both-ways-with-dst",
    kv: "bug:keys-numeric/0",
    paxos: "bug:nack-ballot-ignored/0",
  }).map(([id, change]) => ({
    name: `${id} explain, the suites and fresh scenarios`,
    path: `/v1/labs/${id}/explain`,
    body: () => explainBody(id, change),
    headers: { "Content-Type": "application/json" },
  })),
  {
    name: "kv explain, as many bytes as are hashed",
    path: "/v1/labs/kv/explain",
    body: () => {
      const parameters = { seed: "1", ops: "1000000", keys: "4294967295", workload: "default" };
      const zero = "0".repeat(64);
      return JSON.stringify({
        observations: [{ parameters, sha256: zero, digests_sha256: zero }],
      });
    },
    headers: { "Content-Type": "application/json" },
  },
];

/** A verdicts request with the maximum number of cases, each with its own seed and every output. */
function verdictsRow(id: string, what: string, query: string): RequestRow {
  const zero = "0".repeat(64);
  const cases = Array.from({ length: LIMITS.verdict_cases }, (_, seed) => ({
    parameters: { ...Object.fromEntries(new URLSearchParams(query)), seed: String(seed) },
    ...{ hash: zero, dump: zero, digests: zero },
  }));
  return {
    name: `${id} verdicts, ${what}`,
    path: `/v1/labs/${id}/verdicts`,
    body: () => JSON.stringify({ cases }),
    headers: { "Content-Type": "application/json" },
  };
}

/** The first leader in a scenario, and the tick in which it is elected. */
function firstLeader(lab: Lab, query: string): { readonly leader: number; readonly tick: number } {
  const run = lab.scenario(new Map(new URLSearchParams(query))).start();
  for (let tick = 0; tick < run.steps; tick++) {
    run.step();
    const leader = run.scope().findIndex((row) => row.includes("Leader"));
    if (leader !== -1) return { leader, tick };
  }
  throw new Error(`nobody leads in ${query}`);
}

/** Outages for the links between a node and others, in one direction. */
function cutOff(
  node: number,
  others: readonly number[],
  time: string,
  isFromNode: boolean,
): string {
  const link = (other: number) => (isFromNode ? `${node},${other}` : `${other},${node}`);
  return others.map((other) => `${time},${link(other)}`).join();
}

/** The first `count` node ids without `node`. */
const others = (count: number, node: number): number[] =>
  Array.from({ length: count + 1 }, (_, id) => id)
    .filter((id) => id !== node)
    .slice(0, count);

/**
 * Rows for a lab in which a leader replicates a log. Several need an election, or cut the leader
 * off.
 */
function replicatedLogRows(id: string): RequestRow[] {
  const lab = LABS.find((candidate) => candidate.id === id) as Lab;
  const base = `/v1/labs/${id}`;
  const crowded = "seed=1&nodes=64&rounds=100000&proposals=78000";
  const crowd = firstLeader(lab, crowded);
  // The leader never hears from a quorum, so nothing is committed.
  const unanswered = cutOff(
    crowd.leader,
    others(33, crowd.leader),
    `${crowd.tick + 50},100000`,
    false,
  );
  // A late leader takes thousands of commands at once, and is cut off before it can send them.
  const late = `seed=7&nodes=3&rounds=20000&proposals=5000&outage=${ALL_CUT.replaceAll("508", "12000")}`;
  const { leader, tick } = firstLeader(lab, late);
  const time = `${tick + 1},${tick + 1_000}`;
  const diverging = `${late},${cutOff(leader, others(2, leader), time, true)}`;
  return [
    {
      name: `${id} trace, a burst of events`,
      path: `${base}/trace?${BURST}&from=508&until=530&stride=100&events=1`,
    },
    {
      name: `${id} trace.svg, a burst of events`,
      path: `${base}/trace.svg?${BURST}&from=500&until=530`,
    },
    {
      name: `${id} expected, as many messages as are allowed`,
      path: `${base}/expected?${crowded}`,
    },
    {
      name: `${id} expected, a leader that too few of many nodes answer`,
      path: `${base}/expected?${crowded}&outage=${unanswered}`,
    },
    {
      name: `${id} expected, as many messages under way as are allowed`,
      path: `${base}/expected?${BOTH_CUT}`,
    },
    {
      name: `${id} expected, logs that are too long for a dump`,
      path: `${base}/expected?seed=1&nodes=3&rounds=2000000&proposals=900000`,
    },
    {
      name: `${id} expected, as many ticks as are allowed`,
      path: `${base}/expected?seed=1&nodes=1&rounds=2000000&proposals=1000000`,
    },
    {
      name: `${id} expected, many ticks of many nodes that hear nothing`,
      path: `${base}/expected?seed=1&nodes=64&rounds=2000000&proposals=0`,
    },
    {
      name: `${id} expected, as many outages as are allowed`,
      path: `${base}/expected`,
      body: () => `seed=1&nodes=2&rounds=2000000&proposals=6000&outage=${ALTERNATING_OUTAGES}`,
      headers: FORM,
    },
    {
      name: `${id} expected, a dump of many MB`,
      path: `${base}/expected?seed=7&nodes=5&rounds=2000000&proposals=110000&format=dump`,
    },
    {
      name: `${id} digests, as many bytes as are hashed`,
      path: `${base}/digests?seed=7&nodes=5&rounds=20000&proposals=1000`,
    },
    {
      name: `${id} digests/verify of the same`,
      path: `${base}/digests/verify?seed=7&nodes=5&rounds=20000&proposals=1000`,
      body: () => zeroDigests(0, LIMITS.digest_lines),
      headers: TEXT_HEADERS,
    },
    {
      name: `${id} verify of one byte, every bug`,
      path: `${base}/verify?seed=7&nodes=5&rounds=4000&proposals=100`,
      body: () => "x",
      headers: DUMP_HEADERS,
    },
    {
      name: `${id} verify of one byte, every bug, diverging logs`,
      path: `${base}/verify?${diverging}`,
      body: () => "x",
      headers: DUMP_HEADERS,
    },
    {
      name: `${id} verify of zeros, as long as the dump`,
      path: `${base}/verify?seed=7&nodes=5&rounds=20000&proposals=2000`,
      body: () => new Uint8Array(200_000),
      headers: DUMP_HEADERS,
    },
    {
      name: `${id} bisect with as many hashes as are allowed`,
      path: `${base}/bisect?seed=7&nodes=5&rounds=100000&proposals=10000`,
      body: () => hashes(99_800),
      headers: TEXT_HEADERS,
    },
  ];
}

/** The most expensive requests about built-in labs. */
export const LAB_ROWS: readonly RequestRow[] = [
  {
    name: "kv digests, a million keys that are not live",
    path: `/v1/labs/kv/digests?${NOTHING_COMMITS}&from=980000`,
  },
  {
    name: "kv digests/verify of the same",
    path: `/v1/labs/kv/digests/verify?${NOTHING_COMMITS}`,
    body: () => zeroDigests(980_000, LIMITS.digest_lines),
    headers: TEXT_HEADERS,
  },
  {
    name: "kv bisect of the same",
    path: `/v1/labs/kv/bisect?${NOTHING_COMMITS}`,
    body: () => hashes(999_800),
    headers: TEXT_HEADERS,
  },
  {
    name: "kv expected, a million keys",
    path: `/v1/labs/kv/expected?${MILLION_KEYS}&workload=default`,
  },
  {
    name: "kv expected, the dump of a million keys",
    path: `/v1/labs/kv/expected?${MILLION_KEYS}&workload=default&format=dump`,
  },
  {
    name: "kv digests of a state as large as is allowed",
    path: "/v1/labs/kv/digests?seed=1&ops=20000&keys=100&workload=partition",
  },
  {
    name: "kv verify of one byte, a million keys, after=0",
    path: `/v1/labs/kv/verify?${MILLION_KEYS}&workload=default&after=0`,
    body: () => "x",
    headers: DUMP_HEADERS,
  },
  {
    name: "kv verify of one byte, many bugs kept",
    path: "/v1/labs/kv/verify?seed=1&ops=99000&keys=2000&workload=partition",
    body: () => "x",
    headers: DUMP_HEADERS,
  },
  {
    name: "kv trace, as many steps as are simulated",
    path: `/v1/labs/kv/trace?${MILLION_KEYS}&workload=default&from=200000&stride=50`,
  },
  {
    name: "zab trace, a burst of events",
    path: `/v1/labs/zab/trace?${BURST}&from=508&until=530&stride=100&events=1`,
  },
  {
    name: "zab trace.svg, a burst of events",
    path: `/v1/labs/zab/trace.svg?${BURST}&from=500&until=530`,
  },
  {
    name: "zab events, as many as are allowed",
    path: `/v1/labs/zab/events?seed=7&nodes=5&rounds=200000&proposals=20000&until=35000`,
  },
  {
    name: "zab events, a burst of them",
    path: `/v1/labs/zab/events?${BURST}&from=508&until=530`,
  },
  {
    name: "zab events/verify, as many wrong lines as are allowed",
    path: `/v1/labs/zab/events/verify?seed=7&nodes=5&rounds=200000&proposals=20000`,
    body: () => `${WRONG_EVENT}\n`.repeat(LIMITS.verified_events),
    headers: TEXT_HEADERS,
  },
  {
    name: "zab events/verify, a burst in one step",
    path: `/v1/labs/zab/events/verify?${BURST.replace("290000", String(7_000))}`,
    body: () => `${WRONG_EVENT}\n`.repeat(1000),
    headers: TEXT_HEADERS,
  },
  {
    name: "zab trace of all fields, as many rows as are allowed",
    path: `/v1/labs/zab/trace?seed=1&nodes=64&rounds=156&proposals=100&fields=all&format=ndjson`,
  },
  {
    name: "zab trace of changes, as many states as are looked at",
    path: `/v1/labs/zab/trace?seed=1&nodes=5&rounds=799999&proposals=0&changes=1`,
  },
  {
    name: "zab trace of all fields, changes alone",
    path: `/v1/labs/zab/trace?seed=1&nodes=64&rounds=1500&proposals=0&fields=all&changes=1`,
  },
  {
    name: "zab expected, as many messages as are allowed",
    path: "/v1/labs/zab/expected?seed=1&nodes=64&rounds=100000&proposals=1",
  },
  {
    name: "zab expected, as many messages under way as are allowed",
    path: `/v1/labs/zab/expected?${BOTH_CUT}`,
  },
  {
    name: "zab expected, as many ticks as are allowed",
    path: "/v1/labs/zab/expected?seed=1&nodes=1&rounds=2000000&proposals=1000000",
  },
  {
    name: "zab expected, many ticks of many nodes that hear nothing",
    path: `/v1/labs/zab/expected?seed=1&nodes=64&rounds=2000000&proposals=0`,
  },
  {
    name: "zab expected, a dump of 26 MB",
    path: "/v1/labs/zab/expected?seed=7&nodes=5&rounds=2000000&proposals=260000&format=dump",
  },
  {
    name: "zab digests, as many bytes as are hashed",
    path: "/v1/labs/zab/digests?seed=7&nodes=5&rounds=20000&proposals=2000",
  },
  {
    name: "zab verify of one byte, every bug",
    path: "/v1/labs/zab/verify?seed=7&nodes=5&rounds=4000&proposals=100",
    body: () => "x",
    headers: DUMP_HEADERS,
  },
  {
    name: "zab verify of zeros, as long as the dump",
    path: "/v1/labs/zab/verify?seed=7&nodes=5&rounds=20000&proposals=5000",
    body: () => new Uint8Array(500_000),
    headers: DUMP_HEADERS,
  },
  {
    name: "zab bisect with as many hashes as are allowed",
    path: "/v1/labs/zab/bisect?seed=7&nodes=5&rounds=100000&proposals=10000",
    body: () => hashes(99_800),
    headers: TEXT_HEADERS,
  },
  ...["raft", "paxos"].flatMap(replicatedLogRows),
  ...EXPLAIN_ROWS,
  verdictsRow("zab", "as many short runs as are allowed", "nodes=3&rounds=200&proposals=2"),
  verdictsRow("zab", "runs of a usual length", "nodes=5&rounds=3000&proposals=20"),
  verdictsRow("zab", "as many bytes as are hashed", "nodes=5&rounds=20000&proposals=2000"),
  verdictsRow("zab", "dumps of 26 MB", "nodes=5&rounds=2000000&proposals=260000"),
  verdictsRow("kv", "a million keys", `${MILLION_KEYS}&workload=default`),
  {
    name: "verify of a gzip bomb",
    path: "/v1/labs/zab/verify?scenario=A",
    body: () => BOMB,
    headers: GZIP,
    added_mb: GOALS.upload_mb,
  },
  {
    name: "verify of a gzip bomb that is sent as the dump",
    path: "/v1/labs/zab/verify?scenario=A",
    body: () => BOMB,
    headers: FORM,
    added_mb: GOALS.upload_mb,
  },
  {
    name: "bisect of a gzip bomb",
    path: "/v1/labs/zab/bisect?scenario=A",
    body: () => BOMB,
    headers: { ...GZIP, "Content-Type": "text/plain" },
    added_mb: GOALS.upload_mb,
  },
  {
    name: "verify of 60 MB",
    path: "/v1/labs/zab/verify?scenario=A",
    body: () => new Uint8Array(60 * 1024 * 1024),
    headers: DUMP_HEADERS,
    added_mb: GOALS.upload_mb,
  },
];
