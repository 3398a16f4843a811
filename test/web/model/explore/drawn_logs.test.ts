import { expect, test } from "vitest";
import { scenarioById } from "../../../../src/labs/define.ts";
import { findLab, LABS } from "../../../../src/labs/index.ts";
import { Draws } from "../../../../src/labs/kernel/draws.ts";
import { storyOf } from "../../../../src/web/engine/story.ts";
import {
  coloursOf,
  columnCountFor,
  describeLog,
  describeLogEnd,
  drawnLogs,
} from "../../../../src/web/model/explore/drawn_logs.ts";
import { testRows } from "../../../support/deep.ts";

const OUTAGE = [0, 2].flatMap((id) => [`243,700,1,${id}`, `243,700,${id},1`]).join();
const QUERY = `seed=42&nodes=3&rounds=1000&proposals=5&outage=${OUTAGE}`;

test("the logs show which entries an event appends, commits and drops", () => {
  const story = storyOf(findLab("raft").scenario(new Map(new URLSearchParams(QUERY))), 0);
  const wordsAt = (step: number, part: string) => {
    const at = story.events.findIndex(
      (event) => event.step === step && event.sentence.includes(part),
    );
    const logs = drawnLogs(story, step, at, true);
    const changed = logs.map((log) => [...log.entries, ...log.dropped]);
    return [
      logs.map((log) => describeLog(log)),
      changed.map((all) =>
        all.flatMap(({ command, change }) => (change ? [`${command} ${change}`] : [])),
      ),
    ];
  };
  expect(wordsAt(504, "up to entry 2")).toEqual([
    [
      "cmd-0 and cmd-2, not committed",
      "cmd-0 and cmd-1, not committed",
      "cmd-0 and cmd-2, committed",
    ],
    [[], [], ["cmd-0 committed", "cmd-2 committed"]],
  ]);
  expect(wordsAt(724, "Node 1 gets AppendEntries")).toEqual([
    [
      "cmd-0, cmd-2 and cmd-3, committed",
      "cmd-0, cmd-2 and cmd-3, committed; drops cmd-1",
      "cmd-0, cmd-2 and cmd-3, committed",
    ],
    [[], ["cmd-0 committed", "cmd-2 appended", "cmd-3 appended", "cmd-1 dropped"], []],
  ]);
});

test("an event doesn't highlight entries that another node committed since the previous event", () => {
  const story = storyOf(scenarioById(findLab("raft"), "A"), 0);
  const at = story.events.findIndex(({ sentence }) => sentence.includes("proposes cmd-1"));
  const step = story.events[at]?.step ?? 0;
  const logs = drawnLogs(story, step, at, true);
  const changes = logs.map(({ entries }) => entries.map(({ change }) => change));
  expect(changes).toEqual([[null], [null, "appended"], [null]]);
});

const K03 = scenarioById(findLab("raft"), "K03");

test("long logs show the entry that a message is about", () => {
  const story = storyOf(K03, 715);
  const logs = drawnLogs(story, 715, 0, true);
  expect(logs).toMatchObject(logs.map(() => ({ focus: [25], places: [23, 24, 25, 26] })));
});

test("a log that ends before the drawn entries says where", () => {
  const logs = drawnLogs(storyOf(K03, 524), 524, null, true);
  expect(logs[3]?.entries).toEqual([]);
  expect(logs.slice(0, 4).map((log) => describeLogEnd(log, "term").join("; "))).toEqual([
    "37, term 1; 25 committed",
    "25, term 1; 24 committed",
    "25, term 1; 24 committed",
    "24, term 1; 23 committed",
  ]);
});

const IDS = LABS.map(({ id }) => id);
testRows(1, IDS)("the drawn logs of %s equal the logs of the nodes", (id: string) => {
  const lab = findLab(id);
  const draws = new Draws({ hi: 0, lo: 21 });
  const hasMessages = lab.scope.message_types.length > 0;
  let dropped = 0;
  for (let i = 0; i < 8; i++) {
    const scenario = lab.scenario(lab.random(draws));
    const story = storyOf(scenario, 0);
    const run = scenario.start();
    const max = columnCountFor(story.logs.map((change) => change.log));
    for (const [at, { step }] of story.events.entries()) {
      if (story.events[at + 1]?.step === step) continue;
      // Sample at most 60 events per run.
      if (at % Math.ceil(story.events.length / 60) !== 0) continue;
      while (run.step_index <= step) run.step();
      for (const log of drawnLogs(story, step, at, hasMessages)) {
        const own = [...(run.log?.(log.node, null) ?? [])].reverse();
        expect(log.places.length).toBe(max);
        const drawn = own.filter(({ place }) => place >= log.known && log.places.includes(place));
        expect(log.entries.map(({ change: _, ...entry }) => entry)).toEqual(drawn);
        expect(log.last?.id).toBe(own.at(-1)?.id);
        const committed = own.filter(({ isCommitted }) => isCommitted);
        expect(log.committed).toBe(
          id === "zab" ? (committed.at(-1)?.id ?? "0.0") : committed.length,
        );
        for (const gone of log.dropped) {
          dropped++;
          expect(own.some((entry) => entry.id === gone.id && entry.command === gone.command)).toBe(
            false,
          );
        }
      }
    }
  }
  if (id === "kv") expect(dropped).toBe(0);
});

test.each([[["1", "5", "7", "13"]], [["1.1", "1.3", "2.0", "7.2", "8.1", "13.0"]]])(
  "the terms %j have different colours in one picture",
  (terms) => {
    const entry = { id: "1", place: 1, command: "", isCommitted: false, change: null };
    const logs = terms.map((reign) => ({ entries: [{ ...entry, reign }], dropped: [] }));
    expect(new Set(coloursOf(logs).values()).size).toBe(terms.length);
    expect(coloursOf(logs.toReversed())).toEqual(coloursOf(logs));
  },
);
