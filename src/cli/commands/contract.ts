import { type Contract, contractOf, renderContractText } from "../../exam/executions/contract.ts";
import { suiteOutcome } from "../../exam/verdict/decide_suite.ts";
import { instantiateScenario } from "../../labs/define.ts";
import { computeVersions } from "../../labs/version.ts";
import {
  loadLabOption,
  namesScenario,
  PROGRAM_OPTIONS,
  parseJobs,
  readScenarioCommandLine,
  resolveScenarioFlags,
} from "../arguments/options.ts";
import { EXIT_CODES, type Invocation, UsageError } from "../arguments/usage.ts";
import { runContractChecks } from "../examiner/contract/contract_checks.ts";
import {
  contractScenarios,
  findBadScenario,
  withBadScenario,
} from "../examiner/contract/contract_suite.ts";
import { checkOutputs, type Renderers, writeFormats } from "../output/output.ts";
import { programOf } from "../program/program_command.ts";
import { checkScenarioFlags, settingsOf } from "../program/program_settings.ts";

const RENDERERS: Renderers<[Contract]> = {
  text: renderContractText,
  json: (contract) => `${JSON.stringify(contract, null, 2)}\n`,
};

export async function run(call: Invocation): Promise<number> {
  const commandLine = await readScenarioCommandLine(call, [
    ...PROGRAM_OPTIONS,
    "jobs",
    "format",
    "output",
  ]);
  await checkOutputs(call, commandLine, RENDERERS);
  const lab = await loadLabOption(commandLine);
  const program = programOf(commandLine);
  const [first] = lab.suites[0].scenarios;
  const scenario =
    namesScenario(commandLine) || first === undefined
      ? await resolveScenarioFlags(commandLine, lab)
      : instantiateScenario(lab, first);
  if (scenario.steps === 0) {
    throw new UsageError(`the run has no ${lab.step_name}s; the checks need at least one`);
  }
  const timed = { ...settingsOf(commandLine, lab), program };
  checkScenarioFlags(scenario, timed);
  let checks = await runContractChecks(timed, scenario);
  if (checks.every(({ outcome }) => outcome !== "trouble")) {
    const scenarios = namesScenario(commandLine) ? [scenario] : contractScenarios(lab);
    checks = withBadScenario(
      checks,
      await findBadScenario(timed, scenarios, { jobs: parseJobs(commandLine) }),
    );
  }
  const contract = contractOf(
    { program, lab: lab.id, versions: await computeVersions(lab) },
    checks,
  );
  writeFormats(commandLine, RENDERERS, contract);
  const { kept, broken, trouble } = contract.totals;
  return EXIT_CODES[suiteOutcome({ passed: kept, failed: broken, trouble })];
}
