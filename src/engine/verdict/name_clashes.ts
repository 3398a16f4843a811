import { joinList } from "../../base/text/lists.ts";
import type { CaseVerdict, ProgramTraits } from "./decide_case.ts";
import { type CaseOutputs, givenOutput } from "./outputs.ts";

/** A program may use the name of one of Assay's flags for something else. This only advises --without, and changes no verdict. */

/** The flags that never work, in a program that does work without them. */
export function findUnusableFlags(
  cases: readonly CaseOutputs[],
  verdicts: readonly CaseVerdict[],
  { opening, required }: ProgramTraits,
): string[] {
  const passes = (i: number) => verdicts[i]?.outcome === "passed";
  const hashOf = (one: CaseOutputs) => givenOutput(one, "hash");
  const works = {
    dump: (one: CaseOutputs) =>
      one.dump?.kind === "given" && one.dump.sha256 === hashOf(one)?.sha256,
    digests: (one: CaseOutputs) => one.digests?.kind === "given",
  };
  const outputs = (["dump", "digests"] as const).filter(
    (name) =>
      !cases.some(works[name]) &&
      cases.some((one, i) => verdicts[i]?.shownBy === name && (name === "digests" || hashOf(one))),
  );
  const flags = [...new Set(cases.flatMap((one) => (one.isProbe && one.flags) || []))].filter(
    (name) =>
      opening[name] === "offered" &&
      cases.some((_, i) => passes(i)) &&
      cases.some((one, i) => one.isProbe && !passes(i) && !isWrongByCourse(verdicts[i])) &&
      !cases.some((one, i) => one.isProbe && one.flags?.includes(name) && passes(i)) &&
      cases.every((one, i) => one.flags?.includes(name) || passes(i)),
  );
  return [...outputs, ...flags].filter((name) => !required.includes(name));
}

/** The course fixes some states that only Assay's flags show, such as a follower's after a heal. Leaving out the flag would hide a bug. */
function isWrongByCourse(verdict: CaseVerdict | undefined): boolean {
  return verdict?.report?.verdict === "mismatch" && !verdict.report.beyond_course;
}

export function adviseWithout(names: readonly string[]): string {
  const flags = joinList(names.map((name) => `--${name}`));
  return `if your program uses ${flags} for something else, give --without ${names} (in the curl job: WITHOUT=${names})`;
}
