import { expect, test } from "vitest";
import { scenarioById } from "../../src/labs/define.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import { toldEvents } from "../../src/labs/trace/told_events.ts";
import { explainedStory } from "../../src/web/engine/explained_story.ts";
import {
  coloursOf,
  drawnLogs,
  endInWords,
  entriesFor,
  logInWords,
} from "../../src/web/model/drawn_logs.ts";
import { testRows } from "../support/deep.ts";

const OUTAGE = [0, 2].flatMap((id) => [`243,700,1,${id}`, `243,700,${id},1`]).join();
const QUERY = `seed=42&nodes=3&rounds=1000&proposals=5&outage=${OUTAGE}`;

test("the logs show which entries an event appends, commits and drops", () => {
  const story = toldEvents(findLab("raft").scenario(new Map(new URLSearchParams(QUERY))), 0);
  const wordsAt = (step: number, part: string) => {
    const at = story.events.findIndex((one) => one.step === step && one.sentence.includes(part));
    const logs = drawnLogs(story, step, at, true);
    const changed = logs.map((log) => [...log.entries, ...log.dropped]);
    return [
      logs.map((log) => logInWords(log)),
      changed.map((all) =>
        all.flatMap(({ command, change }) => (change ? [`${command} ${change}`] : [])),
      ),
    ];
  };
  expect(wordsAt(504, "cmd-2 is committed")).toEqual([
    [
      "cmd-0 and cmd-2, not committed",
      "cmd-0 and cmd-1, not committed",
      "cmd-0 and cmd-2, committed",
    ],
    [[], [], ["cmd-0 committed", "cmd-2 committed"]],
  ]);
  expect(wordsAt(724, "sends node 1")).toEqual([
    [
      "cmd-0, cmd-2 and cmd-3, committed",
      "cmd-0, cmd-2 and cmd-3, committed; drops cmd-1",
      "cmd-0, cmd-2 and cmd-3, committed",
    ],
    [[], ["cmd-0 committed", "cmd-2 appended", "cmd-3 appended", "cmd-1 dropped"], []],
  ]);
});

test("an event does not frame what another node has committed since the event before", () => {
  const story = toldEvents(scenarioById(findLab("raft"), "A"), 0);
  const at = story.events.findIndex(({ sentence }) => sentence.includes("proposes cmd-1"));
  const step = story.events[at]?.step ?? 0;
  const logs = drawnLogs(story, step, at, true);
  const changes = logs.map(({ entries }) => entries.map(({ change }) => change));
  expect(changes).toEqual([[null], [null, "appended"], [null]]);
});

const K03 = scenarioById(findLab("raft"), "K03");

test.each([
  [715, "that it has cmd-24", [25], [23, 24, 25, 26]],
  [527, "Node 5 refuses node 3", [24, 25], [23, 24, 25, 26]],
  [526, "Node 0 refuses node 3", [24, 37], [23, 24, 36, 37]],
])("long logs show the entries that the words are about: %i, %s", (step, words, focus, places) => {
  const story = explainedStory(K03, step - 3);
  const at = story.events.findIndex(({ sentence }) => sentence.includes(words));
  const logs = drawnLogs(story, story.events[at]?.step ?? 0, at, true);
  expect(logs).toMatchObject(logs.map(() => ({ focus, places })));
});

/** How the reasons of a lab name an entry. */
const NAMED = {
  raft: /entry (\d+)/g,
  paxos: /(?<!before )slot (\d+)/g,
  zab: /up to (\d+\.\d+)/g,
};

test.each(Object.entries(NAMED))(
  "in random runs of %s, a phone shows every entry that a reason names",
  { tags: "deep" },
  (id, named) => {
    const [lab, draws] = [findLab(id), new Draws({ hi: 0, lo: 5 })];
    const missing: string[] = [];
    let count = 0;
    for (let i = 0; i < 25; i++) {
      const scenario = lab.scenario(lab.random(draws));
      const story = explainedStory(scenario, 0);
      const run = scenario.start();
      for (const [at, { step }] of story.events.entries()) {
        const why = story.reasons[at]?.why ?? "";
        const ids = [...why.matchAll(named)].map(([, one]) => one);
        if (ids.length === 0 || story.events[at + 1]?.step === step) continue;
        while (run.step_index <= step) run.step();
        for (const { node, entries } of drawnLogs(story, step, at, true, 3)) {
          for (const own of run.log?.(node, null) ?? []) {
            if (!ids.includes(own.id)) continue;
            count++;
            if (!entries.some(({ id }) => id === own.id))
              missing.push(`${i} ${step} ${node} ${why}`);
          }
        }
      }
    }
    expect(missing).toEqual([]);
    expect(count).toBeGreaterThan(100);
  },
);

test("an entry far before the end of a log is drawn if the words are about it", () => {
  const query =
    "seed=42&nodes=3&rounds=900&proposals=120&outage=300,800,1,0,300,800,0,1,300,800,0,2,300,800,2,0";
  const story = explainedStory(findLab("raft").scenario(new Map(new URLSearchParams(query))), 800);
  const at = story.reasons.findIndex((one) => one?.why?.includes("could erase"));
  const logs = drawnLogs(story, story.events[at]?.step ?? 0, at, true);
  const [short = 0, long = 0] = logs[1]?.focus ?? [];
  expect(long - short).toBeGreaterThan(32);
  expect(logs[1]?.entries.map(({ place }) => place)).toEqual(logs[1]?.places);
});

test("a log that ends before the drawn entries says where", () => {
  const logs = drawnLogs(toldEvents(K03, 524), 524, null, true);
  expect(logs[3]?.entries).toEqual([]);
  expect(logs.slice(0, 4).map((log) => endInWords(log, "term").join("; "))).toEqual([
    "37, term 1; 25 committed",
    "25, term 1; 24 committed",
    "25, term 1; 24 committed",
    "24, term 1; 23 committed",
  ]);
});

// The slowest lab comes last.
const IDS = LABS.map(({ id }) => id).sort((a, b) => Number(a === "kv") - Number(b === "kv"));
testRows(IDS.length - 1, IDS)("the drawn logs of %s equal the logs of the nodes", (id: string) => {
  const lab = findLab(id);
  const draws = new Draws({ hi: 0, lo: 21 });
  const hasMessages = lab.scope.message_types.length > 0;
  let dropped = 0;
  for (let i = 0; i < 8; i++) {
    const scenario = lab.scenario(lab.random(draws));
    const story = toldEvents(scenario, 0);
    const run = scenario.start();
    for (const [at, { step }] of story.events.entries()) {
      if (story.events[at + 1]?.step === step) continue;
      // Long runs are checked in 60 places.
      if (at % Math.ceil(story.events.length / 60) !== 0) continue;
      while (run.step_index <= step) run.step();
      for (const log of drawnLogs(story, step, at, hasMessages)) {
        const own = [...(run.log?.(log.node, null) ?? [])].reverse();
        const most = entriesFor(story.logs.map((one) => one.log));
        expect(log.places.length).toBe(most);
        const drawn = own.filter(({ place }) => place >= log.known && log.places.includes(place));
        expect(log.entries.map(({ change: _, ...entry }) => entry)).toEqual(drawn);
        expect(log.last?.id).toBe(own.at(-1)?.id);
        const committed = own.filter(({ isCommitted }) => isCommitted);
        expect(log.committed).toBe(
          id === "zab" ? (committed.at(-1)?.id ?? "0.0") : committed.length,
        );
        for (const gone of log.dropped) {
          dropped++;
          expect(own.some((one) => one.id === gone.id && one.command === gone.command)).toBe(false);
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
