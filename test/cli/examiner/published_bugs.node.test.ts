import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { scenarioById } from "../../../src/labs/define.ts";
import { findLab } from "../../../src/labs/index.ts";
import { diagnosisBlocks } from "../../../src/report/blocks.ts";
import { summarizeWithNextStep } from "../../../src/report/text.ts";
import { renderBlocks } from "../../../src/report/text_parts/block.ts";
import { HANDLERS } from "../../../src/web/engine/engine.ts";
import { BRIEF } from "../efforts.ts";
import {
  type CommandResult,
  mutantProgram,
  ROOT,
  run,
  runCli,
  temporaryFolder,
  write,
} from "../support.ts";
import { PUBLISHED_BUGS, type PublishedBug } from "./published_bugs.ts";

/** Checks that every way of using Assay reports every published bug. */

let oracle: Promise<MiniflareOracle> | undefined;
afterAll(async () => (await oracle)?.stop());

/** Starts the oracle on first use. */
async function oracleUrl(): Promise<string> {
  oracle ??= startOracle();
  return (await oracle).url;
}

async function dumpOf({ lab, scenario }: PublishedBug, program: string) {
  const { flags } = scenarioById(findLab(lab), scenario);
  const { code, stdout } = await run("sh", ["-c", `${program} ${flags} --dump`]);
  expect(code).toBe(0);
  return new Uint8Array(Buffer.from(stdout, "latin1"));
}

/** The smallest suite that has the bug's scenario. */
function suiteOf({ lab, scenario }: PublishedBug): string {
  const { suites } = findLab(lab);
  return suites.find(({ scenarios }) => scenarios.some(({ id }) => id === scenario))?.id ?? "";
}

async function outputOfFailure(command: Promise<CommandResult>): Promise<string> {
  const { code, stdout } = await command;
  expect(code).not.toBe(0);
  return stdout;
}

/**
 * Renders the report on one dump, with details if the scenario is unpublished and the cause
 * ambiguous.
 */
async function reportOnDump(
  { lab, scenario }: PublishedBug,
  render: (isDetailed: boolean) => Promise<string>,
): Promise<string> {
  const short = await render(false);
  const isPublished = scenarioById(findLab(lab), scenario).published !== null;
  return !isPublished && /\bcause +ambiguous/.test(short) ? render(true) : short;
}

/** Skips shrinking and the proof, which aren't needed to identify a bug. The last test has both. */
const ONLY_NAMING = { ...BRIEF, shrinkAttempts: 0 };

/** The ways of using Assay. Each returns the text that the user sees. */
const ROUTES: Record<string, (bug: PublishedBug, program: string) => Promise<string>> = {
  async "a posted dump"(bug, program) {
    const url = `${await oracleUrl()}/v1/labs/${bug.lab}/verify?scenario=${bug.scenario}&format=text`;
    const request = { method: "POST", body: await dumpOf(bug, program) };
    return reportOnDump(bug, async (isDetailed) =>
      (await fetch(`${url}&details=${Number(isDetailed)}`, request)).text(),
    );
  },
  async "the curl job"(bug, program) {
    const env = { ORACLE: await oracleUrl(), LAB: bug.lab, SUITE: suiteOf(bug), PROGRAM: program };
    return outputOfFailure(
      run("bash", [join(ROOT, "conformance/examples/post_dumps.sh")], { env }),
    );
  },
  async verify(bug, program) {
    const file = write(temporaryFolder(), "dump.bin", await dumpOf(bug, program));
    const args = ["verify", "--lab", bug.lab, "--scenario", bug.scenario, file];
    return reportOnDump(bug, (isDetailed) =>
      outputOfFailure(runCli(isDetailed ? [...args, "--details"] : args)),
    );
  },
  exam: (bug, program) =>
    outputOfFailure(
      runCli(["exam", "--lab", bug.lab, "--suite", suiteOf(bug), "--program", program]),
    ),
  explain: ({ lab }, program) =>
    outputOfFailure(
      runCli(["explain", "--lab", lab, "--program", program], { effort: ONLY_NAMING }),
    ),
  async "the web UI's engine"(bug, program) {
    const subject = { lab: bug.lab, scenario: bug.scenario, parameters: {}, after: null };
    const submission = { dump: await dumpOf(bug, program), sha256: null };
    const { report } = await HANDLERS.explain({ subject, submission, origin: null });
    const blocks = diagnosisBlocks(summarizeWithNextStep(report, { isWeb: true }));
    return reportOnDump(bug, async (isDetailed) => renderBlocks(blocks, { isDetailed }).join("\n"));
  },
};

/** The quick tests try every bug on this route, and the first bug of each lab on the others. */
const ROUTE_FOR_EVERY_BUG = "a posted dump";

for (const bug of PUBLISHED_BUGS) {
  const isFirst = bug === PUBLISHED_BUGS.find(({ lab }) => lab === bug.lab);
  describe(`${bug.lab}: ${bug.name}`, () => {
    for (const [name, route] of Object.entries(ROUTES)) {
      // `explain` runs the whole `auto` suite, which is quick only in kv.
      const isSlow = name === "explain" && bug.lab !== "kv";
      const isQuick = (isFirst && !isSlow) || name === ROUTE_FOR_EVERY_BUG;
      test(`is named by ${name}`, isQuick ? {} : { tags: "deep" }, async () => {
        expect(await route(bug, await bug.build())).toMatch(bug.expected);
      });
    }
  });
}

test.each([
  ["zab", "counter-from-zero"],
  ["kv", "nothing-proposed"],
])("explain proves a bug of %s: %s", { tags: "deep" }, async (lab, bug) => {
  const program = mutantProgram(`${lab} ${bug}`);
  const report = await outputOfFailure(runCli(["explain", "--lab", lab, "--program", program]));
  expect(report).toMatch(new RegExp(`^cause +proven: .*\\(${bug}\\)`, "m"));
});
