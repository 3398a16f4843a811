import type { Case } from "../../../exam/exam.ts";
import { tryScenario } from "../../../labs/define.ts";
import type { Scenario } from "../../../labs/lab.ts";
import type { FailoverPlan } from "../../../labs/parts/failover_plan.ts";
import type { DigestsReport } from "../../../report/runs/digests_report.ts";
import type { Interruption } from "../../system/interruption.ts";
import type { SuiteCase } from "../cases.ts";
import type { ExaminedCase } from "../examine.ts";
import { type ExamConfig, examine, examineAndDiagnose } from "./examine_scenario.ts";
import { dropPeriods } from "./failovers.ts";
import type { Shrinker } from "./shrunk_failures.ts";

/**
 * Greedily simplifies a failing scenario. Drops or simplifies one parameter at a time, and keeps
 * the change if `stillFails` returns true. A scenario of `failovers` first loses whole periods.
 */
export async function shrink(
  failing: Scenario,
  maxAttempts: number,
  stillFails: (scenario: Scenario) => Promise<boolean>,
  failovers: FailoverPlan | null = null,
): Promise<Scenario> {
  let current = failovers ? await dropPeriods(failovers, failing, stillFails) : failing;
  let attempts = 0;
  for (let hasShrunk = true; hasShrunk;) {
    hasShrunk = false;
    for (const simpler of simplifyScenario(current)) {
      if (attempts++ === maxAttempts) return current;
      if (await stillFails(simpler)) {
        current = simpler;
        hasShrunk = true;
        break;
      }
    }
  }
  return current;
}

/**
 * Yields valid scenarios with one parameter simplified. Optional parameters are dropped first:
 * without an injected network fault, the others can shrink further.
 */
export function* simplifyScenario({ lab, query }: Scenario): Generator<Scenario> {
  const isRequired = (name: string): number => (lab.parameters[name]?.required ? 1 : 0);
  for (const [name, text] of query.toSorted(([a], [b]) => isRequired(a) - isRequired(b))) {
    const parameter = lab.parameters[name];
    if (parameter === undefined) continue;
    const { type, required } = parameter;
    const others = query.filter(([other]) => other !== name);
    const values = type.shrink(type.parse(text));
    const variants = [
      ...(required ? [] : [others]),
      ...values.map((value) => [...others, [name, type.format(value)] as const]),
    ];
    for (const parameters of variants) {
      // Not every combination is valid: a smaller cluster may lack a node that a partition names.
      const simpler = tryScenario(lab, new Map(parameters));
      if (simpler !== null) yield simpler;
    }
  }
}

/** Shrinks a case while it fails in the same way (see Fingerprint). `mayTry` can veto scenarios. */
export async function shrinkFailure(
  examConfig: ExamConfig,
  original: SuiteCase,
  failed: Case,
  mayTry: (scenario: Scenario) => boolean,
  failovers: FailoverPlan | null = null,
): Promise<SuiteCase> {
  let simplest = original;
  const fingerprint = fingerprintFailure(examConfig, failed);
  const stillFails = async (scenario: Scenario): Promise<boolean> => {
    if (!mayTry(scenario)) return false;
    const testCase = { name: original.name, scenario };
    const examined = await examine(examConfig, testCase);
    if (examined.outcome !== "failed") return false;
    if (!isAlike(fingerprint, fingerprintFailure(examConfig, examined))) return false;
    simplest = testCase;
    return true;
  };
  await shrink(original.scenario, examConfig.effort.shrinkAttempts, stillFails, failovers);
  return simplest;
}

/** Creates the shrinker for one program. It diagnoses the case that `findSimplest` returns. */
export function createShrinker(
  examConfig: ExamConfig,
  interruption: Interruption,
  findSimplest: (failure: ExaminedCase<SuiteCase>) => Promise<SuiteCase>,
): Shrinker<SuiteCase> {
  return {
    flagsOf: ({ scenario }) => scenario.flags,
    describeOrigin: (flags) => `shrunk from ${examConfig.program} ${flags}`,
    async simplify(failure) {
      const testCase = await findSimplest(failure);
      if (testCase === failure.testCase || interruption.isOver) return null;
      const result = await examineAndDiagnose(examConfig, testCase);
      return result.outcome === "failed" && !interruption.isOver ? { testCase, result } : null;
    },
  };
}

/**
 * The kind of a run's first divergence, without its numbers. Shrinking preserves it, so as not to
 * drift to another bug. With digests, it is what a correct run does in the first wrong step;
 * otherwise it is the dump's first wrong field.
 */
export interface Fingerprint {
  /** Kinds of events, with the types of messages: `delivered Ack`, `timer election`. */
  readonly events: ReadonlySet<string>;
  /** Fields without indexes: `nodes[].history_len`. */
  readonly fields: ReadonlySet<string>;
}

export function fingerprintFailure({ digestChecker }: ExamConfig, failed: Case): Fingerprint {
  const report = failed.listing && digestChecker?.reportOn(failed.listing);
  if (report !== undefined) return fingerprintFromDigests(report);
  const field = failed.report?.first_divergence?.field;
  return { events: new Set(), fields: new Set(field === undefined ? [] : [kindOf(field)]) };
}

function fingerprintFromDigests({ account }: DigestsReport): Fingerprint {
  const events = (account?.events ?? []).map((event) => {
    const members: Readonly<Record<string, unknown>> = event;
    const detail = members["type"] ?? members["timer"];
    return typeof detail === "string" ? `${event.kind} ${detail}` : event.kind;
  });
  const fields = (account?.changes ?? []).map(({ field }) => kindOf(field));
  return { events: new Set(events), fields: new Set(fields) };
}

function kindOf(field: string): string {
  return field.replace(/\[[^\]]*\]/g, "[]");
}

/**
 * Whether two failures may come from the same bug: their events overlap, and so do their fields.
 */
export function isAlike(a: Fingerprint, b: Fingerprint): boolean {
  return overlap(a.events, b.events) && overlap(a.fields, b.fields);
}

function overlap(some: ReadonlySet<string>, others: ReadonlySet<string>): boolean {
  if (some.size === 0 || others.size === 0) return some.size === others.size;
  return [...some].some((name) => others.has(name));
}
