import type { Scenario } from "../../../src/labs/lab.ts";
import type { Observer } from "../../../src/labs/parts/events.ts";

/**
 * A change of one node's state in one step. Its `kind` looks like
 * `Looking to Following: role accepted_epoch`.
 */
export interface Transition {
  readonly kind: string;
  readonly step: number;
  readonly node: number;
  /** The names of the columns that changed. */
  readonly changed: readonly string[];
}

/** The transitions of a correct run, from step `from` on. */
export function transitionsOf(
  scenario: Scenario,
  from = 0,
  observer: Observer | null = null,
): Transition[] {
  const { columns, state } = scenario.lab.scope;
  const role = columns.findIndex(({ name }) => name === state);
  const run = scenario.start();
  while (run.step_index < from) run.step();
  run.observe(observer);
  const transitions: Transition[] = [];
  let before = run.scope();
  while (run.step_index < run.steps) {
    run.step();
    const after = run.scope();
    for (const [node, now] of after.entries()) {
      const old = before[node] ?? [];
      if (now.every((value, i) => value === old[i])) continue;
      const changed = columns.filter((_, i) => now[i] !== old[i]).map(({ name }) => name);
      const kind = `${old[role]} to ${now[role]}: ${changed.join(" ")}`;
      transitions.push({ kind, step: run.step_index - 1, node, changed });
    }
    before = after;
  }
  return transitions;
}

/**
 * The kinds of transition in the last step. The final dump shows their results before a later step
 * can correct them.
 */
export function endingsOf(scenario: Scenario): string[] {
  return [...new Set(transitionsOf(scenario, scenario.steps - 1).map(({ kind }) => kind))];
}
