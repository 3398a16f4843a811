import { scenarioOfSuite } from "../../labs/define.ts";
import { versionsOf } from "../../labs/version.ts";
import { type Contract, contractOf, renderContractText } from "../../report/contract.ts";
import {
  labOf,
  namesScenario,
  readScenarioCommandLine,
  scenarioOf,
  timeoutOf,
} from "../options.ts";
import { checkOutputs, type Renderers, writeFormats } from "../output.ts";
import { runContractChecks } from "../program/contract_checks.ts";
import { programOf } from "../program/program_command.ts";
import { EXIT, type Invocation, UsageError } from "../usage.ts";

export const help = `assay contract --program CMD --lab LAB [--scenario ID | parameters] [options]

Checks that your program keeps the contract (conformance/README.md): its flags, the form of what it prints, and whether
its outputs agree with each other. It doesn't check whether they are correct. It runs one scenario, by default the lab's
first. Optional flags may be missing.

Exit codes: 0 the contract is kept, 1 it is broken, 2 no verdict.

  --program CMD         the command that starts your program, as a shell takes it
  --timeout SECONDS     for each run of the program (default 60)
  --format F            text or json
  --output FILE         the file for the preceding --format; repeat the pair for both formats
`;

const RENDERERS: Renderers<[Contract]> = {
  text: renderContractText,
  json: (contract) => `${JSON.stringify(contract, null, 2)}\n`,
};

export async function run(call: Invocation): Promise<number> {
  const line = await readScenarioCommandLine(call, ["program", "timeout", "format", "output"]);
  checkOutputs(line, RENDERERS);
  const lab = await labOf(line);
  const program = programOf(line);
  const [first] = lab.suites[0].scenarios;
  const scenario =
    namesScenario(line) || first === undefined
      ? scenarioOf(line, lab)
      : scenarioOfSuite(lab, first);
  if (scenario.steps === 0) {
    throw new UsageError(`the run has no ${lab.step_name}; the checks need at least one`);
  }
  const checks = await runContractChecks(
    { program, timeoutMilliseconds: timeoutOf(line) },
    scenario,
  );
  const contract = contractOf({ program, lab: lab.id, versions: await versionsOf(lab) }, checks);
  writeFormats(line, RENDERERS, contract);
  const { trouble, broken } = contract.totals;
  if (trouble > 0) return EXIT.noVerdict;
  return broken > 0 ? EXIT.divergence : EXIT.match;
}
