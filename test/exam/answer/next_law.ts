import { expect } from "vitest";
import { chooseAnswer } from "../../../src/exam/answer/choose_answer.ts";

const SCENARIO_FLAG = /--(outage|request|replica|stop|cut)\b/;

/**
 * The law that after a failure, `next` never asks for a flag that only adds scenarios. Also checks
 * the same results as those of an `auto` suite that a flag would enlarge.
 */
export function expectNoScenarioFlagAsNext(exam): void {
  if (exam.totals.failed === 0) return;
  for (const variant of [exam, { auto: { parts: [], next_flag: "--outage" }, ...exam }]) {
    // Only prose asks for something. A command may repeat the failing scenario's flags.
    const lines = chooseAnswer(variant).next.flatMap(({ lineParts }) => lineParts);
    expect(lines.map(([text]) => text).join("\n")).not.toMatch(SCENARIO_FLAG);
  }
}
