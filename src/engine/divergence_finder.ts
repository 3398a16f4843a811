import { LIMITS } from "../base/limits.ts";
import { type CaseEvidence, caseEvidence } from "../diagnose/program/evidence.ts";
import { likeliestRules } from "../diagnose/rules/suspect.ts";
import { afterStep } from "../labs/define.ts";
import { dumpsOfDigest } from "../labs/digests/dumps_of_digest.ts";
import type { Scenario } from "../labs/lab.ts";
import { quoteOf } from "../report/diagnosis/rule_quote.ts";
import {
  type DivergenceDescription,
  describeWhyQuoted,
  digestDivergence,
  eventDivergence,
  stateDivergence,
} from "../report/exam/divergence_words.ts";
import { valuesOfRule } from "../report/exam/rule_values.ts";
import { describeStateOnly } from "../report/exam/state_only_words.ts";
import type { RunDivergence } from "../report/explain/explain_schema.ts";
import { describeDeadline } from "../report/runs/event_cause_words.ts";
import type { EventDifferenceDocument } from "../report/runs/events_report.ts";
import type { Report } from "../report/schema.ts";
import { brokenStateOf } from "./broken_state.ts";
import {
  causeFieldFilter,
  type FieldPredicate,
  findStateContext,
  intervalBeforeEvent,
  reportOnField,
} from "./divergence_context.ts";
import {
  type FirstEvent,
  type ProgramProbe,
  printsOwnLog,
  type ReproducibleDivergence,
} from "./program_probe.ts";
import { endedInStep } from "./shorter_runs/choose_runs.ts";
import { findWrongSteps } from "./shorter_runs/wrong_step.ts";
import { type FlagSettings, lacks, type Offers, withAnswer } from "./verdict/offers.ts";
import { searchedRuns, TIMER_RUNS, type WrongRun } from "./wrong_runs.ts";

/** A run with its first wrong event, and the first step with a wrong digest. */
interface ObservedRun extends WrongRun {
  readonly event: EventDifferenceDocument | null;
  readonly step: number | null;
}

interface DivergenceGroup extends DivergenceDescription {
  readonly scenario: Scenario;
  readonly name: string | undefined;
  readonly command: string;
  readonly seen: Set<string>;
  /** The flags of the scenarios in which this is the first divergence. */
  readonly first: Set<string>;
  /** Whether at least one scenario proves this divergence. */
  readonly isCertain: boolean;
}

function isOpenTimer({ stateOnly }: DivergenceDescription): boolean {
  return stateOnly?.isOfTimer === true;
}

/** How many places a divergence leaves open, in comparison with others of its kind. */
function placesOf(found: DivergenceDescription | undefined): number {
  const actions = found && isOpenTimer(found) ? found.deadline?.since.length : 0;
  return found?.layoutPlaces ?? actions ?? 0;
}

/** Finds the first wrong event or state in several scenarios, and groups them by kind. Takes seconds, and doesn't guess at causes. */
export class DivergenceFinder {
  private readonly probe: ProgramProbe;
  /** The program isn't asked for what it lacks. */
  private offers: Offers;
  private readonly found = new Map<string, DivergenceGroup>();
  /** The timer constants that fit, once for each event log. */
  private readonly fits: string[] = [];
  /** Whether the program has --events, but not in Assay's form. */
  private hasOwnLog = false;
  /** The first impossible state among the dumps that were checked. */
  private broken: RunDivergence["broken"];
  /** The flags of the dumps that were correct. */
  private readonly correct = new Set<string>();
  private readonly compared = new Map<string, CaseEvidence>();

  constructor(probe: ProgramProbe, offers: Offers) {
    this.probe = {
      ...probe,
      check: async (scenario, ...others) => {
        const report = await probe.check(scenario, ...others);
        if (report !== null) this.broken ??= brokenStateOf(probe.program, scenario, report);
        return report;
      },
      onRun: (scenario, sha256, agrees) =>
        this.compared.set(scenario.flags, {
          ...caseEvidence(scenario, sha256, agrees),
          isShorterRun: true,
        }),
    };
    this.offers = offers;
  }

  /** The divergences found so far: proven ones first, then those whose rule may explain the most scenarios. */
  get divergences(): readonly RunDivergence[] {
    const found = [...this.found.values()];
    // If the timer constants are wrong, drop the other timer findings, which assume the expected constants.
    const isRetimed = found.some(({ timer }) => timer?.constants);
    const all = found.filter(
      ({ timer, deadline }) => !isRetimed || !(timer || deadline) || timer?.constants,
    );
    const rules = likeliestRules(all.map(({ rule, first }) => ({ rule, scenarios: first })));
    return all
      .map((found, i) => ({ ...found, ...(rules[i] as (typeof rules)[number]) }))
      .toSorted(
        (a, b) =>
          Number(b.is_foundation ?? false) - Number(a.is_foundation ?? false) ||
          // A wrong layout spoils every state.
          Number(b.layoutPlaces !== undefined) - Number(a.layoutPlaces !== undefined) ||
          // A wrong state or event may be what makes a digest look wrong. A run with few changes can't show a shift.
          Number(a.is_digest ?? false) - Number(b.is_digest ?? false) ||
          Number(b.digest_shift !== undefined) - Number(a.digest_shift !== undefined) ||
          Number(a.isFinal ?? false) - Number(b.isFinal ?? false) ||
          Number(b.first.size > 0) - Number(a.first.size > 0) ||
          Number(b.isCertain) - Number(a.isCertain) ||
          b.support - a.support ||
          Number(isOpenTimer(a)) - Number(isOpenTimer(b)) ||
          a.suspects - b.suspects ||
          (a.shorter_runs?.events.length ?? 0) - (b.shorter_runs?.events.length ?? 0) ||
          b.first.size - a.first.size ||
          b.seen.size - a.seen.size ||
          a.scenario.steps - b.scenario.steps,
      )
      .map((found) => ({ ...found, quoted: quoteOf(found.path) }))
      .map(({ quoted, stateOnly, ...found }, i) => ({
        sentence: `${(found.isCertain ? found.confirmed : null) ?? found.sentence}${stateOnly ? "" : describeWhyQuoted(found.rule, quoted, found.support)}`,
        section: found.section,
        rule: quoted,
        values:
          found.inputs === null
            ? []
            : valuesOfRule(found.scenario.lab, found.inputs, quoted?.lines ?? []),
        lines: [...found.lines],
        around: [...found.around],
        command: found.command,
        is_foundation: found.is_foundation ?? false,
        ...(found.is_digest && { is_digest: found.is_digest }),
        ...(found.digest_shift && { digest_shift: found.digest_shift }),
        ...(found.isFinal && { is_final: true as const }),
        scenarios: found.seen.size,
        ...(i === 0 && this.broken && { broken: this.broken }),
        ...(found.name !== undefined && { case: found.name }),
        ...(found.shorter_runs && { shorter_runs: found.shorter_runs }),
        ...(found.deadline &&
          !stateOnly &&
          !(found.isCertain && found.timer?.cause) && {
            deadline: describeDeadline(found.scenario.lab, found.deadline),
          }),
        ...(stateOnly && {
          state_only: {
            ...describeStateOnly(found.scenario.lab, stateOnly, {
              path: found.path,
              others: found.rule.paths,
              origin: this.probe.origin,
            }),
            ...(this.hasOwnLog && { has_own_log: true as const }),
          },
        }),
      }));
  }

  /** Whether the program's events were compared with Assay's. */
  get hasEvents(): boolean {
    return this.offers["events"] === "offered";
  }

  /** The hashes of the runs that the search for a wrong step has made. */
  get shorterRuns(): readonly CaseEvidence[] {
    return [...this.compared.values()];
  }

  /** The timer constants that fit the most event logs, for a diagnosis to test. */
  get timer_fits(): readonly string[] {
    return [...Map.groupBy(this.fits, (id) => id)]
      .toSorted(([a, ofA], [b, ofB]) => ofB.length - ofA.length || (a < b ? -1 : 1))
      .slice(0, LIMITS.timer_fits)
      .map(([id]) => id);
  }

  /** Searches a failing run. Calls `onNew` for each new kind of divergence. */
  async add(one: WrongRun, onNew?: (sentence: string) => void): Promise<void> {
    const run = one.scenario.steps > 0 ? await this.observe(one) : null;
    if (run !== null) this.group(run, await this.divergencesIn(run), onNew);
  }

  /** The search of an exam and of a job. It goes stage by stage, so that a job can ask for the starts of all runs at once. */
  async searchSuite(wrong: readonly WrongRun[], { without }: FlagSettings): Promise<void> {
    const { runContext, isPending = () => false, prepare } = this.probe;
    const searched = searchedRuns(wrong, runContext);
    const observed: ObservedRun[] = [];
    for (const one of searched) {
      const run = observed.length === 0 || prepare([]) ? await this.observe(one) : null;
      if (run !== null) observed.push(run);
    }
    if (searched[0] && lacks(this.offers, "events") && !without.includes("events") && prepare([]))
      this.hasOwnLog = await printsOwnLog(this.probe, searched[0].scenario);
    for (const run of isPending() ? [] : observed) this.group(run, await this.divergencesIn(run));
    if (!isPending() && runContext?.diagnosis_work === undefined)
      await this.addLongerTimers(wrong.filter((one) => !searched.includes(one)));
    // A job begins its shorter runs at once, unless the outputs that it awaits will likely show the step.
    if (isPending() && (!lacks(this.offers, "digests") || this.offers["events"] === "offered"))
      return;
    await this.addShorterRuns(
      wrong.filter((one) => searched.includes(one) || one.report?.verdict !== "match"),
    );
  }

  /** A late timer tells where it was set only if it still expires. Short runs often end before that. */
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
      const divergence = eventDivergence(run.scenario.lab, event);
      this.group(run, [{ divergence, command: `${program} ${run.scenario.flags} --events` }]);
    }
  }

  /** Finds the wrong step by shorter runs, unless events or states within a run have shown it. */
  async addShorterRuns(
    wrong: readonly WrongRun[],
    onNew?: (sentence: string) => void,
  ): Promise<void> {
    const located = [...this.found.values()].filter(({ isFinal }) => !isFinal);
    if (located.some(({ is_digest }) => !is_digest)) return;
    // If the digests are miscomputed, only a wrong dump shows that a state is wrong too.
    const searched = wrong.filter(({ hasWrongDump }) => located.length === 0 || hasWrongDump);
    if (located.length > 0 && searched.length === 0) return;
    const failing: Scenario[] = [];
    for (const { scenario, report, firstWrongStep } of searched) {
      const hasHealed = report?.verdict === "match";
      const run = hasHealed ? endedInStep(scenario, await firstWrongStep(), this.offers) : scenario;
      if (run !== null) failing.push(run);
    }
    for (const [scenario, found] of await findWrongSteps(failing, this.offers, this.probe)) {
      this.group({ scenario }, [found], onNew);
    }
  }

  private group(
    { scenario, name }: Pick<WrongRun, "scenario" | "name">,
    found: readonly ReproducibleDivergence[],
    onNew?: (sentence: string) => void,
  ): void {
    for (const [i, { divergence, command }] of found.entries()) {
      this.fits.push(...(divergence.timer?.fits ?? []));
      const known = this.found.get(divergence.kind);
      const { seen, first } = known ?? { seen: new Set<string>(), first: new Set<string>() };
      if (i === 0) first.add(scenario.flags);
      if (known === undefined) onNew?.(divergence.sentence);
      seen.add(scenario.flags);
      const isCertain = divergence.confirmed === null || known?.isCertain === true;
      const morePlaces = placesOf(divergence) - placesOf(known);
      const isClearer =
        known === undefined || (morePlaces || scenario.steps - known.scenario.steps) < 0;
      const shown = isClearer ? { ...divergence, scenario, name, command } : known;
      this.found.set(divergence.kind, { ...shown, seen, first, isCertain });
    }
  }

  /** null if the program has events, but they can't be had for this run. */
  private async observe(run: WrongRun): Promise<ObservedRun | null> {
    const found = lacks(this.offers, "events") ? "none" : await this.probe.firstEvent(run.scenario);
    const step = await run.firstWrongStep();
    if (found === "empty") return { ...run, event: null, step };
    if (found !== "none" || !this.probe.isPending?.())
      this.offers = withAnswer(this.offers, "events", found === "none");
    if (found !== "none") return { ...run, event: found, step };
    return this.offers["events"] === "offered" ? null : { ...run, event: null, step };
  }

  /** The first wrong event. If a state is wrong before that, it comes first, as no event explains it. */
  private async divergencesIn(run: ObservedRun): Promise<ReproducibleDivergence[]> {
    const { scenario, event, step, hasDigests = false, report } = run;
    const { program } = this.probe;
    const shown: ReproducibleDivergence[] = [];
    if (event !== null) {
      const areStatesRight = step === null ? hasDigests : event.tick < step;
      const divergence = eventDivergence(
        scenario.lab,
        event,
        areStatesRight,
        intervalBeforeEvent(scenario, event),
      );
      shown.push({ divergence, command: `${program} ${scenario.flags} --events` });
    }
    if (event?.foundation) return shown;
    if (event !== null && (step === null || event.tick <= step)) {
      const behind = event.tick === step ? await this.stateCausingEvent(scenario, event) : null;
      return behind === null ? shown : [behind, ...shown];
    }
    const state =
      step === null && report?.first_divergence
        ? this.finalState(scenario, report)
        : await this.wrongState(run);
    return state === null ? shown : [state, ...shown];
  }

  /** The node's wrong state, if the wrong event of the same tick only follows from it. */
  private async stateCausingEvent(
    scenario: Scenario,
    event: EventDifferenceDocument,
  ): Promise<ReproducibleDivergence | null> {
    const field = causeFieldFilter(scenario, event);
    if (field === null || lacks(this.offers, "dump-after")) return null;
    const step = String(event.tick);
    return this.checkDump(afterStep(scenario, step), `--dump-after ${step}`, "", field);
  }

  private finalState(scenario: Scenario, report: Report): ReproducibleDivergence | null {
    const divergence = stateDivergence(
      scenario.lab,
      report,
      "",
      findStateContext(scenario, report, this.offers),
    );
    const command = `${this.probe.program} ${scenario.flags} --dump`;
    return divergence && { divergence, command };
  }

  private async wrongState(run: ObservedRun): Promise<ReproducibleDivergence | null> {
    const { scenario, step } = run;
    if (lacks(this.offers, step === null ? "dump" : "dump-after")) return null;
    if (step === null) return this.checkDump(scenario, "--dump", "");
    // A digest may cover several dumps.
    for (const one of dumpsOfDigest(scenario, step)) {
      const { row_name } = scenario.lab.scope;
      const of = one.parameters[row_name];
      const place = typeof of === "number" ? `${row_name} ${of}` : "";
      const found = await this.checkDump(
        afterStep(one, String(step)),
        `--dump-after ${step}`,
        place,
      );
      if (found !== null) return found;
    }
    const digest = await this.wrongDigest(run, step);
    return digest && run.hasWrongDump ? this.checkDump(scenario, "--dump", "") : digest;
  }

  /** A wrong digest of a correct dump. */
  private async wrongDigest(
    { scenario, findShift }: WrongRun,
    step: number,
  ): Promise<ReproducibleDivergence | null> {
    if (!this.correct.has(`${scenario.flags} --dump-after ${step}`)) return null;
    const shift = await findShift?.();
    // Of several dumps in one digest, the program may not have shown all.
    if (shift === undefined && scenario.start().digestParts().length > 1) return null;
    const command = `${this.probe.program} ${scenario.flags} --digests`;
    return { divergence: digestDivergence(scenario.lab, step, shift), command };
  }

  /** The first wrong field of a dump; or, with `field`, the first that passes this test. */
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
    const checked = async (until: "place" | "bugs"): Promise<ReproducibleDivergence | null> => {
      const whole = await this.probe.check(scenario, printed, until);
      if (whole?.verdict === "match") this.correct.add(`${scenario.flags} ${flag}`);
      const report = field === undefined || whole === null ? whole : reportOnField(whole, field);
      const divergence =
        report &&
        stateDivergence(
          scenario.lab,
          report,
          place,
          findStateContext(scenario, report, this.offers),
        );
      return divergence && { divergence, command };
    };
    const shown = await checked("place");
    // Finding inserted, lost or swapped elements takes longer, so it is done once for each kind of divergence.
    if (shown === null || this.found.has(shown.divergence.kind)) return shown;
    return (await checked("bugs")) ?? shown;
  }
}
