import { hash } from "node:crypto";
import { realpathSync } from "node:fs";
import { NAME_HASH_DIGITS } from "../../custom_labs/inputs/input_cases.ts";
import type { NamedCase } from "../../exam/plan/case_names.ts";
import { findBrokenProgram } from "../../exam/verdict/known_failing/broken_program.ts";
import { asText } from "../../exam/verdict/known_failing/entry_line.ts";
import type { KnownEntry } from "../../exam/verdict/known_failing/known_entries.ts";
import { KnownFailing } from "../../exam/verdict/known_failing/known_failing.ts";
import type { ResultRow } from "../../exam/verdict/known_failing/ruling.ts";
import { notice, UsageError, warn } from "../arguments/usage.ts";
import { writeFiles } from "../lab_folder/write_files.ts";
import { readTextFile, statsOf } from "../system/files.ts";
import type { Interruption } from "../system/interruption.ts";
import { type HeldLock, withLockFile } from "../system/lock_file.ts";
import type { ExaminedLab } from "./examine.ts";

/** Reads the file of --known-failing, and rewrites it for --update-known-failing. */

type ListedLab = Pick<ExaminedLab<NamedCase>, "commandLine" | "id" | "isCustom" | "missingInputs">;

const UPDATE = "--update-known-failing";

/** The list is empty without --known-failing. The file needn't exist if it will be updated. */
export async function readKnownFailing(
  lab: ListedLab & Pick<ExaminedLab<NamedCase>, "cases" | "large" | "listAllCases" | "hiddenCases">,
  candidates: readonly NamedCase[],
  programs: readonly string[],
  formerNames: readonly string[] = [],
): Promise<KnownFailing> {
  const file = lab.commandLine.text("known-failing");
  const isUpdated = lab.commandLine.has("update-known-failing");
  if (isUpdated) checkUpdate(lab, file);
  const text = file === undefined ? "" : readList(file, isUpdated);
  const examined = [...new Set(lab.cases.concat(candidates, lab.large ?? []))];
  // The entries of other suites' cases aren't stale, so the list must know those cases too.
  const others = new Map(
    (file === undefined ? [] : await lab.listAllCases()).map((other) => [other.name, other]),
  );
  for (const { name } of examined) others.delete(name);
  const suite = [...examined, ...others.values()];
  const hashes = new Set(lab.hiddenCases);
  const isHidden = (name: string) => hashes.has(hash("sha256", name).slice(0, NAME_HASH_DIGITS));
  // Hashes can't show whether a wildcard matches.
  const mayBeHidden = ({ pattern }: KnownEntry) =>
    (hashes.size > 0 && /[*?]/.test(pattern)) ||
    [asText(pattern), asText(pattern).replace(`${lab.id}/`, "")].some(isHidden);
  return new KnownFailing(
    text,
    file ?? "",
    suite,
    programs,
    formerNames,
    lab.isCustom,
    mayBeHidden,
  );
}

function readList(file: string, mayBeMissing: boolean): string {
  if (mayBeMissing && !statsOf(file)) return "";
  return readTextFile("--known-failing", file, `expected a file, which ${UPDATE} can create`);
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
export async function updateKnownFailing(
  { commandLine, id }: ListedLab,
  list: KnownFailing,
  rows: readonly ResultRow[],
  others: readonly string[],
  interruption: Interruption,
): Promise<KnownFailing> {
  if (!commandLine.has("update-known-failing")) return list;
  const file = commandLine.text("known-failing") as string;
  const target = statsOf(file) ? realpathSync(file) : file;
  const rewrite = async (lock: HeldLock) => {
    // Read the file again, because another exam may have updated it while this one ran.
    const current = list.withText(readList(file, true));
    const updated = current.update(rows, others);
    if (!statsOf(file) || updated.text !== current.text) {
      const lineEnd = current.text.includes("\r\n") ? "\r\n" : "\n";
      lock.confirm();
      writeFiles([[target, updated.text.replaceAll(/\r?\n/g, lineEnd)]]);
    }
    warn(`assay exam: updated ${file}: ${describeChanges(id, current.entries, updated.entries)}`);
    return updated;
  };
  const updated = await interruption.unlessInterrupted(() => {
    const reason = findBrokenProgram(list.programs, rows);
    if (reason !== null) throw new UsageError(`${file} wasn't updated, because ${reason}`);
    return withLockFile(`${target}.assay-lock`, rewrite, {
      describeWait: (owner) => `# assay exam: waiting for ${owner} to finish updating ${file}`,
      runContext: interruption.runContext,
    });
  });
  if (updated === null)
    warn(`assay exam: ${file} wasn't updated, because the exam was interrupted`);
  return updated ?? list;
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
