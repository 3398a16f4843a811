import { canonicalFlags } from "../../custom_labs/cases/case_flags.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import { type CustomLab, goldenFile, needsRecording } from "../../custom_labs/custom_lab.ts";
import type { Manifest, ManifestCase } from "../../custom_labs/golden/manifest.ts";

/**
 * A case without a recording was renamed if it has the arguments and the input of a recording that
 * no case uses. It keeps that recording, so that a new name can't hide a change in the output.
 */

export interface Rename {
  readonly name: string;
  readonly formerName: string;
  readonly entry: ManifestCase;
}

export function findRenames({ cases, manifest }: CustomLab): Rename[] {
  const unused = new Map(manifest?.cases);
  const unrecorded: CustomCase[] = [];
  for (const testCase of cases.filter(needsRecording)) {
    const entry = unused.get(testCase.name);
    if (entry?.flags === testCase.flags && entry.input_sha256 === testCase.input?.sha256)
      unused.delete(testCase.name);
    else unrecorded.push(testCase);
  }
  const byRun = new Map(
    Array.from(unused, ([formerName, entry]) => [
      runKeyOf(entry.flags, entry.input_sha256),
      { formerName, entry },
    ]),
  );
  return unrecorded.flatMap(({ name, flags, input }) => {
    const former = byRun.get(runKeyOf(flags, input?.sha256));
    if (former === undefined) return [];
    return { name, formerName: former.formerName, entry: { ...former.entry, flags } };
  });
}

function runKeyOf(flags: string, inputSha256: string | undefined): string {
  return JSON.stringify([canonicalFlags(flags), inputSha256]);
}

/** Presents the lab as if the renamed cases' recordings were already stored under their new names. */
export function withRenames(lab: CustomLab, renames: readonly Rename[]): CustomLab {
  const { manifest, files } = lab;
  if (manifest === null || renames.length === 0) return lab;
  const sources = new Map<string, { readonly file: string; readonly isNewName: boolean }>();
  for (const { name, formerName } of renames) {
    const isNewName = !manifest.cases.has(name);
    for (const kind of ["bin", "digests"] as const)
      sources.set(goldenFile(name, kind), { file: goldenFile(formerName, kind), isNewName });
  }
  const read = async (path: string) => {
    const source = sources.get(path);
    if (source === undefined) return files.read(path);
    // The user may have renamed the file too. Under a reused name, it belongs to another recording.
    return (await files.read(source.file)) ?? (source.isNewName ? files.read(path) : null);
  };
  return { ...lab, manifest: renameEntries(manifest, renames), files: { ...files, read } };
}

function renameEntries(manifest: Manifest, renames: readonly Rename[]): Manifest {
  const cases = new Map(manifest.cases);
  for (const { name, entry } of renames) cases.set(name, entry);
  const { disputed } = manifest;
  if (disputed === undefined) return { ...manifest, cases };
  const inherited = renames.filter(({ formerName }) => disputed.includes(formerName));
  return { ...manifest, cases, disputed: [...disputed, ...inherited.map(({ name }) => name)] };
}
