import { describe, expect, test } from "vitest";
import { formatIdTable, parseIdTable } from "../../scripts/generate/id_table.ts";
import {
  checkReleasedIds,
  describeBrokenIds,
  readReleasedIds,
} from "../../scripts/generate/released_ids.ts";
import { LABS } from "../../src/labs/index.ts";

/** If an id is lost or moved, see "Keep ids stable" in CONTRIBUTING.md. */
test.each(LABS)(
  "$id has every released mutation, rule and step id, in its section",
  async (lab) => {
    expect(readReleasedIds(lab.id).size).toBeGreaterThan(0);
    expect(await checkReleasedIds(lab)).toEqual([]);
  },
);

describe("a table of ids", () => {
  const STATE = 'kv.md, "State"';
  const table = new Map([
    ["kv#State", STATE],
    ["kv#State.a", STATE],
    ["kv#State.Leader.1", STATE],
    ["kv#Operations", 'kv.md, "Operations"'],
    ["log.Log.at:boolean:0a1b2c3", STATE],
    ["log.Log.at:boolean:0a1b2c3-2", STATE],
    ["log.Log.at:comparison:0q9r8s7", STATE],
    ["log.Log.at:logic:1x2y3z4", null],
  ]);

  test.each(["\n", "\r\n"])("is read back as it was written, with line ending %j", (ending) => {
    expect(parseIdTable(formatIdTable(table).replaceAll("\n", ending))).toEqual(table);
  });

  test("is broken by each lost or moved id", () => {
    const current = new Map(table).set("kv#State.b", STATE);
    current.delete("kv#State.a");
    current.delete("log.Log.at:logic:1x2y3z4");
    current.set("log.Log.at:comparison:0q9r8s7", null);
    expect(describeBrokenIds(table, current, [])).toEqual([
      "kv#State.a is lost",
      'log.Log.at:comparison:0q9r8s7 moved from kv.md, "State" to no section',
      "log.Log.at:logic:1x2y3z4 is lost",
    ]);
  });

  test("is broken by a new step in a released rule, but not by a new rule", () => {
    const current = new Map(table).set("kv#State.b", STATE);
    current.set("kv#compact", STATE).set("kv#compact.a", STATE);
    expect(describeBrokenIds(table, current, [])).toEqual([
      "kv#State went from 2 to 3 steps, so its step ids may point to other text",
    ]);
  });

  test.each([
    ["edited", ["log.Log.at:logic:a", "log.Log.at:boolean:b", "log.find:logic:c"]],
    ["moved", ["log.find:logic:a", "log.find:boolean:b"]],
  ])("describes the new id below a lost mutation id, for %s code", (_, added) => {
    const lost = "log.Log.at:logic:1x2y3z4";
    const current = new Map([...table, ...added.map((id) => [id, null])]);
    current.delete(lost);
    const mutations = added.map((id, i) => ({ id, sentence: `Change ${i}.` }));
    expect(describeBrokenIds(table, current, mutations)).toEqual([
      `${lost} is lost; its new id may be:\n  ${added[0]}: Change 0.`,
    ]);
  });
});
