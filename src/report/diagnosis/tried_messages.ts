import { joinList } from "../../base/text/lists.ts";
import { plural } from "../../base/text/plural.ts";
import { isReproducing } from "../../diagnose/findings.ts";
import type { DiagnosisDocument, PredictionsDocument } from "../schema.ts";
import { isReproduced } from "./findings.ts";

/**
 * Formats the `tried` line: `71 known causes: 2 fit; 1585 mutations: 0 fit`. "Known causes" covers
 * known bugs, differences from the specification and transport bugs. `isCounted` says whether to
 * show how many fit.
 */
export function describeTried(diagnosis: DiagnosisDocument, isCounted = true): string {
  const { findings, tried, shared, foretold, left_out } = diagnosis;
  const pairs = findings.filter(
    (finding) => isReproducing(finding) && finding.with !== null,
  ).length;
  const all = [
    { fit: shared.bugs, of: tried.bugs, words: ["known cause"] },
    { fit: shared.changes, of: tried.changes, words: ["mutation"] },
    { fit: pairs, of: tried.pairs, words: ["pair of bugs", "pairs of bugs"] },
    { fit: 0, of: tried.scenarios, words: ["other scenario"] },
    { fit: 0, of: tried.steps, words: ["other state"] },
  ] as const;
  const isFound = isReproduced(diagnosis);
  const counts = all
    .filter(({ fit, of }, i) => of > 0 && (!isFound || i < 2 || fit > 0))
    .map(({ fit, of, words: [singular, pluralForm] }) => {
      const fits = isFound && isCounted ? `: ${fit} ${fit === 1 ? "fits" : "fit"}` : "";
      return `${plural(of, singular, pluralForm)}${fits}`;
    });
  return [
    ...(isFound ? counts : [`${joinList(counts) || "nothing"}: none fits exactly`]),
    ...(foretold === undefined ? [] : [describePredictions(foretold)]),
    ...(left_out.length === 0 ? [] : [`not tried: ${describeSkippedCandidates(diagnosis)}`]),
  ].join("; ");
}

/** Describes a cause's predictions. All were correct, or the cause would have been excluded. */
export function describePredictions({ runs, wrong }: PredictionsDocument): string {
  return `it predicted your program's output in ${plural(runs, "new scenario")}, ${describeFailures(wrong, runs)}`;
}

/** Says how many of `total` scenarios or runs fail: `including 5 that fail`. */
export function describeFailures(failing: number, total: number): string {
  if (failing === 0) return "with no failures";
  if (failing === total)
    return total === 1 ? "which fails" : `${total === 2 ? "both" : "all"} of which fail`;
  return `including ${plural(failing, "that fails", "that fail")}`;
}

export function describeSkippedCandidates({ left_out }: DiagnosisDocument): string {
  const [first] = left_out;
  if (first === undefined) return "nothing";
  return `${first.what} (${first.why})${left_out.length > 1 ? ` and ${left_out.length - 1} more` : ""}`;
}
