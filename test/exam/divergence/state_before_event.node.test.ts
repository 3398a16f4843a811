import { expect, test } from "vitest";
import { loadAutoSuite } from "../../../src/exam/plan/auto_suite.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { createProgramFactory } from "../../support/sample_programs.ts";
import { examineProgram } from "../store_job.ts";

/** Runs the curl job on a program with --dump and --events that edits node 0 after its first tick. */
async function logOf(edit) {
  const { run } = (await createProgramFactory(zab)).build([], "", ({ cluster }) => {
    const [node] = cluster.nodes;
    const onTick = node.onTick.bind(node);
    node.onTick = (tick) => {
      onTick(tick);
      if (tick === 0) edit(node);
    };
  });
  const suite = await loadAutoSuite(zab);
  return (await examineProgram(zab, (line) => run(line, ["dump", "events"]), { suite })).log;
}

test("a wrong state leads the log, not the wrong event that it causes later", async () => {
  const log = await logOf((node) => {
    if (node.role === 0) node.accepted_epoch = 7;
  });
  expect(log).toMatch(/^wrong +After tick 0, node 0's accepted_epoch is 7, expected 0\./m);
  expect(log).not.toMatch(/^wrong +In tick/m);
});

test("a wrong event leads the log if the state before it is correct", async () => {
  const log = await logOf((node) => {
    node.election_deadline = 2;
  });
  expect(log).toMatch(/^wrong +In tick \d+, /m);
});
