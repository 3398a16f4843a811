import { LIMITS } from "../../base/limits.ts";
import { latin1Text } from "../../base/text/byte_characters.ts";
import { shellWord } from "../../base/text/shell_word.ts";
import type { ExecutionRules, Manifest, ManifestCase } from "../golden/manifest.ts";
import { recordingProgram } from "../golden/manifest_program.ts";
import { canonicalFlags } from "./case_flags.ts";
import {
  DUMP_PLACEHOLDER,
  HASH_LINE_BYTES,
  type OutputTraits,
  printedHashOf,
  withOnlyOutput,
} from "./case_output.ts";
import type { CustomCase } from "./read_cases.ts";

/**
 * Runs each case under the rules that it was recorded with. Under the 0.8 rules, `{dump}` in flags
 * is plain text, and a table of hashes never causes a run without --dump. Manifests from 0.8.0 and
 * 0.9.0 don't state their rules, so these are inferred from the recordings where possible.
 */

export function withFormerRules<Case extends OutputTraits>(testCase: Case): Case {
  const asked = testCase.prints === "either" ? withOnlyOutput("dump", testCase) : testCase;
  return { ...asked, hasFormerRules: true, mayHaveFormerRules: false };
}

function hasPlaceholder({ flags }: { readonly flags: string }): boolean {
  return flags.includes(DUMP_PLACEHOLDER);
}

/**
 * Returns a function from a case's flags to its output traits. An unrecorded case follows the
 * recorded cases that match it in using `{dump}` or not.
 */
export async function readExecutionRules(
  manifest: Manifest | null,
  output: OutputTraits,
  table: readonly CustomCase[],
  readDump: (name: string) => Promise<Uint8Array | null>,
): Promise<(flags: string) => OutputTraits> {
  const rulesDiffer = (testCase: { readonly flags: string }) =>
    hasPlaceholder(testCase)
      ? output.prints !== "dump"
      : output.prints === "either" && !output.mayNeedDump;
  const entries = [...(manifest?.cases ?? [])].filter(([, recording]) => rulesDiffer(recording));
  const byFlags = new Map<string, ExecutionRules | undefined>();
  const byKind = new Map<boolean, ExecutionRules | undefined>();
  for (const kind of [true, false]) {
    const alike = entries.filter(([, recording]) => hasPlaceholder(recording) === kind);
    // Inspect only one dump of each kind, because every file read costs a subrequest.
    const sample = alike.find(([, recording]) => rulesOf(recording) === undefined);
    const shown = sample && (await showsFormerRules(sample, table, readDump)) ? "0.8" : undefined;
    const all = alike.map(([, recording]) => rulesOf(recording) ?? shown);
    for (const [i, [, { flags }]] of alike.entries()) byFlags.set(canonicalFlags(flags), all[i]);
    if (all.includes("0.8")) byKind.set(kind, "0.8");
    else if (sample === undefined || kind) byKind.set(kind, "0.9");
  }
  return (flags) => {
    const key = byFlags.size === 0 ? flags : canonicalFlags(flags);
    const rules = byFlags.has(key) ? byFlags.get(key) : byKind.get(hasPlaceholder({ flags }));
    if (rules === undefined) return { ...output, mayHaveFormerRules: true };
    return rules === "0.8" ? withFormerRules(output) : output;
  };
}

function rulesOf(recording: ManifestCase): ExecutionRules | undefined {
  if (recording.rules !== undefined) return recording.rules;
  if (hasPlaceholder(recording)) return recording.digests_sha256 === undefined ? "0.8" : undefined;
  return recording.size_bytes === null ? "0.9" : undefined;
}

/**
 * Whether a recording must have used the 0.8 rules. Under 0.9, the program never sees `{dump}`, and
 * a case whose hash is listed never stores a printed hash as its dump.
 */
async function showsFormerRules(
  [name, recording]: readonly [string, ManifestCase],
  table: readonly CustomCase[],
  readDump: (name: string) => Promise<Uint8Array | null>,
): Promise<boolean> {
  const listed = table.find(
    ({ flags, sha256 }) => flags === recording.flags && sha256 === recording.sha256,
  );
  // A former name implies 0.8, except with `{dump}`, where 0.9.0 re-records under the same name.
  if (!hasPlaceholder(recording) && listed?.hasFormerName) return true;
  const maxBytes = hasPlaceholder(recording) ? LIMITS.reviewed_dump_bytes : HASH_LINE_BYTES;
  const dump =
    recording.size_bytes !== null && recording.size_bytes <= maxBytes ? await readDump(name) : null;
  if (dump === null) return false;
  if (hasPlaceholder(recording)) return latin1Text(dump).includes(DUMP_PLACEHOLDER);
  return listed !== undefined && printedHashOf({ prints: "either" }, dump) !== null;
}

/** Whether the table's hash contradicts a recording that may be from 0.8.0, which ignored it. */
function mayBeRemark({ flags, sha256 }: CustomCase, known: ManifestCase): boolean {
  const isOther = sha256 !== undefined && sha256 !== known.sha256;
  return isOther && known.rules === undefined && known.flags === flags;
}

/**
 * Returns the hash that 0.8.0 would expect, if 0.8.0 may have recorded the case and could reach a
 * different verdict; otherwise null.
 */
export function formerHashOf(manifest: Manifest | null, testCase: CustomCase): string | null {
  const known = manifest?.cases.get(testCase.name);
  if (known?.flags !== testCase.flags) return null;
  const mayBeOtherOutput = testCase.mayHaveFormerRules && hasPlaceholder(testCase);
  return mayBeOtherOutput || mayBeRemark(testCase, known) ? known.sha256 : null;
}

export const UNDECIDED =
  "the program is correct if Assay 0.8.0 recorded this case, and wrong if 0.9.0 did";

/**
 * Explains how to pin the rules version, if not knowing it may be why a case didn't pass. `folder`
 * is the lab's path.
 */
export function adviceOnRules(
  manifest: Manifest | null,
  folder: string,
  results: readonly {
    readonly testCase: CustomCase;
    readonly result: { readonly outcome: string };
  }[],
): string[] {
  const reasons = new Set<string>();
  const edits: string[] = [];
  for (const { testCase, result } of results) {
    const known = manifest?.cases.get(testCase.name);
    if (known === undefined || result.outcome === "passed") continue;
    const isError = result.outcome === "trouble";
    if (testCase.mayHaveFormerRules && hasPlaceholder(testCase))
      reasons.add(`treated ${DUMP_PLACEHOLDER} in flags as plain text`);
    else if (testCase.mayHaveFormerRules && isError) reasons.add("always passed --dump");
    if (isError && testCase.hashCell && mayBeRemark(testCase, known)) {
      reasons.add("ignored the hashes in cases.tsv");
      edits.push(`${testCase.hashCell.line}s/${testCase.hashCell.text}/${known.sha256}/`);
    }
  }
  const program = recordingProgram(manifest?.program);
  if (program === null || reasons.size === 0) return [];
  const edit = `sed -i.old '${edits.join(";")}' ${shellWord(`${folder}/cases.tsv`)} && `;
  const record = `assay record --lab ${shellWord(folder)} --program ${shellWord(program)}`;
  return [
    `the lab's files don't say whether Assay 0.8.0 or 0.9.0 recorded it. 0.8.0 ${[...reasons].join(", and ")}. If it was 0.8.0, run this once with the unchanged program (it keeps the dumps): ${edits.length > 0 ? edit : ""}${record}`,
  ];
}
