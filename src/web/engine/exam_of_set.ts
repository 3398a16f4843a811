import { LIMITS } from "../../base/limits.ts";
import { checkProgram, withEffectsIn } from "../../diagnose/check/check_program.ts";
import { listedScenarios, scenarioOfSuite } from "../../labs/define.ts";
import type { Scenario } from "../../labs/lab.ts";
import { diagnosisDocument } from "../../report/diagnosis/diagnosis_words.ts";
import type { DiagnosisDocument } from "../../report/schema.ts";

export interface ExamOfSet {
  /** How many dumps were judged together. */
  readonly dumps: number;
  /** The causes that give all of them; null if none does, or if the search couldn't try everything. */
  readonly diagnosis: DiagnosisDocument | null;
}

/** The user goes from one dump of a set to the next, and the set is judged only once. */
let last: { readonly key: string; readonly exam: ExamOfSet } | null = null;

/**
 * Judges a wrong dump together with the same program's dumps of other scenarios, as an exam does. `beside` has these in the form
 * of a link. Returns null if it names no other scenario of the lab.
 */
export async function examOfSet(
  own: Scenario,
  sha256: string,
  beside: string,
): Promise<ExamOfSet | null> {
  const { lab } = own;
  const given = new Map(
    beside.split(",").map((one) => one.split(":") as [string, string | undefined]),
  );
  const others = listedScenarios(lab)
    .filter(({ id }) => given.has(id) && id !== own.listed?.id)
    .map((listed) => {
      const hash = given.get(listed.id) ?? listed.sha256;
      return caseOf(scenarioOfSuite(lab, listed), hash, hash === listed.sha256);
    });
  if (others.length === 0 || own.after !== null) return null;
  const cases = [caseOf(own, sha256, false), ...others];
  const key = String(cases.map(({ scenario, final }) => scenario.command + final.sha256).sort());
  if (last?.key === key) return last.exam;
  const found = await checkProgram({ lab, cases }, { work: LIMITS.exam_work });
  const isFound = found !== null && found.findings.length > 0 && found.left_out.length === 0;
  const diagnosis = isFound ? diagnosisDocument(lab, await withEffectsIn({ cases }, found)) : null;
  // An exam speaks of all that the program printed. Events may have come with the dumps, but weren't compared.
  for (const one of diagnosis?.findings ?? [])
    one.evidence = `gives exactly your ${cases.length} dumps`;
  const exam = { dumps: cases.length, diagnosis };
  last = { key, exam };
  return exam;
}

function caseOf(scenario: Scenario, sha256: string, agrees: boolean) {
  return { scenario, final: { sha256, agrees }, listing: null, states: [] };
}
