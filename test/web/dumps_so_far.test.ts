import { expect, test } from "vitest";
import { raft } from "../../src/labs/raft/index.ts";
import { firstOf } from "../../src/report/page_url.ts";
import { labSummary } from "../../src/web/engine/summaries.ts";
import { DumpsSoFar } from "../../src/web/model/dumps_so_far.ts";

const runOf = (scenario: string | null) => ({ ...firstOf("raft"), scenario });
const causes = [{ title: "A bug", names: ["a-bug"] }];
const right = (id) => ({
  subject: runOf(id),
  sha256: id,
  causes: [],
  isRight: true,
  isOnly: false,
});
const wrong = (id, more = {}) => ({ ...right(id), sha256: "bad", causes, isRight: false, ...more });

test("a later dump is evidence for the open causes of a wrong one, but not for a sure one", () => {
  const dumps = new DumpsSoFar();
  expect(dumps.add(wrong("A"))).toBeNull();
  expect(dumps.add(right("B"))).toEqual(wrong("A"));
  dumps.add(wrong("C", { isOnly: true }));
  expect(dumps.add(right("D"))).toBeNull();
  expect(dumps.linkedBeside(runOf("D"))).toBe("B,A:bad");
});

test("another dump of the same run forgets the wrong dumps so far", () => {
  const dumps = new DumpsSoFar();
  for (const one of [right("A"), wrong("B"), wrong("C"), right("B")]) dumps.add(one);
  expect(dumps.scenariosOf("raft")).toEqual(["B", "A"]);
});

test("dumps of all scenarios replace a wrong dump of a scenario, but not one with own flags", () => {
  const afterAll = (earlier) => {
    const dumps = new DumpsSoFar();
    dumps.add(earlier);
    dumps.replace(labSummary(raft), "B,C");
    return dumps.add(right("A"));
  };
  expect(afterAll(wrong("B"))).toBeNull();
  expect(afterAll(wrong(null))).toEqual(wrong(null));
});
