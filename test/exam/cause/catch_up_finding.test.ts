import { expect, test } from "vitest";
import { findCatchUpMistake } from "../../../src/exam/cause/catch_up_finding.ts";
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
