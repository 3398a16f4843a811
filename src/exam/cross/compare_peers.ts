import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { findDumpViolations } from "../../diagnose/check/violations.ts";
import type { Comparer, NamedFile } from "../../files/compare/compare.ts";
import type { LayoutFile } from "../../files/formats/kaitai/layout/read_layout.ts";
import { readKaitaiDump } from "../../files/formats/kaitai/read_dump.ts";
import { listedScenarios } from "../../labs/define.ts";
import type { Lab } from "../../labs/lab.ts";
import { courseMarkOfInvariant } from "../../labs/parts/course.ts";
import type { Report } from "../../report/schema.ts";
import type { Cross } from "../exam.ts";
import type { PairDifference } from "./group_outputs.ts";

type ComparedPeers = PairDifference & { readonly report: Report };

export async function comparePeers(
  comparer: Comparer,
  a: NamedFile,
  b: NamedFile,
): Promise<ComparedPeers> {
  const isSwapped = fitsOnlySecond(comparer.layout, a.bytes, b.bytes);
  const compared = await (isSwapped ? comparer.compare(b, a) : comparer.compare(a, b));
  const isSwappedByLab = compared.lab !== null && compared.findings.swapped !== null;
  return { report: compared.report, is_swapped: isSwapped || isSwappedByLab };
}

/**
 * Finds an invariant that only one of two dumps violates. It must also hold under the course's
 * rules, since neither program is known to follow Assay's.
 */
export function findBrokenInOne(
  lab: Lab,
  pair: readonly { readonly name: string; readonly dump: Uint8Array | null }[],
): Pick<PairDifference, "broken"> {
  const all = pair.flatMap(({ name, dump }) =>
    findDumpViolations(lab, dump)
      .filter(({ invariant }) => !courseMarkOfInvariant(lab, invariant).course_may_break)
      .map(({ invariant, details: [detail = ""] }) => ({ name, invariant, detail })),
  );
  const broken = all.find((violation) =>
    all.every((other) => other === violation || other.invariant !== violation.invariant),
  );
  return broken ? { broken } : {};
}

export function differenceIn(compared: ComparedPeers): PairDifference | null {
  return compared.report.verdict === "match" ? null : compared;
}

/**
 * Finds the files that equal the expected dump of a built-in scenario. Returns {} if none do, or if
 * they match different dumps.
 */
export async function baselineOfPeers(
  comparer: Comparer,
  files: readonly NamedFile[],
): Promise<Pick<Cross, "baseline">> {
  const lab = await comparer.detectLab(files.map(({ bytes }) => bytes));
  if (lab === null || comparer.replacementOf(lab) !== null) return {};
  const hashes = await Promise.all(files.map(({ bytes }) => sha256Hex(bytes)));
  const matching = listedScenarios(lab).filter(({ sha256 }) => hashes.includes(sha256));
  const [first] = matching;
  if (first === undefined || matching.some(({ sha256 }) => sha256 !== first.sha256)) return {};
  const { id: scenario, sha256 } = first;
  const provenance = lab.scenarios.some(({ id }) => id === scenario) ? "published" : "computed";
  const agreeing = files.filter((_, i) => hashes[i] === sha256).map(({ name }) => name);
  return { baseline: { provenance, sha256, agreeing, scenario } };
}

/**
 * Whether only `b` parses with the layout. It should then be the expected side, which supplies the
 * field names.
 */
export function fitsOnlySecond(layout: LayoutFile | null, a: Uint8Array, b: Uint8Array): boolean {
  return (
    layout !== null &&
    readKaitaiDump(layout, a).parseError !== null &&
    readKaitaiDump(layout, b).parseError === null
  );
}

/**
 * Numbers the files if a name occurs twice. Throws a Problem if there are too many files to compare
 * every pair.
 */
export function namePeers<File extends { readonly name: string }>(files: readonly File[]): File[] {
  if (files.length > LIMITS.grouped_files) {
    const detail = `too many files (${files.length}); pass at most ${LIMITS.grouped_files}, or two folders`;
    throw new Problem("invalid-parameters", [{ detail }]);
  }
  const isUnique = new Set(files.map(({ name }) => name)).size === files.length;
  return files.map((file, i) => (isUnique ? file : { ...file, name: `(${i + 1}) ${file.name}` }));
}
