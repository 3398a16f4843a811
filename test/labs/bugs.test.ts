import { describe, expect, test } from "vitest";
import { sha256Hex } from "../../src/base/sha256.ts";
import { instantiateScenario } from "../../src/labs/define.ts";
import { LABS } from "../../src/labs/index.ts";
import { STAYS_SAFE, variantsOf } from "../../src/labs/parts/bug.ts";
import { suiteById } from "../../src/labs/parts/suite.ts";
import { dumpWith } from "../support/bugs.ts";
import { FIXTURES } from "../support/files.ts";
import { scenarioOfArguments } from "../support/scenarios.ts";

/**
 * The results of independent programs with each bug. A row has the bug, its variant, the flags, and
 * the dump's size and hash.
 */
const tableOf = (lab: string): string => FIXTURES[`fixtures/${lab}/bugs.tsv`] as string;

describe.each(LABS)("the known bugs of $id", (lab) => {
  const rows = tableOf(lab.id)
    .trimEnd()
    .split("\n")
    .map((line) => line.split("\t") as [string, string, string, string, string]);

  test("give the same dumps as independent programs with these bugs", async () => {
    const wrong: string[] = [];
    for (const [bug, variant, args, size, sha256] of rows) {
      const dump = dumpWith(scenarioOfArguments(lab, args), { bug, variant: Number(variant) });
      if (dump.length !== Number(size) || (await sha256Hex(dump)) !== sha256) {
        wrong.push(`${bug} ${variant}: ${args}`);
      }
    }
    expect(wrong).toEqual([]);
  });

  test("are all tested, in every variant, except those that can't be seen", () => {
    const bugVariants = lab.bugs.flatMap(({ id, variants, is_observable }) =>
      is_observable ? Array.from({ length: variants }, (_, variant) => `${id} ${variant}`) : [],
    );
    const inTable = new Set(rows.map(([bug, variant]) => `${bug} ${variant}`));
    expect([...inTable].sort()).toEqual(bugVariants.sort());
  });
});

describe("the catalogue of bugs", () => {
  test.each(LABS)("of $id has unique ids, complete descriptions and valid runbook rows", (lab) => {
    const ids = lab.bugs.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    const rows = lab.runbook.map(({ id }) => id);
    for (const bug of lab.bugs) {
      expect(bug.id).toMatch(/^[a-z0-9]+(-[a-z0-9]+)*$/);
      for (const text of [bug.title, bug.description, bug.effect, bug.cause, bug.fix]) {
        expect(text.length).toBeGreaterThanOrEqual(10);
      }
      expect(bug.title).not.toMatch(/\.$/);
      if (bug.runbook !== null) expect(rows).toContain(bug.runbook);
    }
  });

  test.each(LABS)("of $id only calls a bug safe if it breaks no invariant", (lab) => {
    const safe = lab.bugs.filter(({ effect }) => effect.endsWith(STAYS_SAFE));
    expect(safe.length).toBeGreaterThan(0);
    const { scenarios = [] } = suiteById(lab.suites, "catalogue") ?? {};
    const broken = safe.flatMap(variantsOf).filter((bugVariant) =>
      scenarios.some((listed) => {
        const run = instantiateScenario(lab, listed).start({ bugs: [bugVariant] });
        while (run.step_index < run.steps) {
          run.step();
          if (run.violations().length > 0) return true;
        }
        return false;
      }),
    );
    expect(broken).toEqual([]);
  });
});
