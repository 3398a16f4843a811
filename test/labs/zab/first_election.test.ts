import { expect, test } from "vitest";
import { isInFirstElection } from "../../../src/labs/zab/first_election.ts";

const VOTING = { current_epoch: 0, accepted_epoch: 0 };
const DISCOVERING = { current_epoch: 0, accepted_epoch: 1 };
const SYNCED = { current_epoch: 1, accepted_epoch: 1 };

test.each([
  ["a role", [VOTING, VOTING], "role", true],
  ["an unknown field", [VOTING, VOTING], null, true],
  ["the leader's first epoch", [VOTING, VOTING], "accepted_epoch", true],
  ["a late voter's role", [VOTING, DISCOVERING], "role", true],
  ["a single node", [VOTING], "role", false],
  ["a field that elections don't set", [VOTING, VOTING], "current_epoch", false],
  ["a reply to NewEpoch", [VOTING, DISCOVERING], "accepted_epoch", false],
  ["a reply to NewLeader", [DISCOVERING, SYNCED], "current_epoch", false],
  ["an unknown field during discovery", [VOTING, DISCOVERING], null, false],
  ["a later election", [VOTING, SYNCED], "role", false],
])("is it part of the first election? %s", (_, nodes, name, isFirst) => {
  const wrong = name === null ? null : { node: 0, field: `nodes[0].${name}` };
  expect(isInFirstElection(nodes, wrong)).toBe(isFirst);
});
