import { expect, test } from "vitest";
import { EMPTY_SHA256 } from "../../../src/base/hash_text.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { showsEvents } from "../../../src/diagnose/program/evidence.ts";
import { verifyEvents } from "../../../src/engine/verify_events.ts";
import { DivergenceFinder } from "../../../src/exam/divergence/divergence_finder.ts";
import { toFirstEvent } from "../../../src/exam/divergence/program_probe.ts";
import { NO_SETTINGS } from "../../../src/exam/executions/capabilities.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { zab } from "../../../src/labs/zab/index.ts";

/**
 * Searches failing runs of the given lengths, for a program whose event log is empty in runs of
 * fewer than `minSteps`. The budget is small, so the search starts with only the shortest run.
 */
async function search(lengths: readonly number[], minSteps: number) {
  const [read, requested]: number[][] = [[], []];
  const wrong = lengths.map((steps) => ({
    scenario: scenarioOfFlags(zab, `--seed 1 --nodes 3 --rounds ${steps} --proposals 1`),
    report: null,
    firstWrongStep: async () => null,
    requestOutputs: async () => void requested.push(steps),
  }));
  const probe = {
    program: "port",
    runContext: { diagnosis_work: 1 },
    prepare: (scenarios) => scenarios.length === 0,
    dump: async () => null,
    async firstEvent(scenario) {
      read.push(scenario.steps);
      const whole = { from: 0, until: scenario.steps, stride: 1 };
      const options = { bugs: [{ bug: "epoch-plus-two", variant: 0 }] };
      const log = scenario.steps < minSteps ? [] : streamEventLog(scenario, whole, { options });
      const bytes = new TextEncoder().encode([...log].join(""));
      return toFirstEvent(
        await verifyEvents(scenario, whole, (push) => push(bytes), { diagnoses: false }),
      );
    },
  };
  const finder = new DivergenceFinder(probe, {});
  await finder.searchSuite(wrong, NO_SETTINGS);
  expect(requested).toEqual(read);
  return { read, commands: finder.divergences.map(({ command }) => command), finder };
}

test.each([
  ["a longer run has events", [20, 30, 60], 40, [20, 60], true],
  ["the longest run is too large", [20, 60, 50_000], 40, [20, 60], true],
  ["every log is empty", [20, 30, 60], 100, [20, 60], false],
  ["no longer run fails", [20], 40, [20], false],
  ["the first log has events", [20, 60], 0, [20], true],
])(
  "an empty event log leads to one more run: %s",
  async (_, lengths, minSteps, runs, hasEvents) => {
    const { read, commands, finder } = await search(lengths, minSteps);
    expect([read, finder.hasEvents]).toEqual([runs, hasEvents]);
    // Once the program is known to have events, an empty log shows a missing one.
    const shownBy = runs.map((steps) => expect.stringMatching(`--rounds ${steps} .* --events$`));
    expect(commands.toSorted()).toEqual(hasEvents ? shownBy : []);
  },
);

test("only a log that isn't empty shows a diagnosis that the program has events", () => {
  const logs = [undefined, null, EMPTY_SHA256, "ab".repeat(32)];
  expect(logs.map((events) => showsEvents({ events }))).toEqual([false, false, false, true]);
});
