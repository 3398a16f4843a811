import { expect, test } from "vitest";
import { LABS } from "../../../src/labs/index.ts";
import { shownRule, shownRuleOfCause } from "../../../src/web/model/shown_rule.ts";

const quoted = (lab: string, bug: string) => shownRuleOfCause(lab, { bug, changes: [] });

test("a quote begins by explaining its message", () => {
  expect(quoted("raft", "vote-ignores-log")?.lead).toMatch(
    /^RequestVote: a candidate asks for a vote\..*the last has term `l`/,
  );
});

test("the broken step is marked and linked, after the step that it belongs to", () => {
  const { id, paragraphs = [] } = quoted("raft", "truncate-always") ?? {};
  expect(id).toBe("raft#AppendEntries.4.d");
  const texts = paragraphs.map(({ text, isBroken }) => `${isBroken ? "!" : ""}${text.trim()}`);
  expect(texts.join("\n")).toMatch(/^4\. For the k-th carried entry.*^!Nothing else is removed/ms);
  expect(paragraphs.filter(({ isBroken }) => isBroken)).toHaveLength(1);
});

test.each(LABS.filter(({ scope }) => scope.message_types.length > 0))(
  "every message of $id has a meaning, and so has each of its letters",
  (lab) => {
    expect.hasAssertions();
    for (const { name, section } of lab.messages) {
      const lead = shownRule({ rules: [`${lab.id}#${name}`], steps: [] })?.lead;
      expect(lead, section).toBeDefined();
      for (const letter of section.match(/\b[a-z]{1,2}\b/g) ?? []) {
        expect(lead).toContain(`\`${letter}\``);
      }
    }
  },
);
