import { plural } from "../../base/text/plural.ts";
import { changedScenarios } from "../../diagnose/changed_scenario.ts";
import { violationsOf } from "../../diagnose/judge/judge.ts";
import { listedScenarios } from "../../labs/define.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { capital } from "../../labs/parts/narration.ts";
import { isKnownToPass } from "../../labs/parts/suite.ts";
import { valueInWords } from "../../labs/trace/consequences.ts";
import { firstOf, type Subject } from "../../report/page_url.ts";
import { shown } from "../model/drawn_logs.ts";
import { inStep } from "./acts.ts";
import { lostEntry } from "./lost_entry.ts";
import type { Harm } from "./protocol.ts";
import { differingValues, type Snapshot, snapshotBefore } from "./snapshots.ts";
import { labOf, scenarioOfSubject } from "./subject.ts";

/** What differs at the end of two runs. `called` names the other one. `wrong` is the value that this tells of; null if it tells of the logs. */
export function endIn(right: Scenario, other: Scenario, called: string) {
  const { lab } = right;
  const [ours, theirs] = [snapshotBefore(right, right.steps), snapshotBefore(other, other.steps)];
  const [logs] = theirs.logs.length === 0 ? [] : inLogs(lab, ours, theirs);
  if (logs !== undefined) return { end: `${capital(called)}: ${capital(logs)}.`, wrong: null };
  const [wrong = null, ...rest] = differingValues(lab, theirs, ours);
  if (wrong === null) return { end: "Both pictures are the same again.", wrong };
  const { node, name, value } = wrong;
  const more = rest.length === 0 ? "" : " Other values differ too.";
  const twin = ours.values[node]?.[name];
  return {
    end: `${capital(called)}: ${valueInWords(lab, wrong)} (${name} is ${value} instead of ${twin}).${more}`,
    wrong,
  };
}

/** The first step that breaks an invariant, and what has happened then. */
function brokenIn(scenario: Scenario) {
  const told = (tick: number, id: string, words: string) => ({
    tick,
    ...(lostEntry(scenario, tick, id) ?? { words, entry: null, steps: [] }),
  });
  return inStep(scenario, 0, (run) => {
    while (run.step_index < run.steps) {
      run.step();
      const [found] = run.violations();
      if (found) return told(run.step_index - 1, found[0], `${capital(found[1])}.`);
    }
    // Some rules are only checked in dumps, and a run with a single change checks none.
    const [broken] = violationsOf(scenario.lab, run.dump());
    if (broken === undefined) return null;
    const words = `The run ends in an impossible state (in its dump, ${broken.details[0]}).`;
    return told(run.steps - 1, broken.invariant, words);
  });
}

/** Finds where a bug breaks an invariant: in this run, else in another one if the bug is known to be unsafe. */
export async function harmIn(own: Subject, bug: string): Promise<Harm | null> {
  const lab = await labOf(own.lab);
  for (const subject of [own, ...harmfulRuns(lab, bug)]) {
    const [{ simulated }] = await changedScenarios(await scenarioOfSubject(subject), bug);
    const broken = brokenIn(simulated);
    if (broken === null) continue;
    const run = subject.scenario === null ? "another run" : `scenario ${subject.scenario}`;
    const when = `${lab.step_name} ${broken.tick}`;
    const place = subject === own ? `In ${when}` : `Not in this run, but in ${when} of ${run}`;
    const sentence = `${place}: ${broken.words} That must never happen.`;
    return { ...broken, subject, sentence, isHere: subject === own };
  }
  return null;
}

/** The runs in which an unsafe bug may do its harm. */
function harmfulRuns(lab: Lab, name: string): Subject[] {
  const bug = lab.bugs.find(({ id, unsafe }) => unsafe && id === name.replace(/:\d+$/, ""));
  if (bug === undefined) return [];
  const parameters = Object.fromEntries(new URLSearchParams(bug.unsafe_in));
  if (bug.unsafe_in) return [{ ...firstOf(lab.id), parameters }];
  return listedScenarios(lab)
    .filter(({ id }) => !isKnownToPass(lab.suites, id, { bug: bug.id, variant: 0 }))
    .map(({ id }) => ({ ...firstOf(lab.id), scenario: id }));
}

/** The worst that differs in the logs: a committed command, else their number, else any entry. */
function inLogs(
  { scope: { row_name }, tracking }: Lab,
  ours: Snapshot,
  theirs: Snapshot,
): string[] {
  const committed = ({ logs }: Snapshot) =>
    logs.map((log) => log.filter(({ isCommitted }) => isCommitted));
  const [right, wrong] = [committed(ours), committed(theirs)];
  for (const [node, log] of wrong.entries()) {
    const commands = new Map(right[node]?.map(({ place, command }) => [place, shown(command)]));
    for (const { id, place, command } of log) {
      const [own, twin = own] = [shown(command), commands.get(place)];
      const at = `${tracking?.name ?? "index"} ${id}`;
      if (own !== twin)
        return [`${row_name} ${node} has committed ${own} at ${at}, instead of ${twin}`];
    }
  }
  const [should, is] = [right, wrong].map((logs) =>
    Math.max(...logs.map((log) => log.filter(({ command }) => command !== "").length)),
  );
  if (is !== should)
    return [`the cluster has committed ${plural(is ?? 0, "command")} instead of ${should}`];
  const text = (log: Snapshot["logs"][number] = []) =>
    log.map(({ reign, command }) => `${reign} ${command}`).join();
  const node = theirs.logs.findIndex((log, id) => text(log) !== text(ours.logs[id]));
  if (node < 0) return [];
  const [own = [], twin = []] = [theirs.logs[node], ours.logs[node]];
  const more = own.length - twin.length;
  const isBeginning = text(own.slice(0, twin.length)) === text(twin.slice(0, own.length));
  const entries = Math.abs(more) === 1 ? "1 entry" : `${Math.abs(more)} entries`;
  const length = more < 0 ? `lacks ${entries}` : `has ${entries} too many`;
  return [
    `${row_name} ${node}'s log ${isBeginning ? length : "has other entries than in the right run"}`,
  ];
}
