import { type ChangedScenario, changedScenarios } from "../../diagnose/changed_scenario.ts";
import { sha256Hex } from "../../dump/sha256.ts";
import { utf8Bytes } from "../../dump/utf8_bytes.ts";
import { type ComparedEvent, comparedEvents, departureOf } from "../../events/departure.ts";
import { listedEvents } from "../../events/events_of_run.ts";
import { judgeEvents } from "../../judge/judge_events.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { MessageArrival } from "../../labs/parts/events.ts";
import type { AskedEvent } from "../../labs/parts/reasons.ts";
import { runOf } from "../../oracle/expected.ts";
import { ruleOfEvent } from "../../report/diagnosis/sought_rule.ts";
import { differingEvent } from "../../report/runs/differing_event.ts";
import { eventsReport, ruleOf } from "../../report/runs/events_report.ts";
import { recordInWords } from "../../report/runs/events_words.ts";
import { chainOf } from "../../trace/consequences.ts";
import { differingStep } from "../../trace/differing_step.ts";
import { versionsOf } from "../../version.ts";
import { contentsInWords } from "../model/drawn_items.ts";
import type { ComparedLines, Departure, Jobs } from "./protocol.ts";
import { scenarioOfRun, scenarioOfSubject } from "./subject.ts";

/** How many events of a step are listed from its beginning. As many again are listed if the other run lacks them. */
const LISTED = 40;

export async function departureOfBug({
  subject,
  bug,
  sha256,
  field,
}: Jobs["departure"]["given"]): Promise<Departure> {
  const scenario = await scenarioOfSubject(subject);
  const readings = await changedScenarios(scenario, bug);
  const [{ name, explanation, kind, simulated }, step] =
    (await givingDump(scenario, readings, sha256)) ?? firstShown(scenario, readings);
  const { refusal, ...first } =
    step === null ? NOTHING : await firstDifference(scenario, simulated, step);
  const planned = scenario.lab.cuts?.cutsIn(simulated) ?? [];
  const hasOwnLength = simulated.steps !== scenario.steps;
  const steps = hasOwnLength ? { right: scenario.steps, other: simulated.steps } : null;
  const called = kind === "scenario" ? "in that run" : "with the bug";
  const chain =
    field === undefined || step === null
      ? []
      : chainOf({ right: scenario, other: simulated, step, field, called }, { ...first, refusal });
  return { bug: name, explanation, kind, step, steps, ...first, chain, planned };
}

type Shown = readonly [ChangedScenario, step: number | null];

/** The variant of the bug that gives a dump. */
async function givingDump(
  scenario: Scenario,
  readings: readonly ChangedScenario[],
  sha256: string | null,
): Promise<Shown | null> {
  if (sha256 === null) return null;
  for (const reading of readings) {
    const dump = runOf(reading.scenario).dump();
    if ((await sha256Hex(dump)) === sha256) return [reading, stepOf(scenario, reading)];
  }
  return null;
}

function firstShown(
  scenario: Scenario,
  readings: readonly [ChangedScenario, ...ChangedScenario[]],
): Shown {
  for (const reading of readings) {
    const step = stepOf(scenario, reading);
    if (step !== null) return [reading, step];
  }
  return [readings[0], null];
}

function stepOf(scenario: Scenario, { kind, simulated }: ChangedScenario): number | null {
  return kind === "written" ? null : departureOf(scenario, simulated);
}

type FirstDifference = Pick<
  Departure,
  "rule" | "timer" | "sides" | "sentence" | "types" | "message"
> & {
  /** The message with which only the right run refuses something; null if the runs differ in another way. */
  readonly refusal: AskedEvent | null;
};

const NOTHING: FirstDifference = {
  rule: null,
  timer: null,
  sides: null,
  sentence: null,
  types: [],
  message: null,
  refusal: null,
};

/** The first difference in the first step that differs: an event, or a value if all events are the same. */
async function firstDifference(
  scenario: Scenario,
  changed: Scenario,
  step: number,
): Promise<FirstDifference> {
  const range = { from: step, until: step + 1 };
  const listing = utf8Bytes([...listedEvents(changed, range)].join(""));
  const findings = await judgeEvents(scenario, range, (push) => push(listing));
  const report = eventsReport(findings, await versionsOf(scenario.lab), null);
  const { first_difference: first } = report;
  if (first === null) {
    const { sentence, message } = differingStep(scenario, changed, step);
    const types = message === null ? [] : [message.type];
    return { ...NOTHING, sentence, types, message: message?.seq ?? null };
  }
  const { put_off } = first;
  const timer = put_off && {
    node: Number(first.actual?.["node"]),
    from: put_off.cause.by === "message" ? Number(put_off.cause.event?.["from"]) : null,
    step: put_off.tick,
    deadline: put_off.deadline,
  };
  const about = [first.expected, first.actual, first.cause.event, first.put_off?.cause.event];
  const types = about.flatMap((event) =>
    typeof event?.["type"] === "string" ? [event["type"]] : [],
  );
  // What a message holds may have a rule of its own, beside that for sending it.
  const rule = timer === null ? ruleOfEvent(scenario.lab, first).sections[0] : ruleOf(first);
  const sides = differingEvent(scenario.lab, first);
  const sentence = sides.other ?? `Only in the right run: ${sides.right}`;
  const columns = first.members
    .filter(({ expected }) => String(expected) === "false")
    .map(({ member }) => member.replace("contents.", "not-"));
  const refusal = { kind: String(first.expected?.["type"]), columns };
  return {
    ...NOTHING,
    rule: rule ?? null,
    timer,
    sides,
    sentence,
    types: [...new Set(types)],
    refusal,
  };
}

export async function comparedStep({
  subject,
  bug,
  step,
}: Jobs["compared_step"]["given"]): Promise<Jobs["compared_step"]["result"]> {
  const scenario = await scenarioOfSubject(subject);
  const changed = await scenarioOfRun({ subject, bug });
  const [right, other] = comparedEvents(scenario, changed, step);
  return { step, sides: [linesOf(scenario.lab, right), linesOf(scenario.lab, other)] };
}

/** An event in one line. A message comes without its number, because numbers differ between runs. */
function lineOf(lab: Lab, record: ComparedEvent["record"]): string {
  const { kind, from, to, type, contents, seq } = record;
  if (seq === undefined) return recordInWords(lab, record);
  const parts = contentsInWords({ contents } as MessageArrival).map((pair) => pair.join(" "));
  return `${type} ${from} → ${to}, ${kind}: ${parts.join(", ")}`;
}

function linesOf(lab: Lab, events: readonly ComparedEvent[]): ComparedLines {
  const lines = events.map(({ record, isOwn }) => ({
    text: lineOf(lab, record),
    isOwn,
  }));
  const listed = lines.filter(({ isOwn }, i) => isOwn || i < LISTED).slice(0, 2 * LISTED);
  return { lines: listed, more: lines.length - listed.length };
}
