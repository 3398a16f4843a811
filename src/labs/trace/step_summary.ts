import { LIMITS } from "../../base/limits.ts";
import type { Work } from "../../base/work.ts";
import type { StateKind } from "../digests/search.ts";
import { advance, withRun } from "../expected.ts";
import type { DigestPart, Run, Scenario } from "../lab.ts";
import type { RunEvent } from "../parts/events.ts";
import { type ChangedField, changesBetween } from "./changes.ts";

/** The events and state changes in one step of a correct run. */
export interface StepSummary {
  readonly step: number;
  /** The step's first events, up to LIMITS.listed_events. */
  readonly events: readonly RunEvent[];
  readonly events_total: number;
  /** The first changed fields, up to LIMITS.listed_changes. */
  readonly changes: readonly ChangedField[];
  readonly changes_total: number;
}

/** Describes what a correct run does in a step. May throw a WorkLimitError. */
export function summariseStep(
  scenario: Scenario,
  step: number,
  stateKind: StateKind,
): Work<StepSummary> {
  return withRun(scenario, function* (run) {
    yield* advance(run, step);
    const before = partsOf(run, stateKind);
    const events: RunEvent[] = [];
    let events_total = 0;
    run.observe((event) => {
      if (events_total++ < LIMITS.listed_events) events.push(event);
    });
    run.step();
    const { field_map } = scenario.lab;
    const changes = changesBetween(
      field_map,
      before,
      partsOf(run, stateKind),
      LIMITS.listed_changes,
    );
    return {
      step,
      events,
      events_total,
      changes: changes.listed,
      changes_total: changes.total,
    };
  });
}

function partsOf(run: Run, stateKind: StateKind): readonly DigestPart[] {
  return stateKind === "digest" ? run.digestParts() : [{ prefix: "", dump: run.dump() }];
}
