/**
 * Finds where a program first goes wrong, using only its own output. Causes are left to the
 * diagnosis.
 *
 * For each of a few short failing runs, it reads the first wrong event (--events) and the first
 * wrong step (--digests), and keeps whichever comes first. For a wrong state, it then fetches the
 * dump (--dump-after) to find the field. If no step is identified this way, or the state before a
 * wrong event is unknown, it reruns the program with fewer steps, which needs only hashes
 * (shorter_runs/).
 *
 * One bug appears in many runs, so divergences are grouped by kind, and each group keeps its
 * clearest example. The `divergences` getter ranks the groups.
 */

import { LIMITS } from "../../base/limits.ts";
import { hasSmallBudget } from "../../base/run_context.ts";
import { type CaseEvidence, caseEvidence } from "../../diagnose/program/evidence.ts";
import { likeliestRules } from "../../diagnose/rules/suspect.ts";
import { afterStep } from "../../labs/define.ts";
import { dumpsOfDigest } from "../../labs/digests/dumps_of_digest.ts";
import { compareByCut } from "../../labs/healed.ts";
import type { Scenario } from "../../labs/lab.ts";
import { isFixedByCourse } from "../../labs/parts/course.ts";
import { quoteOf } from "../../report/diagnosis/rule_quote.ts";
import type { RunDivergence } from "../../report/divergence_schema.ts";
import { describeDeadline } from "../../report/runs/event_cause_messages.ts";
import type { EventDifferenceDocument } from "../../report/runs/events_report.ts";
import type { Report } from "../../report/schema.ts";
import {
  type Capabilities,
  type FlagSettings,
  lacks,
  withFlagResult,
} from "../executions/capabilities.ts";
import { findBrokenState } from "./broken_state.ts";
import { endedInStep } from "./choose_runs.ts";
import {
  causeFieldFilter,
  type FieldPredicate,
  findStateContext,
  intervalBeforeEvent,
  reportOnField,
} from "./divergence_context.ts";
import {
  type DivergenceDescription,
  describeWhyQuoted,
  digestDivergence,
  eventDivergence,
  stateDivergence,
} from "./divergence_messages.ts";
import {
  type FirstEvent,
  type FirstWrongEvent,
  type ProgramProbe,
  printsOwnLog,
  type ReproducibleDivergence,
} from "./program_probe.ts";
import { valuesOfRule } from "./rule_values.ts";
import { checkStatesBefore, type UncheckedEvent } from "./state_before_event.ts";
import { describeStateOnly } from "./state_only_messages.ts";
import { findLongerRun, searchedRuns, TIMER_RUNS, type WrongRun } from "./wrong_runs.ts";
import { findWrongSteps } from "./wrong_step.ts";

interface ObservedRun extends WrongRun {
  readonly event: FirstWrongEvent | null;
  readonly step: number | null;
  /** Set if the program printed no events. */
  readonly log?: Extract<FirstEvent, string>;
}

interface DivergenceGroup
  extends DivergenceDescription,
    Omit<ReproducibleDivergence, "divergence"> {
  readonly scenario: Scenario;
  readonly name: string | undefined;
  readonly seenIn: Set<string>;
  /** The flags of the scenarios in which this is the first divergence. */
  readonly firstIn: Set<string>;
  /** Whether at least one scenario confirms the suspected cause. */
  readonly isCertain: boolean;
}

/** An event that is its run's first known divergence, and the kind of its group. */
type LeadingEvent = UncheckedEvent & Pick<DivergenceDescription, "kind">;

/** Counts the steps before an event that may end in a wrong state; 0 if digests rule that out. */
function countDoubtfulSteps({ step, hasDigests }: ObservedRun, event: FirstWrongEvent): number {
  if (event.foundation) return 0;
  if (step === null) return hasDigests ? 0 : event.tick;
  return step < event.tick ? step + 1 : 0;
}

function isOpenTimer({ stateOnly }: DivergenceDescription): boolean {
  return stateOnly?.isOfTimer === true;
}

/** Counts the places where the bug could be. Only comparable between divergences of one kind. */
function countCandidatePlaces(divergence: DivergenceDescription | undefined): number {
  const actions = divergence && isOpenTimer(divergence) ? divergence.deadline?.since.length : 0;
  return divergence?.layoutPlaces ?? actions ?? 0;
}

export class DivergenceFinder {
  private readonly probe: ProgramProbe;
  private capabilities: Capabilities;
  private readonly groupsByKind = new Map<string, DivergenceGroup>();
  /** The timer constants that fit the event logs, repeated for each log that they fit. */
  private readonly fits: string[] = [];
  /** Whether the program supports --events, but prints its own format. */
  private hasOwnLog = false;
  /** The first invariant violation in any dump that was checked. */
  private broken: RunDivergence["broken"];
  /** The flags of each command whose dump was correct. */
  private readonly correct = new Set<string>();
  private readonly compared = new Map<string, CaseEvidence>();

  constructor(probe: ProgramProbe, capabilities: Capabilities) {
    this.probe = {
      ...probe,
      check: async (scenario, ...others) => {
        const report = await probe.check(scenario, ...others);
        if (report !== null) this.broken ??= findBrokenState(probe.program, scenario, report);
        return report;
      },
      onRun: (scenario, sha256, agrees) =>
        this.compared.set(scenario.flags, {
          ...caseEvidence(scenario, sha256, agrees),
          isShorterRun: true,
        }),
    };
    this.capabilities = capabilities;
  }

  /**
   * The divergences found so far, most useful first: low-level and layout bugs, then confirmed
   * ones, then those whose rule may explain the most scenarios.
   */
  get divergences(): readonly RunDivergence[] {
    const allGroups = [...this.groupsByKind.values()];
    // If the timer constants are wrong, drop the other timer findings, which assume the expected
    // constants.
    const isRetimed = allGroups.some(({ timer }) => timer?.constants);
    const groups = allGroups.filter(
      ({ timer, deadline }) => !isRetimed || !(timer || deadline) || timer?.constants,
    );
    const rules = likeliestRules(groups.map(({ rule, firstIn }) => ({ rule, scenarios: firstIn })));
    return groups
      .map((group, i) => ({ ...group, ...(rules[i] as (typeof rules)[number]) }))
      .toSorted(
        (a, b) =>
          Number(b.is_foundation ?? false) - Number(a.is_foundation ?? false) ||
          // A layout bug makes every state look wrong, so it ranks above them.
          Number(b.layoutPlaces !== undefined) - Number(a.layoutPlaces !== undefined) ||
          // Digests rank lower, since a wrong state or event may explain them. Among digests,
          // prefer one with a detected shift, which a run with few state changes can't reveal.
          Number(a.is_digest ?? false) - Number(b.is_digest ?? false) ||
          Number(b.digest_shift !== undefined) - Number(a.digest_shift !== undefined) ||
          Number(a.isFinal ?? false) - Number(b.isFinal ?? false) ||
          Number(b.firstIn.size > 0) - Number(a.firstIn.size > 0) ||
          Number(b.isCertain) - Number(a.isCertain) ||
          compareByCut(a.scenario, b.scenario) ||
          b.support - a.support ||
          Number(isOpenTimer(a)) - Number(isOpenTimer(b)) ||
          a.suspects - b.suspects ||
          (a.shorter_runs?.events.length ?? 0) - (b.shorter_runs?.events.length ?? 0) ||
          b.firstIn.size - a.firstIn.size ||
          b.seenIn.size - a.seenIn.size ||
          a.scenario.steps - b.scenario.steps,
      )
      .map((group) => ({ ...group, quoted: quoteOf(group.path) }))
      .map(({ quoted, stateOnly, ...group }, i) => ({
        sentence: `${(group.isCertain ? group.confirmed : null) ?? group.sentence}${stateOnly ? "" : describeWhyQuoted(group.rule, quoted)}`,
        section: group.section,
        rule: quoted,
        // The values come from the correct run, so they don't hold after an earlier divergence.
        values:
          group.inputs === null || !group.firstIn.has(group.scenario.flags)
            ? []
            : valuesOfRule(group.scenario.lab, group.inputs, quoted?.lines ?? []),
        lines: [...group.lines],
        around: [...group.around],
        command: group.command,
        is_foundation: group.is_foundation ?? false,
        ...(group.isForbidden && { is_forbidden_by_course: true as const }),
        ...(group.is_digest && { is_digest: group.is_digest }),
        ...(group.digest_shift && { digest_shift: group.digest_shift }),
        ...(group.isFinal && { is_final: true as const }),
        ...(group.state && isFixedByCourse(group.state) && { is_fixed_by_course: true as const }),
        scenarios: group.seenIn.size,
        ...(i === 0 && this.broken && { broken: this.broken }),
        ...(group.name !== undefined && { case: group.name }),
        ...(group.shorter_runs && { shorter_runs: group.shorter_runs }),
        ...(group.deadline &&
          !stateOnly &&
          !(group.isCertain && group.timer?.cause) && {
            deadline: describeDeadline(group.scenario.lab, group.deadline),
          }),
        ...(stateOnly && {
          state_only: {
            ...describeStateOnly(group.scenario.lab, stateOnly, {
              path: group.path,
              others: group.rule.paths,
              origin: this.probe.origin,
            }),
            ...(this.hasOwnLog && { has_own_log: true as const }),
          },
        }),
      }));
  }

  /** Whether the program's events were compared with Assay's. */
  get hasEvents(): boolean {
    return this.capabilities["events"] === "offered";
  }

  get shorterRuns(): readonly CaseEvidence[] {
    return [...this.compared.values()];
  }

  /** The run that a log lists under `fails`, if shorter runs revealed this divergence. */
  failingRunOf({ shorter_runs }: RunDivergence): CaseEvidence | undefined {
    const groups = [...this.groupsByKind.values()];
    const source = shorter_runs && groups.find((group) => group.shorter_runs === shorter_runs);
    return source && this.compared.get(source.scenario.flags);
  }

  /** The timer constants that fit the most event logs, for a diagnosis to test. */
  get timer_fits(): readonly string[] {
    return [...Map.groupBy(this.fits, (id) => id)]
      .toSorted(([a, ofA], [b, ofB]) => ofB.length - ofA.length || (a < b ? -1 : 1))
      .slice(0, LIMITS.timer_fits)
      .map(([id]) => id);
  }

  /**
   * Searches the failing runs of an exam or a job. It works in stages, so that a job can be asked
   * for all of a stage's executions at once.
   */
  async searchSuite(wrong: readonly WrongRun[], { without }: FlagSettings): Promise<void> {
    const { runContext, isPending = () => false, prepare } = this.probe;
    const searched = searchedRuns(wrong, runContext);
    const observed = await this.observeAll(searched);
    const silent = observed.filter(({ event }) => event?.isLogEmpty);
    const isUndecided = observed.every(({ log }) => log === "empty");
    const longer = isUndecided ? findLongerRun(wrong, silent) : undefined;
    if (longer && !searched.includes(longer) && !isPending() && prepare([])) {
      searched.push(longer);
      observed.push(...(await this.observeAll([longer])));
    }
    const unread = observed.find(({ log }) => log === "none");
    if (unread && lacks(this.capabilities, "events") && !without.includes("events") && prepare([]))
      this.hasOwnLog = await printsOwnLog(this.probe, unread.scenario);
    const unchecked: LeadingEvent[] = [];
    for (const run of isPending() ? [] : observed) {
      const event = this.hasEvents ? run.event : null;
      const divergences = await this.findRunDivergences({ ...run, event });
      this.group(run, divergences);
      const [first] = divergences;
      const steps = event && first && !first.state ? countDoubtfulSteps(run, event) : 0;
      if (first && steps > 0)
        unchecked.push({ scenario: run.scenario, steps, kind: first.divergence.kind });
    }
    if (!isPending()) await this.addStatesBefore(unchecked);
    if (!isPending() && !hasSmallBudget(runContext))
      await this.addLongerTimers(wrong.filter((wrongRun) => !searched.includes(wrongRun)));
    // Request a job's shorter runs right away, unless pending digests or events are likely to
    // identify the step.
    if (
      isPending() &&
      (!lacks(this.capabilities, "digests") || this.capabilities["events"] === "offered")
    )
      return;
    await this.addShorterRuns(
      wrong.filter(
        (wrongRun) => searched.includes(wrongRun) || wrongRun.report?.verdict !== "match",
      ),
    );
  }

  /**
   * Looks for a wrong state before each event. If there is one, an event counts as the first
   * divergence of its run only if it is known to follow a correct state.
   */
  private async addStatesBefore(events: readonly LeadingEvent[]): Promise<void> {
    const { states, confirmed } = await checkStatesBefore(events, this.capabilities, this.probe);
    for (const [scenario, state] of states) this.group({ scenario }, [state]);
    for (const event of states.size > 0 ? events : []) {
      if (!confirmed.has(event))
        this.groupsByKind.get(event.kind)?.firstIn.delete(event.scenario.flags);
    }
  }

  /**
   * Searches more runs for an unexplained timer. A late timer reveals where it was set only when it
   * expires, and short runs often end before that.
   */
  private async addLongerTimers(others: readonly WrongRun[]): Promise<void> {
    const [first] = this.divergences;
    const isOpen = first?.state_only ? first.section !== null : first?.deadline !== undefined;
    const { program, runContext, isPending, prepare } = this.probe;
    const events = new Map<WrongRun, FirstEvent>();
    for (const run of isOpen ? searchedRuns(others, runContext, TIMER_RUNS) : []) {
      if (prepare([])) events.set(run, await this.probe.firstEvent(run.scenario));
    }
    for (const [run, event] of isPending?.() ? [] : events) {
      if (typeof event === "string" || !event?.deadline) continue;
      if (event.isLogEmpty && !this.hasEvents) continue;
      const divergence = eventDivergence(run.scenario.lab, event);
      this.group(run, [{ divergence, command: `${program} ${run.scenario.flags} --events` }]);
    }
  }

  /**
   * Finds the first wrong step using shorter runs, unless events or states already identified it.
   */
  async addShorterRuns(wrong: readonly WrongRun[]): Promise<void> {
    const located = [...this.groupsByKind.values()].filter(({ isFinal }) => !isFinal);
    if (located.some(({ is_digest }) => !is_digest)) return;
    // If the digests are miscomputed, only a wrong dump shows that a state is wrong too.
    const searched = wrong.filter(({ hasWrongDump }) => located.length === 0 || hasWrongDump);
    if (located.length > 0 && searched.length === 0) return;
    const failing: Scenario[] = [];
    for (const { scenario, report, firstWrongStep } of searched) {
      const hasHealed = report?.verdict === "match";
      const run = hasHealed
        ? endedInStep(scenario, await firstWrongStep(), this.capabilities)
        : scenario;
      if (run !== null) failing.push(run);
    }
    for (const [scenario, divergence] of await findWrongSteps(
      failing,
      this.capabilities,
      this.probe,
    )) {
      this.group({ scenario }, [divergence]);
    }
  }

  private group(
    { scenario, name }: Pick<WrongRun, "scenario" | "name">,
    divergences: readonly ReproducibleDivergence[],
  ): void {
    for (const [i, { divergence, ...evidence }] of divergences.entries()) {
      this.fits.push(...(divergence.timer?.fits ?? []));
      const known = this.groupsByKind.get(divergence.kind);
      const { seenIn, firstIn } = known ?? {
        seenIn: new Set<string>(),
        firstIn: new Set<string>(),
      };
      if (i === 0) firstIn.add(scenario.flags);
      seenIn.add(scenario.flags);
      const isCertain = divergence.confirmed === null || known?.isCertain === true;
      const morePlaces = countCandidatePlaces(divergence) - countCandidatePlaces(known);
      const isClearer =
        known === undefined ||
        (morePlaces ||
          compareByCut(scenario, known.scenario) ||
          scenario.steps - known.scenario.steps) < 0;
      const clearest = isClearer ? { ...divergence, ...evidence, scenario, name } : known;
      this.groupsByKind.set(divergence.kind, { ...clearest, seenIn, firstIn, isCertain });
    }
  }

  private async observeAll(runs: readonly WrongRun[]): Promise<ObservedRun[]> {
    for (const run of runs) await run.requestOutputs?.();
    const observed: ObservedRun[] = [];
    for (const wrongRun of runs) {
      const run =
        observed.length === 0 || this.probe.prepare([]) ? await this.observe(wrongRun) : null;
      if (run !== null) observed.push(run);
    }
    return observed;
  }

  /**
   * Finds a run's first wrong event and step. Returns null if the program supports events, but they
   * are unavailable for this run.
   */
  private async observe(run: WrongRun): Promise<ObservedRun | null> {
    const firstEvent = lacks(this.capabilities, "events")
      ? "none"
      : await this.probe.firstEvent(run.scenario);
    const step = await run.firstWrongStep();
    if (firstEvent === "empty") return { ...run, event: null, step, log: "empty" };
    if (firstEvent !== "none" && firstEvent?.isLogEmpty)
      return { ...run, event: firstEvent, step, log: "empty" };
    if (firstEvent !== "none" || !this.probe.isPending?.())
      this.capabilities = withFlagResult(this.capabilities, "events", firstEvent === "none");
    if (firstEvent !== "none") return { ...run, event: firstEvent, step };
    return this.capabilities["events"] === "offered"
      ? null
      : { ...run, event: null, step, log: "none" };
  }

  /**
   * Finds a run's divergences. A state that goes wrong before the first wrong event is listed
   * first, since no event explains it.
   */
  private async findRunDivergences(run: ObservedRun): Promise<ReproducibleDivergence[]> {
    const { scenario, event, step, hasDigests = false, report } = run;
    const { program } = this.probe;
    const eventDivergences: ReproducibleDivergence[] = [];
    if (event !== null) {
      const areStatesRight = step === null ? hasDigests : event.tick < step;
      const divergence = eventDivergence(
        scenario.lab,
        event,
        areStatesRight,
        intervalBeforeEvent(scenario, event),
      );
      eventDivergences.push({ divergence, command: `${program} ${scenario.flags} --events` });
    }
    if (event?.foundation) return eventDivergences;
    if (event !== null && (step === null || event.tick <= step)) {
      const causingState =
        event.tick === step ? await this.stateCausingEvent(scenario, event) : null;
      return causingState === null ? eventDivergences : [causingState, ...eventDivergences];
    }
    const state =
      step === null && report?.first_divergence
        ? this.describeState(scenario, report, `${program} ${scenario.flags} --dump`)
        : await this.findWrongState(run);
    return state === null ? eventDivergences : [state, ...eventDivergences];
  }

  /** Returns the node's wrong state if it caused the wrong event in the same tick. */
  private async stateCausingEvent(
    scenario: Scenario,
    event: EventDifferenceDocument,
  ): Promise<ReproducibleDivergence | null> {
    const field = causeFieldFilter(scenario, event);
    if (field === null || lacks(this.capabilities, "dump-after")) return null;
    const step = String(event.tick);
    return this.checkDump(afterStep(scenario, step), `--dump-after ${step}`, "", field);
  }

  private describeState(scenario: Scenario, report: Report, command: string, place = "") {
    const context = findStateContext(scenario, report, this.capabilities);
    const divergence = stateDivergence(scenario.lab, report, place, context);
    return divergence && { divergence, command, state: scenario };
  }

  private async findWrongState(run: ObservedRun): Promise<ReproducibleDivergence | null> {
    const { scenario, step } = run;
    if (lacks(this.capabilities, step === null ? "dump" : "dump-after")) return null;
    if (step === null) return this.checkDump(scenario, "--dump", "");
    // A digest may cover several dumps, such as one per replica, so check each.
    for (const dumpScenario of dumpsOfDigest(scenario, step)) {
      const { row_name } = scenario.lab.scope;
      const rowNumber = dumpScenario.parameters[row_name];
      const place = typeof rowNumber === "number" ? `${row_name} ${rowNumber}` : "";
      const divergence = await this.checkDump(
        afterStep(dumpScenario, String(step)),
        `--dump-after ${step}`,
        place,
      );
      if (divergence !== null) return divergence;
    }
    const digest = await this.findWrongDigest(run, step);
    return digest && run.hasWrongDump ? this.checkDump(scenario, "--dump", "") : digest;
  }

  /** Detects a miscomputed digest: the step's digest is wrong although its dump is correct. */
  private async findWrongDigest(
    { scenario, findShift }: WrongRun,
    step: number,
  ): Promise<ReproducibleDivergence | null> {
    if (!this.correct.has(`${scenario.flags} --dump-after ${step}`)) return null;
    const shift = await findShift?.();
    // If the digest covers several dumps, don't blame the hashing: an unseen dump may be wrong.
    if (shift === undefined && scenario.start().digestParts().length > 1) return null;
    const command = `${this.probe.program} ${scenario.flags} --digests`;
    return { divergence: digestDivergence(scenario.lab, step, shift), command };
  }

  /**
   * Finds the first wrong field in a dump, considering only those that match `field` if it is set.
   */
  private async checkDump(
    scenario: Scenario,
    flag: string,
    place: string,
    field?: FieldPredicate,
  ): Promise<ReproducibleDivergence | null> {
    const { program } = this.probe;
    const command = `${program} ${scenario.flags} ${flag}`;
    const printed = await this.probe.dump(scenario, flag);
    if (printed === null) return null;
    const checkUntil = async (until: "place" | "bugs"): Promise<ReproducibleDivergence | null> => {
      const fullReport = await this.probe.check(scenario, printed, until);
      if (fullReport?.verdict === "match") this.correct.add(`${scenario.flags} ${flag}`);
      const report =
        field === undefined || fullReport === null ? fullReport : reportOnField(fullReport, field);
      return report && this.describeState(scenario, report, command, place);
    };
    const located = await checkUntil("place");
    // Aligning inserted, missing or swapped elements is slow, so do it once per kind of divergence.
    if (located === null || this.groupsByKind.has(located.divergence.kind)) return located;
    return (await checkUntil("bugs")) ?? located;
  }
}
