import { canonicalFlags } from "../cases/case_flags.ts";
import { LabFileError } from "../lab_files.ts";
import { MANIFEST, type Manifest, type ManifestCase, readManifest } from "./manifest.ts";
import { hasConflict, takeSide, UNRESOLVED } from "./merge_conflict.ts";

/**
 * Like {@link readManifest}, but combines the two sides of a git merge conflict. A case in
 * `disputed` has our side's entry, which mustn't be trusted.
 */
export function mergeManifest(text: string): Manifest {
  if (!hasConflict(text)) return readManifest(text);
  const [ours, theirs] = [readSide(text, "ours"), readSide(text, "theirs")];
  const disputed = [...ours.cases]
    .filter(([name, entry]) => meaningOf(entry) !== meaningOf(theirs.cases.get(name) ?? entry))
    .map(([name]) => name);
  const cases = new Map(theirs.cases);
  for (const [name, entry] of ours.cases) {
    // If the sides reached a recording from different ones, neither is the previous one.
    const isAgreed = (cases.get(name) ?? entry).previous_sha256 === entry.previous_sha256;
    cases.set(name, isAgreed ? entry : { ...entry, previous_sha256: undefined });
  }
  return { ...ours, table: ours.table ?? theirs.table, cases, disputed };
}

function readSide(text: string, side: "ours" | "theirs"): Manifest {
  const resolved = takeSide(text, side);
  try {
    JSON.parse(resolved);
  } catch {
    throw new LabFileError(
      `${MANIFEST}: ${UNRESOLVED}, and one side isn't valid JSON; resolve it by hand, keeping the cases of both sides`,
    );
  }
  return readManifest(resolved);
}

function meaningOf(entry: ManifestCase): string {
  return JSON.stringify({ ...entry, flags: canonicalFlags(entry.flags), previous_sha256: null });
}
