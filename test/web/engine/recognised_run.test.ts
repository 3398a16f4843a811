import { expect, test } from "vitest";
import { listedScenarios, scenarioById } from "../../../src/labs/define.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { recogniseRun } from "../../../src/web/engine/recognised_run.ts";
import { dumpWith } from "../../support/bugs.ts";

/** A wrong dump that no known bug explains. */
const wrongIn = (id: string) => dumpWith(scenarioById(raft, id)).with(16, 7).with(24, 9);

test("a dump of an unknown run may be from any listed scenario with the same node count", {
  tags: "integration",
}, async () => {
  const recognised = await recogniseRun({
    dump: wrongIn("C"),
    sha256: null,
    runLog: null,
  });
  const three = listedScenarios(raft).filter(({ parameters }) => parameters.nodes === "3");
  expect(recognised).toMatchObject({ is_guess: true, possible: three.map(({ id }) => id) });
});
