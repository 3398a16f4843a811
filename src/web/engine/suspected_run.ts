import { Problem } from "../../base/errors.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { ChangedRuns } from "../../diagnose/changed_runs.ts";
import { type ChangedScenario, changedScenarios } from "../../diagnose/changed_scenario.ts";
import { departureOf } from "../../diagnose/events/departure.ts";
import { listedEvents } from "../../diagnose/events/events_of_run.ts";
import { judgeEvents } from "../../diagnose/judge/judge_events.ts";
import { ruleOfEvent } from "../../diagnose/rules/event_rule.ts";
import { runOf } from "../../labs/expected.ts";
import type { Scenario } from "../../labs/lab.ts";
import { capital, withoutStop } from "../../labs/parts/narration.ts";
import {
  type Consequence,
  consequences,
  eventChanging,
  isUnheard,
} from "../../labs/trace/consequences.ts";
import { type ToldEvent, type ToldEvents, toldEvents } from "../../labs/trace/told_events.ts";
import { versionsOf } from "../../labs/version.ts";
import { changeInWords } from "../../report/diagnosis/change_words.ts";
import type { AnswerRow } from "../../report/diagnosis/dump_answer.ts";
import { quoteOf } from "../../report/diagnosis/rule_quote.ts";
import { eventsReport, ruleOf } from "../../report/runs/events_report.ts";
import { inStep } from "./acts.ts";
import { explainedStory } from "./explained_story.ts";
import { endIn, harmIn } from "./harm.ts";
import { answersIn, hiddenParting, partingIn, withCarried } from "./parting.ts";
import type { About, ComparedStep, Departure, Said } from "./protocol.ts";
import { differingValues, sidesOf, snapshotBefore } from "./snapshots.ts";
import { scenarioOfSubject } from "./subject.ts";

interface WithBug extends About {
  readonly bug: string;
  /** The hash of its dump if known: it picks the bug's variant. Otherwise the first variant that shows is taken. */
  readonly sha256: string | null;
  /** The first wrong field of the dump; null if only its hash is known. */
  readonly field?: string | null;
  /** Whether the first difference is wanted even if it leaves no trace, as for a listing, which shows it. */
  readonly isFirst?: boolean;
}

/** Where the run of a program with a bug first differs from the right one. */
export async function departureOfBug(given: WithBug): Promise<Departure> {
  const { subject, bug, sha256, field, isFirst = false } = given;
  const scenario = await scenarioOfSubject(subject);
  const readings = await changedScenarios(scenario, bug);
  const [reading, step] =
    (await givingDump(scenario, readings, sha256)) ?? firstShown(scenario, readings);
  const { name, kind, simulated } = reading;
  const cutsOf = (one: Scenario) => scenario.lab.cuts?.cutsIn(one) ?? [];
  const planned = [cutsOf(scenario), cutsOf(simulated)] as const;
  const hasOwnLength = simulated.steps !== scenario.steps;
  const steps = hasOwnLength ? { right: scenario.steps, other: simulated.steps } : null;
  const found = { bug: name, ...(await wordsOf(reading)), kind, step, steps, planned };
  if (step === null) return { ...found, rule: null, parting: null, chain: [] };
  const { rule, timer } = await firstWrongEvent(scenario, simulated, step);
  const shown = partingIn(scenario, simulated, step);
  const called = kind === "scenario" ? "in that run" : "with the bug";
  const lasting = kind === "run" && !isFirst ? laterParting(scenario, simulated, step) : null;
  const visible = lasting ?? shown;
  const [node = -1] = visible.sides[1].nodes;
  const hidden = kind === "run" ? hiddenParting(scenario, simulated, visible.step, node) : null;
  const decisive = hidden ?? lasting;
  const first = decisive?.step ?? step;
  const last = visible.step;
  const ending = endIn(scenario, simulated, called);
  const wrong = field === undefined ? ending.wrong : valueIn(field);
  const runs = { right: scenario, other: simulated, step: last, wrong, called };
  const [, { sentence, nodes }] = visible.sides;
  const shows: Consequence = {
    step: last,
    sentence: `The bug shows: ${sentence}`,
    event: { kind: "shows", sentence, nodes, messages: [] },
    isRight: false,
  };
  const later = [
    ...(hidden && lasting ? [shows] : []),
    ...consequences(runs).map((one) => withVotes(one, runs)),
  ];
  const whole = { ...subject, after: null };
  const harm = kind === "run" ? await harmIn(whole, name) : null;
  const [ours, theirs] = shown.sides.map(({ sentence }) => sentence);
  const { step_name } = scenario.lab;
  const aside =
    first > step
      ? `The bug also causes a temporary difference here: ${theirs} The runs agree again before ${step_name} ${first}.`
      : `The bug first shows: ${theirs} In the right run: ${ours}`;
  const isChecked = kind === "run" && simulated.bugs !== null;
  const told = { decisive, aside, later, harm, isChecked, end: ending.end };
  const parting = { ...shown, reason: timer ?? shown.reason, ...told };
  if (field === undefined) return { ...found, rule, parting, chain: [] };
  const { cause, sides, reason } = decisive ?? parting;
  const at = (tick: number, text: string): AnswerRow => [
    `${capital(step_name)} ${tick}`,
    text,
    { subject: whole, bug: name, tick },
  ];
  const chain: AnswerRow[] = [
    at(first, cause ?? "Here the two runs differ."),
    [capital(called), sides[1].sentence],
    ["Right run", reason?.why ? `${sides[0].sentence} ${reason.why}` : sides[0].sentence],
  ];
  if (reason?.rule) chain.push(["The rule", reason.rule]);
  if (first < step) chain.push(at(step, aside));
  chain.push(...later.map((one) => at(one.step, one.sentence)));
  if (harm)
    chain.push(["The harm", harm.sentence, { subject: harm.subject, bug: name, tick: harm.tick }]);
  return { ...found, rule, parting, chain };
}

/** Adds to an election that only one run has how many votes its winner has in the other. */
function withVotes(
  told: Consequence,
  { right, other, called }: { right: Scenario; other: Scenario; called: string },
): Consequence {
  const { lab } = right;
  const support = lab.telling?.support;
  const [node] = told.event?.kind === "elected" ? told.event.nodes : [];
  if (node === undefined || support === undefined) return told;
  const [rows, hidden] = inStep(
    told.isRight ? other : right,
    told.step + 1,
    (run) => [run.scope(), run.hidden?.() ?? []] as const,
  );
  const voters = support
    .of(node, rows[node] ?? [], hidden[node] ?? [])
    .split(" ")
    .filter(Boolean);
  if (voters.length === 0 || 2 * voters.length > rows.length) return told;
  const run = told.isRight ? called : "in the right run";
  const has = `${capital(run)}, it has only ${voters.length} of the ${(rows.length >> 1) + 1} ${support.word} that it needs.`;
  return { ...told, sentence: `${told.sentence} ${has}` };
}

/** A single change of the simulation is explained in plain words. Its title has our own code. */
async function wordsOf({ name, title, explanation, scenario: { lab } }: ChangedScenario) {
  const { mutants } = await ChangedRuns.of(lab);
  const number = mutants?.numberOf(name);
  const change = number && (await mutants?.inWords())?.[number - 1];
  if (!change) return { title, explanation };
  const words = changeInWords(lab, { ...change, of: "simulation", word: change.where, source: "" });
  return {
    title: `In Assay's simulation, ${withoutStop(explanation)}`,
    explanation: `${words.title}.${words.detail === null ? "" : ` ${capital(words.detail)}.`}`,
  };
}

/** The node and the column that a field such as `nodes[0].commit_index` names. */
function valueIn(field: string | null) {
  const [, node, name] = /^\w+\[(\d+)\]\.(\w+)/.exec(field ?? "") ?? [];
  return name === undefined ? null : { node: Number(node), name };
}

/** Where the runs part for good, if they agree again after the first step that differs; else null. */
function laterParting(right: Scenario, other: Scenario, first: number): ComparedStep | null {
  const step = Math.max(first, departureOf(right, other)?.step ?? first);
  return step === first ? null : partingIn(right, other, step);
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
  return kind === "written" ? null : (departureOf(scenario, simulated)?.first ?? null);
}

/** The rule behind the first wrong event of a step. If that is a timer which runs out too early, also why it should still run. */
async function firstWrongEvent(scenario: Scenario, changed: Scenario, step: number) {
  const { lab } = scenario;
  const range = { from: step, until: step + 1 };
  const listing = utf8Bytes([...listedEvents(changed, range)].join(""));
  const findings = await judgeEvents(scenario, range, (push) => push(listing)).catch((error) => {
    // A single change may give an event that no listing can have, such as a message with a negative number.
    if (error instanceof Problem && error.code === "invalid-body") return null;
    throw error;
  });
  if (findings === null) return { rule: null, timer: null };
  const { first_difference: first } = eventsReport(findings, await versionsOf(lab), null);
  if (first === null) return { rule: null, timer: null };
  const { put_off, actual } = first;
  // What a message holds may have a rule of its own, beside that for sending it.
  if (put_off === null)
    return { rule: quoteOf(ruleOfEvent(lab, first).paths[0])?.path[0] ?? null, timer: null };
  const { row_name } = lab.scope;
  const { by, event } = put_off.cause;
  const because = by === "message" ? `, when it heard from ${row_name} ${event?.["from"]}` : "";
  const why = `${capital(row_name)} ${actual?.["node"]} restarted its timer in ${lab.step_name} ${put_off.tick}${because}.`;
  return { rule: ruleOf(first), timer: { why, rule: null } };
}

/** The words for a right run may give a reason that those for another run leave out. */
function isSameEvent(one: ToldEvent, other: ToldEvent): boolean {
  const factsOf = ({ deed, messages, parts, effects }: ToldEvent) =>
    JSON.stringify([deed, messages, parts?.[1], effects.map(({ changes }) => changes)]);
  return one.sentence === other.sentence || factsOf(one) === factsOf(other);
}

interface AtStep extends Pick<WithBug, "subject" | "bug"> {
  readonly step: number;
  readonly told?: readonly Consequence[];
  /** The place in the logs to show. */
  readonly place?: number | null;
}

/** Both runs after a step, each with its `told` events, else with the event that sets it apart. */
export async function comparedStep(given: AtStep): Promise<ComparedStep> {
  const { subject, bug, step, told = [], place = null } = given;
  const right = await scenarioOfSubject(subject);
  const [{ simulated }] = await changedScenarios(right, bug);
  const { lab } = right;
  const story = explainedStory(right, step, step);
  const inThis = ({ events }: ToldEvents) => events.filter((event) => event.step === step);
  const other = toldEvents(simulated, step);
  const [ours, theirs] = [inThis(story), inThis(other)];
  // A vote against the rules is told when it is given. The right run's refusal belongs beside it.
  const votes = theirs.filter((one) => one.kind === lab.telling?.request && !one.messages[0]);
  const vote = votes.find((one) => !isUnheard(simulated, one, other.events)) ?? votes[0];
  const answers = vote && answersIn(right, simulated, step, vote.nodes[0] ?? -1);
  if (answers && told.every(({ event }) => event?.kind === vote.kind)) return answers;
  const snapshots = [snapshotBefore(right, step + 1), snapshotBefore(simulated, step + 1)] as const;
  const values = differingValues(lab, ...snapshots);
  const said = (own: typeof ours, others: typeof ours, { steps }: Scenario): Said => {
    const named = told.flatMap((one) => (one.isRight === (own === ours) && one.event) || []);
    const sentences = new Set(named.map(({ sentence }) => sentence));
    const only = own.filter((event) => !others.some((one) => isSameEvent(one, event)));
    const event =
      (named[0] && { ...named[0], sentence: [...sentences].join(" ") }) ??
      own.find((event) => told.some((one) => one.event?.sentence === event.sentence)) ??
      only.find(({ deed }) => deed !== undefined) ??
      eventChanging(own, step, values) ??
      only[0] ??
      own.find(({ effects }) => effects.length > 0) ??
      own[0];
    const sentence = step < steps ? `Nothing new in this ${lab.step_name}.` : "This run is over.";
    return event ?? { sentence, nodes: [], messages: [] };
  };
  const both = [said(ours, theirs, right), said(theirs, ours, simulated)] as const;
  const reason =
    story.reasons.find((_, i) => story.events[i]?.sentence === both[0].sentence) ?? null;
  const sides = sidesOf(
    lab,
    snapshots,
    both,
    [place ?? told[0]?.event?.place ?? []].flat(),
    reason?.ids,
  );
  const shown = { step, cause: null, handled: null, sides, isWithin: false, reason };
  return withCarried(shown, right, simulated);
}
