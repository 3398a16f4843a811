import { PROGRAM_KINDS, type ProgramKind } from "../exam/program_kinds.ts";
import { namesPlantedBug } from "./planted_claims.ts";
import type { PlantedResult } from "./planted_exam.ts";
import type { JobOutcome } from "./planted_jobs.ts";

/**
 * The planted bugs that `.ci/run --all` tries, from every lab and port. They guard against
 * regressions, and are too few to measure the diagnosis. A wrong cause reproduces the last one's
 * first failure, and must not be called proven.
 */
export const PLANTED_SAMPLE: readonly string[] = [
  "kv/cpp/count-before-term",
  "kv/rust/commits-the-entry-before",
  "paxos/rust/round-not-above-promised",
  "raft/cpp/late-append-truncates",
  "zab/go/ackleader-acknowledges-nothing",
  "zab/rust/ahead-answers-nothing",
];

/** What the curl job achieves on the sample. Raise these numbers when Assay improves. */
const MIN_COUNTS: Readonly<Record<ProgramKind, { detected: number; located: number }>> = {
  hash: { detected: 5, located: 5 },
  dump: { detected: 6, located: 6 },
  everything: { detected: 6, located: 6 },
};

/** Without this minimum, an engine that proves nothing would pass the check for false proofs. */
const MIN_PROVEN = 5;

const LOCATED: readonly JobOutcome["result"][] = ["named", "shows there", "among leads"];

export interface SampleScore {
  readonly name: string;
  readonly count: number;
  readonly min: number;
}

/** Counts the sample's bugs that were detected, located and proven. Other bugs don't count. */
export function scoreSample(
  results: readonly PlantedResult[],
  outcomes: readonly JobOutcome[],
): SampleScore[] {
  const jobScores = PROGRAM_KINDS.flatMap((kind) => {
    const jobs = outcomes.filter((job) => job.kind === kind && isInSample(job.plant));
    const detected = jobs.filter(({ result }) => result !== "passes");
    const located = jobs.filter(({ result }) => LOCATED.includes(result));
    return [
      { name: `detected with ${kind}`, count: detected.length, min: MIN_COUNTS[kind].detected },
      { name: `located with ${kind}`, count: located.length, min: MIN_COUNTS[kind].located },
    ];
  });
  const proven = results.filter(
    ({ plant, concluded }) =>
      isInSample(plant) && concluded?.certainty === "proven" && namesPlantedBug(plant, concluded),
  );
  return [...jobScores, { name: "proven", count: proven.length, min: MIN_PROVEN }];
}

export function isInSample({ id }: { readonly id: string }): boolean {
  return PLANTED_SAMPLE.includes(id);
}

export function isBelowMinimum({ count, min }: SampleScore): boolean {
  return count < min;
}

export function describeSampleScore(score: SampleScore): string {
  const status = isBelowMinimum(score) ? "FAILED" : "ok    ";
  return `${status} ${score.count} of the sample's ${PLANTED_SAMPLE.length} bugs ${score.name} (minimum: ${score.min})`;
}
