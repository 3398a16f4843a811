import { describe, expect, test } from "vitest";
import { recogniseDump } from "../../../src/diagnose/recognition/recognise.ts";
import { LABS } from "../../../src/labs/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import {
  diagnosisOfDump,
  expectedOf,
  joined,
  reproducingBugs,
  text,
} from "../../support/diagnoses.ts";
import { published } from "../../support/scenarios.ts";

const OUTPUTS: readonly [what: string, bug: string, print: (dump: Uint8Array) => Uint8Array][] = [
  ["after a log", "debug-text", (dump) => joined(text("[INFO] step\n".repeat(50)), dump)],
  ["before a log", "debug-text", (dump) => joined(dump, text("[INFO] step\n".repeat(50)))],
  ["between lines", "debug-text", (dump) => joined(text("Debug\n"), dump, text("done\n"))],
  ["as numbers", "number-list", (dump) => text(`[${dump.join(", ")}]\n`)],
];

describe.each(LABS)("a correct dump of $id", (lab) => {
  test.each(OUTPUTS)(
    "printed %s is diagnosed as %s, and its scenario is recognised",
    async (_, bug, print) => {
      const expected = await expectedOf(published(lab, "A"));
      const output = print(expected.dump);
      const diagnosis = await diagnosisOfDump(expected, output);
      expect(reproducingBugs(diagnosis)).toEqual([bug]);
      expect(diagnosis.findings[0]?.evidence).toContain("otherwise correct");
      const recognition = await recogniseDump(output, REGISTRY);
      expect([recognition?.lab.id, recognition?.scenario?.id, recognition?.is_guess]).toEqual([
        lab.id,
        "A",
        false,
      ]);
    },
  );
});
