import type { Lab, Run, Scenario, ScopeValue } from "../../labs/lab.ts";
import type { LogEntry } from "../../labs/parts/log_entry.ts";
import type { NodeValues } from "../../labs/parts/reasons.ts";
import { valueInWords } from "../../labs/trace/consequences.ts";
import { comparedLogs } from "../model/drawn_logs.ts";
import { deadlineOf } from "../model/timeline.ts";
import { type Act, inStep, rowOf, valuesIn } from "./acts.ts";
import type { ComparedSide, ComparedStep, NodeValue, Said } from "./protocol.ts";

/** All nodes of a run at one moment. */
export interface Snapshot {
  readonly values: readonly NodeValues[];
  /** Empty if the run doesn't show its logs. */
  readonly logs: readonly (readonly LogEntry[])[];
}

export function snapshotOf(run: Run, lab: Lab): Snapshot {
  const values = valuesIn(run, lab);
  const logs = values.map((_, node) => [...(run.log?.(node, null) ?? [])].reverse());
  return { values, logs: run.log === undefined ? [] : logs };
}

export const snapshotBefore = (scenario: Scenario, step: number): Snapshot =>
  inStep(scenario, step, (run) => snapshotOf(run, scenario.lab));

/** The nodes whose votes or promises a node counts for itself. */
export function supportersOf(lab: Lab, { values }: Snapshot, node: number): string[] {
  const own = values[node];
  const hidden = (lab.scope.hidden ?? []).map(({ name }) => own?.[name] ?? "");
  return (own && lab.telling?.support?.of(node, rowOf(lab, own), hidden).match(/\d+/g)) ?? [];
}

/** The values of the lab's scope that are different in the other run. */
export function differingValues({ scope }: Lab, own: Snapshot, other: Snapshot): NodeValue[] {
  return own.values.flatMap((values, node) =>
    scope.columns.flatMap(({ name }) => {
      const [value, twin] = [values[name], other.values[node]?.[name]];
      return value === undefined || twin === undefined || value === twin
        ? []
        : [{ node, name, value }];
    }),
  );
}

/** A hidden value for a peer that an act sets differently in two runs; null if there is none that the lab has words for. */
export function hiddenApart(
  { scope, telling }: Lab,
  own: Snapshot & { readonly act: Act | undefined },
  other: Snapshot & { readonly act: Act | undefined },
): (NodeValue & { readonly field: string; readonly shown: string }) | null {
  const node = own.act?.node ?? -1;
  const [ours, theirs] = [own.values[node], other.values[node]];
  // With another role, all hidden values mean something else.
  if (!ours || !theirs || ours[scope.state] !== theirs[scope.state]) return null;
  for (const name of Object.keys(telling?.values ?? {})) {
    if (!scope.hidden?.some((one) => one.name === name)) continue;
    const twins = new Map(
      String(theirs[name])
        .split(" ")
        .map((one) => [one.split(":")[0], one]),
    );
    for (const value of String(ours[name]).split(" ")) {
      const [peer, shown] = value.split(":");
      if (shown === undefined || (twins.get(peer) ?? value) === value) continue;
      const had = ({ act }: typeof own, one = "") =>
        String(act?.before[node]?.[name]).split(" ").includes(one);
      if (had(own, value) && had(other, twins.get(peer))) continue;
      return { node, name, value, field: `${name}[${peer}]`, shown };
    }
  }
  return null;
}

/** The pictures of two runs, with their differences marked. The words are about the places `focus` and the entries `ids`.
 * `hidden` has for each run a value that no dump has, if that is what differs. */
export function sidesOf(
  lab: Lab,
  both: readonly [Snapshot, Snapshot],
  said: readonly [Said, Said],
  focus: readonly number[] = [],
  ids: readonly string[] = [],
  hidden: readonly (ComparedSide["values"][number] | null)[] = [],
): ComparedStep["sides"] {
  const deadline = deadlineOf(lab);
  const still = (value: ScopeValue = "") => ({ steps: [-1], values: [value] });
  const { support, committed = "" } = lab.telling ?? {};
  const entries = both.flatMap(({ logs }) => logs.flat());
  const read = ids.flatMap((id) => entries.find((one) => one.id === id)?.place ?? []);
  const sideOf = (own: Snapshot, other: Snapshot, words: Said) => ({
    ...words,
    tracks: own.values.map((values) => lab.scope.columns.map(({ name }) => still(values[name]))),
    timers: deadline === undefined ? [] : own.values.map((values) => still(values[deadline])),
    support: support && {
      word: support.word,
      tracks: own.values.map((_, node) => still(supportersOf(lab, own, node).join(" "))),
    },
    logs: comparedLogs(own.logs, other.logs, focus, read).map((log) => ({
      ...log,
      committed: own.values[log.node]?.[committed] ?? "",
    })),
    values: [
      ...[hidden[both.indexOf(own)] ?? []].flat(),
      ...differingValues(lab, own, other).map((one) => ({ ...one, words: valueInWords(lab, one) })),
    ],
  });
  return [sideOf(both[0], both[1], said[0]), sideOf(both[1], both[0], said[1])];
}
