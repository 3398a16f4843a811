import { expect, test } from "vitest";
import { HANDLERS } from "../../../src/web/engine/engine.ts";
import { bugGroups } from "../../../src/web/model/bug_groups.ts";

test("bugs of the protocol, bugs of the format and uncaught bugs are separate groups", async () => {
  const [published] = await HANDLERS.suites({ lab: "raft" });
  if (published === undefined) throw new Error("there is no suite");
  const { protocol, format, unseen, differences } = bugGroups(published.bugs);
  expect(protocol[0]?.id).not.toBe("vigna-constant");
  expect(new Set(protocol.map(({ kind }) => kind))).toEqual(new Set(["protocol"]));
  expect(format.map(({ id }) => id)).toContain("big-endian");
  expect(unseen.length).toBeGreaterThan(0);
  expect(differences.map(({ id }) => id)).toContain("no-noop");
  expect([...protocol, ...format, ...unseen, ...differences]).toHaveLength(published.bugs.length);
});
