import { allOf } from "../../base/text/plural.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import { knownScenario } from "../../diagnose/served/case_parameters.ts";
import type { LabWithSource } from "../../diagnose/served/lab_source.ts";
import type { Recording } from "./recording.ts";

/** Compares the recording of an exported lab with the published hashes of its built-in lab. */
export function notesOnPublishedHashes(
  { source }: LabWithSource,
  cases: readonly CustomCase[],
  recordings: readonly Recording[],
): string[] {
  if (source === null) return [];
  const { lab } = source;
  const compared = cases.flatMap(({ name, flags }, i) => {
    const recording = recordings[i] as Recording;
    const published = knownScenario(lab, flags)?.published?.sha256;
    return published && "sha256" in recording ? { name, published, recording } : [];
  });
  const total = lab.scenarios.length;
  const other = compared.filter(({ published, recording }) => recording.sha256 !== published);
  if (other.length === 0) {
    const isComplete = total > 0 && compared.length === total;
    return isComplete
      ? [`the program matches ${allOf(total, "published hashes")} of ${lab.id}`]
      : [];
  }
  const isStored = other.some(({ recording }) => recording.kind !== "changed");
  return [
    `${isStored ? "this recording changes" : "--update would change"} ${other.length} of the ${total} published hashes of ${lab.id}. Programs that match them will fail this lab. Unless you changed the specification on purpose, fix the program and record again`,
    ...other.map(
      ({ name, published, recording }) =>
        `${name}: the hash is ${recording.sha256}, but the published one is ${published}`,
    ),
  ];
}
