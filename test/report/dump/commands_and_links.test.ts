import { expect, test } from "vitest";
import { expected } from "../../../src/engine/expected.ts";
import { verify } from "../../../src/engine/verify.ts";
import { afterStep, scenarioById, scenarioOfFlags } from "../../../src/labs/define.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { asText } from "../../../src/library.ts";
import { describePlaceholder } from "../../../src/report/dump/unknown_program.ts";
import { block, renderBlocks } from "../../../src/report/text_parts/block.ts";
import { upgradeCommands } from "../../../src/report/upgrade_commands.ts";

const ORIGIN = "https://oracle.test";
const CUT = scenarioOfFlags(
  kv,
  "--seed 1 --ops 9 --keys 2 --scenario partition --cut 1,2 --cut-from 3",
);

async function reportOnHash(scenario, context = {}) {
  return verify(await expected(scenario), "0".repeat(64), {
    registry: REGISTRY,
    until: "place",
    ...context,
  });
}

test("a link comes from a block's rule, never from its text", () => {
  const hint = block("hint", 'See zab.md, "Node state".');
  const citing = { ...hint, cites: "zab#Node-state" };
  expect(renderBlocks([hint], { origin: ORIGIN })).toHaveLength(1);
  expect(renderBlocks([citing])).toHaveLength(1);
  expect(renderBlocks([citing], { origin: ORIGIN })[1].trim()).toBe(
    `${ORIGIN}/specification/zab#Node-state`,
  );
});

test.each([{ origin: ORIGIN }, { assay: "npx assay" }])(
  "an old report's commands are parsed back into their origin and arguments, with %j",
  async (context) => {
    for (const scenario of [scenarioById(zab, "D"), afterStep(CUT, "4")]) {
      const report = await reportOnHash(scenario, context);
      delete report.reproduce.arguments.course_command;
      const { origin: _, arguments: __, ...strings } = report.reproduce;
      const saved = { ...report, reproduce: strings };
      expect(upgradeCommands(saved)).toEqual(report);
      expect(asText(saved, { details: true })).toBe(asText(report, { details: true }));
    }
  },
);

test("the placeholder is explained only below a command that has it", () => {
  expect(describePlaceholder("./YOUR_PROGRAM --dump", "clusterctl workload")).toMatch(/^Include/);
  expect(describePlaceholder("assay expected --lab kv", "clusterctl workload")).toBeNull();
});

test("only a lab whose program has a subcommand explains the placeholder", async () => {
  const textOf = async (scenario) => asText(await reportOnHash(scenario), { details: true });
  expect(await textOf(CUT)).toContain(
    "Include any subcommand in ./YOUR_PROGRAM (./clusterctl workload)",
  );
  expect(await textOf(scenarioById(zab, "D"))).not.toContain("subcommand");
});
