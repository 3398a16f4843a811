import { expect, test } from "vitest";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import type { Lab } from "../../../src/labs/lab.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { describeRun } from "../../../src/report/runs/scenario_messages.ts";

const OUTAGE = "300,600,0,1,300,600,0,2,300,600,1,0,300,600,2,0";

test.each<[Lab, string, string]>([
  [
    raft,
    `--seed 2024 --nodes 3 --rounds 900 --proposals 1 --outage ${OUTAGE}`,
    "seed 2024, 3 nodes, 900 rounds, 1 proposal, node 0 is cut off from all others in ticks 300 to 599",
  ],
  [
    raft,
    "--seed 3 --nodes 5 --rounds 1500 --proposals 10 --partition 0,1",
    "seed 3, 5 nodes, 1500 rounds, 10 proposals, the link 0 -> 1 is cut",
  ],
  [
    raft,
    "--seed 3 --nodes 3 --rounds 900 --proposals 0 --request 720,400,400",
    "seed 3, 3 nodes, 900 rounds, 0 proposals, 3 requests in ticks 400 and 720",
  ],
  [
    raft,
    "--seed 3 --nodes 3 --rounds 900 --proposals 0 --request 1,2,3,4",
    "seed 3, 3 nodes, 900 rounds, 0 proposals, 4 requests",
  ],
  [
    kv,
    "--seed 7 --ops 2000 --keys 128 --scenario partition",
    "seed 7, 2000 ops, 128 keys, workload partition, replicas 3 and 4 are cut off in operations 500 to 1499",
  ],
])("%# the parameters of a run are described in words", (lab, flags, words) => {
  expect(describeRun(scenarioOfFlags(lab, flags))).toBe(words);
});
