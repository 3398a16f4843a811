import { expect, test } from "vitest";
import { decideSuite } from "../../../src/exam/verdict/decide_suite.ts";
import { CRASHED, DECLINED, RIGHT, UNCOMPARED, WRONG } from "../executions/outputs.ts";

test.each([
  ["a correct dump", { hash: RIGHT, dump: RIGHT }],
  ["a wrong dump", { hash: WRONG, dump: WRONG }],
  ["a crash with --dump", { hash: WRONG, dump: CRASHED }],
  ["a dump without a hash", { dump: WRONG }],
  ["a dump that has nothing to be compared with", { hash: UNCOMPARED, dump: UNCOMPARED }],
])("rejecting --dump in one case isn't excused by %s in another", (_, other) => {
  const cases = [other, { hash: RIGHT, dump: DECLINED }];
  expect(decideSuite(cases).verdicts[1].outcome).toBe("trouble");
});
