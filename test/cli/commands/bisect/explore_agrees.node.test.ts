import { expect } from "vitest";
import { bugsOf, variantsOf } from "../../../../src/labs/parts/bug.ts";
import { isKnownToPass } from "../../../../src/labs/parts/suite.ts";
import { zab } from "../../../../src/labs/zab/index.ts";
import { compareWithBug } from "../../../../src/web/engine/bug_comparison.ts";
import { testRows } from "../../../support/deep.ts";
import { mutantProgram, runCli } from "../../support.ts";

const SCENARIOS = zab.suites.flatMap(({ scenarios }) => scenarios.map(({ id }) => id));

/** Each protocol bug of ZAB, with the first scenario that it fails. */
const ROWS = bugsOf(zab.bugs, "protocol").map((bug) => [
  bug.id,
  SCENARIOS.find((id) => !isKnownToPass(zab.suites, id, variantsOf(bug)[0])) ?? "A",
]);

testRows(0, ROWS, { integration: 1 })(
  "Explore's first wrong state is the one that bisect prints: %s in %s",
  async (bug: string, scenario: string) => {
    const subject = { lab: "zab", scenario, parameters: {}, after: null };
    const { firstWrong } = await compareWithBug({ subject, bug: `${bug}:0`, sha256: null });
    const program = mutantProgram(`zab ${bug}`);
    const { stdout } = await runCli([
      "bisect",
      "--lab=zab",
      "--scenario",
      scenario,
      "--program",
      program,
    ]);
    expect(stdout).toContain(
      `the first state that is wrong is the one after tick ${firstWrong.state} (`,
    );
  },
);
