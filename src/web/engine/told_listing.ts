import { comparisonBy } from "../../diagnose/digests/feed.ts";
import { wholeRun } from "../../diagnose/digests/listing_comparator.ts";
import { CauseFollower } from "../../diagnose/events/event_cause.ts";
import { EventComparator } from "../../diagnose/events/event_comparator.ts";
import { eventRecord } from "../../diagnose/events/event_lines.ts";
import { judgeEvents } from "../../diagnose/judge/judge_events.ts";
import { judgeListing } from "../../diagnose/judge/judge_listing.ts";
import type { Lab } from "../../labs/lab.ts";
import type { StepSummary } from "../../labs/trace/account.ts";
import { versionsOf } from "../../labs/version.ts";
import { closestCauses } from "../../report/answer.ts";
import { eventFault } from "../../report/exam/fault_words.ts";
import { runInWords } from "../../report/runs/asked_run.ts";
import { eventInWords } from "../../report/runs/event_words.ts";
import { eventsReport, eventsTold, renderEventsReport } from "../../report/runs/events_report.ts";
import {
  listingReport,
  listingTold,
  renderListingReport,
} from "../../report/runs/listing_report.ts";
import { shownRule } from "../model/shown_rule.ts";
import type { About, RightStep, ToldListing } from "./protocol.ts";
import { scenarioOfSubject } from "./subject.ts";

/** The files are on the user's own machine, so their size is the only limit. */
const UNBOUNDED = Number.POSITIVE_INFINITY;

interface Listed extends About {
  readonly listing: Uint8Array;
  /** Whether to search for the cause, which takes longer. */
  readonly diagnoses: boolean;
}

export async function toldEventListing({
  subject,
  listing,
  diagnoses,
}: Listed): Promise<ToldListing> {
  const scenario = await scenarioOfSubject(subject);
  const options = { mostLines: UNBOUNDED, diagnoses };
  const findings = await judgeEvents(
    scenario,
    wholeRun(scenario),
    (push) => push(listing),
    options,
  );
  const report = eventsReport(findings, await versionsOf(scenario.lab), null);
  const { verdict, first_difference: first } = report;
  const tick = first?.tick ?? null;
  // A listing that only ends early or goes on has no wrong event.
  const fault = first && verdict === "mismatch" ? eventFault(scenario.lab, first) : null;
  return {
    ...{
      verdict,
      tick,
      run: runInWords(scenario),
      report: renderEventsReport(scenario, report, true),
    },
    ...eventsTold(scenario, report),
    fault: fault && {
      sentence: fault.sentence,
      rules: fault.rule.paths.flatMap((path) => shownRule(path) ?? []),
    },
    causes: closestCauses(report.diagnosis),
  };
}

export async function toldDigests({ subject, listing, diagnoses }: Listed): Promise<ToldListing> {
  const scenario = await scenarioOfSubject(subject);
  const options = { limits: { lines: UNBOUNDED, hashed_bytes: UNBOUNDED }, diagnoses };
  const findings = await judgeListing(
    scenario,
    wholeRun(scenario),
    (push) => push(listing),
    options,
  );
  const report = listingReport(findings, await versionsOf(scenario.lab), null);
  const { verdict, first_divergence: first, diagnosis } = report;
  // If only the numbers of the lines differ, no step is wrong.
  const tick = first === null || first.shift?.cause === "numbering" ? null : first.step;
  return {
    ...{
      verdict,
      tick,
      run: runInWords(scenario),
      report: renderListingReport(scenario, report, true),
    },
    ...listingTold(scenario, report),
    causes: closestCauses(diagnosis),
    right: findings.account && rightStep(scenario.lab, findings.account),
  };
}

/** More events are in Explore. */
const TOLD_EVENTS = 4;

function rightStep(
  lab: Lab,
  { events, events_total, changes, changes_total }: StepSummary,
): RightStep {
  const follower = new CauseFollower(lab);
  const shown = events.slice(0, TOLD_EVENTS).map((event) => {
    const record = eventRecord(lab, event);
    follower.follow(record);
    return { sentence: eventInWords(lab, event), section: follower.ruleAt(record).section };
  });
  return { events: shown, more_events: events_total - shown.length, changes, changes_total };
}

export async function areEventsRight({
  subject,
  listing,
}: About & { readonly listing: Uint8Array }) {
  const run = await scenarioOfSubject(subject);
  const comparator = new EventComparator(run, wholeRun(run), { mostLines: UNBOUNDED });
  return (await comparisonBy(comparator, (push) => push(listing))).difference === null;
}
