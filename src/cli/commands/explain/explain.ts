import { buildSettingsFields } from "../../../exam/executions/capabilities.ts";
import { renderExplainMarkdown } from "../../../exam/explain/explain_markdown.ts";
import {
  type Explanation,
  layOutExplanation,
  renderExplainText,
} from "../../../exam/explain/explain_text.ts";
import { joinTitle } from "../../../exam/explain/response_text.ts";
import { suiteOutcome } from "../../../exam/verdict/decide_suite.ts";
import type { Lab } from "../../../labs/lab.ts";
import {
  integerOption,
  loadLabOption,
  namesScenario,
  PROGRAM_OPTIONS,
  parseJobs,
  readScenarioCommandLine,
  resolveScenarioFlags,
} from "../../arguments/options.ts";
import { EXIT, EXIT_CODES } from "../../arguments/usage.ts";
import { buildExamConfig } from "../../examiner/simulated/examine_scenario.ts";
import { readEndpoint } from "../../oracles/http_oracle.ts";
import { batchOracleOf, checkerOf } from "../../oracles/oracles.ts";
import { checkOutputs, type Renderers, writeFormats } from "../../output/output.ts";
import { createStepLogger } from "../../output/progress.ts";
import { programOf } from "../../program/program_command.ts";
import {
  checkScenarioFlags,
  invocationFields,
  settingsOf,
} from "../../program/program_settings.ts";
import { interruptible } from "../../system/interruption.ts";
import { explainProgram } from "./explain_program.ts";

const RENDERERS: Renderers<[lab: Lab, explanation: Explanation, isDetailed: boolean]> = {
  text: renderExplainText,
  json: (_, { report }) => `${JSON.stringify(report, null, 2)}\n`,
  markdown: (...args) => {
    const { title, text } = layOutExplanation(...args);
    return renderExplainMarkdown({ title: joinTitle(title), text });
  },
};

export const run = interruptible(async (call, interruption) => {
  const optionNames = [...PROGRAM_OPTIONS, "jobs", "endpoint", "budget", "details"] as const;
  const commandLine = await readScenarioCommandLine(call, [...optionNames, "format", "output"]);
  await checkOutputs(call, commandLine, RENDERERS);
  const lab = await loadLabOption(commandLine);
  const timed = { ...settingsOf(commandLine, lab), program: programOf(commandLine) };
  const userScenario = namesScenario(commandLine)
    ? await resolveScenarioFlags(commandLine, lab)
    : null;
  if (userScenario !== null) checkScenarioFlags(userScenario, timed);
  const endpoint = commandLine.text("endpoint");
  const invocation = invocationFields(commandLine);
  const explanation = await explainProgram({
    lab,
    userScenario,
    examConfig: buildExamConfig(commandLine, timed, await checkerOf(commandLine)),
    jobs: parseJobs(commandLine),
    seconds: integerOption(commandLine, "budget", 120, 1, 86_400),
    origin: endpoint === undefined ? null : readEndpoint(endpoint),
    batchOracle: await batchOracleOf(commandLine, lab),
    invocation,
    interruption,
    log: createStepLogger("explain"),
  });
  const report = { ...explanation.report, ...buildSettingsFields(timed), ...invocation };
  writeFormats(commandLine, RENDERERS, lab, { ...explanation, report }, commandLine.has("details"));
  return exitCodeOf(explanation);
});

function exitCodeOf({ report, exam }: Explanation): number {
  const { answer, contract, differing_runs, trouble, is_ended, faults } = report;
  // As in an exam, there is no verdict without a hash.
  if (exam === null) return EXIT.noVerdict;
  const isWrong =
    contract.broken.length > 0 ||
    differing_runs !== null ||
    faults.length > 0 ||
    (answer?.seen.wrong_scenarios ?? 0) > 0;
  // `explain` looks for what is wrong, so a finding (exit 1) outweighs a run failure (exit 2).
  const totals = isWrong
    ? { failed: 1 }
    : { passed: answer?.seen.scenarios ?? 0, trouble: trouble.length };
  return EXIT_CODES[suiteOutcome(totals, is_ended)];
}
