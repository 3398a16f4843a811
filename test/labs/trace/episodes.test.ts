import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { compareDottedNumbers } from "../../../src/base/text/dotted_numbers.ts";
import { scenarioById, scenarioOfFlags } from "../../../src/labs/define.ts";
import { findLab } from "../../../src/labs/index.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import { isTimer } from "../../../src/labs/parts/events.ts";
import type { Episode } from "../../../src/labs/parts/narration.ts";
import { type Episodes, episodesOf } from "../../../src/labs/trace/episodes.ts";
import { type TraceLine, traceOf } from "../../../src/labs/trace/lines.ts";
import { sampled } from "../../support/deep.ts";
import { anyScenario } from "../../support/random.ts";

const CLUSTERS = {
  raft: { leading: "Leader", seeking: "Candidate", noun: "Term", number: 1 },
  paxos: { leading: "Leader", seeking: "Candidate", noun: "Ballot", number: 2 },
  zab: { leading: "Leading", seeking: "Looking", noun: "Epoch", number: 2 },
} as const;
type Cluster = keyof typeof CLUSTERS;

/** A run's trace, against which the claims in its episodes are checked. */
class Witness {
  readonly lines: readonly TraceLine[];
  readonly nodes: readonly number[];

  constructor(scenario: Scenario) {
    const range = { from: 0, until: scenario.steps, stride: 1 };
    this.lines = [...traceOf(scenario, range, { changes: false, events: true })];
    this.nodes = [...(this.lines[0]?.rows.keys() ?? [])];
  }

  role(node: number, step: number): unknown {
    return this.lines[step]?.rows[node]?.[0];
  }

  hasElectionTimer(node: number, step: number): boolean {
    const events = this.lines[step]?.events ?? [];
    return events.some(
      (event) => isTimer(event) && event.node === node && event.timer === "election",
    );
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

  /** All candidacies and new leaders, with their term, ballot or epoch, and their tick. */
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

/** Checks the elected node and all sentences in an episode. */
function checkElection(lab: Cluster, { title, from, until, sentences }: Episode, seen: Witness) {
  const { leading, noun, number } = CLUSTERS[lab];
  const won = title.match(/^(\w+) ([\d.]+): node (\d+) is elected/);
  if (won !== null) {
    const [, word, reign, node] = won;
    expect(word).toBe(noun);
    expect(seen.role(Number(node), until - 1), title).toBe(leading);
    expect(seen.role(Number(node), until - 2)).not.toBe(leading);
    expect(String(seen.lines[until - 1]?.rows[Number(node)]?.[number])).toBe(reign);
  }
  for (const sentence of sentences) {
    const [, node, tick] =
      /^Node (\d+)'s election timer expires in tick (\d+)/.exec(sentence) ?? [];
    if (node) expect(seen.hasElectionTimer(Number(node), Number(tick)), sentence).toBe(true);
    const [, has, all] = /has (\d+) of (\d+) /.exec(sentence) ?? [];
    const { length } = seen.nodes;
    if (has) expect([has, all].map(Number), sentence).toEqual([(length >> 1) + 1, length]);
    if (/ has .* in tick/.test(sentence)) expect(sentence).toContain(`in tick ${until - 1}`);
  }
  expect(from).toBeLessThan(until);
}

/**
 * Checks that each term or ballot occurs once, and that an episode about several of them has the
 * right count.
 */
function checkNumbers(lab: Cluster, elections: readonly Episode[], seen: Witness): void {
  const all = seen.candidacies(lab);
  const numbers = [...new Set(all.map(({ number }) => number))].sort(compareDottedNumbers);
  const reported = elections.flatMap(({ title }) => {
    const several = title.match(/^\w+s ([\d.]+) to ([\d.]+): nodes? .+ starts? (\d+) elections/);
    if (several === null) return [title.match(/^\w+ ([\d.]+):/)?.[1] as string];
    const [, first = "", last = "", times] = several;
    const own = numbers.slice(numbers.indexOf(first), numbers.indexOf(last) + 1);
    expect(all.filter(({ number }) => own.includes(number)).length, title).toBe(Number(times));
    return own;
  });
  expect(reported.sort(compareDottedNumbers)).toEqual(numbers);
  const { leading, number } = CLUSTERS[lab];
  for (const { title } of elections) {
    const nobody = title.match(/^\w+ ([\d.]+): no winner, because /);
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

function checkLeadership(
  { from, until, nodes, title, sentences }: Episode,
  lab: Cluster,
  seen: Witness,
) {
  const { leading } = CLUSTERS[lab];
  const [node = -1] = nodes;
  for (let step = from; step < until; step++) expect(seen.role(node, step)).toBe(leading);
  // Include tick `until`: a leader can still propose in the tick in which it steps down.
  const commands = seen.commands(node, from, until + 1);
  const [proposes = "", end = ""] = sentences;
  const ends = commands.filter((_, i) => i === 0 || i === commands.length - 1);
  expect(proposes.match(/\w+-\d+/g) ?? []).toEqual(ends);
  if (commands.length > 2) expect(proposes).toContain(`${commands.length} commands`);
  expect(seen.role(node, until)).not.toBe(leading);
  expect(end).toContain(until === seen.lines.length ? "until the run ends" : `in tick ${until}`);
  expect(title).toMatch(/^Node \d+ (leads|tries to lead) /);
}

const byKind = ({ listed }: Episodes, kind: string) =>
  listed.filter((episode) => episode.kind === kind);

/** Runs in which a leader proposes in the tick in which it steps down. Few random runs do. */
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

  sampled("agree with the trace", 50, async (samples) => {
    let count = 0;
    await fc.assert(
      fc.property(anyScenario(lab), (scenario) => {
        const episodes = episodesOf(scenario);
        const seen = new Witness(scenario);
        const elections = byKind(episodes, "election");
        for (const episode of elections) checkElection(id, episode, seen);
        if (id === "zab") checkSearches(elections, seen);
        else checkNumbers(id, elections, seen);
        const leaderships = byKind(episodes, "leadership");
        for (const episode of leaderships) checkLeadership(episode, id, seen);
        for (const { sentences } of episodes.listed) expect([1, 2]).toContain(sentences.length);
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
  async (samples) => {
    const lab = findLab("kv");
    await fc.assert(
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
            `log has length ${leader?.[1]}, with ${leader?.[2]} committed.`,
          );
        }
        expect(next).toBe(scenario.steps);
      }),
      samples,
    );
  },
);

const reported = ({ listed }: Episodes) =>
  listed.map(({ from, until, title }) => `${from}-${until} ${title}`);

test("a run without an election says so", () => {
  const raft = findLab("raft");
  const { listed } = episodesOf(scenarioById(raft, "D"));
  expect(listed.map(({ title, sentences }) => [title, ...sentences])).toEqual([
    ["No election starts", "The run ends in tick 199, before any election timer expires."],
  ]);
});

test("each term has its own election, and the reason if it fails", () => {
  const raft = findLab("raft");
  const episodes = episodesOf(scenarioById(raft, "T16"));
  expect(reported(episodes).filter((line) => line.includes(" Term "))).toEqual([
    "234-237 Term 1: node 1 is elected",
    "443-594 Term 2: no winner, because votes for node 2 are lost",
    "594-884 Term 3: no winner, because votes for node 2 are lost",
    "827-830 Term 4: node 0 is elected",
    "1079-1282 Term 5: no winner, because votes for node 2 are lost",
    "1248-1252 Term 6: node 1 is elected",
    "1446-1512 Term 7: no winner, because votes for node 2 are lost",
  ]);
  const links = [0, 1, 3].flatMap((id) => [`0,5000,2,${id}`, `0,5000,${id},2`]);
  const flags = `--seed 1 --nodes 4 --rounds 5000 --proposals 0 --outage ${links.join()}`;
  expect(reported(episodesOf(scenarioOfFlags(raft, flags))).at(-1)).toBe(
    "535-5000 Terms 2 to 21: node 2 is cut off and starts 20 elections",
  );
});

test("a leader that is cut off is replaced, and looks for a leader", () => {
  const links = [0, 1, 2, 3].flatMap((id) => [`700,1500,4,${id}`, `700,1500,${id},4`]);
  const flags = `--seed 1 --nodes 5 --rounds 3000 --proposals 12 --outage ${links.join()}`;
  const episodes = episodesOf(scenarioOfFlags(findLab("zab"), flags));
  expect(reported(episodes)).toEqual([
    "0-3 Epoch 1: node 4 is elected",
    "2-1181 Node 4 leads epoch 1",
    "700-1500 Node 4 is cut off from all others",
    "859-932 Epoch 2: node 3 is elected",
    "931-3000 Node 3 leads epoch 2",
    "1181-1534 Node 4 looks for a leader",
  ]);
  expect(episodes.listed[3]?.sentences).toEqual([
    "Node 2 looks for a leader, starting in tick 859; node 3 joins in tick 910 and node 0 in tick 927.",
    "Node 3 has a majority of the votes in tick 931.",
  ]);
});

test("an election names every node that looks for a leader, including its winner", () => {
  const { listed } = episodesOf(scenarioById(findLab("zab"), "K04"));
  expect(listed.find(({ title }) => title.startsWith("Epoch 3"))).toMatchObject({
    nodes: [1, 3, 4],
    sentences: [
      "Node 4 looks for a leader, starting in tick 958; node 1 joins in tick 1582 and node 3 in tick 1607.",
      "Node 1 has a majority of the votes in tick 1610.",
    ],
  });
});

test("an episode says when a former leader joins the search", () => {
  const flags =
    "--seed 7 --nodes 3 --rounds 1000 --proposals 3 --partition 0,1,0,2,1,0,2,0 --outage 300,1000,1,2,300,1000,2,1";
  const { listed } = episodesOf(scenarioOfFlags(findLab("zab"), flags));
  expect(listed.find(({ title }) => title.includes("for a leader"))).toMatchObject({
    title: "Node 0 looks for a leader, and later nodes 1 and 2 too",
    sentences: expect.arrayContaining(["Node 2 joins the search in tick 555."]),
  });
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
