import { plural } from "../../base/text/plural.ts";
import { type Block, block, prose } from "../../report/text_parts/block.ts";
import { dumpFileIn, withDumpSaved } from "../../report/text_parts/runnable_command.ts";
import { idOfCase } from "../case_facts.ts";
import type { Case, Exam } from "../exam.ts";
import { describeBrokenDump } from "./broken_invariant.ts";

/** The finding that all programs in a cross exam agree on a dump that violates an invariant. */
export interface SharedViolation {
  readonly example: Case;
  /** True if the violation is a known failure. */
  readonly isWarning: boolean;
  readonly blocks: readonly Block[];
}

/** Chooses the shortest run as the example, preferring a new failure to a known one. */
export function findSharedViolation(exam: Exam): SharedViolation | undefined {
  const violations = exam.cases
    .flatMap((example) => {
      const check = example.cross?.invariants;
      const isWarning = example.outcome !== "failed";
      return check?.result === "broken" ? { ...check, example, isWarning } : [];
    })
    .sort((a, b) => Number(a.isWarning) - Number(b.isWarning) || a.steps - b.steps);
  if (violations[0] === undefined) return undefined;
  const { example, isWarning, invariant, detail, command } = violations[0];
  const dump = `In ${idOfCase(exam, example)}, every program's dump`;
  const count = `The programs share a violation in ${plural(violations.length, "case")}.`;
  const blocks = [
    block("broken", prose(describeBrokenDump(dump, invariant, detail), count)),
    block("shown by", withDumpSaved(command, dumpFileIn(exam))),
  ];
  return { example, isWarning, blocks };
}
