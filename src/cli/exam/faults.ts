import { Problem } from "../../errors.ts";
import { stateCauses } from "../../events/state_cause.ts";
import { timerBehind } from "../../events/state_timer.ts";
import { type Observation, Observing, UNLIMITED } from "../../explain/observations.ts";
import { stateBefore } from "../../judge/judge_events.ts";
import { finished } from "../../kernel/work.ts";
import { afterStep } from "../../labs/define.ts";
import type { Scenario } from "../../labs/lab.ts";
import { isColumnOf, wrongEvent } from "../../report/diagnosis/sought_rule.ts";
import {
  type BehindState,
  eventFault,
  type FaultInWords,
  stateFault,
} from "../../report/exam/fault_words.ts";
import { valuesOfRule } from "../../report/exam/rule_values.ts";
import type { ExplainReport, Fault } from "../../report/explain/explain_schema.ts";
import type { EventDifferenceDocument } from "../../report/runs/events_report.ts";
import type { Report } from "../../report/schema.ts";
import { tracedColumns } from "../../trace/lines.ts";
import { runProgram } from "../program/program.ts";
import { dumpsOfDigest } from "../program/program_dump.ts";
import { lastWords } from "../program/program_failure.ts";
import type { NoAnswer, ProgramObserver } from "../program/program_observer.ts";
import { ruleWith } from "../quoted_rules.ts";
import { OracleError } from "../usage.ts";
import { commandOf, type Examination, inParallel } from "./examine.ts";
import { firstEventIn } from "./first_event.ts";
import { shrink } from "./shrink.ts";

/** How to look for faults, and for how long. */
interface Looking {
  /** How many programs run at a time. */
  readonly jobs: number;
  readonly mayGoOn: () => boolean;
  readonly onNew: (sentence: string) => void;
}

/** A run that went wrong, with what is already known about it. */
export interface WrongRun {
  readonly scenario: Scenario;
  /** The first step with a wrong digest; null if none is known. Only called if it matters. */
  readonly firstWrongStep: () => Promise<number | null>;
  /** Whether the digest of every step is known. */
  readonly hasDigests?: boolean;
  /** The report on the final dump; null if it wasn't judged. */
  readonly report: Report | null;
}

/** A wrong run, of which only the hashes are known. */
export function wrongRunOf(observation: Observation): WrongRun {
  const firstWrongStep = async () =>
    (await new Observing(undefined, UNLIMITED).of(observation)).first_wrong_step;
  const { scenario, digests } = observation;
  return { scenario, firstWrongStep, hasDigests: digests !== null, report: null };
}

interface Found extends FaultInWords {
  readonly scenario: Scenario;
  readonly command: string;
  readonly seen: Set<string>;
  /** Scenarios in which this fault comes first. */
  readonly first: Set<string>;
  /** Whether some scenario proves it. */
  readonly isCertain: boolean;
}

/** Finds faults in a program's own output over several scenarios, within seconds and without guessing at causes. */
export class Faults {
  private readonly examination: Examination;
  /** The optional flags that the program refuses, so it isn't asked for them. */
  private readonly lacks: Set<string>;
  private readonly found = new Map<string, Found>();

  /** `lacks` are the flags that the program is known to refuse. */
  constructor(examination: Examination, lacks: readonly string[]) {
    this.examination = examination;
    this.lacks = new Set(lacks);
  }

  /** The faults found so far: proven ones first, then those that show in the most scenarios. */
  get known(): readonly Fault[] {
    return [...this.found.values()]
      .toSorted(
        (a, b) =>
          Number(b.is_foundation ?? false) - Number(a.is_foundation ?? false) ||
          Number(b.isCertain) - Number(a.isCertain) ||
          b.first.size - a.first.size ||
          b.seen.size - a.seen.size ||
          a.scenario.steps - b.scenario.steps,
      )
      .map((found) => ({ ...found, quoted: ruleWith(found.rule) }))
      .map(({ quoted, ...found }) => ({
        sentence: (found.isCertain ? found.confirmed : null) ?? found.sentence,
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
        scenarios: found.seen.size,
      }));
  }

  /** Looks for faults in wrong scenarios, the shortest first. Calls `onNew` for each new kind of fault. */
  async look(wrong: readonly WrongRun[], { jobs, mayGoOn, onNew }: Looking): Promise<void> {
    const sorted = wrong.toSorted((a, b) => a.scenario.steps - b.scenario.steps);
    await inParallel(sorted, jobs, async (one) => {
      if (!mayGoOn()) return;
      const { scenario } = one;
      for (const [i, { fault, command }] of (await this.faultsIn(one)).entries()) {
        const known = this.found.get(fault.kind);
        const { seen, first } = known ?? { seen: new Set<string>(), first: new Set<string>() };
        if (i === 0) first.add(scenario.flags);
        if (known === undefined) onNew(fault.sentence);
        seen.add(scenario.flags);
        const isCertain = fault.confirmed === null || known?.isCertain === true;
        const isShorter = known === undefined || scenario.steps < known.scenario.steps;
        const shown = isShorter ? { ...fault, scenario, command } : known;
        this.found.set(fault.kind, { ...shown, seen, first, isCertain });
      }
    });
  }

  /** The first wrong event. If a state is wrong before that, it comes first, as no event explains it. */
  private async faultsIn(run: WrongRun): Promise<Shown[]> {
    const { scenario, firstWrongStep, hasDigests = false, report } = run;
    const { program, timeoutMilliseconds } = this.examination;
    const found = this.lacks.has("--events")
      ? "none"
      : await firstEventIn(program, scenario, timeoutMilliseconds);
    if (found === "none") this.lacks.add("--events");
    const event = found === "none" ? null : found;
    const shown: Shown[] = [];
    const step = await firstWrongStep();
    if (event !== null) {
      const fault = eventFault(scenario.lab, event, step === null ? hasDigests : event.tick < step);
      shown.push({ fault, command: `${commandOf(program, scenario)} --events` });
    }
    if (event?.foundation) return shown;
    if (event !== null && (step === null || event.tick <= step)) {
      const behind = event.tick === step ? await this.stateBehind(scenario, event) : null;
      return behind === null ? shown : [behind, ...shown];
    }
    const state =
      step === null && report !== null
        ? this.finalState(scenario, report)
        : await this.wrongState(scenario, step);
    return state === null ? shown : [state, ...shown];
  }

  /** The node's wrong state, if the wrong event of the same tick only follows from it. */
  private async stateBehind(
    scenario: Scenario,
    event: EventDifferenceDocument,
  ): Promise<Shown | null> {
    const field = roleBehind(scenario, event) ?? fieldCarried(scenario, event);
    const state = field === null ? null : await this.wrongState(scenario, event.tick);
    return field !== null && state?.field?.startsWith(field) ? state : null;
  }

  private finalState(scenario: Scenario, report: Report): Shown | null {
    const fault = stateFault(scenario.lab, report, "", behindState(scenario, report));
    const command = `${commandOf(this.examination.program, scenario)} --dump`;
    return fault && { fault, command };
  }

  private async wrongState(scenario: Scenario, step: number | null): Promise<Shown | null> {
    if (this.lacks.has(step === null ? "--dump" : "--dump-after")) return null;
    if (step === null) return this.dumped(scenario, "--dump", "");
    // A digest may cover several dumps.
    for (const one of dumpsOfDigest(scenario, step)) {
      const { row_name } = scenario.lab.scope;
      const of = one.parameters[row_name];
      const place = typeof of === "number" ? `${row_name} ${of}` : "";
      const found = await this.dumped(afterStep(one, String(step)), `--dump-after ${step}`, place);
      if (found !== null) return found;
    }
    return null;
  }

  private async dumped(scenario: Scenario, flag: string, place: string): Promise<Shown | null> {
    const { program, timeoutMilliseconds, judge } = this.examination;
    const command = `${commandOf(program, scenario)} ${flag}`;
    const printed = await runProgram(program, `${scenario.flags} ${flag}`, timeoutMilliseconds);
    if (printed.kind === "trouble") return null;
    const judged = async (until: "place" | "bugs"): Promise<Shown | null> => {
      const report: Report = await judge.onDump(scenario, printed.stdout, until);
      const fault = stateFault(scenario.lab, report, place, behindState(scenario, report));
      return fault && { fault, command, field: report.first_divergence?.field };
    };
    try {
      const shown = await judged("place");
      // Finding inserted, lost or swapped elements takes longer, so it is done once for each kind of fault.
      if (shown === null || this.found.has(shown.fault.kind)) return shown;
      return (await judged("bugs")) ?? shown;
    } catch (error) {
      if (!(error instanceof OracleError || error instanceof Problem)) throw error;
      return null;
    }
  }
}

interface Shown {
  readonly fault: FaultInWords;
  readonly command: string;
  /** The first wrong field, if the fault is one of a state. */
  readonly field?: string | undefined;
}

/**
 * The field with the role of the node whose event is wrong, if the node handled a message earlier in that tick which may have left it
 * in a wrong role. Null otherwise.
 */
function roleBehind(scenario: Scenario, first: EventDifferenceDocument): string | null {
  const { tick: step, cause, timer } = first;
  const { state: column } = scenario.lab.scope;
  const wrong = wrongEvent(first);
  if (wrong["kind"] !== "sent" || timer !== null || !column) return null;
  const node = Number(wrong["from"]);
  const { causes } = finished(stateCauses(scenario, { step, node, column }));
  const at = causes.findIndex((one) => one.cause.event?.["seq"] === cause.event?.["seq"]);
  // What a node sends by itself depends on its role alone. For an answer, a right run must have changed the role just before.
  const isBehind =
    cause.by === "tick"
      ? causes.some((one) => one.cause.by === "message")
      : cause.by === "message" &&
        causes.some(({ isChanging }) => isChanging) &&
        causes.findLastIndex(({ isChanging }) => isChanging) < at;
  return isBehind ? `nodes[${node}].${column}` : null;
}

/** The sender's field in a dump, if the wrong value of a message is a copy of it. Null otherwise. */
function fieldCarried(
  { lab }: Scenario,
  { expected, members: [first] }: EventDifferenceDocument,
): string | null {
  const name = first?.member.split(".")[1];
  if (expected?.["kind"] !== "sent" || name === undefined) return null;
  const column = lab.scope.columns.find((one) => isColumnOf(one.name, name));
  return column === undefined ? null : `nodes[${expected["from"]}].${column.name}`;
}

/** What the node with the first wrong field did in the first wrong step, and the timer behind it. */
function behindState(scenario: Scenario, { first_divergence: first, after }: Report): BehindState {
  const [, node, column = ""] = /^nodes\[(\d+)\]\.([a-z_]+)/.exec(first?.field ?? "") ?? [];
  if (after === null) return { causes: [], timer: null, untold: null, before: null };
  // If the field names no node, node 0 will do: a leader's operation changes every replica.
  const of = { step: after, node: Number(node ?? 0), column };
  const { before: known, causes } = finished(stateCauses(scenario, of));
  const isUnchanged = String(first?.actual_value) === known;
  const timer = finished(timerBehind(scenario, { ...of, isUnchanged }, causes));
  const untold = scenario.lab.event_rules.untold?.(scenario.values, after) ?? null;
  const columns = tracedColumns(scenario.lab.scope, "all");
  const own = scenario.parameters[scenario.lab.scope.row_name];
  const row_number = typeof own === "number" ? own : of.node;
  const row = finished(stateBefore(scenario, after))[row_number] ?? [];
  const state = Object.fromEntries(columns.map(({ name }, i) => [name, row[i] as string]));
  return { causes, timer, untold, before: { step: after, node: row_number, state } };
}

/**
 * Describes the crashes of a program; null if there were none. Looks for the smallest command that crashes as long as `mayTry`
 * allows.
 */
export async function crashOf(
  { program, timeoutMilliseconds }: Examination,
  { trouble, run }: Pick<ProgramObserver, "trouble" | "run">,
  mayTry: () => boolean,
): Promise<ExplainReport["crash"]> {
  const crashes = trouble.filter(isCrash);
  const [first] = crashes.toSorted((a, b) => a.scenario.steps - b.scenario.steps);
  if (first === undefined) return null;
  // The output flag, if the program only crashed with one.
  const output = first.flags.slice(first.scenario.flags.length);
  let smallest = first;
  await shrink(first.scenario, async (scenario: Scenario) => {
    if (!mayTry()) return false;
    const flags = `${scenario.flags}${output}`;
    const result = await runProgram(program, flags, timeoutMilliseconds);
    // A different end may come from a different bug.
    if (result.kind === "output" || result.trouble.message !== first.trouble.message) return false;
    smallest = { scenario, flags, trouble: result.trouble };
    return true;
  });
  const { message, stderr } = smallest.trouble;
  return {
    scenarios: new Set(crashes.map(({ scenario }) => scenario.flags)).size,
    of: run.size,
    message,
    last_words: lastWords(stderr),
    stderr,
    command: `${commandOf(program, smallest.scenario)}${output}`,
  };
}

export function isCrash({ trouble }: NoAnswer): boolean {
  return trouble.kind === "crashed";
}
