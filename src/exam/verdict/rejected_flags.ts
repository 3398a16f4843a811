import { isErrorExit } from "../executions/ending.ts";
import type { Execution } from "../executions/outputs.ts";

/**
 * Whether an execution rejected its random flags. Any ordinary error exit counts, because two
 * programs needn't use the same exit code.
 */
export function rejectsFlags(execution: Execution | undefined): boolean {
  if (execution?.kind !== "trouble" || execution.ending === undefined) return false;
  return isErrorExit(execution.ending, execution.trouble.stderr);
}
