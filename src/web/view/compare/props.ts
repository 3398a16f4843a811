import type { CompareAction, CompareInputs } from "../../model/compare_inputs.ts";
import type { CompareOutcome } from "../../model/comparison.ts";

export interface CompareProps {
  readonly inputs: CompareInputs;
  readonly comparison: CompareOutcome;
  act(action: CompareAction): void;
}
