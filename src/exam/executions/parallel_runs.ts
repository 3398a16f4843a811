import type { Exam, OutputName } from "../exam.ts";

/**
 * Describes an output that changed only while other runs were in progress. The reruns, which agree
 * with each other, ran one at a time, so they can't tell the two causes apart.
 */
export function describeParallelVariation(
  output: OutputName,
  areRerunsCorrect: boolean,
  command: string,
): NonNullable<Exam["differing_runs"]> {
  const subject = output === "digests" ? "the digests were" : `the ${output} was`;
  const seen = areRerunsCorrect
    ? "wrong during the parallel exam, but correct in every rerun"
    : "the same in every rerun, but different during the parallel exam";
  const causes =
    "a hash map whose order rarely changes, or parallel runs that share a file (try --jobs 1)";
  return { message: `${subject} ${seen}. Look for ${causes}`, command, may_share_file: true };
}
