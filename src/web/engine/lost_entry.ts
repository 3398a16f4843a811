import type { Scenario } from "../../labs/lab.ts";
import type { LogEntry } from "../../labs/parts/log_entry.ts";
import { capital } from "../../labs/parts/narration.ts";
import type { Consequence } from "../../labs/trace/consequences.ts";
import { type ToldEvent, toldEvents } from "../../labs/trace/told_events.ts";
import { leadingOf } from "../model/timeline.ts";
import { inStep, valuesIn } from "./acts.ts";
import type { Harm } from "./protocol.ts";

/** A node has an entry from a step on. */
interface Holding {
  readonly step: number;
  readonly node: number;
  readonly entry: LogEntry;
}

/**
 * Names the committed entry that a leader lacks after `tick`, or in whose place a node has committed another one, and the events that
 * lead there. Or names two logs that fork. Null if the broken invariant is about something else.
 */
export function lostEntry(
  scenario: Scenario,
  tick: number,
  invariant: string,
): Pick<Harm, "words" | "entry" | "steps"> | null {
  const { scope, step_name, telling, tracking } = scenario.lab;
  const loss = telling?.losses?.[invariant];
  if (loss === undefined) return null;
  const { commits, held, leaders } = watched(scenario, tick);
  const who = (node: number) => `${scope.row_name} ${node}`;
  const named = ({ command, reign }: LogEntry) =>
    (command || "a no-op") + (reign && scope.reign ? ` of ${scope.reign.word} ${reign}` : "");
  if (loss === "forks") return forkIn(held, named);
  const stepOf = (
    step: number,
    words: string,
    isIt: (event: ToldEvent) => boolean,
  ): Consequence => {
    const event = toldEvents(scenario, step).events.find((one) => one.step === step && isIt(one));
    return { step, sentence: `${capital(words)}.`, event, isRight: false };
  };
  const told = ({ step, node, entry }: Holding, isCommit: boolean) =>
    stepOf(
      step,
      `${who(node)} ${isCommit ? "commits" : "gets"} ${named(entry)} at ${tracking?.name} ${entry.id}`,
      ({ effects }) =>
        effects.some(
          (one) =>
            one.node === node &&
            one.log.some((own) => isSame(own, entry) && (own.isCommitted || !isCommit)),
        ),
    );
  for (const first of [...commits.values()].sort((a, b) => a.entry.place - b.entry.place)) {
    const { place, id, command } = first.entry;
    const isHarmed = (node: number): boolean => {
      const own = held[node]?.get(place)?.entry;
      if (loss === "lacks") return leaders.includes(node) && !(own && isSame(own, first.entry));
      const isOther = own && (own.command !== command || own.id !== id);
      return isOther === true && own.isCommitted;
    };
    const node = [...held.keys()].find(isHarmed);
    if (node === undefined) continue;
    const rival = held[node]?.get(place);
    const at = `${tracking?.name} ${id}`;
    const when = `${step_name} ${first.step}`;
    const words =
      loss === "lacks" || rival === undefined
        ? `${who(node)} leads without ${named(first.entry)}, which ${who(first.node)} committed at ${at} in ${when}`
        : `${who(node)} has committed ${rival.entry.command || "a no-op"} at ${tracking?.name} ${rival.entry.id}, where ${who(first.node)} committed ${command || "a no-op"} in ${when}`;
    const steps = [told(first, true)];
    // Where a node may replace an entry without a change of its row, the step isn't known.
    if (loss === "lacks" && rival !== undefined) steps.push(told(rival, false));
    const won = toldEvents(scenario, tick).events.find(
      ({ step, kind, nodes }) => step === tick && kind === "elected" && nodes.includes(node),
    );
    if (won) {
      const holders = [...held.keys()].filter((one) => {
        const own = held[one]?.get(place);
        return own !== undefined && isSame(own.entry, first.entry);
      });
      const all = inStep(scenario, tick, (run) => valuesIn(run, scenario.lab));
      const why = telling?.votedWithout?.(node, holders, all, command || "the no-op");
      const sentence = why ? `${won.sentence} ${why}` : won.sentence;
      steps.push({ step: tick, sentence, event: won, isRight: false });
    }
    return { words: `${capital(words)}.`, entry: { node, place }, steps };
  }
  return null;
}

/** Names an entry that two logs share, and an earlier one in which they differ; null if there is none. */
function forkIn(held: readonly ReadonlyMap<number, Holding>[], named: (entry: LogEntry) => string) {
  const differs = (one: LogEntry, other: (typeof held)[number]) => {
    const twin = other.get(one.place)?.entry;
    return twin !== undefined && !isSame(one, twin);
  };
  for (const [node, log] of held.entries()) {
    const entries = [...log.values()].map(({ entry }) => entry).sort((a, b) => a.place - b.place);
    for (const [peer, other] of held.entries()) {
      const own = entries.find((one) => differs(one, other));
      const twin = own && other.get(own.place)?.entry;
      if (!own || !twin) continue;
      const shared = entries.find(
        ({ place, reign }) => place >= own.place && other.get(place)?.entry.reign === reign,
      );
      if (!shared) continue;
      const words = `Nodes ${node} and ${peer} both have entry ${shared.id} of term ${shared.reign}, so their logs must be equal up to there. But entry ${own.id} is ${named(own)} at node ${node}, and ${named(twin)} at node ${peer}.`;
      // Mark the node whose entry fewer others have.
      const [ours = 0, theirs = 0] = [own, twin].map(
        (one) => held.filter((log) => differs(one, log)).length,
      );
      return { words, entry: { node: ours < theirs ? peer : node, place: own.place }, steps: [] };
    }
  }
  return null;
}

const isSame = (a: LogEntry, b: LogEntry): boolean =>
  a.id === b.id && a.command === b.command && a.reign === b.reign;

/** By place: who committed an entry first, and what each node has after `tick` and since when. `leaders` lead the latest term. */
function watched(scenario: Scenario, tick: number) {
  const { scope } = scenario.lab;
  const [role = 0, term = 0] = [scope.state, scope.reign?.column].map((one) =>
    scope.columns.findIndex(({ name }) => name === one),
  );
  return inStep(scenario, 0, (run) => {
    const commits = new Map<number, Holding>();
    const held = run.scope().map(() => new Map<number, Holding>());
    let before: string[] = [];
    for (let step = 0; step <= tick; step++) {
      run.step();
      const rows = run.scope().map(String);
      for (const [node, row] of rows.entries()) {
        if (row === before[node] && step < tick) continue;
        const now = new Map<number, Holding>();
        for (const entry of run.log?.(node, null) ?? []) {
          const former = held[node]?.get(entry.place);
          const since = former && isSame(former.entry, entry) ? former.step : step;
          now.set(entry.place, { step: since, node, entry });
          if (entry.isCommitted && !commits.has(entry.place)) {
            commits.set(entry.place, { step, node, entry });
          }
        }
        held[node] = now;
      }
      before = rows;
    }
    const leading = [...run.scope().entries()].filter(([, row]) => row[role] === leadingOf(scope));
    const latest = Math.max(...leading.map(([, row]) => Number(row[term])));
    const leaders = leading.flatMap(([node, row]) => (Number(row[term]) === latest ? node : []));
    return { commits, held, leaders };
  });
}
