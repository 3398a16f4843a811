import { describe, expect, test } from "vitest";
import { changedScenarios } from "../../src/diagnose/changed_scenario.ts";
import { scenarioById } from "../../src/labs/define.ts";
import { findLab } from "../../src/labs/index.ts";
import { ruleOfBugIn, rulesIn } from "../../src/report/diagnosis/specification_rules.ts";
import { toldEvents } from "../../src/trace/told_events.ts";
import { departureOfBug } from "../../src/web/engine/suspected_run.ts";
import { drawnWindowOf } from "../../src/web/model/drawn_window.ts";
import { partingInWords, setTimerInWords } from "../../src/web/model/pair.ts";
import { isToldIn, withDifference } from "../../src/web/model/story.ts";
import { timelineOf } from "../../src/web/model/timeline.ts";
import { filesUnder } from "../support/files.ts";

/** Finds the first step in which the run with a bug differs from the right one. */
function departure(lab: string, scenario: string, bug: string) {
  const subject = { lab, scenario, parameters: {}, after: null };
  return departureOfBug({ subject, bug, sha256: null });
}

describe("the first step that differs", () => {
  test("names the step in which the right run has reset the timer", async () => {
    const { step, timer } = await departure("raft", "A", "append-no-reset");
    expect([step, timer]).toEqual([425, { node: 0, from: 1, step: 392, deadline: 642 }]);
    const lab = findLab("raft");
    expect(timer && setTimerInWords(timer, timelineOf(scenarioById(lab, "A")), lab)).toBe(
      "Node 0 heard from leader 1 in tick 392, so its timer should run until 642. With the bug it runs out earlier.",
    );
  });

  test("names the wrong value and its message if the events are the same", async () => {
    const { step, rule, sentence, types, message } = await departure(
      "raft",
      "A",
      "heartbeat-no-commit",
    );
    expect([step, rule]).toEqual([290, null]);
    expect(sentence).toBe("Node 0 keeps commit_index 0, but should have 1.");
    expect(types).toEqual(["AppendEntries"]);
    const window = { from: 285, until: 295 };
    const { messages } = drawnWindowOf(scenarioById(findLab("raft"), "A"), window, {});
    expect(messages.find(({ seq }) => seq === message)).toMatchObject({ from: 1, to: 0 });
  });

  test("names the rule that the bug breaks, not the rule of the event around it", async () => {
    const { rule } = await departure("raft", "K02", "next-index-plus-one");
    expect(rule).toBe('raft.md, "AppendReply{term, ok, match, n}"');
    const page = (await filesUnder("docs/specification"))["docs/specification/raft.md"] ?? "";
    const marked = ruleOfBugIn(rulesIn("raft.md", page), "raft", "next-index-plus-one");
    expect(`${marked?.page}, "${marked?.section}"`).toBe(rule);
  });

  test("has an event that names the difference, even if a wrong message only arrives later", async () => {
    const right = scenarioById(findLab("raft"), "A");
    const [{ scenario }] = await changedScenarios(right, "next-index-plus-one");
    const first = await departure("raft", "A", "next-index-plus-one");
    const [told, { events }] = [toldEvents(scenario, 0), toldEvents(right, 0)];
    const story = withDifference(told, events, first);
    const own = story.events.filter((event) => !isToldIn(events, event));
    expect(own[0]).toMatchObject({
      step: 333,
      sentence: "Node 1 tells node 0 that it leads term 1.",
    });
    expect(story.events.map(({ step }) => step)).toEqual(
      story.events.map(({ step }) => step).sort((a, b) => a - b),
    );
    // A story that tells the difference, or doesn't reach it, stays as it is.
    expect(withDifference(story, events, first)).toBe(story);
    expect(withDifference({ ...told, until: 333 }, events, first).events).toBe(told.events);
  });

  test.each([
    ["heartbeat-no-commit", ["Node 0's commit_index becomes 1.", "Node 0's commit_index stays 0."]],
    ["append-no-reset", ["Node 0's role stays Follower.", "Node 0's election timer runs out."]],
    [
      "next-index-plus-one",
      ["Node 1 sends node 0 entry 2.", "Node 1 tells node 0 that it leads term 1."],
    ],
  ])("says what each run does there: %s", async (bug, said) => {
    const lab = findLab("raft");
    const right = scenarioById(lab, "A");
    const first = await departure("raft", "A", bug);
    const [{ simulated }] = await changedScenarios(right, bug);
    const [own, other] = [timelineOf(right), timelineOf(simulated)];
    expect(partingInWords(first, own, other, lab, first.step ?? 0)).toEqual(said);
  });

  test("is drawn with all messages that the bug affects, even if there are many", async () => {
    const { types } = await departure("zab", "B", "no-vote-reply");
    expect(types).toEqual(["Vote", "LookForLeader"]);
    const draw = (about: readonly string[]) =>
      drawnWindowOf(scenarioById(findLab("zab"), "B"), { from: 0, until: 40 }, {}, null, about);
    const shown = (about: readonly string[]) =>
      draw(about).types.find(({ type }) => type === "LookForLeader")?.shown;
    expect([shown([]), shown(types)]).toEqual(["thicket", "drawn"]);
  });
});
