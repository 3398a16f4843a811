import { formerHashOf, UNDECIDED } from "../../custom_labs/cases/execution_rules.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import type { Manifest } from "../../custom_labs/golden/manifest.ts";
import {
  type CaseOutputs,
  type Execution,
  givenOutput,
  uncheckedOutput,
} from "../executions/outputs.ts";
import { readDumpOutput } from "../executions/read_outputs.ts";

/** Verdicts on cases that 0.8.0 may have recorded. See src/custom_labs/cases/execution_rules.ts. */

/**
 * Turns a mismatch into an error if the program's output is what 0.8.0 would expect. Never produces
 * a pass.
 */
export async function withDoubtOnRules(
  manifest: Manifest | null,
  testCase: CustomCase,
  outputs: CaseOutputs,
  executeWithDumpFlag: () => Promise<Execution | undefined>,
): Promise<CaseOutputs> {
  const state = givenOutput(outputs, "dump") ?? givenOutput(outputs, "hash");
  const former = formerHashOf(manifest, testCase);
  if (former === null || state?.isExpected !== false) return outputs;
  const execution = state.sha256 === former ? undefined : await executeWithDumpFlag();
  const dumpOutput = execution ? await readDumpOutput(execution) : state;
  if (dumpOutput.kind !== "given" || dumpOutput.sha256 !== former) return outputs;
  return { required: "dump", dump: uncheckedOutput(UNDECIDED) };
}
