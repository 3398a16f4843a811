import type { ManifestCase } from "../../custom_labs/golden/manifest.ts";
import { knownScenario } from "../../custom_labs/served/case_parameters.ts";
import type { LabWithSource } from "../../custom_labs/served/lab_source.ts";
import type { CaseChange } from "./case_change.ts";

/** Keeps the hash that a change replaces, so that reports can recognise an outdated program. */
export function withReplacedHash(lab: LabWithSource, change: CaseChange): CaseChange {
  const { name, entry } = change;
  const known = lab.manifest?.cases.get(name);
  if (known?.flags !== entry.flags || known.input_sha256 !== entry.input_sha256) return change;
  if (known.sha256 === entry.sha256)
    return { ...change, entry: { ...entry, previous_sha256: known.previous_sha256 } };
  return isOnlyExported(lab, known)
    ? change
    : { ...change, entry: { ...entry, previous_sha256: known.sha256 } };
}

/**
 * Whether only Assay's specification gave this hash, so that the team's ports may never have had
 * it. `assay record` stores `rules`, and `assay export` doesn't.
 */
function isOnlyExported(
  { source }: LabWithSource,
  { flags, sha256, rules }: ManifestCase,
): boolean {
  if (source === null || rules !== undefined) return false;
  return knownScenario(source.lab, flags)?.published?.sha256 !== sha256;
}
