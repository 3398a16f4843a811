import { areEqual } from "../../base/bytes.ts";
import { isText } from "../../base/pasted/contents.ts";
import type { RunContext } from "../../base/run_context.ts";
import { textSha256 } from "../../base/sha256.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { compareFiles } from "../diff/compare_files.ts";
import type { CompareSettings, TwoFiles } from "../diff/files_findings.ts";
import { FORMATS } from "../formats/index.ts";
import type { LayoutFile } from "../formats/kaitai/layout/read_layout.ts";
import { reportOfFiles } from "../report/files_report.ts";
import { describeDamage } from "../report/pasted_messages.ts";

interface BytesToCompare {
  readonly names: readonly [a: string, b: string];
  readonly dumps: TwoFiles;
  readonly layout: LayoutFile | null;
  readonly settings: CompareSettings;
  readonly command: string;
}

/** Compares two arbitrary files in memory. Throws like {@link compareFiles}. */
export async function compareInMemory(
  { names, dumps, layout, settings, command }: BytesToCompare,
  runContext?: RunContext,
) {
  const damage = await detectDamage(dumps);
  // Compare a corrupted file as raw bytes: parsing it would report meaningless values.
  const { ignoredPaths, only = [], as, isInFolder } = settings;
  const isAsText = FORMATS.some(({ name }) => name === as);
  const isPlain = damage !== null && ignoredPaths.length + only.length === 0 && !isAsText;
  const parts = { ...settings, fileNames: names, ...(isPlain && { as: "bytes" }) };
  const findings = await compareFiles(dumps, layout, parts, runContext);
  const known = layout && { name: layout.main.name, sha256: await textSha256(layout.text) };
  const files = { expected: names[0], actual: names[1], layout: known, isInFolder };
  // Drop the byte pattern if known corruption fits, because that is the better explanation.
  const report = reportOfFiles(
    damage === null ? findings : { ...findings, observation: null },
    files,
    command,
  );
  if (damage !== null && report.verdict !== "match") {
    report.files?.notes.unshift(
      `${names[1]} is exactly ${names[0]} with this corruption: ${describeDamage(damage)}`,
    );
  }
  return { findings, report, damage };
}

/** Larger dumps aren't checked for corruption, because trying each kind copies the dump. */
const MAX_DAMAGED_BYTES = 256 * 1024;

/**
 * Finds corruption in transit that turns `expected` into exactly `actual`, or null. Skips text,
 * which has separate checks.
 */
async function detectDamage([expected, actual]: TwoFiles): Promise<Bug | null> {
  if (Math.max(expected.length, actual.length / 4) > MAX_DAMAGED_BYTES || isText(expected)) {
    return null;
  }
  if (areEqual(expected, actual)) return null;
  const { findTransportBug } = await import("../../diagnose/transport/damage.ts");
  return findTransportBug(expected, actual);
}
