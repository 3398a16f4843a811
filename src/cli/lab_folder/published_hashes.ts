import { allOf } from "../../base/text/plural.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import { LAYOUT_FILE } from "../../custom_labs/lab_files.ts";
import { knownScenario } from "../../custom_labs/served/case_parameters.ts";
import type { LabWithSource } from "../../custom_labs/served/lab_source.ts";
import { quotedOption } from "../../report/text_parts/local_commands.ts";
import type { Recorder, Recording } from "./recording.ts";

/** Compares the recording of an exported lab with the published hashes of its built-in lab. */
export function notesOnPublishedHashes(
  { source, manifest, layout, ownCases }: LabWithSource,
  { context, program, call, mayChange }: Recorder,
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
  const kept = compared.filter(
    ({ name, recording }) => recording.sha256 === manifest?.cases.get(name)?.sha256,
  );
  const hasNewDigests = recordings.some(({ kind }) => kind === "updated");
  if (kept.length === ownCases.length && cases.some(mayChange) && !hasNewDigests)
    return [
      "no hash changed, so these cases can't show a change to the rules. To find a port that lacks one, run:",
      `${call.assay} exam ${quotedOption("lab", context.folder)} --suite auto ${quotedOption("program", program.command)} --program ./OTHER_PORT --cross`,
    ];
  const total = lab.scenarios.length;
  const other = compared.filter(({ published, recording }) => recording.sha256 !== published);
  if (other.length === 0) {
    const isComplete = total > 0 && compared.length === total;
    return isComplete
      ? [`the program matches ${allOf(total, "published hashes")} of ${lab.id}`]
      : [];
  }
  const stored = other.filter(({ recording }) => recording.kind !== "changed");
  const isReplaced = stored.some((testCase) => !kept.includes(testCase));
  return [
    `${stored.length > 0 ? "this recording changes" : "--update would change"} ${other.length} of the ${total} published hashes of ${lab.id}. Programs that match them will fail this lab. Unless you changed the specification on purpose, fix the program and record again`,
    ...other.map(
      ({ name, published, recording }) =>
        `${name}: the hash is ${recording.sha256}, but the published one is ${published}`,
    ),
    ...(isReplaced && layout !== null
      ? [`the hints in ${LAYOUT_FILE} may describe the old rules; edit those that you changed`]
      : []),
  ];
}
