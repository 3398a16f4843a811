import { joinList } from "../../base/text/lists.ts";
import { type CaseOutputs, givenOutput } from "../executions/outputs.ts";
import type { CaseVerdict, ProgramTraits } from "./decide_case.ts";

/**
 * Suggests --without if a program seems to use one of Assay's flag names for something else, or to
 * lack it without saying so. This never changes a verdict.
 */

/** Finds the flags that never work, although the program works without them. */
export function findUnusableFlags(
  cases: readonly CaseOutputs[],
  verdicts: readonly CaseVerdict[],
  { probeResults, required }: ProgramTraits,
): string[] {
  const passes = (i: number) => verdicts[i]?.outcome === "passed";
  const hashOf = (caseOutputs: CaseOutputs) => givenOutput(caseOutputs, "hash");
  const works = {
    dump: (caseOutputs: CaseOutputs) =>
      caseOutputs.dump?.kind === "given" && caseOutputs.dump.sha256 === hashOf(caseOutputs)?.sha256,
    digests: (caseOutputs: CaseOutputs) => caseOutputs.digests?.kind === "given",
  };
  const outputs = (["dump", "digests"] as const).filter(
    (name) =>
      !cases.some(works[name]) &&
      cases.some(
        (caseOutputs, i) =>
          verdicts[i]?.shownBy === name && (name === "digests" || hashOf(caseOutputs)),
      ),
  );
  const flags = [
    ...new Set(cases.flatMap((caseOutputs) => (caseOutputs.isProbe && caseOutputs.flags) || [])),
  ].filter(
    (name) =>
      probeResults[name] === "offered" &&
      cases.some((_, i) => passes(i)) &&
      cases.some(
        (caseOutputs, i) => caseOutputs.isProbe && !passes(i) && !isWrongByCourse(verdicts[i]),
      ) &&
      !cases.some(
        (caseOutputs, i) => caseOutputs.isProbe && caseOutputs.flags?.includes(name) && passes(i),
      ) &&
      cases.every((caseOutputs, i) => caseOutputs.flags?.includes(name) || passes(i)),
  );
  return [...outputs, ...flags].filter((name) => !required.includes(name));
}

/**
 * Whether a mismatch is also wrong under the course's rules, like a follower's state after a heal.
 * Suggesting --without would then hide a bug.
 */
function isWrongByCourse(verdict: CaseVerdict | undefined): boolean {
  return verdict?.report?.verdict === "mismatch" && !verdict.report.beyond_course;
}

export function adviseWithout(names: readonly string[]): string {
  const flags = joinList(names.map((name) => `--${name}`));
  return `if your program uses ${flags} for something else or not at all, pass --without ${names} (in the curl job: WITHOUT=${names})`;
}
