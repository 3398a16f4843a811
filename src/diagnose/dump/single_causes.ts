import { areEqual } from "../../base/bytes.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import type { Work } from "../../base/work.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import type { Hypothesis } from "../hypotheses/hypotheses.ts";
import type { Matches } from "./budget.ts";
import type { RelatedDump, StepDump, SuspectGroup, Suspects } from "./suspects.ts";

/** Single causes that reproduce a submission, found by simulation or in the cause index. */
export interface SingleCauses {
  bugs(): Promise<Matches<Bug>>;
  /** Related scenarios whose expected dump equals the submission. */
  scenarios(): Promise<Matches<Omit<RelatedDump, "bytes">>>;
  /** The steps next to the requested one whose state equals the submission. */
  nearSteps(): Promise<Matches<number>>;
  allSteps(): Promise<Matches<number>>;
  mutations(): Promise<Matches<Hypothesis>>;
}

/**
 * Finds single causes by simulation. `isSubmitted` compares a dump with the submission, whose hash
 * is `sha256`.
 */
export function searchCauses(
  suspects: Suspects,
  sha256: string,
  isSubmitted: (dump: Uint8Array) => Promise<boolean>,
  runContext: RunContext | undefined,
): SingleCauses {
  async function matches<T extends { readonly bytes: Uint8Array }>(
    work: Work<SuspectGroup<T>>,
  ): Promise<Matches<T>> {
    const { suspects: all, leftOut } = await runInSlices(work, runContext);
    const matching: T[] = [];
    let previous: Uint8Array | null = null;
    let isFound = false;
    for (const suspect of all) {
      // Reuse the last result if the dump is unchanged, as it is after most steps.
      if (!previous || !areEqual(previous, suspect.bytes))
        isFound = await isSubmitted(suspect.bytes);
      if (isFound) matching.push(suspect);
      previous = suspect.bytes;
    }
    return { matching, tried: all.length, leftOut };
  }
  async function steps(work: Work<SuspectGroup<StepDump>>): Promise<Matches<number>> {
    const states = await matches(work);
    return { ...states, matching: states.matching.map(({ step }) => step) };
  }
  return {
    async bugs() {
      const kinds = [await matches(suspects.encodings()), await matches(suspects.protocols())];
      return {
        matching: kinds.flatMap(({ matching }) => matching.flatMap(({ bugs }) => bugs)),
        tried: suspects.triedBugs.size,
        leftOut: kinds.flatMap(({ leftOut }) => leftOut),
      };
    },
    async scenarios() {
      const others = await matches(suspects.relatedDumps());
      return { ...others, matching: others.matching.map(({ bytes: _, ...other }) => other) };
    },
    nearSteps: () => steps(suspects.neighbours()),
    allSteps: () => steps(suspects.states()),
    mutations: async () =>
      suspects.changed.findMatches(
        sha256,
        await runInSlices(suspects.getCorrectRun(), runContext),
        runContext,
      ),
  };
}
