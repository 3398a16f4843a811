import { LIMITS } from "../../base/limits.ts";
import { finished, type Work, YieldCounter } from "../../base/work.ts";
import { withRun } from "../expected.ts";
import type { Run, Scenario } from "../lab.ts";
import type { Episode, Narration } from "../parts/narration.ts";

/** Examining one node's state costs as much as simulating this many messages. */
const UNITS_PER_NODE = 2;

/** A run's episodes, sorted by start. */
export interface Episodes {
  /** The first LIMITS.listed_episodes episodes that the narrator emitted. */
  readonly listed: readonly Episode[];
  readonly total: number;
}

/** Summarises a correct run as episodes, if the lab has a narration. May throw a WorkLimitError. */
export function* narrate(scenario: Scenario): Work<Episodes> {
  const { narration } = scenario.lab;
  if (narration === undefined) return { listed: [], total: 0 };
  return yield* withRun(scenario, (run) => collectEpisodes(run, scenario, narration));
}

function* collectEpisodes(run: Run, scenario: Scenario, narration: Narration): Work<Episodes> {
  const listed: Episode[] = [];
  let total = 0;
  const first = run.scope();
  const emit = (episode: Episode): void => {
    total++;
    if (listed.length < LIMITS.listed_episodes) listed.push(episode);
  };
  const narrator = narration(scenario, first, emit);
  run.observe((event) => narrator.event(event));
  const counter = new YieldCounter();
  while (run.step_index < run.steps) {
    const sent = run.messages;
    run.step();
    narrator.step(run.step_index - 1, run.scope());
    if (counter.shouldYieldAfter(run.messages - sent + UNITS_PER_NODE * first.length)) yield;
  }
  narrator.end();
  // Among episodes that start together, list cuts first, since they cause the others.
  const place = ({ kind }: Episode): number => (kind === "cut" ? 0 : 1);
  listed.sort((a, b) => a.from - b.from || place(a) - place(b) || a.until - b.until);
  return { listed, total };
}

/** Like {@link narrate}, but never yields. */
export function episodesOf(scenario: Scenario): Episodes {
  return finished(narrate(scenario));
}
