import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { hypothesesOf } from "../../../src/diagnose/hypotheses/hypotheses.ts";
import { LABS } from "../../../src/labs/index.ts";
import { paxos } from "../../../src/labs/paxos/index.ts";
import { describeMutation, ruleBrokenAt } from "../../../src/report/diagnosis/mutation_messages.ts";

const page = (name: string) => readFileSync(`docs/specification/${name}.md`, "utf8");
/** Matches identifiers in a sentence: function calls, snake_case and camelCase. */
const NAMES = /\w+(?=\()|\b[a-z]+(?:_[a-z]+)+\b|\b[a-z]+[A-Z]\w*/g;
/** General names that readers know without the specification. */
const PLAIN = new Set(["add", "has", "clear", "fill", "remove", "max", "min", "of", "Set"]);

test.each(LABS)("causes in $id only use names from its specification", async (lab) => {
  const specification = page("kernel") + page(lab.id);
  const isKnown = (name: string) => new RegExp(`\\b${name}\\b`).test(specification);
  const { changes } = await hypothesesOf(lab);
  const titles = new Set<string>();
  const called = new Set<string>();
  for (const hypothesis of changes) {
    for (const change of await hypothesis.describe()) {
      if (change.of !== "simulation") continue;
      const { title, sentence } = describeMutation(lab, change);
      if (hypothesis.bugs.length === 0) titles.add(title);
      for (const [name] of sentence.matchAll(/\w+(?=\()/g)) called.add(name);
      const [, field] = /^The cause is in .*: (.*) is \S+, but should be/.exec(sentence) ?? [];
      if (field !== undefined) expect(isKnown(field), sentence).toBe(true);
    }
  }
  expect(titles).not.toContain("One rule is wrong");
  expect(titles.size).toBeGreaterThan(10);
  const named = [...titles].flatMap((title) => title.match(NAMES) ?? []);
  expect(named.filter((name) => !isKnown(name))).toEqual([]);
  expect([...called].filter((name) => !PLAIN.has(name) && !isKnown(name))).toEqual([]);
});

test.each(LABS)("causes and titles of $id correspond one to one", (lab) => {
  const ofPlaces = Object.entries(lab.places).map(([key, { wrong }]) => [key, wrong]);
  const titles = Object.entries({ ...lab.broken_rules, ...Object.fromEntries(ofPlaces) });
  const pairs = new Set(titles.map(([key, title]) => `${ruleBrokenAt(lab, key)}: ${title}`));
  expect(new Set(titles.map(([, title]) => title)).size).toBe(pairs.size);
  expect(new Set(titles.map(([key]) => ruleBrokenAt(lab, key))).size).toBe(pairs.size);
});

test("a field with its sibling's value may be set or dumped wrongly, unlike a wider one", async () => {
  const { changes } = await hypothesesOf(paxos);
  const checkOf = async (id: string) => {
    const [change] = await changes
      .find((hypothesis) => hypothesis.id === `layout:${id}`)
      .describe();
    return describeMutation(paxos, change).fix;
  };
  expect(await checkOf("nodes[].my_ballot:value-of-promised")).toBe(
    'Check where your program sets nodes[].my_ballot, and check how it is dumped against paxos.md, "Canonical dump".',
  );
  expect(await checkOf("nodes[].role:u32le")).not.toContain("sets");
});
