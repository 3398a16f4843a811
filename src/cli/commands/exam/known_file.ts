import { realpathSync } from "node:fs";
import { EMPTY_SHA256 } from "../../../base/hash_text.ts";
import { errorSummary } from "../../../base/text/error_output.ts";
import type { Case } from "../../../exam/exam.ts";
import type { NamedCase } from "../../../exam/plan/case_names.ts";
import { formatName } from "../../../exam/text/summary.ts";
import type { KnownEntry } from "../../../exam/verdict/known_failing/known_entries.ts";
import { KnownFailing } from "../../../exam/verdict/known_failing/known_failing.ts";
import type { ResultRow } from "../../../exam/verdict/known_failing/ruling.ts";
import { notice, UsageError, warn } from "../../arguments/usage.ts";
import { writeFiles } from "../../lab_folder/write_files.ts";
import { readTextFile, statsOf } from "../../system/files.ts";
import type { Interruption } from "../../system/interruption.ts";
import type { ExaminedLab } from "./examine.ts";

/** Reads the file of --known-failing, and rewrites it for --update-known-failing. */

type ListedLab = Pick<ExaminedLab<NamedCase>, "commandLine" | "id" | "isCustom" | "missingInputs">;

const UPDATE = "--update-known-failing";

/** The list is empty without --known-failing. The file needn't exist if it will be updated. */
export function readKnownFailing(
  lab: ListedLab & Pick<ExaminedLab<NamedCase>, "cases" | "large">,
  candidates: readonly NamedCase[],
  programs: readonly string[],
  formerNames: readonly string[] = [],
): KnownFailing {
  const file = lab.commandLine.text("known-failing");
  const isUpdated = lab.commandLine.has("update-known-failing");
  if (isUpdated) checkUpdate(lab, file);
  const text =
    file === undefined || (isUpdated && !statsOf(file))
      ? ""
      : readTextFile("--known-failing", file, `expected a file, which ${UPDATE} can create`);
  const suite = [...new Set(lab.cases.concat(candidates, lab.large ?? []))];
  return new KnownFailing(text, file ?? "", suite, programs, formerNames, lab.isCustom);
}

function checkUpdate({ commandLine, missingInputs = [] }: ListedLab, file?: string): void {
  if (!file || file === "-" || statsOf(file)?.isFile() === false)
    throw new UsageError(`${UPDATE} needs --known-failing FILE, with a regular file to write`);
  if (commandLine.has("fail-fast"))
    throw new UsageError(`${UPDATE} has to see every failure; omit --fail-fast`);
  // The entries of the missing cases would be removed.
  if (missingInputs.length > 0)
    throw new UsageError(`${UPDATE} needs the whole lab: ${missingInputs.join(". ")}`);
}

/**
 * Rewrites the list if the user asked for that, and returns the list that decides the exam. Throws
 * a UsageError if a program doesn't work at all.
 */
export function updateKnownFailing(
  { commandLine, id }: ListedLab,
  list: KnownFailing,
  rows: readonly ResultRow[],
  others: readonly string[],
  interruption: Interruption,
): KnownFailing {
  if (!commandLine.has("update-known-failing")) return list;
  const file = commandLine.text("known-failing") as string;
  if (interruption.isOver) {
    warn(`assay exam: ${file} wasn't updated, because the exam was interrupted`);
    return list;
  }
  requireWorkingPrograms(file, list.programs, rows);
  const updated = list.update(rows, others);
  const exists = Boolean(statsOf(file));
  if (!exists || updated.text !== list.text) {
    const text = updated.text.replaceAll(/\r?\n/g, list.text.includes("\r\n") ? "\r\n" : "\n");
    writeFiles([[exists ? realpathSync(file) : file, text]]);
  }
  warn(`assay exam: updated ${file}: ${describeChanges(id, list.entries, updated.entries)}`);
  return updated;
}

/** A list of all the cases would make a program pass that doesn't even start. */
function requireWorkingPrograms(
  file: string,
  names: readonly string[],
  rows: readonly ResultRow[],
): void {
  for (const [i, name] of (names.length > 0 ? names : ["the program"]).entries()) {
    const results = rows.flatMap((row) => (row[0]?.cross ? row[0] : row[i]) ?? []);
    if (results.some((result) => showsWork(result, name))) continue;
    const [first] = results;
    const trouble = first?.cross
      ? first.cross.failures?.find((failure) => failure.name === name)?.trouble
      : first?.trouble;
    const details = trouble
      ? [`In ${formatName(first?.name ?? "")}, ${trouble.message}`, errorSummary(trouble.stderr)]
      : [];
    const refusal = `${file} wasn't updated, because ${name} passed no case and gave no output to compare`;
    throw new UsageError([refusal, ...details].filter(Boolean).join("\n"));
  }
}

/** A correct rejection counts too: it passes only if the program accepts some valid input. */
function showsWork({ outcome, report, cross }: Case, program: string): boolean {
  if (cross === undefined)
    return outcome === "passed" || (report !== null && report.actual.sha256 !== EMPTY_SHA256);
  const output = cross.outputs?.find(({ name }) => name === program);
  const agrees = cross.groups.some((group) => group.length > 1 && group.includes(program));
  return output !== undefined && (agrees || output.sha256 !== EMPTY_SHA256);
}

/** An entry counts as changed if it has the same program and case, but another field. */
function describeChanges(
  lab: string,
  before: readonly KnownEntry[],
  after: readonly KnownEntry[],
): string {
  const keyOf = ({ prefix, pattern }: KnownEntry) =>
    `${prefix}:${pattern.startsWith(`${lab}/`) ? pattern : `${lab}/${pattern}`}`;
  const old = Map.groupBy(before, keyOf);
  let [kept, changed] = [0, 0];
  for (const [key, entries] of Map.groupBy(after, keyOf)) {
    const fields = old.get(key)?.map(({ field }) => field) ?? [];
    const paired = Math.min(entries.length, fields.length);
    kept += paired;
    changed += Math.min(paired, entries.filter(({ field }) => !fields.includes(field)).length);
  }
  return `${after.length - kept} added, ${changed} changed, ${before.length - kept} removed`;
}

export function printCorrection(correction: string | null): void {
  if (correction === null) return;
  const hint = `# Pass ${UPDATE} to save this list, and to add any new failures.`;
  notice(`\n${hint}\n# The known-failing list, updated by this run\n${correction.trimEnd()}`);
}
