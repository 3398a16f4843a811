import { plural } from "../../../base/text/plural.ts";
import type { ProofListener } from "../../../diagnose/explain/diagnose_and_confirm.ts";
import type { Diagnosis } from "../../../diagnose/findings.ts";
import type { Lab, Scenario } from "../../../labs/lab.ts";
import type { CourseMarks } from "../../../labs/parts/course.ts";
import { findingBlocks } from "../../../report/blocks.ts";
import { withCourseVerdict } from "../../../report/course/may_follow_course.ts";
import { diagnosisDocument } from "../../../report/diagnosis/diagnosis_messages.ts";
import { summarizeDiagnosis } from "../../../report/suggested_steps.ts";
import {
  logProgress,
  type StepLogger,
  showProgress,
  suggestInterrupt,
} from "../../output/progress.ts";
import type { ProgramObserver } from "../../program/program_observer.ts";
import { inParallel } from "../../system/in_parallel.ts";

/** Logs a provisional cause, and the progress of the runs that test it, on stderr. */
export class ProofProgress implements ProofListener {
  private readonly lab: Lab;
  private readonly log: StepLogger;
  /** Whether the course's rules could account for the evidence. */
  course: CourseMarks = {};
  private isProving = false;

  constructor(lab: Lab, log: StepLogger = (_, ...note) => logProgress("exam", ...note)) {
    this.lab = lab;
    this.log = log;
  }

  onCause(diagnosis: Diagnosis): void {
    this.isProving = true;
    const summary = summarizeDiagnosis(diagnosisDocument(this.lab, diagnosis), "the suite", true);
    // Omit the `course` line, which needs the final report.
    const blocks = findingBlocks(withCourseVerdict(summary, this.course));
    const heading = `testing a possible cause with more runs${suggestInterrupt("skip them")}`;
    this.log("cause", heading, blocks);
  }

  onWithdrawn(): void {
    this.log("withdrawn", "the extra runs didn't confirm that cause");
  }

  /** Runs the program on scenarios, showing progress if they test a cause. */
  async observe(
    observer: ProgramObserver,
    scenarios: readonly Scenario[],
    jobs: number,
  ): Promise<void> {
    const { length } = scenarios;
    if (!this.isProving || length < 2) return observer.observe(scenarios, jobs);
    const isOfSuites = scenarios.some(({ listed }) => listed !== null);
    const which = isOfSuites
      ? `every step of ${plural(length, "scenario")}`
      : plural(length, "new scenario");
    this.log(isOfSuites ? "states" : "proof", `testing the cause on ${which}`);
    let done = 0;
    await inParallel(scenarios, jobs, async (scenario) => {
      await observer.observe([scenario], 1);
      if (observer.fullRunOutput(scenario) !== null) showProgress(++done, length);
    }).finally(() => showProgress(length, length));
  }
}
