import { describe, expect, test } from "vitest";
import { changedScenarios } from "../../../src/diagnose/changed_scenario.ts";
import { type DumpObject, readDump } from "../../../src/formats/dump/read_dump.ts";
import { scenarioById } from "../../../src/labs/define.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import { Draws } from "../../../src/labs/kernel/draws.ts";
import { isMessage } from "../../../src/labs/parts/events.ts";
import type { Telling } from "../../../src/labs/parts/telling.ts";
import { traceOf } from "../../../src/labs/trace/lines.ts";
import { toldEvents } from "../../../src/labs/trace/told_events.ts";
import { effectsInWords } from "../../../src/web/model/story.ts";

test("a run is told without repetitions", () => {
  const { events } = toldEvents(scenarioById(findLab("raft"), "A"), 0);
  expect(events.slice(0, 11).map(({ step, sentence }) => `${step} ${sentence}`)).toEqual([
    "235 Node 1 hears from no leader and stands for election.",
    "237 Node 1 asks all others for a vote in term 1.",
    "239 Node 0's vote from tick 237 reaches node 1.",
    "239 Node 1 is elected in term 1 with 2 of 3 votes.",
    "240 Node 1 proposes cmd-0 at index 1, in term 1.",
    "240 Node 1 sends all others a heartbeat as the leader of term 1.",
    "241 Node 2's vote from tick 238 reaches node 1.",
    "242 Node 1 sends all others cmd-0.",
    "244 Node 0 tells node 1 that it has cmd-0. cmd-0 is committed: by node 1's count, 2 of 3 nodes have it.",
    "244 Node 2 tells node 1 that it has cmd-0.",
    "290 Node 1 sends all others a heartbeat as the leader of term 1, with word that it has committed cmd-0.",
  ]);
});

/** The events of some steps, each as its sentence and its changes. */
function toldIn(lab: string, query: string, from: number, until: number): [string, string][] {
  const scenario = findLab(lab).scenario(new Map(new URLSearchParams(query)));
  return toldEvents(scenario, from)
    .events.filter(({ step }) => step >= from && step < until)
    .map((event) => [
      event.sentence,
      [
        ...event.effects.flatMap(({ replaces }) => replaces ?? []),
        effectsInWords(event, scenario.lab),
      ].join(". "),
    ]);
}

const cutOff = (node: number, from: number, until: number): string =>
  [0, 1, 2]
    .filter((id) => id !== node)
    .flatMap((id) => [`${from},${until},${node},${id}`, `${from},${until},${id},${node}`])
    .join();
const THREE_NODES = "seed=42&nodes=3&rounds=1000&proposals=5";

describe("each change belongs to the event that causes it", () => {
  test("with two events in a tick, and with a later arrival", () => {
    expect(toldIn("raft", THREE_NODES, 240, 245)).toEqual([
      ["Node 1 proposes cmd-0 at index 1, in term 1.", "Node 1: log_len 0 → 1, last_term 0 → 1"],
      ["Node 1 sends all others a heartbeat as the leader of term 1.", ""],
      ["Node 2's vote from tick 238 reaches node 1.", ""],
      ["Node 1 sends all others cmd-0.", "Nodes 0 and 2: log_len 0 → 1, last_term 0 → 1"],
      [
        "Node 0 tells node 1 that it has cmd-0. cmd-0 is committed: by node 1's count, 2 of 3 nodes have it.",
        "Node 1: commit_index 0 → 1",
      ],
      ["Node 2 tells node 1 that it has cmd-0.", ""],
    ]);
    expect(toldIn("raft", THREE_NODES, 237, 238)).toEqual([
      [
        "Node 1 asks all others for a vote in term 1.",
        "Node 0: current_term 0 → 1, voted_for none → 1; in tick 238 node 2: current_term 0 → 1, voted_for none → 1",
      ],
    ]);
  });

  test("in paxos to an Accept, not to the Heartbeat before it", () => {
    expect(toldIn("paxos", THREE_NODES, 241, 243)).toEqual([
      ["Node 1 proposes val-0 for slot 0.", "Node 1: accepts_len 0 → 1"],
      ["Node 1 sends all others a heartbeat as the leader of ballot 1.1.", ""],
      ["Node 2's promise from tick 238 reaches node 1.", ""],
      ["Node 1 asks all others to accept val-0 in slot 0.", "Nodes 0 and 2: accepts_len 0 → 1"],
    ]);
  });

  test("in kv to heal() or to the proposal, with the values after the operation", () => {
    const cut = "seed=1&ops=40&keys=4&workload=partition&cut=1,2,3&cut_from=10&cut_until=16";
    expect(toldIn("kv", cut, 16, 17)).toEqual([
      [
        "Replicas 1, 2 and 3 are connected again.",
        "After operation 16 replicas 1, 2 and 3: log_length 10 → 17, commit_index 10 → 17, live_keys 3 → 4",
      ],
      [
        "Replica 0, the leader, proposes Put k2 = 1638. It is committed: 5 of 5 replicas have it.",
        "After operation 16 replicas 0 and 4: log_length 16 → 17, commit_index 10 → 17, live_keys 3 → 4",
      ],
    ]);
  });
});

test("a returning leader learns of the new term and loses its uncommitted entries", () => {
  const told = toldIn("raft", `${THREE_NODES}&outage=${cutOff(1, 333, 669)}`, 691, 706);
  expect(told.map(([sentence]) => sentence)).toContain(
    "Node 1 steps down, because it learns of term 2.",
  );
  expect(told.at(-1)).toEqual([
    "Node 0 sends cmd-3 to node 1, marked as committed.",
    "drops cmd-1 and cmd-2, which were never committed, and takes cmd-3. Node 1: log_len 3 → 2, last_term 1 → 2, commit_index 1 → 2",
  ]);
});

test("a leader says why it can't commit an older leader's entry yet, and with which one it does", () => {
  const told = toldIn("raft", `${THREE_NODES}&outage=${cutOff(1, 243, 1000)}`, 477, 505);
  expect([told[0]?.[0], told.at(-1)?.[0]]).toEqual([
    "Node 0 tells node 2 that it has cmd-0. By node 2's count, 2 of 3 nodes have cmd-0, but node 2 can't commit it yet: it is of term 1, and a leader counts only entries of its own term.",
    "Node 0 tells node 2 that it has cmd-2. cmd-2 is committed: by node 2's count, 2 of 3 nodes have it. With it cmd-0, of term 1, is committed too.",
  ]);
  const { events } = toldEvents(scenarioById(findLab("raft"), "K02"), 1500);
  expect(events[0]?.sentence).toBe(
    "Node 2 appends a no-op at index 2, in term 5: older entries are still uncommitted, and can only commit together with it.",
  );
});

test("what a Raft leader can't commit yet is in a majority of the logs, and of an older term", {
  tags: "deep",
}, () => {
  const lab = findLab("raft");
  const draws = new Draws({ hi: 0, lo: 12 });
  let waiting = 0;
  for (let i = 0; i < 30; i++) {
    const scenario = lab.scenario(lab.random(draws));
    const run = scenario.start();
    for (const { step, sentence } of toldEvents(scenario, 0).events) {
      const words = sentence.match(
        /By node (\d+)'s count, (\d+) of \d+ nodes have (\S+), but node \1 can't commit it yet: it is of term (\d+)/,
      );
      if (words === null) continue;
      waiting++;
      while (run.step_index <= step) run.step();
      const [count, leader, term] = [words[2], words[1], words[4]].map(Number);
      const command = words[3] === "no-op" ? "" : words[3];
      const entries = run.scope().map((_, node) => [...(run.log?.(node, null) ?? [])]);
      const holders = entries.filter((log) =>
        log.some((one) => one.command === command && Number(one.reign) === term),
      );
      expect(holders.length, sentence).toBeGreaterThanOrEqual(count);
      expect(count).toBeGreaterThan(entries.length / 2);
      const [role, current] = run.scope()[leader] ?? [];
      expect([role, Number(current) > term]).toEqual(["Leader", true]);
    }
  }
  expect(waiting).toBeGreaterThan(1);
});

test("a Paxos leader names what it proposes again, and a node the value that it gives up", () => {
  const query = `${THREE_NODES.replace("1000", "1200")}&outage=${cutOff(1, 336, 850)}`;
  expect(toldIn("paxos", query, 477, 478).at(-1)?.[0]).toBe(
    "Node 0 has enough promises and leads under ballot 2.0. It proposes val-0 again.",
  );
  expect(toldIn("paxos", query, 881, 882)[0]).toEqual([
    "Node 0 tells node 1 that val-2 is decided for slot 1.",
    "drops val-1, which was never committed, and takes val-2. Node 1: learned_len 1 → 2, first_unlearned 1 → 2",
  ]);
});

test("a leader steps down right after the answer that tells it of a newer term", () => {
  const told = toldIn("raft", `${THREE_NODES}&outage=${cutOff(1, 350, 700)}`, 742, 743);
  expect(told.map(([sentence]) => sentence)).toEqual([
    "Node 0 refuses node 1 as its leader: node 0 is in term 2 already.",
    "Node 1 steps down, because it learns of term 2.",
    "Node 0 sends cmd-3 to node 1, marked as committed.",
  ]);
});

test("a node isn't said to have no contact with a leader if it has heard from one", async () => {
  const [{ simulated }] = await changedScenarios(
    scenarioById(findLab("raft"), "A"),
    "append-no-reset",
  );
  const heard = "Node 0's election timer runs out, though it heard from node 1 in tick 392.";
  for (const from of [0, 420]) {
    const { events } = toldEvents(simulated, from);
    expect(events.find(({ step }) => step === 425)?.sentence).toBe(heard);
  }
});

/** Five nodes. The leader, node 1, is cut off while node 0, whose log is empty, stands in the same term. */
function splitVote() {
  const outage = [
    [0, 60, 200],
    [1, 200, 340],
    [2, 340, 480],
  ].flatMap(([node, from, until]) =>
    [0, 1, 2, 3, 4]
      .filter((id) => id !== node)
      .flatMap((id) => [`${from},${until},${node},${id}`, `${from},${until},${id},${node}`]),
  );
  const query = `seed=77&nodes=5&rounds=600&proposals=60&outage=${outage}`;
  return findLab("raft").scenario(new Map(new URLSearchParams(query)));
}

test("a refused vote has the reason that the program had, and a wrong vote says what it breaks", async () => {
  const right = splitVote();
  const told = async (bug: string | null, from = 249) => {
    const scenario = bug === null ? right : (await changedScenarios(right, bug))[0].scenario;
    return toldEvents(scenario, from)
      .events.filter(({ step, sentence }) => step < 253 && /Node [23]\b.* vote/.test(sentence))
      .map(({ step, sentence }) => `${step} ${sentence}`);
  };
  const behind =
    "251 Node 3 refuses node 0 its vote: node 0's log is behind (it is empty, node 3's ends in term 1).";
  const voted = "252 Node 2 refuses node 0 its vote: node 2 has voted for node 1.";
  expect(await told(null)).toEqual([behind, voted]);
  expect(await told(null, 251)).toEqual([behind, voted]);
  const twice = "Node 2 votes for node 0, though it has already voted for node 1 in term 1.";
  expect(await told("vote-ignores-voted-for")).toEqual([
    `249 ${twice}`,
    behind,
    "252 Node 2's vote from tick 249 reaches node 0.",
  ]);
  expect(await told("vote-ignores-log")).toEqual([
    "251 Node 3 refuses node 0 its vote: node 3 has voted for node 1.",
    voted,
  ]);
  // A program that compares logs wrongly may not have seen that one is behind.
  expect(await told("vote-by-length")).toEqual(await told("vote-ignores-log"));
  // Of an unknown change, the state doesn't show which of the two reasons counts.
  const unknown = toldEvents({ ...right, bugs: null }, 249).events;
  expect(unknown.map(({ sentence }) => sentence)).toContain("Node 3 refuses node 0 its vote.");
});

test("a right node's refusal always has a reason", { tags: "deep" }, () => {
  const lab = findLab("raft");
  const draws = new Draws({ hi: 0, lo: 99 });
  const refusals = Array.from({ length: 40 }, () => lab.scenario(lab.random(draws)))
    .flatMap((scenario) => toldEvents(scenario, 0).events)
    .filter(({ sentence }) => / refuses .* its vote/.test(sentence));
  expect(refusals.length).toBeGreaterThan(10);
  for (const { sentence } of refusals) expect(sentence).toContain(" its vote: ");
});

test("a leader whose old timer runs out as it steps down isn't said to miss a leader", async () => {
  const [{ scenario }] = await changedScenarios(splitVote(), "step-down-no-reset");
  const { events } = toldEvents(scenario, 484);
  const own = events.find(({ nodes, messages }) => messages.length === 0 && nodes[0] === 1);
  expect([own?.step, own?.sentence]).toEqual([
    484,
    "Node 1 has led until now, and stands for election.",
  ]);
});

test("a vote that resets a node's timer doesn't count as contact with a leader", () => {
  const { events } = toldEvents(scenarioById(findLab("raft"), "T16"), 1200);
  expect(events.find(({ step }) => step === 1248)?.sentence).toBe(
    "Node 1 has heard from no leader since tick 1081 and stands for election.",
  );
});

test("in ZAB, the events say whom a node follows and why", () => {
  const told = toldIn("zab", `${THREE_NODES}&outage=${cutOff(2, 340, 600)}`, 560, 670);
  const sentences = told.map(([sentence]) => sentence);
  expect(sentences).toContain(
    "Node 0 has enough votes for node 1 and follows it now: among equal histories, the highest id wins.",
  );
  expect(sentences).toContain("Node 2 follows node 1, which leads epoch 2.");
  expect(told).toContainEqual(["Node 1 sends node 2 a heartbeat as the leader of epoch 2.", ""]);
});

test("a message has the tick of its sending if its sender has changed its state since", () => {
  const { events } = toldEvents(scenarioById(findLab("zab"), "A"), 0);
  expect(events.slice(2, 5).map(({ step, sentence }) => `${step} ${sentence}`)).toEqual([
    "2 Nodes 0 and 1 have enough votes for node 2 and follow it now: among equal histories, the highest id wins.",
    "3 Message from tick 0: node 1 tells all others that it votes for itself.",
    "4 Node 0 tells all others that it follows node 2.",
  ]);
});

describe.each(LABS)("the told events of $id", (lab) => {
  const draws = new Draws({ hi: 0, lo: 11 });
  const scenarios = Array.from({ length: 3 }, () => lab.scenario(lab.random(draws)));

  test("cover every message and every change of a node's state in the trace", () => {
    const column = lab.scope.columns.findIndex(({ name }) => name === lab.scope.state);
    let told = 0;
    for (const scenario of scenarios) {
      const { events, until } = toldEvents(scenario, 0);
      const range = { from: 0, until, stride: 1 };
      const lines = traceOf(scenario, range, { changes: false, events: true });
      const states = lines.map(({ rows }) => rows.map((row) => row[column]));
      const first = scenario
        .start()
        .scope()
        .map((row) => row[column]);
      told += events.length;
      expect(events.map(({ step }) => step)).toEqual(
        events.map(({ step }) => step).toSorted((a, b) => a - b),
      );
      for (const { step, sentence, messages, nodes } of events) {
        expect(sentence).toMatch(/^[A-Z][^\n]*[^.]\.$/);
        expect(sentence).not.toMatch(/undefined|NaN|\[object/);
        expect(nodes.length).toBeGreaterThan(0);
        expect(sentence.includes("lost")).toBe(messages[0]?.kind === "lost");
        for (const { kind, tick, seq } of messages) {
          const seen = (lines[tick]?.events ?? []).filter(isMessage);
          expect(seen.some((one) => one.seq === seq && one.kind === kind)).toBe(true);
        }
        if (messages[0] !== undefined) expect(messages[0].tick).toBe(step);
      }
      const actors = Map.groupBy(events, ({ step }) => step);
      for (const [step, row] of states.entries()) {
        for (const [node, state] of row.entries()) {
          if (state === (states[step - 1] ?? first)[node]) continue;
          expect(actors.get(step)?.some(({ nodes }) => nodes.includes(node))).toBe(true);
        }
      }
    }
    expect(told).toBeGreaterThan(100);
  });
});

test.each(["raft", "zab", "paxos"])("%s says correctly how many nodes have an entry", (id) => {
  const lab = findLab(id);
  const draws = new Draws({ hi: 0, lo: 12 });
  let committed = 0;
  for (let i = 0; i < 6; i++) {
    const scenario = lab.scenario(lab.random(draws));
    const run = scenario.start();
    for (const { step, sentence } of toldEvents(scenario, 0).events) {
      const words =
        sentence.match(/(\S+) (?:is|are) committed: (?:by node \d+'s count, )?(\d+) of/) ??
        sentence.match(/decides (\S+) for slot \d+: by node \d+'s count, (\d+) of/);
      if (words === null) continue;
      const command = words[1] === "no-op" ? "" : words[1];
      while (run.step_index <= step) run.step();
      const { nodes } = readDump(lab.layout, run.dump()) as { nodes: DumpObject[] };
      const holders = nodes.filter((node) => {
        const log = (node["log"] ?? node["history"] ?? node["accepts"]) as DumpObject[];
        return log.some(({ payload, value }) => (payload ?? value) === command);
      });
      expect(holders.length, sentence).toBeGreaterThanOrEqual(Number(words[2]));
      expect(Number(words[2])).toBeGreaterThan(nodes.length / 2);
      committed++;
    }
  }
  expect(committed).toBeGreaterThan(20);
});

test("a part of a long run begins where the previous one ended", () => {
  const scenario = scenarioById(findLab("kv"), "B");
  const first = toldEvents(scenario, 0);
  expect(first.until).toBeLessThanOrEqual(scenario.steps);
  const later = toldEvents(scenario, 1500);
  expect(later.events[0]).toEqual(first.events.find(({ step }) => step === 1500));
  expect(toldEvents(scenario, scenario.steps).events).toEqual([]);
});

test.each([
  ["raft", "K02"],
  ["paxos", "E"],
])("a part of the story of %s %s has the events of the whole, in their places", (lab, id) => {
  const scenario = scenarioById(findLab(lab), id);
  const whole = toldEvents(scenario, 0).events;
  for (const from of [241, 490, 780, 830]) {
    const said = (events: typeof whole) =>
      events.flatMap(({ step, sentence }) => (step < from ? [] : `${step} ${sentence}`));
    expect(said(toldEvents(scenario, from, true).events)).toEqual(said(whole));
  }
});

test("a deed is the same whatever its reason", () => {
  const scenario = scenarioById(findLab("zab"), "A");
  const { lab } = scenario;
  const became: Telling["became"] = (change) => {
    const words = lab.telling?.became?.(change);
    return words ? [words[0], words[1], "it has another reason"] : null;
  };
  const telling = { ...(lab.telling as Telling), became };
  const [one, other] = [scenario, { ...scenario, lab: { ...lab, telling } }].map((run) =>
    toldEvents(run, 0).events.find(({ kind }) => kind === "Following"),
  );
  expect(one?.sentence).not.toBe(other?.sentence);
  expect(one?.deed).toMatch(/follow it now$/);
  expect(other?.deed).toBe(one?.deed);
});

describe("a run with a bug", () => {
  async function toldWith(lab: string, id: string, bug: string) {
    const [{ simulated }] = await changedScenarios(scenarioById(findLab(lab), id), bug);
    return toldEvents(simulated, 0).events.flatMap(({ sentence, effects }) => [
      sentence,
      ...effects.flatMap(({ node, replaces }) => (replaces ? `${node} ${replaces}` : [])),
    ]);
  }

  test("names the node that has committed a dropped entry", async () => {
    expect(await toldWith("raft", "K03", "vote-ignores-log:0")).toContain(
      "5 drops cmd-24, though node 0 has committed it, and takes cmd-37",
    );
  });

  test("says whose count it is if fewer nodes have a committed entry", async () => {
    const lab = findLab("raft");
    const { unsafe_in } = lab.bugs.find(({ id }) => id === "match-from-length") ?? {};
    const run = lab.scenario(new Map(new URLSearchParams(unsafe_in)));
    const [{ simulated }] = await changedScenarios(run, "match-from-length");
    expect(toldEvents(simulated, 316).events.map(({ parts }) => parts?.[1])).toContain(
      "cmd-0 is committed: by node 0's count, 2 of 3 nodes have it.",
    );
  });

  test.each([
    ["raft", "K03", "vote-ignores-log"],
    ["raft", "K02", "next-index-plus-one"],
    ["paxos", "K05", "recovery-first-promise"],
    ["zab", "K04", "leader-not-self-accepting"],
  ])("gets no words that only follow from the rules: %s %s %s", async (lab, id, bug) => {
    const concluded = /never committed|lacks the entry|leader lacks|than its own|too few others/;
    expect((await toldWith(lab, id, bug)).filter((one) => concluded.test(one))).toEqual([]);
  });
});
