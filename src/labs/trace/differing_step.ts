import { LayoutMismatch } from "../../formats/dump/field_map.ts";
import type { DigestPart, Run, Scenario } from "../lab.ts";
import { isMessage, type MessageArrival } from "../parts/events.ts";
import { capital } from "../parts/narration.ts";
import { causedStep, type Effect, type ScopeRows } from "./causes.ts";
import { type ChangedField, changesBetween } from "./changes.ts";

/** The most values in a sentence. */
const NAMED = 3;

/** A step with the same events in two runs, but different states afterwards. */
export interface DifferingStep {
  /** For example `Node 2 keeps commit_index 0, but should have 1.` */
  readonly sentence: string;
  /** The message that a node handles wrongly; null if it is unknown or there is none. */
  readonly message: Pick<MessageArrival, "seq" | "type"> | null;
}

/** The states before and after a step. */
interface MadeStep {
  readonly before: ScopeRows;
  readonly after: ScopeRows;
  readonly effects: readonly { readonly effect: Effect | null; readonly message: MessageArrival }[];
  readonly parts: readonly DigestPart[];
}

/** Describes the difference after a step between the right run and another one. */
export function differingStep(right: Scenario, other: Scenario, step: number): DifferingStep {
  const [own, others] = [madeStep(right, step), madeStep(other, step)];
  const wrong = own.effects.find(
    ({ effect }, i) => JSON.stringify(effect) !== JSON.stringify(others.effects[i]?.effect),
  );
  const values = valuesIn(right, own, others);
  const sentence = values.length > 0 ? values.join("; ") : fieldIn(right, own, others);
  return { sentence: `${capital(sentence)}.`, message: wrong?.message ?? null };
}

function madeStep(scenario: Scenario, step: number): MadeStep {
  const run: Run = scenario.start();
  while (run.step_index < step) run.step();
  const before = run.scope();
  const effects = causedStep(run, scenario).flatMap(({ event, effect }) =>
    isMessage(event) ? [{ effect, message: event }] : [],
  );
  const made = { before, after: run.scope(), effects, parts: run.digestParts() };
  run.release?.();
  return made;
}

function valuesIn({ lab: { scope } }: Scenario, right: MadeStep, other: MadeStep): string[] {
  const all = other.after.flatMap((row, node) =>
    row.flatMap((value, i) => {
      const expected = right.after[node]?.[i];
      if (value === expected || expected === undefined) return [];
      const verb = other.before[node]?.[i] === value ? "keeps" : "has";
      return `${scope.row_name} ${node} ${verb} ${scope.columns[i]?.name} ${value}, but should have ${expected}`;
    }),
  );
  return all.slice(0, NAMED);
}

/** Names the first differing field of the dump, if all columns of the scope agree. */
function fieldIn({ lab }: Scenario, right: MadeStep, other: MadeStep): string {
  let first: ChangedField | undefined;
  try {
    [first] = changesBetween(lab.field_map, right.parts, other.parts, 1).listed;
  } catch (error) {
    if (!(error instanceof LayoutMismatch)) throw error;
    return "its dump doesn't fit the layout";
  }
  if (first === undefined) return "only the sizes of the dumps differ";
  const { field, before, after } = first;
  if (after === null) return `${field} is missing, but should be ${before}`;
  return `${field} is ${after}, but ${before === null ? "a right run has none" : `should be ${before}`}`;
}
