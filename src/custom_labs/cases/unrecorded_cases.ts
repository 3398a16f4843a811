import { plural } from "../../base/text/plural.ts";
import {
  CASES_FILE,
  type CustomLab,
  expectationOf,
  hasChangedInput,
  inputError,
} from "../custom_lab.ts";
import { CONFIG_FILE } from "../lab_files.ts";
import { describeCases } from "./case_name.ts";

/** Describes the cases to record before an oracle can serve the suite; null if there are none. */
export async function describeUnrecordedCases(lab: CustomLab): Promise<string | null> {
  const missing = lab.cases.filter(
    (testCase) => !testCase.isRejected && expectationOf(lab, testCase) === undefined,
  );
  if (missing.length === 0) return null;
  const changed = missing.find((testCase) => hasChangedInput(lab, testCase));
  if (changed !== undefined) return inputError(lab, changed);
  const count = `${missing.length} of ${plural(lab.cases.length, "case")}`;
  const [file, what] = lab.hasInputs ? [CONFIG_FILE, "inputs"] : [CASES_FILE, "flags"];
  return `${file}: no dump is recorded for the ${what} of ${count} (${describeCases(missing)}); run assay record`;
}
