import { expect, test } from "vitest";
import { differingMembers } from "../../../src/diagnose/events/event_lines.ts";

const VOTE = { kind: "sent", from: 0, to: 1, type: "Vote", contents: { leader: 1 } };

test.each([
  ["the same type", { to: 2, contents: { leader: 2 } }, ["to", "contents.leader"]],
  ["another type", { to: 2, type: "Ack", contents: { epoch: 2 } }, ["type"]],
])("for a message of %s, only the relevant differing fields are listed", (_, changed, members) => {
  const differences = differingMembers(VOTE, { ...VOTE, ...changed });
  expect(differences.map(({ member }) => member)).toEqual(members);
});
