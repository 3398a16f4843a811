import { encode } from "../../../src/dumps/layout/encode.ts";
import { defineLab } from "../../../src/labs/define.ts";
import type { BrokenInvariant, Run, RunOptions, Scope } from "../../../src/labs/lab.ts";
import { knownBugs, layoutOf, rulesWith, type WrongEncoding } from "../../../src/labs/parts/bug.ts";
import type { EventKind, Observer } from "../../../src/labs/parts/events.ts";
import { sharedRows } from "../../../src/labs/parts/runbook.ts";
import { encodingBugs, protocolBugs } from "./bugs.ts";
import { dumpInvariants, invariants } from "./dump_invariants.ts";
import { layout } from "./layout.ts";
import { declaration, type RingParameters, resolve } from "./parameters.ts";
import { randomScenario } from "./random.ts";
import { MESSAGE_FORMS, MESSAGE_NAMES, MOODS, RIGHT, Ring } from "./ring.ts";
import { suites } from "./suites.ts";

/**
 * A test lab that is very different from the others, and the template for a new lab
 * (CONTRIBUTING.md, "Add a lab"). Write its files in this order: parameters.ts, ring.ts, layout.ts,
 * bugs.ts, dump_invariants.ts, random.ts, this one, suites.ts.
 *
 * `defineLab` puts the parts together, and test/labs/define.test.ts reports any inconsistencies. A
 * networked cluster starts from cluster_lab.ts.
 *
 * Every lab has the events `sent`, `delivered`, `lost` and `timer`. Describe messages with
 * message_shapes.ts, and other events with parts/events.ts. A lab may also declare:
 * - `tracking`: what the id of a log entry is called, and which entries a message is about;
 * - `directed`: scenarios that `random` rarely draws;
 * - `outcome`: a dump in a few words, such as "nobody leads";
 * - `digestParts`: a digest that covers several dumps;
 * - `views`: a parameter that only selects which dump is shown;
 * - a method `log` of the run, so that the web UI draws the nodes' logs;
 * - episodes (narration.ts), and the links that a user may cut (cut_plan.ts). src/labs/cluster has
 *   those that clusters with a leader share. Every sentence must be true of the run:
 *   episodes.test.ts compares episodes with the trace.
 */

class RingRun implements Run {
  readonly steps: number;
  private readonly ring: Ring;

  constructor(parameters: RingParameters, { bugs = [], ...options }: RunOptions) {
    this.steps = parameters.ticks;
    this.ring = new Ring(parameters, rulesWith(RIGHT, protocolBugs, bugs), options);
  }

  get step_index(): number {
    return this.ring.tick;
  }

  get messages(): number {
    return this.ring.messages;
  }

  observe(observer: Observer): void {
    this.ring.observe(observer);
  }

  step(): void {
    this.ring.step();
  }

  dump(encoding?: WrongEncoding): Uint8Array {
    return encode(layoutOf(layout, encodingBugs, encoding), this.ring);
  }

  digestInput(encoding?: WrongEncoding): Uint8Array {
    return this.dump(encoding);
  }

  digestParts(encoding?: WrongEncoding) {
    return [{ prefix: "", dump: this.dump(encoding) }];
  }

  scope() {
    return this.ring.stations.map(({ mood, balance }) => [MOODS[mood] as string, balance]);
  }

  violations(): readonly BrokenInvariant[] {
    const holding = this.ring.stations.filter(({ mood }) => mood === 1);
    return holding.length > 1 ? [["one-holder", `${holding.length} stations`]] : [];
  }
}

const scope: Scope = {
  row_name: "station",
  state: "mood",
  message_types: MESSAGE_NAMES,
  columns: [
    { name: "mood", type: "text", values: MOODS, description: "Whether it holds the token" },
    { name: "balance", type: "integer", description: "The sum of the values that came" },
  ],
};

const events: readonly EventKind[] = [
  {
    kind: "passed",
    description: "A station passes the token on",
    section: "The token",
    when: "before the token is sent",
    members: [
      { name: "value", type: "integer", description: "The token's new value" },
      { name: "first", type: "flag", description: "Whether this is its first lap" },
    ],
    words: ({ node, value }) => `station ${node} passes the token on with ${value}`,
    mark: ({ value, first }) => ({
      isFilled: first !== true,
      legend: first === true ? "passes the token on, first lap" : "passes the token on",
      label: String(value),
    }),
  },
];

export const ring = defineLab({
  id: "ring",
  name: "Ring",
  title: "A token in a ring",
  summary: "Stations pass a token on; the dump holds every station's state.",
  specification: "ring-1",
  step_name: "tick",
  program: "ringctl",
  parameters: declaration,
  resolve,
  normalize: (parameters) => parameters,
  steps: ({ ticks }) => ticks,
  start: (parameters, options) => new RingRun(parameters, options),
  suites,
  random: randomScenario,
  layout,
  scope,
  messages: MESSAGE_FORMS,
  timers: [{ name: "note", section: "Notes", when: "before the note is sent" }],
  events,
  event_rules: { arrival: 'kernel.md, "Ticks and messages"', tick: 'ring.md, "A tick"' },
  runbook: [
    ...sharedRows,
    {
      id: "balance",
      where: "a station's balance",
      culprit: "The sign of the value: it is negated at every hop.",
      source: "assay",
      matches: ({ kind }) => kind === "stations[].balance",
    },
  ],
  ...knownBugs(protocolBugs, encodingBugs),
  invariants,
  dump_invariants: dumpInvariants,
  not_pinned: ["Everything: no hash of this lab is published."],
});
