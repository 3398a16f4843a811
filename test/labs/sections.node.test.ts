import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { withoutBugMarkers } from "../../src/build/bug_markers.ts";
import { hypothesesOf } from "../../src/diagnose/hypotheses/hypotheses.ts";
import { LABS } from "../../src/labs/index.ts";

/**
 * Returns a section such as `raft.md, "Handlers"` with its subsections, in lower case and without
 * links or markers. Returns "" if it doesn't exist.
 */
function textOf(reference: string | null): string {
  const [, name, title] = /^(\w+\.md), "(.+)"$/.exec(reference ?? "") ?? [];
  if (name === undefined) return "";
  const page = readFileSync(join(import.meta.dirname, "../../docs/specification", name), "utf8");
  const parts = [...page.split(/^## /m), ...page.split(/^###? /m)];
  const text = parts.find((part) => part.startsWith(`${title}\n`)) ?? "";
  return withoutBugMarkers(text)
    .replace(/\]\([^)]*\)/g, "]")
    .toLowerCase();
}

/**
 * Maps a cause's key word to the text that its section must contain. Any other word must appear
 * literally.
 */
const KEY_TERMS: Readonly<Record<string, string>> = {
  // Match only the start, because each lab has its own formula.
  delay: "at = t + 1 + splitmix64(",
  remainder: ") % 3",
  step: "for each",
  nodes: "node",
  entries: "key",
};

test.each(LABS)("every section that a cause in $id cites has the rule's key term", async (lab) => {
  const { arrival, loss } = lab.event_rules;
  const cited: { section: string | null; word: string }[] = Object.values(lab.places);
  if (loss !== undefined) {
    cited.push({ section: arrival, word: "delay" }, { section: loss, word: "outage" });
  }
  for (const hypothesis of (await hypothesesOf(lab)).changes) {
    const changes = await hypothesis.describe();
    // Skip mutations of the RIGHT switches. Each is reported as a known bug, which the
    // specification marks at its rule.
    cited.push(...changes.filter(({ rule }) => rule?.breaks !== "RIGHT"));
    const delays = changes.filter(({ of, word }) => of === "misreading" && word === "delay");
    for (const { section } of delays) expect(section).toBe(arrival);
  }
  const distinct = new Map(
    cited.map((citation) => [`${citation.section}: ${citation.word}`, citation]),
  );
  const wrong = [...distinct].filter(([, { section, word }]) => {
    const text = textOf(section);
    return text === "" || !text.includes(KEY_TERMS[word] ?? word.toLowerCase());
  });
  expect(wrong.map(([name]) => name)).toEqual([]);
});

test.each(LABS)("every section that $id names exists on its page", (lab) => {
  const page = join(import.meta.dirname, "../../docs/specification", `${lab.id}.md`);
  const headings = [...readFileSync(page, "utf8").matchAll(/^#+ (.*)$/gm)].map(([, text]) => text);
  const named = [...(lab.messages ?? []), ...(lab.timers ?? []), ...lab.events];
  expect(named.length).toBeGreaterThan(0);
  expect(named.map(({ section }) => section).filter((title) => !headings.includes(title))).toEqual(
    [],
  );
});

test.each(LABS)("$id describes every type of message, in the order of its scope", (lab) => {
  expect((lab.messages ?? []).map(({ name }) => name)).toEqual(lab.scope.message_types);
});
