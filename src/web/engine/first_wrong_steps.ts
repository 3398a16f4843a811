import { WorkLimitError } from "../../base/errors.ts";
import type { ChangedScenario } from "../../diagnose/effects/changed_scenario.ts";
import { eventLine, MESSAGE_EVENT_KINDS } from "../../diagnose/events/event_lines.ts";
import { observeAll } from "../../diagnose/events/events_of_run.ts";
import { computeDigests } from "../../labs/digests/digests.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { FirstWrongSteps } from "./protocol.ts";

/** Finds where a changed run's messages and its state first differ from the correct run's. */
export async function findFirstWrongSteps(
  correct: Scenario,
  { scenario: written, simulated: changed }: ChangedScenario,
): Promise<FirstWrongSteps> {
  const steps = Math.min(correct.steps, changed.steps);
  // A program's digests include a wrong encoding, which `simulated` leaves out.
  const state = firstDifference(digestsOf(correct, steps), digestsOf(written, steps));
  return {
    state: await state.catch((error) => {
      if (error instanceof WorkLimitError) return undefined;
      throw error;
    }),
    message: await firstDifference(messagesOf(correct, steps), messagesOf(changed, steps)),
  };
}

/** Yields one string for each step of a run. */
type Steps = AsyncGenerator<string, void>;

async function firstDifference(correct: Steps, changed: Steps): Promise<number | null> {
  try {
    let step = 0;
    for await (const text of correct) {
      if (text !== (await changed.next()).value) return step;
      step++;
    }
    return null;
  } finally {
    await changed.return();
  }
}

/** The output of --digests, which `assay bisect` compares. */
async function* digestsOf(scenario: Scenario, until: number): Steps {
  for await (const { sha256 } of computeDigests(scenario, { from: 0, until, stride: 1 }))
    yield sha256;
}

/** The lines of --events that are about messages. */
async function* messagesOf(scenario: Scenario, until: number): Steps {
  const run = scenario.start();
  const lines: string[] = [];
  observeAll(run, (event) => {
    if (MESSAGE_EVENT_KINDS.includes(event.kind)) lines.push(eventLine(scenario.lab, event));
  });
  try {
    for (let step = 0; step < until; step++) {
      run.step();
      yield lines.splice(0).join("");
    }
  } finally {
    run.release?.();
  }
}
