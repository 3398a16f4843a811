import { expect, test } from "vitest";
import { hashRun } from "../../../scripts/support/evidence.ts";
import { runExtraScenarios } from "../../../src/cli/exam/extra_scenarios.ts";
import type { RunOutput } from "../../../src/diagnose/explain/run_outputs.ts";
import { findLab } from "../../../src/labs/index.ts";
import type { RunOptions, Scenario } from "../../../src/labs/lab.ts";
import { quoteOfSection } from "../../../src/report/diagnosis/rule_quote.ts";

const kv = findLab("kv");

/** Observes our own runs instead of a program's. */
class Observer {
  private readonly seen = new Map<string, RunOutput>();
  private readonly options: RunOptions;

  constructor(options: RunOptions) {
    this.options = options;
  }

  async observe(scenarios: readonly Scenario[]): Promise<void> {
    for (const scenario of scenarios) {
      const { dump_sha256: sha256, ...digestResult } = await hashRun(scenario.start(this.options));
      const { digests_sha256, digests } = digestResult;
      this.seen.set(scenario.flags, { scenario, sha256, digests_sha256, digests });
    }
  }

  fullRunOutput({ flags }: Scenario): RunOutput | null {
    return this.seen.get(flags) ?? null;
  }
}

test("a correct program is run in random scenarios until the time is up", {
  tags: "deep",
}, async () => {
  let asked = 0;
  const found = await runExtraScenarios(kv, new Observer({}), {
    count: 160,
    jobs: 1,
    shouldContinue: () => asked++ < 2,
  });
  expect(found).toEqual({ scenarios: 16, wrong: [] });
});

test("the search ends with the first random scenarios in which a program is wrong", async () => {
  const observer = new Observer({ bugs: [{ bug: "commit-late", variant: 0 }] });
  const { scenarios, wrong } = await runExtraScenarios(kv, observer, {
    count: 160,
    jobs: 1,
    shouldContinue: () => true,
  });
  expect(scenarios).toBe(8);
  expect(wrong.length).toBeGreaterThan(0);
});

test("only short sections of the specification are quoted, without links", () => {
  expect(quoteOfSection('paxos.md, "CatchUp{s}"')).toEqual([
    "Whatever the role: send f `Decided{slot, learned[slot]}` for each slot >= s in learned, ascending.",
  ]);
  expect(quoteOfSection('zab.md, "Commit{e, z}"').join("\n")).not.toContain("](");
  expect(["zab.md", 'zab.md, "Node state"', 'zab.md, "nothing"'].map(quoteOfSection)).toEqual([
    [],
    [],
    [],
  ]);
});
