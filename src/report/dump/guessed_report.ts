import { Problem } from "../../base/errors.ts";
import { type Certainty, isReproducing } from "../../diagnose/findings.ts";
import type { HealedState } from "../../diagnose/recognition/healed_state.ts";
import { WRONG_STEP_ID } from "../diagnosis/findings.ts";
import type { SuggestedStep } from "../report_summary.ts";
import {
  describeGuess,
  describeHealedState,
  type ScenarioGuess,
} from "../runs/scenario_messages.ts";
import type { FindingDocument, Report } from "../schema.ts";
import { textStep } from "../suggested_steps.ts";
import { type Block, block, prose } from "../text_parts/block.ts";
import { parameterOptions } from "../text_parts/local_commands.ts";
import { confirmsGuess, guessEvidenceOf, isImpossibleDump } from "./confirm_guess.ts";
import { flagsOf, isFromBuiltInLab } from "./unknown_program.ts";

/** Marks a report's scenario as inferred, and says if the submission doesn't confirm it. */
export function withGuess(report: Report, guess: ScenarioGuess | null | undefined): Report {
  if (!guess) return report;
  const guessed = withAcceptedGuess(report, guess);
  if (!isFromBuiltInLab(report) || confirmsGuess(guessEvidenceOf(guessed))) return guessed;
  return { ...guessed, guess: { others: [...guess.others], is_unconfirmed: true } };
}

/**
 * Throws `invalid-parameters` for a match in an inferred scenario, because a wrong program can write
 * another scenario's expected dump. `command` repeats the check with the scenario specified.
 */
export function refuseInferredMatch(
  { guess, verdict, lab, scenario }: Report,
  command: string,
): void {
  if (guess === undefined || verdict !== "match") return;
  const detail = `the output fits ${lab} scenario ${scenario}, but an inferred scenario can't pass. If you ran that scenario, confirm it with: ${command}`;
  throw new Problem("invalid-parameters", [{ detail }]);
}

/**
 * Marks a report's scenario as inferred without questioning it, and drops findings that a wrong
 * guess could also produce.
 */
export function withAcceptedGuess(report: Report, guess: ScenarioGuess | null): Report {
  if (guess === null) return report;
  const guessed = {
    ...withoutValueSource(report),
    ...(report.rebuilt && { rebuilt: withoutValueSource(report.rebuilt) }),
    guess: { others: [...guess.others] },
  };
  const { diagnosis } = report;
  if (diagnosis === null) return guessed;
  if (guess.healed !== undefined && report.scenario !== null) {
    // A correct program can write this dump, so drop whatever would blame the program.
    const findings = [buildHealedFinding(report, report.scenario, guess.healed)];
    const { progress: _, ...healed } = guessed;
    return { ...healed, diagnosis: { ...diagnosis, findings } };
  }
  // Drop partial explanations: almost any two runs differ in a way that some bug partly explains.
  const dropped: Certainty[] = isUnexplainedState(report)
    ? ["consistent", "likely"]
    : ["consistent"];
  const findings = diagnosis.findings.filter(({ certainty }) => !dropped.includes(certainty));
  return { ...guessed, diagnosis: { ...diagnosis, findings } };
}

/** Whether the dump parses, violates no invariant, and no bug reproduces it. */
function isUnexplainedState({ violations, diagnosis }: Report): boolean {
  if (diagnosis === null || violations.length > 0) return false;
  return diagnosis.unreadable === undefined && !diagnosis.findings.some(isReproducing);
}

function withoutValueSource<Fields extends Pick<Report, "origin">>({ origin: _, ...rest }: Fields) {
  return rest;
}

function buildHealedFinding(
  report: Report,
  scenario: string,
  healed: HealedState,
): FindingDocument {
  const title = `The dump was taken when ${healed.procedure} returned`;
  const atHeal = formatRequest(report, { scenario, ...healed.parameters });
  return {
    certainty: "likely",
    bug: WRONG_STEP_ID,
    with: null,
    kind: "transport",
    title,
    explanation: title,
    detail: null,
    evidence: describeHealedState(scenario, healed),
    gives: null,
    fix: `Use ${atHeal} to verify that state. If your run continued to the end, specify only the scenario to see the cause.`,
    runbook: null,
    breaks: null,
    changes: [],
    changes_total: 0,
    confirm: [],
  };
}

/**
 * Formats parameters as CLI flags or as an HTTP request, depending on how the report was requested.
 */
function formatRequest({ lab, reproduce }: Report, parameters: Record<string, string>): string {
  const pairs = Object.entries(parameters);
  return reproduce.curl === null
    ? `--lab ${lab} ${parameterOptions(pairs)}`
    : `POST /v1/labs/${lab}/verify?${pairs.map((pair) => pair.join("=")).join("&")}`;
}

/** Whether the submission may be correct for a run other than the guessed one. */
export function mayBeOtherRun(report: Report): boolean {
  return report.guess?.is_unconfirmed === true && !isImpossibleDump(report);
}

export function suggestConfirmingGuess(report: Report): SuggestedStep {
  const request = formatRequest(report, { scenario: report.scenario ?? "ID" });
  return textStep(
    `If you ran ${flagsOf(report) ?? "this scenario"}, confirm that with ${request} to get the diagnosis.`,
  );
}

/** Says that the scenario is a guess, and how to specify another. */
export function guessBlocks({ guess, scenario, lab, reproduce }: Report): Block[] {
  if (guess === undefined || scenario === null) return [];
  const advice =
    reproduce.curl === null
      ? `pass --lab ${lab} and either --scenario ID or its parameters`
      : `POST to /v1/labs/${lab}/verify with either scenario=ID or its parameters`;
  return [block("guess", prose(describeGuess({ id: scenario, ...guess }, advice)))];
}
