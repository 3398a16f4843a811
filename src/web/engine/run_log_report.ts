import { wholeRun } from "../../diagnose/digests/digests_comparator.ts";
import { verifyDigests } from "../../engine/verify_digests.ts";
import { eventsMatch, verifyEvents } from "../../engine/verify_events.ts";
import {
  type DivergenceDescription,
  eventDivergence,
} from "../../exam/divergence/divergence_messages.ts";
import type { Lab } from "../../labs/lab.ts";
import { EMPTY_SUMMARY } from "../../report/report_summary.ts";
import {
  digestsBlocks,
  digestsVerdict,
  renderDigestsReport,
} from "../../report/runs/digests_report.ts";
import { describeDeadline } from "../../report/runs/event_cause_messages.ts";
import {
  eventsBlocks,
  eventsVerdict,
  renderEventsReport,
} from "../../report/runs/events_report.ts";
import { describeRun } from "../../report/runs/scenario_messages.ts";
import { summarizeRunLog } from "../../report/suggested_steps.ts";
import { shownRule } from "../model/shown_rule.ts";
import type { RunInput, RunLogReport } from "./protocol.ts";
import { scenarioOfSubject } from "./subject.ts";

/** The check runs on the user's own machine, so only the file size is limited. */
const UNBOUNDED = Number.POSITIVE_INFINITY;

interface RunLogInput extends RunInput {
  readonly runLog: Uint8Array;
  /** Whether to search for the cause, which takes longer. */
  readonly diagnoses: boolean;
}

export async function reportEventLog({
  subject,
  runLog,
  diagnoses,
}: RunLogInput): Promise<RunLogReport> {
  const scenario = await scenarioOfSubject(subject);
  const options = { maxLines: UNBOUNDED, diagnoses };
  const report = await verifyEvents(scenario, wholeRun(scenario), (push) => push(runLog), options);
  const { verdict, first_difference: first } = report;
  const tick = first?.tick ?? null;
  // An event log that is merely too short or too long has no wrong event.
  const divergence = first && verdict === "mismatch" ? eventDivergence(scenario.lab, first) : null;
  const answer = summarizeRunLog(report, "events", false);
  return {
    verdict,
    tick,
    answer,
    run: describeRun(scenario),
    sentence: `Your event log${first?.actual ? "," : ":"} ${eventsVerdict(scenario.lab, report)}.`,
    blocks: eventsBlocks(scenario.lab, report, EMPTY_SUMMARY).flat(),
    report: renderEventsReport(scenario, report, true, answer),
    divergence: divergence && shownDivergence(scenario.lab, divergence),
  };
}

/** Formats a divergence. For an unexplained timer event, it points to the timer's deadline. */
function shownDivergence(
  lab: Lab,
  { sentence, rule, deadline, stateOnly }: DivergenceDescription,
): NonNullable<RunLogReport["divergence"]> {
  return {
    sentence: deadline
      ? `${sentence} The cause may be in ${describeDeadline(lab, deadline)}.`
      : sentence,
    rules: stateOnly ? [] : rule.paths.flatMap((path) => shownRule(path) ?? []),
  };
}

export async function reportDigests({
  subject,
  runLog,
  diagnoses,
}: RunLogInput): Promise<RunLogReport> {
  const scenario = await scenarioOfSubject(subject);
  const options = { limits: { lines: UNBOUNDED, hashed_bytes: UNBOUNDED }, diagnoses };
  const report = await verifyDigests(scenario, wholeRun(scenario), (push) => push(runLog), options);
  const { verdict, first_divergence: first } = report;
  // If only the step numbering differs, no step is wrong.
  const tick = first === null || first.shift?.cause === "numbering" ? null : first.step;
  const answer = summarizeRunLog(report, "digests", false);
  return {
    verdict,
    tick,
    answer,
    run: describeRun(scenario),
    sentence: `Your digests: ${digestsVerdict(scenario.lab, report)}.`,
    blocks: digestsBlocks(scenario, report, EMPTY_SUMMARY).flat(),
    report: renderDigestsReport(scenario, report, true, answer),
  };
}

export async function areEventsCorrect({
  subject,
  runLog,
}: RunInput & { readonly runLog: Uint8Array }) {
  const run = await scenarioOfSubject(subject);
  return eventsMatch(run, wholeRun(run), (push) => push(runLog), { maxLines: UNBOUNDED });
}
