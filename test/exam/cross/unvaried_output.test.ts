import { expect, test } from "vitest";
import { findFlagWithoutEffect } from "../../../src/exam/cross/unvaried_output.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { findLab } from "../../../src/labs/index.ts";

const cluster = (nodes: number, seed = 1, proposals = 0) =>
  `--seed ${seed} --nodes ${nodes} --rounds 9 --proposals ${proposals}`;
const store = (ops: number, keys = 1) =>
  `--seed 1 --ops ${ops} --keys ${keys} --scenario partition`;

test.each([
  ["zab", [cluster(1), cluster(3)], "xx xx", "--nodes"],
  ["raft", [cluster(2), `${cluster(3)} --outage 1,2,0,1`], "xx xx", "--nodes"],
  ["paxos", [cluster(1), cluster(3)], "xx xx", "--nodes"],
  ["kv", [store(4), store(8)], "xx xx", "--ops"],
  ["zab", [cluster(1), cluster(3)], "xx yy", undefined],
  ["zab", [cluster(1), cluster(3)], "xy xy", undefined],
  ["zab", [cluster(3), cluster(3, 2, 5)], "xx xx", undefined],
  ["kv", [store(4), store(4, 9)], "xx xx", undefined],
  ["kv", [store(0), `${store(8)} --cut 0 --cut-from 0 --cut-until 9`], "xx xx", undefined],
])("in %s, the runs %j with the outputs %s blame %s", (id, runs, hashes, flag) => {
  const lab = findLab(id);
  const results = runs.map((flags, i) => [
    { scenario: scenarioOfFlags(lab, flags) },
    { cross: { outputs: [...hashes.split(" ")[i]].map((sha256) => ({ sha256 })) } },
  ]);
  expect(findFlagWithoutEffect(lab, results)).toBe(flag);
});
