import { type Certainty, isReproducing } from "../diagnose/findings.ts";
import { describeGuess } from "./runs/scenario_words.ts";
import type { Report } from "./schema.ts";
import { type Block, block } from "./words/block.ts";

/** Marks a report whose scenario was recognised, and drops the findings that a wrong guess would give too. */
export function withGuess(report: Report, guess: Report["guess"]): Report {
  if (guess === undefined) return report;
  const guessed = { ...report, guess };
  const { diagnosis } = report;
  if (diagnosis === null) return guessed;
  // Some known bug explains a part of the difference between almost any two runs.
  const dropped: Certainty[] = mayBeOtherRun(guessed) ? ["consistent", "likely"] : ["consistent"];
  const findings = diagnosis.findings.filter(({ certainty }) => !dropped.includes(certainty));
  return { ...guessed, diagnosis: { ...diagnosis, findings } };
}

/** Whether only a guessed scenario speaks against a dump: it parses, breaks no invariant, and no bug gives it. */
export function mayBeOtherRun({ guess, violations, diagnosis }: Report): boolean {
  if (guess === undefined || diagnosis === null || violations.length > 0) return false;
  return diagnosis.unreadable === undefined && !diagnosis.findings.some(isReproducing);
}

/** Says that a mismatch rests on a guess, and how to name the scenario. */
export function guessBlocks({ guess, lab, scenario, reproduce }: Report): Block[] {
  if (guess === undefined || scenario === null) return [];
  const how =
    reproduce.curl === null
      ? `--lab ${lab} --scenario ID`
      : `POST /v1/labs/${lab}/verify?scenario=ID`;
  const advice = `Name yours with ${how}, or give its parameters instead of an id.`;
  return [block("guess", describeGuess({ id: scenario, ...guess }), advice)];
}
