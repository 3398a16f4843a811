import { expect, test } from "vitest";
import {
  findCatchUpMistake,
  findReplicationMistake,
} from "../../../src/exam/cause/catch_up_finding.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { kv } from "../../../src/labs/kv/index.ts";

function healedCase(name: string, flags: string, verdict: string, fields = {}) {
  const { parameters } = scenarioOfFlags(kv, `--seed 1 --keys 8 --scenario partition ${flags}`);
  return { name: `kv/${name}`, report: { verdict, parameters }, ...fields };
}

const DRAWN = [
  healedCase("leader", "--ops 12", "match"),
  healedCase("follower", "--ops 16 --replica 3", "mismatch"),
];
const wrongFrom = (first_step: number) => ({ listing: { verdict: "mismatch", first_step } });

test.each([
  ["--replica 4", "mismatch", {}, { kind: "follower", case: "kv/example" }],
  ["", "match", wrongFrom(30), { kind: "digests", case: "kv/example" }],
  // These examples contradict the finding: one is wrong before the heal, and one in its leader.
  ["", "match", wrongFrom(3), null],
  ["", "mismatch", wrongFrom(30), null],
])("a random run's finding cites only its example: %j, %s, %j", (flags, verdict, more, finding) => {
  const example = healedCase("example", `--ops 40 ${flags}`, verdict, {
    ...more,
    is_example: true,
  });
  expect(findCatchUpMistake(kv, DRAWN)).toMatchObject({ case: "kv/follower" });
  expect(findCatchUpMistake(kv, [example, ...DRAWN])).toEqual(
    finding && expect.objectContaining(finding),
  );
});

function uncutCase(seed: number, replica: number, verdict: string) {
  const flags = `--seed ${seed} --ops 9 --keys 8 --scenario default --replica ${replica}`;
  return {
    name: `kv/${seed}`,
    report: { verdict, parameters: scenarioOfFlags(kv, flags).parameters },
  };
}

const LEADERS = [1, 2, 3, 4, 5, 6].map((seed) => uncutCase(seed, 0, "match"));
const FOLLOWERS = [7, 8, 9].map((seed) => uncutCase(seed, 2, "mismatch"));

test.each([
  ["one run has a correct leader", [LEADERS[0], uncutCase(1, 2, "mismatch")], true],
  ["many followers fail", [...LEADERS, ...FOLLOWERS], true],
  ["no leader was compared", FOLLOWERS, false],
  ["one follower may fail by chance", [...LEADERS, FOLLOWERS[0]], false],
  ["a leader is wrong too", [...LEADERS, ...FOLLOWERS, uncutCase(10, 0, "mismatch")], false],
  [
    "only runs with a cut fail",
    [healedCase("a", "--ops 12", "match"), healedCase("b", "--ops 12 --replica 3", "mismatch")],
    false,
  ],
])("whether replication is blamed if %s", (_, cases, isBlamed) => {
  expect(findReplicationMistake(kv, cases) !== null).toBe(isBlamed);
});

const LEADER = healedCase("leader", "--ops 12", "match");
const wrongAtHeal = (replica: number, cut = "") =>
  healedCase(`${replica}`, `--ops 12 --replica ${replica} --stop heal${cut}`, "mismatch");
const wrongAtEnd = (replica: number, cut = "") =>
  healedCase(`${replica}-end`, `--ops 12 --replica ${replica}${cut}`, "mismatch");

test.each([
  ["a follower outside the given cut", [wrongAtEnd(2, " --cut 1")], null],
  ["more followers than a cut holds", [wrongAtHeal(1), wrongAtHeal(2), wrongAtEnd(3)], null],
  ["a follower in the given cut", [wrongAtEnd(1, " --cut 1")], "kv/1-end"],
  ["a follower whose leader was cut off", [wrongAtEnd(2, " --cut 0")], "kv/2-end"],
  ["followers that a port may cut off itself", [wrongAtHeal(1), wrongAtHeal(2)], "kv/1"],
  ["all followers right after the heal", [1, 2, 3, 4].map((id) => wrongAtHeal(id)), "kv/3"],
])("heal() or else replication is blamed for %s", (_, wrong, healCase) => {
  const leaders = [LEADER, healedCase("other", "--ops 12 --cut 1", "match")];
  const cases = [...leaders, healedCase("cut", "--ops 12 --cut 0", "match"), ...wrong];
  expect(findCatchUpMistake(kv, cases)?.case ?? null).toBe(healCase);
  expect(findReplicationMistake(kv, cases) !== null).toBe(healCase === null);
});
