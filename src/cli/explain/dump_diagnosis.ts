import { lacks, withFlagResult } from "../../engine/verdict/capabilities.ts";
import type { ExplainReport } from "../../report/explain/explain_schema.ts";
import { examineAndDiagnose } from "../exam/examine_scenario.ts";
import type { ProgramObserver } from "../program/program_observer.ts";
import type { ExplainInput } from "./explain_input.ts";
import { wrongRunOutputs } from "./observed_runs.ts";

/** Diagnoses a wrong dump as an exam does, for a program whose hashes don't lead to the cause. */
export async function diagnoseDump(
  input: ExplainInput,
  observer: ProgramObserver,
  // A short dump may look like that of another bug by chance.
  scenario = wrongRunOutputs(observer).at(-1)?.scenario,
): Promise<Partial<Pick<ExplainReport, "dump">>> {
  const { lab, examConfig, interruption } = input;
  if (scenario === undefined || interruption.isOver || lacks(observer.capabilities, "dump"))
    return {};
  const { report, dump_fault } = await examineAndDiagnose(examConfig, {
    name: lab.id,
    scenario,
  });
  // The contract's checks don't try --dump on a nondeterministic program.
  observer.capabilities = withFlagResult(
    observer.capabilities,
    "dump",
    dump_fault === "unsupported",
  );
  return report?.first_divergence ? { dump: report } : {};
}
