import { LIMITS } from "../../base/limits.ts";
import { diagnoseSuite } from "../../diagnose/check/check_program.ts";
import type { Finding } from "../../diagnose/findings.ts";
import { caseEvidence } from "../../diagnose/program/evidence.ts";
import { instantiateScenario, offeredScenarios } from "../../labs/define.ts";
import type { Scenario } from "../../labs/lab.ts";
import { diagnosisDocument } from "../../report/diagnosis/diagnosis_messages.ts";
import type { DiagnosisDocument } from "../../report/schema.ts";

export interface SetDiagnosis {
  /** How many dumps were diagnosed together. */
  readonly dumps: number;
  /** The causes that reproduce every dump; null if none does, or the search was incomplete. */
  readonly diagnosis: DiagnosisDocument | null;
  readonly causes: readonly Finding[];
  /** The scenarios whose dumps are correct. */
  readonly passed: readonly Scenario[];
  readonly failed: readonly Scenario[];
}

/** Cached, so that switching between the dumps of a set doesn't repeat the search. */
let last: { readonly key: string; readonly exam: SetDiagnosis } | null = null;

/**
 * Diagnoses a wrong dump together with the same program's dumps of other scenarios, as `assay exam`
 * does. `beside` lists those dumps, comma-separated, as `ID` (correct) or `ID:HASH`. Returns null
 * if it lists no other scenario in this lab, or if the dump isn't a final state.
 */
export async function diagnoseDumpSet(
  currentScenario: Scenario,
  sha256: string,
  beside: string,
): Promise<SetDiagnosis | null> {
  const { lab } = currentScenario;
  const hashes = new Map(
    beside.split(",").map((pair) => pair.split(":") as [string, string | undefined]),
  );
  const others = offeredScenarios(lab)
    .filter(({ id }) => hashes.has(id) && id !== currentScenario.listed?.id)
    .map((listed) => {
      const hash = hashes.get(listed.id) ?? listed.sha256;
      return caseEvidence(instantiateScenario(lab, listed), hash, hash === listed.sha256);
    });
  if (others.length === 0 || currentScenario.after !== null) return null;
  const cases = [caseEvidence(currentScenario, sha256, false), ...others];
  const key = String(cases.map(({ scenario, final }) => scenario.command + final?.sha256).sort());
  if (last?.key === key) return last.exam;
  const suiteDiagnosis = await diagnoseSuite({ lab, cases }, { work: LIMITS.exam_work });
  const isFound =
    suiteDiagnosis !== null &&
    suiteDiagnosis.findings.length > 0 &&
    suiteDiagnosis.left_out.length === 0;
  const diagnosis = isFound ? diagnosisDocument(lab, suiteDiagnosis) : null;
  // Replace the exam's wording, which covers all outputs: only dumps were compared here.
  for (const finding of diagnosis?.findings ?? [])
    finding.evidence = `reproduces your ${cases.length} dumps exactly`;
  const passed = others.flatMap(({ scenario, final }) => (final?.agrees ? scenario : []));
  const failed = others.flatMap(({ scenario, final }) => (final?.agrees ? [] : scenario));
  const causes = suiteDiagnosis?.findings ?? [];
  const exam = { dumps: cases.length, diagnosis, causes, passed, failed };
  last = { key, exam };
  return exam;
}
