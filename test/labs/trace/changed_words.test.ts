import { expect, test } from "vitest";
import { changedScenarios } from "../../../src/diagnose/changed_scenario.ts";
import { scenarioById } from "../../../src/labs/define.ts";
import { LABS } from "../../../src/labs/index.ts";
import type { Lab } from "../../../src/labs/lab.ts";
import { mutantsOf } from "../../../src/labs/mutations/index.ts";
import { MutantEnded } from "../../../src/labs/mutations/run.ts";
import { toldEvents } from "../../../src/labs/trace/told_events.ts";
import { comparedStep, departureOfBug } from "../../../src/web/engine/suspected_run.ts";

/** All texts in a value that show a missing number or name. */
function gapsIn(value: unknown): string[] {
  if (typeof value === "string")
    return /\b(undefined|null|NaN)\b|ode -1/.test(value) ? [value] : [];
  if (typeof value !== "object" || value === null) return [];
  // A deed is a key that nobody reads.
  return Object.entries(value).flatMap(([name, one]) => (name === "deed" ? [] : gapsIn(one)));
}

/** Tells a scenario with `count` single changes, evenly spread. Their runs show neither hidden fields nor logs. */
async function expectNoGaps(lab: Lab, id: string, count: number) {
  const scenario = scenarioById(lab, id);
  const subject = { lab: lab.id, scenario: id, parameters: {}, after: null };
  const mutants = await mutantsOf(lab);
  const { mutants: reached = new Set() } = mutants?.reach(scenario) ?? {};
  const all = ((await mutants?.classes()) ?? []).filter(({ number }) => reached.has(number));
  let told = 0;
  for (let i = 0; i < count; i++) {
    const bug = mutants?.idOf(all[Math.floor(((i + 0.5) * all.length) / count)]?.number ?? 0) ?? "";
    try {
      const [{ simulated }] = await changedScenarios(scenario, bug);
      expect(gapsIn(toldEvents(simulated, 0)), bug).toEqual([]);
      const { parting, chain } = await departureOfBug({ subject, bug, sha256: null, field: null });
      const step = parting?.later[0]?.step ?? 0;
      expect(gapsIn([parting, chain, await comparedStep({ subject, bug, step })]), bug).toEqual([]);
      told++;
    } catch (error) {
      if (![error, error.cause].some((one) => one instanceof MutantEnded)) throw error;
    }
  }
  expect(told).toBeGreaterThan(count / 2);
}

test.each(LABS)("no sentence about a single change of $id has a gap", (lab) =>
  expectNoGaps(lab, "A", 1),
);

test.each(LABS)("no sentence about many single changes of $id has a gap", { tags: "deep" }, (lab) =>
  expectNoGaps(lab, lab.id === "paxos" ? "K04" : "K03", 40),
);

test.each(LABS)("no sentence about a right run of $id has a gap", { tags: "deep" }, (lab) => {
  for (const { id } of lab.scenarios)
    expect(gapsIn(toldEvents(scenarioById(lab, id), 0)), id).toEqual([]);
});
