import { DivergenceFinder } from "../../../exam/divergence/divergence_finder.ts";
import { initialCapabilities, updateCapabilities } from "../../../exam/executions/capabilities.ts";
import { badOutput } from "../../../exam/executions/outputs.ts";
import type { Scenario } from "../../../labs/lab.ts";
import { courseMarkOfState } from "../../../labs/parts/course.ts";
import { diagnosisBlocks } from "../../../report/blocks.ts";
import { withCourseVerdict } from "../../../report/course/may_follow_course.ts";
import { EMPTY_SUMMARY } from "../../../report/report_summary.ts";
import { renderParagraphs } from "../../../report/text_parts/block.ts";
import { type Paint, verdictLine } from "../../../report/text_parts/labelled.ts";
import { withDumpSaved } from "../../../report/text_parts/runnable_command.ts";
import { caseOfRun } from "../../examiner/examine.ts";
import { programProbeOf } from "../../examiner/simulated/divergence_search.ts";
import { type ExamConfig, examinerOf } from "../../examiner/simulated/examine_scenario.ts";
import { describeMissingDumpAfter } from "../../program/collect_scenario.ts";
import { findDifferingRuns, hashesOfOutputs } from "../../program/differing_runs.ts";
import { type BisectResult, failedRunVerdict, matchResult } from "./bisection.ts";

/** `assay bisect` for a program without --dump-after. */

export async function bisectByShorterRuns(
  examConfig: ExamConfig,
  scenario: Scenario,
): Promise<BisectResult> {
  const run = await examinerOf(examConfig).run({ name: "", scenario });
  const { name: _name, seconds: _seconds, ...result } = caseOfRun("", run);
  const { outcome, listing, report } = result;
  const { step_name } = scenario.lab;
  if (outcome === "passed") {
    const note = listing
      ? `the states after all ${scenario.steps} ${step_name}s are correct`
      : "the final state is correct; earlier ones weren't compared (no --digests)";
    return matchResult(result, note);
  }
  if (outcome !== "failed") return result;
  const differing = await findDifferingRuns(examConfig, scenario, hashesOfOutputs(run.outputs));
  if (differing !== null) return failedRunVerdict(differing.command, badOutput(differing.message));

  const finder = new DivergenceFinder(
    programProbeOf(examConfig),
    updateCapabilities(initialCapabilities(examConfig), run.outputs),
  );
  const firstWrongStep = async () => listing?.first_step ?? null;
  await finder.addShorterRuns([{ scenario, report, firstWrongStep }]);
  const [divergence] = finder.divergences;
  const isLeftOut = examConfig.without.includes("dump-after");
  if (divergence === undefined) {
    const advice = isLeftOut ? "" : "; add --dump-after to your program";
    const known =
      listing?.first_step == null
        ? ""
        : `the first wrong ${step_name} is ${listing.first_step}, but `;
    return {
      ...result,
      note: `${known}no failing run could be shortened${advice}`,
    };
  }
  // If the final state matches, only digests are wrong, so judge by the first wrong step.
  const marks =
    report?.verdict === "match" ? courseMarkOfState(scenario, listing?.first_step ?? 0) : report;
  const courseFacts = {
    beyond_course: marks?.beyond_course,
    reports: [report],
    divergences: [divergence],
  };
  const blocks = diagnosisBlocks(
    withCourseVerdict({ ...EMPTY_SUMMARY, divergence, rule: divergence.rule }, courseFacts),
  );
  const sentence = `${describeMissingDumpAfter(examConfig)}, so Assay shortened this or another failing run`;
  const text = (paint: Paint) =>
    `${verdictLine("mismatch", sentence, paint)}\n${renderParagraphs([blocks], { paint })}`;
  return {
    ...result,
    note: `with ${withDumpSaved(divergence.command)}: ${divergence.sentence}`,
    text,
  };
}
