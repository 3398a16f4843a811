import { LIMITS } from "../../base/limits.ts";
import { type CaseOutputs, OUTPUT_NAMES } from "../executions/outputs.ts";

/**
 * Stops a built-in lab's exam once too many cases time out or write too much, so that a CI job
 * still has time to write its reports.
 */
export class TimeoutLimit {
  private cases = 0;

  add(outputs: CaseOutputs): void {
    const hasTimedOut = OUTPUT_NAMES.some((name) => {
      const output = outputs[name];
      if (output?.kind !== "failed" || output.isDeclined) return false;
      return output.failure.kind === "timed-out" || output.isOverlong;
    });
    if (hasTimedOut) this.cases++;
  }

  get isReached(): boolean {
    return this.cases >= LIMITS.timed_out_cases;
  }
}

export const STOPPED_NOTE = `the exam stopped after ${LIMITS.timed_out_cases} cases timed out or wrote too much`;
