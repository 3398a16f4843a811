import { areEqual } from "../../base/bytes.ts";
import { WorkLimitError } from "../../base/errors.ts";
import { changedScenarios } from "../../diagnose/changed_scenario.ts";
import { comparisonBy } from "../../diagnose/digests/feed.ts";
import { ListingComparator, wholeRun } from "../../diagnose/digests/listing_comparator.ts";
import { sectionReference } from "../../diagnose/events/event_cause.ts";
import { EventComparator } from "../../diagnose/events/event_comparator.ts";
import type { EventRecord } from "../../diagnose/events/event_lines.ts";
import { judgeEvents } from "../../diagnose/judge/judge_events.ts";
import { judgeListing } from "../../diagnose/judge/judge_listing.ts";
import { digestsOf } from "../../labs/digests/digests.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { capital } from "../../labs/parts/narration.ts";
import type { StepSummary } from "../../labs/trace/account.ts";
import { versionsOf } from "../../labs/version.ts";
import { isOnlyCause } from "../../report/diagnosis/diagnosis_text.ts";
import { findingDocument } from "../../report/diagnosis/diagnosis_words.ts";
import { dumpCauses } from "../../report/diagnosis/dump_causes.ts";
import { runInWords } from "../../report/runs/asked_run.ts";
import { eventsReport, eventsTold, renderEventsReport } from "../../report/runs/events_report.ts";
import {
  listingReport,
  listingTold,
  renderListingReport,
} from "../../report/runs/listing_report.ts";
import { eventInWords } from "../../report/runs/trace_words.ts";
import type { DiagnosisDocument, FindingDocument } from "../../report/schema.ts";
import { actsOfStep, inStep, messageOf } from "./acts.ts";
import { explainedStory } from "./explained_story.ts";
import { inWords } from "./parting_words.ts";
import type { About, RightStep, ToldListing } from "./protocol.ts";
import { scenarioOfSubject } from "./subject.ts";
import { wrongAct } from "./wrong_act.ts";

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
  const events: EventRecord[] = [];
  const onEvent = (event: EventRecord) => void events.push(event);
  const options = { mostLines: UNBOUNDED, onEvent, diagnoses };
  const findings = await judgeEvents(
    scenario,
    wholeRun(scenario),
    (push) => push(listing),
    options,
  );
  const report = eventsReport(findings, await versionsOf(scenario.lab), null);
  const { verdict, first_difference: first } = report;
  const tick = first?.tick ?? null;
  return {
    ...{ verdict, tick, run: runInWords(scenario), report: renderEventsReport(scenario, report) },
    ...eventsTold(scenario, report),
    act: first && wrongAct(scenario, first, events),
    ...causeIn(report.diagnosis),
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
  const cause = causeIn(diagnosis);
  const isOpen = diagnosis !== null && cause.causes.length === 0 && first !== null;
  return {
    ...{ verdict, tick, run: runInWords(scenario), report: renderListingReport(scenario, report) },
    ...listingTold(scenario, report),
    ...cause,
    reason: first && findings.account && (await standstill(scenario, first)),
    right: findings.account && rightStep(scenario, findings.account),
    partial: isOpen ? await partialCause(scenario, listing, first) : null,
  };
}

function causeIn(diagnosis: DiagnosisDocument | null) {
  const causes = dumpCauses(diagnosis ?? { findings: [] });
  return {
    causes,
    partial: diagnosis?.findings.find(({ gives }) => gives === "part") ?? null,
    isOnly: causes.length > 0 && diagnosis !== null && isOnlyCause(diagnosis),
  };
}

/** More events are in Explore. */
const TOLD_EVENTS = 4;

/** The acts of the right run that change its state in a step, or else all of its events, with their rules. */
function rightStep(scenario: Scenario, account: StepSummary): RightStep {
  const { lab } = scenario;
  const { step, changes, changes_total } = account;
  const story = explainedStory(scenario, step, step);
  const changing = new Set<number>();
  const acts = inStep(scenario, step, (run) => {
    let state = run.digestInput();
    return actsOfStep(run, lab, (index) => {
      const next = run.digestInput();
      if (!areEqual(state, next)) changing.add(index);
      state = next;
    });
  }).flatMap((act, i) =>
    changing.has(i) && act.cause !== null ? [{ ...act, cause: act.cause }] : [],
  );
  const types = new Set(acts.map((act) => messageOf(act)?.type));
  const handler = types.size === 1 ? lab.messages?.find(({ name }) => types.has(name)) : undefined;
  const section = handler ? sectionReference(lab, handler.section) : null;
  const told = acts.map((act) => {
    const handled = messageOf(act);
    const at = story.events.findIndex((one) =>
      handled === null
        ? one.step === step && one.kind === act.cause.kind && one.nodes.includes(act.node)
        : one.messages.some(({ seq }) => seq === handled.seq),
    );
    const words = [act.cause, ...act.deeds.slice(0, 1)].map(
      (one) => `${inWords(lab, one, { act })}.`,
    );
    const arrival =
      handled &&
      `${capital(lab.scope.row_name)} ${act.node} gets ${handled.type} from ${lab.scope.row_name} ${handled.from}.`;
    return {
      sentence: words.with(0, arrival ?? words[0] ?? "").join(" "),
      rule: (section === null && story.reasons[at]?.rule) || null,
    };
  });
  const listed = account.events.map((event) => ({
    sentence: eventInWords(lab, event),
    rule: null,
  }));
  const [events, total] = told.length > 0 ? [told, told.length] : [listed, account.events_total];
  const shown = events.slice(0, TOLD_EVENTS);
  return { events: shown, more_events: total - shown.length, changes, changes_total, section };
}

/** Says that the program's state stays as it was in the first wrong step; null if it changes. */
async function standstill(
  scenario: Scenario,
  { step, actual_sha256 }: { readonly step: number; readonly actual_sha256: string },
) {
  const isStill = step > 0 && (await digestIn(scenario, step - 1)) === actual_sha256;
  return isStill
    ? `your state doesn't change in ${scenario.lab.step_name} ${step}, but it should`
    : null;
}

/** The known bug that gives the most lines of a listing, if these include its first wrong one. */
async function partialCause(
  scenario: Scenario,
  listing: Uint8Array,
  { step, actual_sha256 }: { readonly step: number; readonly actual_sha256: string },
): Promise<FindingDocument | null> {
  let [best, most]: [Bug | null, number] = [null, step];
  for (const bug of scenario.lab.bugs) {
    if (bug.kind === "transport") continue;
    for (const { scenario: changed } of await changedScenarios(scenario, bug.id)) {
      try {
        // One line is much quicker to compare than all.
        if ((await digestIn(changed, step)) !== actual_sha256) continue;
        const until = (await firstWrongStep(changed, listing)) ?? scenario.steps;
        if (until > most) [best, most] = [bug, until];
      } catch (error) {
        if (!(error instanceof WorkLimitError)) throw error;
      }
    }
  }
  if (best === null) return null;
  const support = { kind: "listing", until: most } as const;
  const rest = { changes: [], changes_total: 0, confirm: [] };
  return findingDocument(scenario.lab, { certainty: "consistent", bugs: [best], support, ...rest });
}

async function digestIn(scenario: Scenario, step: number): Promise<string | null> {
  for await (const { sha256 } of digestsOf(scenario, { from: step, until: step + 1, stride: 1 })) {
    return sha256;
  }
  return null;
}

export async function areEventsRight({
  subject,
  listing,
}: About & { readonly listing: Uint8Array }) {
  const run = await scenarioOfSubject(subject);
  const comparator = new EventComparator(run, wholeRun(run), { mostLines: UNBOUNDED });
  return (await comparisonBy(comparator, (push) => push(listing))).difference === null;
}

/** The first step whose digest a run doesn't give; null if it gives all. */
async function firstWrongStep(run: Scenario, listing: Uint8Array): Promise<number | null> {
  const limits = { lines: UNBOUNDED, hashed_bytes: UNBOUNDED };
  const comparator = new ListingComparator(run, wholeRun(run), limits);
  return (await comparisonBy(comparator, (push) => push(listing))).divergence?.step ?? null;
}
