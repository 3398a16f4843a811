import { describe, expect, test } from "vitest";
import { scenarioById } from "../../../../src/labs/define.ts";
import { LABS } from "../../../../src/labs/index.ts";
import { episodesOf } from "../../../../src/labs/trace/episodes.ts";
import { storyOf } from "../../../../src/web/engine/story.ts";
import {
  firstActiveStep,
  highlightedSpan,
  momentOf,
  openingStep,
  parseStep,
} from "../../../../src/web/model/explore/moment.ts";
import { timelineOf } from "../../../../src/web/model/explore/timeline.ts";
import { testRows } from "../../../support/deep.ts";

test.each([
  [500, null, { tick: 500, event: 0 }],
  [500, 2, { tick: 500, event: 2 }],
  [5000, 2, { tick: 999, event: 0 }],
  [-1, null, { tick: 0, event: 0 }],
])("step %i, event %s of a run of 1000 steps is %j", (step, event, moment) => {
  expect(momentOf(1000, step, event)).toEqual(moment);
});

testRows(1, LABS)("a click on an episode of $id opens an event in it, and marks it", (lab) => {
  for (const id of ["A", lab.id === "kv" ? "K03" : "E", "T08"]) {
    const scenario = scenarioById(lab, id);
    const first = firstActiveStep(timelineOf(scenario));
    const { listed } = episodesOf(scenario);
    const { events, until: reported } = storyOf(scenario, 0);
    expect(listed.length).toBeGreaterThan(0);
    for (const episode of listed) {
      const tick = openingStep(episode, first);
      const name = `${id}: ${episode.title}`;
      expect(tick, name).toBeGreaterThanOrEqual(episode.from);
      expect(tick, name).toBeLessThan(episode.until);
      expect(highlightedSpan([...listed], tick, first, episode), name).toBe(episode);
      // The web UI describes the start of a cut without needing an event.
      const hasEvent = episode.kind === "cut" || events.some(({ step }) => step === tick);
      expect(hasEvent || tick >= reported, name).toBe(true);
    }
  }
});

test("only digits are accepted as a typed step", () => {
  expect(["300", " 7 ", "", "abc", "-1", "1e3"].map(parseStep)).toEqual([
    300,
    7,
    null,
    null,
    null,
    null,
  ]);
});

describe("a run opens at its first event or change", () => {
  testRows(
    2,
    LABS.map((lab) => [lab.id, lab] as const),
  )("%s", (_, lab) => {
    for (const { id } of lab.scenarios) {
      const scenario = scenarioById(lab, id);
      const timeline = timelineOf(scenario);
      const run = scenario.start();
      const before = JSON.stringify(run.scope());
      let events = 0;
      run.observe(() => events++);
      const isQuiet = (): boolean => events === 0 && JSON.stringify(run.scope()) === before;
      while (run.step_index < run.steps && isQuiet()) run.step();
      expect(firstActiveStep(timeline)).toBe(isQuiet() ? 0 : run.step_index - 1);
    }
  });
});
