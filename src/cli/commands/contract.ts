import { suiteOutcome } from "../../engine/verdict/decide_suite.ts";
import { scenarioOfSuite } from "../../labs/define.ts";
import { versionsOf } from "../../labs/version.ts";
import { type Contract, contractOf, renderContractText } from "../../report/contract.ts";
import {
  jobsOf,
  labOf,
  namesScenario,
  PROGRAM_OPTIONS,
  readScenarioCommandLine,
  scenarioOf,
} from "../options.ts";
import { checkOutputs, type Renderers, writeFormats } from "../output.ts";
import { runContractChecks } from "../program/contract_checks.ts";
import { contractScenarios, findBadScenario, withBadScenario } from "../program/contract_suite.ts";
import { programOf } from "../program/program_command.ts";
import { checkScenarioFlags, settingsOf } from "../program/program_settings.ts";
import { EXIT_CODES, type Invocation, UsageError } from "../usage.ts";

export const help = `assay contract --program CMD --lab LAB [--scenario ID | parameters] [options]

Checks that your program keeps the contract (conformance/README.md): its flags, the form of what it prints, and whether
its outputs agree with each other. It doesn't check whether they are correct. Flags are checked in the lab's first
scenario, and hash, dump and digests in its largest suite. --scenario checks only that one.
Optional flags may be missing.

Exit codes: 0 the contract is kept, 1 it is broken, 2 no verdict.

  --program CMD         the command that runs your program, as a shell takes it
  --without NAMES       flags that the program never gets, as for assay exam
  --jobs N              how many programs run at a time (default: one for each core)
  --timeout SECONDS     for each run of the program (default 60)
  --format F            text or json
  --output FILE         the file for the preceding --format; repeat the pair for both formats
`;

const RENDERERS: Renderers<[Contract]> = {
  text: renderContractText,
  json: (contract) => `${JSON.stringify(contract, null, 2)}\n`,
};

export async function run(call: Invocation): Promise<number> {
  const line = await readScenarioCommandLine(call, [
    ...PROGRAM_OPTIONS,
    "jobs",
    "format",
    "output",
  ]);
  await checkOutputs(call, line, RENDERERS);
  const lab = await labOf(line);
  const program = programOf(line);
  const [first] = lab.suites[0].scenarios;
  const scenario =
    namesScenario(line) || first === undefined
      ? await scenarioOf(line, lab)
      : scenarioOfSuite(lab, first);
  if (scenario.steps === 0) {
    throw new UsageError(`the run has no ${lab.step_name}; the checks need at least one`);
  }
  const timed = { ...settingsOf(line, lab), program };
  checkScenarioFlags(scenario, timed);
  let checks = await runContractChecks(timed, scenario);
  if (checks.every(({ outcome }) => outcome !== "trouble")) {
    const scenarios = namesScenario(line) ? [scenario] : contractScenarios(lab);
    checks = withBadScenario(
      checks,
      await findBadScenario(timed, scenarios, { jobs: jobsOf(line) }),
    );
  }
  const contract = contractOf({ program, lab: lab.id, versions: await versionsOf(lab) }, checks);
  writeFormats(line, RENDERERS, contract);
  const { kept, broken, trouble } = contract.totals;
  return EXIT_CODES[suiteOutcome({ passed: kept, failed: broken, trouble })];
}
