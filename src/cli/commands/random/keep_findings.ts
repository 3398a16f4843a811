import { InterruptedError, type RunContext } from "../../../base/run_context.ts";
import { InputText } from "../../../base/text/input_text.ts";
import { canonicalFlags } from "../../../custom_labs/cases/case_flags.ts";
import type { CustomCase } from "../../../custom_labs/cases/read_cases.ts";
import { CASES_FILE } from "../../../custom_labs/custom_lab.ts";
import type { Exam } from "../../../exam/exam.ts";
import { notice } from "../../arguments/usage.ts";
import { withFolderLock } from "../../lab_folder/folder_lock.ts";
import type { CustomLabContext } from "../../lab_folder/lab_context.ts";
import { isServedLab } from "../../lab_folder/lab_option.ts";
import { openLabFolder } from "../../lab_folder/open_folder.ts";
import type { HeldLock } from "../../system/lock_file.ts";
import { type Addition, addCases, readCaseTableBytes } from "./add_cases.ts";
import { formatCaseLines } from "./extend_table.ts";
import type { RandomPlan } from "./random_runs.ts";

/**
 * Implements --keep: adds the failing flags as cases, unless the reference has no dump for them.
 * Returns a map from flags to case names. On failure it prints the lines to add by hand instead of
 * throwing, because the report is still to be written.
 */
export async function keepFindings(
  plan: RandomPlan,
  exams: readonly Exam[],
  runContext: RunContext,
): Promise<ReadonlyMap<string, string>> {
  const { context } = plan;
  const { findings, skipped } = listFindings(exams);
  for (const flags of skipped)
    notice(
      `assay random: --keep skipped ${flags || "the run without flags"}: the reference has no dump for it`,
    );
  if (findings.length === 0 && exams.some(({ differing_runs }) => differing_runs))
    notice("assay random: --keep added no cases: the output varies between runs");
  if (findings.length === 0) return new Map();
  const keep = async (lock: HeldLock) => {
    const addition = await planAddition(context, findings);
    if (addition.newCases.length > 0) await addCases(plan, addition, lock, runContext);
    return [...addition.oldCases, ...addition.newCases];
  };
  try {
    const cases = await withFolderLock(context.folder, keep, { runContext });
    return new Map(findings.map((flags) => [flags, (findCase(cases, flags) as CustomCase).name]));
  } catch (error) {
    await printLinesToAdd(context, findings, error as Error);
    return new Map();
  }
}

/** Whether --keep would add any case to the lab. */
export async function hasNewFindings(
  { context }: RandomPlan,
  exams: readonly Exam[],
): Promise<boolean> {
  const { findings } = listFindings(exams);
  if (findings.length === 0 || isServedLab(context.folder)) return false;
  return planAddition(context, findings).then(
    ({ newCases }) => newCases.length > 0,
    // --keep can't extend a table that it can't read.
    () => false,
  );
}

/** Lists the failing flags. Those for which the reference has no dump are `skipped`. */
function listFindings(exams: readonly Exam[]): Record<"findings" | "skipped", string[]> {
  const findings = new Set<string>();
  const skipped = new Set<string>();
  for (const { cases, random } of exams) {
    for (const [i, { flags, is_rejected }] of (random?.found ?? []).entries())
      (is_rejected || cases[i]?.trouble?.kind === "oracle" ? skipped : findings).add(flags);
  }
  return { findings: [...findings], skipped: [...skipped] };
}

async function planAddition(
  { folder, lab }: CustomLabContext,
  findings: readonly string[],
): Promise<Addition> {
  const table = await readCaseTableBytes(lab);
  const isBlank = new InputText(table).lines().next().done;
  const oldCases = isBlank ? [] : (await openLabFolder(folder)).cases;
  const newCases = nameNewCases(oldCases, findings);
  return { table, oldCases, newCases, lines: formatCaseLines(table, newCases) };
}

function findCase(cases: readonly CustomCase[], flags: string): CustomCase | undefined {
  return cases.find((testCase) => canonicalFlags(testCase.flags) === canonicalFlags(flags));
}

/** Gives each finding that isn't a case yet an unused name, such as `random-1`. */
function nameNewCases(oldCases: readonly CustomCase[], findings: readonly string[]): CustomCase[] {
  const taken = new Set(oldCases.map(({ name }) => name.toLowerCase()));
  const newCases: CustomCase[] = [];
  let number = 1;
  for (const flags of findings) {
    if (findCase([...oldCases, ...newCases], flags)) continue;
    while (taken.has(`random-${number}`)) number++;
    newCases.push({ name: `random-${number++}`, flags });
  }
  return newCases;
}

async function printLinesToAdd(
  context: CustomLabContext,
  findings: readonly string[],
  error: Error,
): Promise<void> {
  const lines = await planAddition(context, findings).then(
    (addition) => addition.lines,
    // The table can't be read, so use the default columns.
    () => formatCaseLines(new Uint8Array(), nameNewCases([], findings)),
  );
  if (lines.length === 0) return;
  const reason = error instanceof InterruptedError ? "the run was interrupted" : error.message;
  notice(`assay random: --keep added no cases: ${reason}`);
  notice(`Add this to the lab's ${CASES_FILE}, and run assay record:`);
  notice(lines.join("\n"));
}
