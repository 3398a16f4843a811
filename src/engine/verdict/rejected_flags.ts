import { isErrorExit } from "./ending.ts";
import type { Execution, FailedExecution } from "./outputs.ts";

/** Whether a program crashed or hung on random flags that the reference rejected. */
export function failsOnRejectedFlags(reference: FailedExecution, program?: Execution): boolean {
  if (!rejectsFlags(reference) || program?.kind !== "trouble") return false;
  if (program.trouble.kind === "crashed") return !rejectsFlags(program);
  return program.trouble.kind === "timed-out" || program.isOverlong === true;
}

/** Any ordinary error exit counts, because two programs needn't use the same exit code. */
function rejectsFlags({ ending, trouble }: FailedExecution): boolean {
  return ending !== undefined && isErrorExit(ending, trouble.stderr);
}
