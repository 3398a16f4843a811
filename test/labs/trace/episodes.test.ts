import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { scenarioById, scenarioOfFlags } from "../../../src/labs/define.ts";
import { findLab } from "../../../src/labs/index.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import { isMessage, isTimer } from "../../../src/labs/parts/events.ts";
import type { Episode } from "../../../src/labs/parts/narration.ts";
import { compareNumbers } from "../../../src/labs/parts/narration.ts";
import { type Episodes, episodesOf } from "../../../src/labs/trace/episodes.ts";
import { type TraceLine, traceOf } from "../../../src/labs/trace/lines.ts";
import { sampled } from "../../support/deep.ts";
import { anyScenario } from "../../support/random.ts";

const CLUSTERS = {
  raft: { leading: "Leader", seeking: "Candidate", noun: "Term", number: 1, support: "vote" },
  paxos: { leading: "Leader", seeking: "Candidate", noun: "Ballot", number: 2, support: "promise" },
  zab: { leading: "Leading", seeking: "Looking", noun: "Epoch", number: 2, support: "vote" },
} as const;
type Cluster = keyof typeof CLUSTERS;

/** Looks up in a run's trace what its episodes claim. */
class Witness {
  readonly lines: readonly TraceLine[];
  readonly nodes: readonly number[];
  private readonly scenario: Scenario;

  constructor(scenario: Scenario) {
    const range = { from: 0, until: scenario.steps, stride: 1 };
    this.scenario = scenario;
    this.lines = [...traceOf(scenario, range, { changes: false, events: true })];
    this.nodes = [...(this.lines[0]?.rows.keys() ?? [])];
  }

  /** Who commits a command first and when, and who has it when the run ends. */
  fateOf(command: string) {
    const run = this.scenario.start();
    let committed: { node: number; tick: number } | null = null;
    const has = (node: number) =>
      [...(run.log?.(node, null) ?? [])].find((one) => one.command === command);
    while (run.step_index < run.steps && committed === null) {
      run.step();
      const node = this.nodes.find((id) => has(id)?.isCommitted);
      if (node !== undefined) committed = { node, tick: run.step_index - 1 };
    }
    return { committed, held: this.nodes.filter((node) => has(node) !== undefined) };
  }

  /** The commands in each node's log after a step. */
  logsAfter(step: number): string[][] {
    const run = this.scenario.start();
    while (run.step_index <= Math.min(step, run.steps - 1)) run.step();
    return this.nodes.map((node) => [...(run.log?.(node, null) ?? [])].map((one) => one.command));
  }

  /** When a node's election timer is due, after a step. */
  deadline(node: number, step: number): unknown {
    const { scope, timers } = this.scenario.lab;
    const run = this.scenario.start();
    while (run.step_index <= step) run.step();
    const column = scope.hidden?.findIndex(({ name }) => name === timers?.[0]?.deadline);
    return run.hidden?.()[node]?.[column ?? -1];
  }

  role(node: number, step: number): unknown {
    return this.lines[step]?.rows[node]?.[0];
  }

  /** Messages to a node in the ticks first <= tick < until. */
  messages(kind: string, from: number | null, to: number, first: number, until: number) {
    return this.lines
      .slice(Math.max(0, first), until)
      .flatMap(({ events }) => events ?? [])
      .filter(isMessage)
      .filter((one) => one.kind === kind && one.to === to && (from === null || one.from === from));
  }

  hasElectionTimer(node: number, step: number): boolean {
    const events = this.lines[step]?.events ?? [];
    return events.some((one) => isTimer(one) && one.node === node && one.timer === "election");
  }

  commands(node: number, from: number, until: number): unknown[] {
    return this.lines
      .slice(from, until)
      .flatMap(({ events }) => events ?? [])
      .filter((event) => event.kind === "injected" && (event as { node: number }).node === node)
      .map((event) => {
        const { payload, value } = event as { payload?: unknown; value?: unknown };
        return payload ?? value;
      });
  }

  /** All candidacies and new leaders, with their number and tick. */
  candidacies(lab: Cluster): { node: number; number: string; tick: number }[] {
    const { leading, seeking, number } = CLUSTERS[lab];
    return this.lines.flatMap(({ rows, step }) =>
      [...rows.entries()].flatMap(([node, row]) => {
        const before = this.lines[step - 1]?.rows[node];
        const isNew = before?.[0] !== row[0] || before?.[number] !== row[number];
        const stands = row[0] === seeking && isNew;
        const leads = row[0] === leading && before?.[0] !== leading && before?.[0] !== seeking;
        return stands || leads ? [{ node, number: String(row[number]), tick: step }] : [];
      }),
    );
  }
}

const ids = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);

/** Checks the elected node and all reasons in an episode. */
function checkElection(lab: Cluster, { title, from, until, sentences }: Episode, seen: Witness) {
  const { leading, noun, number, support } = CLUSTERS[lab];
  const won = title.match(/^(\w+) ([\d.]+): node (\d+) is elected/);
  if (won !== null) {
    const [, word, reign, node] = won;
    expect(word).toBe(noun);
    expect(seen.role(Number(node), until - 1), title).toBe(leading);
    expect(seen.role(Number(node), until - 2)).not.toBe(leading);
    expect(String(seen.lines[until - 1]?.rows[Number(node)]?.[number])).toBe(reign);
  }
  for (const [i, sentence] of sentences.entries()) {
    const major = sentence.match(
      /^Node \d+ now has (\d+) of (\d+) (\w+)s, including its own, so it (?:leads|tries to lead) .*from tick (\d+) on\.$/,
    );
    expect(major !== null, sentence).toBe(sentence.includes("including its own"));
    if (major !== null) {
      const [, has, all, what, tick] = major;
      expect(what).toBe(support);
      expect(Number(all)).toBe(seen.nodes.length);
      // If there are many, the sentence has their number.
      const counts = sentences.slice(0, i).flatMap((one) => {
        const [, others, count] =
          /^(?:Nodes? ([\d, and]+)|(\d+) nodes) (?:votes?|promises?) /.exec(one) ?? [];
        return Number(count ?? new Set(ids(others ?? "")).size) + 1;
      });
      expect(counts, sentence).toContain(Number(has));
      expect(Number(has)).toBe(Math.floor(seen.nodes.length / 2) + 1);
      expect(Number(tick)).toBe(until - 1);
    }
    const heard = sentence.match(
      /^Node (\d+) has (?:heard from no leader|got no .* sign of life) since tick (\d+)(?::|\.)/,
    );
    if (heard !== null) {
      const [node, tick] = [Number(heard[1]), Number(heard[2])];
      expect(seen.messages("delivered", null, node, tick, tick + 1).length).toBeGreaterThan(0);
    }
    const lost = sentence.match(/^Node (\d+) .*: (\d+) messages? from node (\d+) w/);
    if (lost !== null) {
      const [node, count, sender] = lost.slice(1).map(Number) as [number, number, number];
      const due = sentences
        .slice(i)
        .join(" ")
        .match(/In tick (\d+) its election timer/);
      const [since, end] = [Number(heard?.[2] ?? -1), Number(due?.[1]) + 1];
      // A message may be lost before or after the one that the node hears in the same tick.
      const [least, most] = [since + 1, since].map((first) =>
        seen.messages("lost", sender, node, first, end),
      );
      expect(count, sentence).toBeGreaterThanOrEqual(least?.length ?? NaN);
      expect(count, sentence).toBeLessThanOrEqual(most?.length ?? NaN);
      const cut = Number(sentence.match(/is cut in ticks? (\d+)/)?.[1] ?? 0);
      expect(
        least?.filter(({ tick }) => tick < cut),
        sentence,
      ).toEqual([]);
    }
    const restart = sentence.match(/restarted node (\d+)'s timer in tick (\d+)/);
    if (restart !== null) {
      const [node, tick] = [Number(restart[1]), Number(restart[2])];
      expect(seen.deadline(node, tick - 1), sentence).not.toBe(seen.deadline(node, tick));
      expect(sentences[i + 1]).toContain(`In tick ${seen.deadline(node, tick)} its election timer`);
    }
    const learns = sentence.match(/^In tick (\d+) node (\d+) learns of \w+ [\d.]+ from node (\d+)/);
    if (learns !== null) {
      const [tick, node, sender] = learns.slice(1).map(Number) as [number, number, number];
      expect(seen.messages("delivered", sender, node, tick, tick + 1).length).toBeGreaterThan(0);
      expect(seen.role(node, tick)).toBe("Follower");
    }
  }
  // A sentence about a timer refers to the node named before it.
  const timers = [...sentences.join(" ").matchAll(/In tick (\d+) its election timer runs out/g)];
  for (const [, tick] of timers) {
    expect(seen.nodes.some((node) => seen.hasElectionTimer(node, Number(tick)))).toBe(true);
  }
  expect(from).toBeLessThan(until);
}

/** Checks that each term or ballot occurs once, and that an episode about several of them has the right count. */
function checkNumbers(lab: Cluster, elections: readonly Episode[], seen: Witness): void {
  const all = seen.candidacies(lab);
  const numbers = [...new Set(all.map(({ number }) => number))].sort(compareNumbers);
  const told = elections.flatMap(({ title }) => {
    const several = title.match(/^\w+s ([\d.]+) to ([\d.]+): nodes? .+ stands? (\d+) times/);
    if (several === null) return [title.match(/^\w+ ([\d.]+):/)?.[1] as string];
    const [, first = "", last = "", times] = several;
    const own = numbers.slice(numbers.indexOf(first), numbers.indexOf(last) + 1);
    expect(all.filter(({ number }) => own.includes(number)).length, title).toBe(Number(times));
    return own;
  });
  expect(told.sort(compareNumbers)).toEqual(numbers);
  const { leading, number } = CLUSTERS[lab];
  for (const { title } of elections) {
    const nobody = title.match(/^\w+ ([\d.]+): nobody wins, /);
    const has = seen.lines.some(({ rows }) =>
      rows.some((row) => row[0] === leading && String(row[number]) === nobody?.[1]),
    );
    expect(has, title).toBe(false);
  }
}

/** Checks that there is an episode for each node that looks for a leader. */
function checkSearches(elections: readonly Episode[], seen: Witness): void {
  for (const { rows, step } of seen.lines) {
    for (const [node, [role]] of rows.entries()) {
      if (role !== "Looking") continue;
      const own = elections.some(({ nodes, from }) => nodes.includes(node) && from <= step);
      expect(own, `node ${node}, tick ${step}`).toBe(true);
    }
  }
}

/** Checks what a sentence says became of commands that their leader did not commit. */
function checkFate(sentence: string, commands: readonly unknown[], seen: Witness): void {
  const [names] = sentence.match(/\w+-\d+(?: and \w+-\d+| to \w+-\d+)?/) ?? [""];
  const ticks = (sentence.match(/in ticks? (\d+)(?: to (\d+))?\.$/) ?? []).slice(1);
  const [from = Number.NaN, until = from] = ticks.filter((one) => one !== undefined).map(Number);
  for (const command of names.split(/ and | to /)) {
    expect(commands, sentence).toContain(command);
    const { committed, held } = seen.fateOf(command);
    if (sentence.includes("commits")) {
      expect(committed?.tick, sentence).toBeGreaterThanOrEqual(from);
      expect(committed?.tick).toBeLessThanOrEqual(until);
      expect(sentence).toMatch(
        new RegExp(`(node ${committed?.node}[ ,]|Node ${committed?.node} )`),
      );
    } else {
      expect(committed, sentence).toBeNull();
      expect(held.length > 0, sentence).toBe(!/drop|replacement for/.test(sentence));
    }
  }
}

/** Checks that a node which is said to be behind lacks a command of its leader. */
function checkBehind(sentence: string, leader: number, until: number, seen: Witness): void {
  const logs = seen.logsAfter(until);
  const [, who = "", lacked = ""] =
    /, nodes? (.+?) \w+ behind: \w+ lacks? (.+?)\./.exec(sentence) ?? [];
  for (const node of ids(who)) {
    const missing = logs[leader]?.filter((one) => !logs[node]?.includes(one));
    expect(missing, sentence).toEqual(expect.arrayContaining(lacked.match(/\w+-\d+/g) ?? [null]));
    expect(missing?.length).toBeGreaterThanOrEqual(
      Number(/(\d+) committed/.exec(lacked)?.[1] ?? 1),
    );
  }
}

/** Checks that nothing arrives over a link that is said to be cut. */
function checkLost(sentence: string, leader: number, until: number, seen: Witness): void {
  const [, from, last = until - 1, who = ""] =
    /ticks? (\d+)(?: to (\d+))?.*? nodes? (.+) are lost/.exec(sentence) ?? [];
  const end = sentence.startsWith("In tick ") ? from : last;
  expect(ids(who), sentence).not.toEqual([]);
  for (const node of ids(who)) {
    const [src, dst] = sentence.includes("answers") ? [node, leader] : [leader, node];
    expect(seen.messages("delivered", src, dst, Number(from), Number(end) + 1)).toEqual([]);
  }
}

function checkLeadership(
  { from, until, nodes, title, sentences }: Episode,
  lab: Cluster,
  seen: Witness,
) {
  const { leading } = CLUSTERS[lab];
  const [node = -1] = nodes;
  for (let step = from; step < until; step++) expect(seen.role(node, step)).toBe(leading);
  // A leader still acts in the tick in which it steps down.
  const commands = seen.commands(node, from, until + 1);
  const isAgain = sentences[0]?.startsWith("It first proposes") === true;
  const told = sentences.find((one) => one.startsWith(`Node ${node} proposes`)) ?? "";
  if (commands.length === 0)
    expect(told).toBe(`Node ${node} proposes no ${isAgain ? "new " : ""}command.`);
  else {
    expect(told).toContain(String(commands[0]));
    expect(told).toContain(String(commands.at(-1)));
    if (commands.length > 2) expect(told).toContain(`${commands.length} commands`);
    if (!told.includes(", but ")) {
      const tick = Number(told.match(/ by tick (\d+)\.$/)?.[1]);
      expect(tick, told).toBeGreaterThanOrEqual(from);
      expect(tick).toBeLessThanOrEqual(until);
    }
  }
  if (told.includes("can't commit")) {
    const { committed } = seen.fateOf(String(commands[0]));
    expect(committed?.node === node && committed.tick <= until, told).toBe(false);
  }
  const last = sentences.findIndex((one) =>
    /^(In tick \d+ node \d+ |Node \d+ (leads until|still acts|still waits))/.test(one),
  );
  const end = sentences[last]?.match(/^In tick (\d+) node \d+ (?:learns|has heard|looks)/);
  for (const sentence of sentences.slice(isAgain ? 1 : 0)) {
    if (sentence.includes(" behind: ")) checkBehind(sentence, node, until, seen);
    else if (sentence.includes(" are lost: ")) checkLost(sentence, node, until, seen);
    else if (
      sentence !== told &&
      sentence !== sentences[last] &&
      !sentence.includes("had proposed")
    )
      checkFate(sentence, commands, seen);
  }
  if (end) {
    expect(Number(end[1])).toBe(until);
    expect(seen.role(node, until)).not.toBe(leading);
  } else {
    const [, other, tick] =
      /though node (\d+) leads .* from tick (\d+) on\.$/.exec(sentences[last] ?? "") ?? [];
    if (other === undefined)
      expect(sentences[last]).toMatch(/^Node \d+ (leads until|still waits .* when) the run ends/);
    else
      expect([seen.role(Number(other), Number(tick)), Number(tick) > from]).toEqual([
        leading,
        true,
      ]);
    expect(until).toBe(seen.lines.length);
  }
  expect(title).toMatch(/^Node \d+ (leads|tries to lead) /);
}

/** Checks what a cut's episode says of a leader that it isolates. */
function checkCut({ from, until, sentences }: Episode, lab: Cluster, seen: Witness) {
  for (const sentence of sentences.slice(1)) {
    const [node = -1] = ids(sentence);
    const end = Number(/until tick (\d+)/.exec(sentence)?.[1] ?? until);
    const { leading } = CLUSTERS[lab];
    for (let step = from; step < end; step++) expect(seen.role(node, step)).toBe(leading);
    if (end < until) expect(seen.role(node, end)).not.toBe(leading);
    const commands = seen.commands(node, from, Math.min(end + 1, until)).map(String);
    const ends = commands.filter((_, i) => i === 0 || i === commands.length - 1);
    expect(sentence.match(/\w+-\d+/g) ?? []).toEqual(ends);
    for (const { committed } of ends.map((command) => seen.fateOf(command)))
      expect(committed?.node === node && committed.tick < until, sentence).toBe(false);
  }
}

test("a cut that isolates a leader says what follows, and another one doesn't", () => {
  const cuts = byKind(episodesOf(scenarioById(findLab("raft"), "T08")), "cut");
  expect(cuts.map(({ sentences }) => sentences.slice(1))).toEqual([
    [],
    [
      "Node 0 can't reach a quorum, but goes on leading: it proposes 22 commands, cmd-37 to cmd-58, and can't commit them while it is cut off.",
    ],
  ]);
});

const byKind = ({ listed }: Episodes, kind: string) =>
  listed.filter((episode) => episode.kind === kind);

/** A leader proposes in the tick in which it steps down, which few random runs have. */
const EXAMPLES: Record<Cluster, string[]> = {
  raft: ["--seed 50 --nodes 3 --rounds 487 --proposals 173 --outage 203,744,0,1,203,744,0,2"],
  paxos: [
    "--seed 351 --nodes 3 --rounds 800 --proposals 60 --outage 350,650,1,0,350,650,0,1,350,650,1,2,350,650,2,1",
  ],
  zab: [
    "--seed 110 --nodes 3 --rounds 800 --proposals 60 --outage 350,650,2,0,350,650,0,2,350,650,2,1,350,650,1,2",
  ],
};

describe.each(Object.keys(CLUSTERS) as Cluster[])("the episodes of %s", (id) => {
  const lab = findLab(id);

  sampled("agree with the trace", 50, (samples) => {
    let count = 0;
    fc.assert(
      fc.property(anyScenario(lab), (scenario) => {
        const episodes = episodesOf(scenario);
        const seen = new Witness(scenario);
        const elections = byKind(episodes, "election");
        for (const episode of elections) checkElection(id, episode, seen);
        if (id === "zab") checkSearches(elections, seen);
        else checkNumbers(id, elections, seen);
        const leaderships = byKind(episodes, "leadership");
        for (const episode of leaderships) checkLeadership(episode, id, seen);
        for (const episode of byKind(episodes, "cut")) checkCut(episode, id, seen);
        for (const { sentences, steps = [] } of [...elections, ...leaderships]) {
          expect(steps).toEqual(steps.toSorted((a, b) => a - b));
          expect(steps.at(-1)).toBeLessThan(scenario.steps);
          for (const [i, sentence] of sentences.entries()) {
            expect(sentence, "one sentence a line").not.toMatch(/\. /);
            expect(Number(/^In ticks? (\d+)/.exec(sentence)?.[1] ?? steps[i])).toBe(steps[i]);
          }
        }
        count += elections.length;
        // Each new leader must occur in an episode.
        const { leading } = CLUSTERS[id];
        const begun = seen.lines.flatMap(({ rows, step }) =>
          rows.flatMap((row, node) =>
            row[0] === leading && seen.role(node, step - 1) !== leading ? [`${step} ${node}`] : [],
          ),
        );
        expect(episodes.total).toBeLessThanOrEqual(LIMITS.listed_episodes);
        expect(leaderships.map(({ from, nodes }) => `${from} ${nodes[0]}`).sort()).toEqual(
          begun.sort(),
        );
      }),
      { ...samples, examples: EXAMPLES[id].map((flags) => [scenarioOfFlags(lab, flags)]) },
    );
    expect(count).toBeGreaterThan(samples.numRuns / 2);
  });
});

sampled(
  "the episodes of kv cover all operations and say whether each was committed",
  50,
  (samples) => {
    const lab = findLab("kv");
    fc.assert(
      fc.property(anyScenario(lab), (scenario) => {
        const episodes = byKind(episodesOf(scenario), "operations");
        const range = { from: 0, until: scenario.steps, stride: 1 };
        const lines = traceOf(scenario, range, { changes: false, events: true });
        let next = 0;
        for (const { from, until, title, sentences } of episodes) {
          expect(from).toBe(next);
          next = until;
          for (const { events } of lines.slice(from, until)) {
            const [event] = (events ?? []) as unknown as { committed: boolean }[];
            expect(event?.committed).toBe(!/not committed$| waits?, /.test(title));
          }
          const leader = lines[until - 1]?.rows[0];
          const later = title.match(/ committed in operation (\d+)$/);
          if (later !== null) {
            expect(Number(later[1])).toBe(until);
            expect(Number(lines[until]?.rows[0]?.[2])).toBeGreaterThanOrEqual(until);
          }
          expect(sentences.at(-1)).toContain(
            `has ${leader?.[1]} entries in its log, ${leader?.[2]} of them committed.`,
          );
        }
        expect(next).toBe(scenario.steps);
      }),
      samples,
    );
  },
);

const told = ({ listed }: Episodes) =>
  listed.map(({ from, until, title }) => `${from}-${until} ${title}`);

test("a run without an election says so, and who still stands when it ends is named", () => {
  const raft = findLab("raft");
  const { listed } = episodesOf(scenarioById(raft, "D"));
  expect(listed.map(({ title, sentences }) => [title, ...sentences])).toEqual([
    ["Nobody stands for election", "The run ends in tick 199, before an election timer runs out."],
  ]);
  expect(episodesOf(scenarioById(raft, "T04")).listed[1]?.sentences.at(-1)).toBe(
    "When the run ends, nodes 1 and 2 still stand for election.",
  );
});

test("each term has its own election, and the reason if it fails", () => {
  const raft = findLab("raft");
  const episodes = episodesOf(scenarioById(raft, "T16"));
  expect(told(episodes).filter((one) => one.includes(" Term "))).toEqual([
    "234-237 Term 1: node 1 is elected",
    "443-594 Term 2: nobody wins, votes for node 2 are lost",
    "594-884 Term 3: nobody wins, votes for node 2 are lost",
    "827-830 Term 4: node 0 is elected",
    "1079-1282 Term 5: nobody wins, votes for node 2 are lost",
    "1248-1252 Term 6: node 1 is elected",
    "1446-1512 Term 7: nobody wins, votes for node 2 are lost",
  ]);
  const links = [0, 1, 3].flatMap((id) => [`0,5000,2,${id}`, `0,5000,${id},2`]);
  const flags = `--seed 1 --nodes 4 --rounds 5000 --proposals 0 --outage ${links.join()}`;
  expect(told(episodesOf(scenarioOfFlags(raft, flags))).at(-1)).toBe(
    "535-5000 Terms 2 to 21: node 2 is cut off and stands 20 times",
  );
});

test("an election says whose timer ends first, and which refusal makes it fail", () => {
  const flags =
    "--seed 42 --nodes 3 --rounds 1000 --proposals 5 --outage 401,1000,0,1,401,1000,1,0";
  const episodes = episodesOf(scenarioOfFlags(findLab("raft"), flags));
  const first = byKind(episodes, "election")[0];
  expect(first?.sentences).toContain("Timers differ: node 1's ends first.");
  const title = "Term 2: nobody wins, node 2 refuses: its log is newer";
  const failed = byKind(episodes, "election").find((one) => one.title === title);
  expect(failed?.sentences).toContain("Node 2 refuses: its log is newer.");
});

test("an episode says that an election began because the leader was cut off", () => {
  const links = [0, 1, 2, 3].flatMap((id) => [`700,1500,4,${id}`, `700,1500,${id},4`]);
  const flags = `--seed 1 --nodes 5 --rounds 3000 --proposals 12 --outage ${links.join()}`;
  const episodes = episodesOf(scenarioOfFlags(findLab("zab"), flags));
  expect(told(episodes)).toEqual([
    "0-3 Epoch 1: node 4 is elected",
    "2-1181 Node 4 leads epoch 1",
    "700-1500 Node 4 is cut off from all others",
    "859-932 Epoch 2: node 3 is elected",
    "931-3000 Node 3 leads epoch 2",
    "1181-1534 Node 4 looks for a leader until its links are back",
  ]);
  expect(episodes.listed[3]?.sentences).toEqual([
    "Node 2 has heard from no leader since tick 697: 4 messages from node 4 were lost, because the link is cut in ticks 700 to 1499.",
    "In tick 859 its election timer runs out, and it looks for a leader.",
    "Node 3 in tick 910 and node 0 in tick 927 do the same.",
    "Nodes 0 and 2 vote for node 3.",
    "Node 3 now has 3 of 5 votes, including its own, so it leads epoch 2 from tick 931 on.",
  ]);
  expect(episodes.listed[5]?.sentences).toEqual([
    "In tick 1181 node 4, which led, has heard from too few others, and looks for a leader.",
    "From tick 1500 on none of its links is cut.",
    "In tick 1533 it follows again: node 3 leads epoch 2.",
  ]);
});

test.each([
  [
    "raft",
    "K02",
    [
      "cmd-0 had reached no other node: node 0 drops it in tick 1465.",
      "cmd-1 had reached nodes 1, 2 and 4: node 2 commits it in tick 1508.",
      "Node 2 commits cmd-1, which node 3 had proposed, in tick 1508.",
    ],
  ],
  [
    "zab",
    [2, 335, 800],
    [
      "zab-1 had reached node 0, which commits it in tick 592.",
      "zab-2 had reached no other node: node 2 drops it in tick 839.",
      "Node 0 commits zab-1, which node 2 had proposed, in tick 592.",
    ],
  ],
  [
    "paxos",
    [1, 336, 900],
    ["val-2 had reached no other node: node 1 gets a replacement for it in tick 938."],
  ],
] as const)("what becomes of the commands that an old leader of %s left", (id, given, expected) => {
  const lab = findLab(id);
  const outage = (node: number, from: number, until: number) =>
    [0, 1, 2]
      .filter((other) => other !== node)
      .flatMap((other) => [
        `${from},${until},${node},${other}`,
        `${from},${until},${other},${node}`,
      ])
      .join();
  const scenario =
    typeof given === "string"
      ? scenarioById(lab, given)
      : scenarioOfFlags(
          lab,
          `--seed 42 --nodes 3 --rounds 1000 --proposals 5 --outage ${outage(...given)}`,
        );
  const sentences = byKind(episodesOf(scenario), "leadership").flatMap((one) => one.sentences);
  const fates = sentences.filter((one) => /had reached|had proposed/.test(one));
  expect(fates).toEqual(expected);
});

test("only a node whose epoch a majority accepts is said to lead it", () => {
  const titles = byKind(episodesOf(scenarioById(findLab("zab"), "K04")), "leadership").map(
    ({ title }) => title,
  );
  expect(titles.filter((title) => title.endsWith("epoch 4"))).toEqual([
    "Node 2 tries to lead epoch 4",
    "Node 1 tries to lead epoch 4",
  ]);
  expect(titles).toContain("Node 2 leads epoch 6");
});

test.each([
  [
    "T09",
    "Node 4 leads term 3",
    "When the run ends, node 3 is behind: it lacks 3 committed commands, from cmd-1 to cmd-3.",
    /^From tick \d+ on, the answers of node 3 are lost: the link 3 → 4 is cut.$/,
  ],
  [
    "T14",
    "Node 0 leads term 2",
    "When node 0 stops leading, node 2 is behind: it lacks 10 committed commands, from cmd-40 to cmd-49.",
    /683.*, the leader's messages to node 2 are lost: the link 0 → 2 is cut.$/,
  ],
])(
  "a leadership in %s names the follower that stays behind, and the cut",
  (id, title, said, cut) => {
    const { listed } = episodesOf(scenarioById(findLab("raft"), id));
    const { sentences } = listed.find((one) => one.title === title) ?? {};
    expect(sentences).toEqual(expect.arrayContaining([said, expect.stringMatching(cut)]));
  },
);

test("a leadership of Multi-Paxos begins with the values that are proposed again", () => {
  const { listed } = episodesOf(scenarioById(findLab("paxos"), "K05"));
  const { sentences = [] } = listed.find(({ title }) => title.endsWith("under ballot 3.2")) ?? {};
  expect(sentences[0]).toBe("It first proposes val-0 and val-2 again.");
  expect(sentences).toContain("Node 2 proposes val-3, and commits it by tick 818.");
});

test("an episode about several failed elections tells each node's candidacy", () => {
  const { listed } = episodesOf(scenarioById(findLab("paxos"), "K07"));
  const { sentences = [] } = listed.find(({ title }) => title.startsWith("Ballots 2.0")) ?? {};
  expect(sentences.join().match(/(?<=under ballot )\d\.\d/g)).toEqual(["2.0", "2.1"]);
});

test("an election counts all lost messages of the old leader, and says what restarted the timer", () => {
  const { listed } = episodesOf(scenarioById(findLab("raft"), "T14"));
  expect(listed.find(({ title }) => title.startsWith("Term 4"))?.sentences.slice(0, 2)).toEqual([
    expect.stringContaining("since tick 671: 31 messages from node 0 were lost"),
    "Node 2's RequestVote restarted node 1's timer in tick 886.",
  ]);
});
