import { sha256Hex } from "../../base/sha256.ts";
import { recogniseLab, similarityTo } from "../../diagnose/recognition/recognise.ts";
import { offeredScenarios } from "../../labs/define.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import type { CustomCase } from "../cases/read_cases.ts";
import { type CustomLab, expectationOf, readGoldenDump } from "../custom_lab.ts";
import type { LabWithSource } from "./lab_source.ts";

export interface ServedRecognition {
  readonly lab: LabWithSource;
  /** The likeliest case; null if the submission identifies none. */
  readonly testCase: CustomCase | null;
}

/**
 * Recognises a dump or hash among the custom labs that an oracle serves. Returns null to defer to
 * the built-in labs, but never for a dump or expected hash of a built-in lab that a custom lab
 * replaces.
 */
export async function recogniseServed(
  labs: readonly LabWithSource[],
  submission: Uint8Array | string,
  registry: Registry,
): Promise<ServedRecognition | null> {
  const sha256 = typeof submission === "string" ? submission : await sha256Hex(submission);
  const labMatches = labs.map((lab) => {
    const expectsIt = (testCase: CustomCase) => expectationOf(lab, testCase)?.sha256 === sha256;
    const former = (lab.source === null ? [] : offeredScenarios(lab.source.lab))
      .filter((scenario) => scenario.sha256 === sha256)
      .map(({ id }) => id);
    const changed = lab.cases.find(
      (testCase) => former.includes(testCase.name) && !expectsIt(testCase),
    );
    return { lab, former, changed, current: lab.cases.find(expectsIt) };
  });
  for (const { lab, former, changed, current } of labMatches) {
    if (current === undefined) continue;
    // Report no case if an outdated or buggy program could write these bytes in a different case.
    const isAmbiguous =
      changed !== undefined ||
      lab.source?.lab.suites.some(
        ({ ambiguous }) => former.length > 0 && former.every((id) => ambiguous?.includes(id)),
      );
    return { lab, testCase: isAmbiguous ? null : current };
  }
  const outdated =
    labMatches.find(({ changed }) => changed) ?? labMatches.find(({ former }) => former.length > 0);
  if (outdated !== undefined) return { lab: outdated.lab, testCase: outdated.changed ?? null };
  if (typeof submission === "string") return null;
  const builtIn = await recogniseLab(submission, registry);
  const lab = builtIn && labs.find(({ source }) => source?.lab.id === builtIn.lab.id);
  return lab ? { lab, testCase: await mostSimilarCase(lab, builtIn.original) } : null;
}

/** Kept low, because reading each case's dump costs the Worker a subrequest. */
const MAX_COMPARED_CASES = 8;

async function mostSimilarCase(lab: CustomLab, dump: Uint8Array): Promise<CustomCase | null> {
  const nearest = lab.cases
    .flatMap((testCase) => {
      const size = expectationOf(lab, testCase)?.size_bytes;
      return size == null
        ? []
        : { testCase, distance: Math.max(size - dump.length, dump.length - size) };
    })
    .sort((a, b) => a.distance - b.distance)
    .slice(0, MAX_COMPARED_CASES);
  const similarity = similarityTo(dump);
  let best: { testCase: CustomCase | null; score: number } = { testCase: null, score: 0 };
  for (const { testCase } of nearest) {
    const score = similarity((await readGoldenDump(lab, testCase)).dump);
    if (score > best.score) best = { testCase, score };
  }
  return best.testCase;
}
