import { LONGEST_DELAY } from "../../labs/kernel/message_queue.ts";
import type { Lab, Run, Scenario } from "../../labs/lab.ts";
import { isMessage } from "../../labs/parts/events.ts";
import { reasonOf } from "../../labs/parts/reasons.ts";
import { carriedEntries } from "../../labs/trace/carried_entries.ts";
import { WATCHED_NODES } from "../../labs/trace/causes.ts";
import {
  committedInWords,
  waitingEntries,
  waitingInWords,
} from "../../labs/trace/committed_entries.ts";
import { differingStep } from "../../labs/trace/differing_step.ts";
import { refusalsIn, toldEvents } from "../../labs/trace/told_events.ts";
import { deadlineOf, leadingOf } from "../model/timeline.ts";
import {
  type Act,
  actsIn,
  actsOfStep,
  idsIn,
  inStep,
  isSent,
  messageOf,
  rowOf,
  same,
  toldReason,
} from "./acts.ts";
import { hiddenValue, inWords, reasonFor, type Stop, saidOf, withLosses } from "./parting_words.ts";
import type { ComparedSide, ComparedStep } from "./protocol.ts";
import { sidesOf, snapshotOf } from "./snapshots.ts";

/** Shows the first act in which two runs differ in a step. They are the same before that step. */
export function partingIn(right: Scenario, other: Scenario, step: number): ComparedStep {
  const { lab } = right;
  const [ours, theirs] = [actsIn(right, step), actsIn(other, step)];
  const shown = (act?: Act) => [act?.cause, act?.deeds, act?.after.map((one) => rowOf(lab, one))];
  const longer = ours.length < theirs.length ? theirs : ours;
  const found = longer.findIndex((_, i) => !same(shown(ours[i]), shown(theirs[i])));
  const at = found < 0 ? ours.length : found;
  const isOnlyIn = (acts: readonly Act[], others: readonly Act[]) => {
    const start = (act?: Act) => [act?.node, act?.cause];
    return at < acts.length && !others.slice(at).some((act) => same(start(act), start(acts[at])));
  };
  const stopOf = (scenario: Scenario, acts: readonly Act[], others: readonly Act[]) => {
    // A run that lacks the other's act is shown as it is before that act.
    const act = isOnlyIn(others, acts) && !isOnlyIn(acts, others) ? undefined : acts[at];
    return stopAt(scenario, step, act ? at : at - 1, act);
  };
  const [own, twin] = [stopOf(right, ours, theirs), stopOf(other, theirs, ours)];
  const isShared = own.act !== undefined && same(own.act.cause, twin.act?.cause);
  const compared = comparedAt(lab, step, own, twin, isShared);
  const { sides } = compared;
  if (sides[0].sentence === sides[1].sentence) {
    Object.assign(sides[0], { sentence: "Its dump is the right one." });
    Object.assign(sides[1], { sentence: differingStep(right, other, step).sentence });
  }
  return withCarried(compared, right, other);
}

/** Names the entries that the messages of both runs carry. */
export function withCarried(shown: ComparedStep, right: Scenario, other: Scenario): ComparedStep {
  const { handled, sides } = shown;
  const of = (scenario: Scenario, side: ComparedSide) => ({
    ...side,
    messages: side.messages.map(carriedEntries(scenario, side.messages)),
  });
  const named = handled && carriedEntries(right, [handled])(handled);
  return { ...shown, handled: named, sides: [of(right, sides[0]), of(other, sides[1])] };
}

/** Shows how a node answers the same request in both runs; null if only one of them has it in this step. */
export function answersIn(right: Scenario, other: Scenario, step: number, node: number) {
  const { lab } = right;
  const [own, twin] = [right, other].map((scenario) => {
    const acts = actsIn(scenario, step);
    const at = acts.findIndex(
      (act) =>
        act.node === node &&
        act.cause?.kind === "delivered" &&
        messageOf(act)?.type === lab.telling?.request,
    );
    return at < 0 ? null : stopAt(scenario, step, at, acts[at]);
  });
  if (!own || !twin || own.cause !== twin.cause) return null;
  const compared = comparedAt(lab, step, own, twin, true);
  return compared.reason === null ? null : compared;
}

/** How many steps before the first visible difference a hidden one is looked for. */
const HIDDEN_STEPS = 2000;

/** Shows the act since which a node's hidden state differs, if it does before `until`; else null. */
export function hiddenParting(
  right: Scenario,
  other: Scenario,
  until: number,
  node: number,
): ComparedStep | null {
  const { lab } = right;
  const { hidden = [] } = lab.scope;
  const from = Math.max(0, until - HIDDEN_STEPS);
  const [ours = [], theirs = []] = [right, other].map((scenario) =>
    inStep(scenario, from, (run) =>
      // The first row is from before the step `from`.
      Array.from({ length: run.scope().length > WATCHED_NODES ? 0 : until - from + 1 }, (_, i) => {
        if (i > 0) run.step();
        return run.hidden?.()[node] ?? [];
      }),
    ),
  );
  const worded = Object.keys(lab.telling?.values ?? {});
  const apart = [...hidden.keys()].filter((i) => ours.at(-1)?.[i] !== theirs.at(-1)?.[i]);
  // Prefer a column that the lab has words for.
  const [column = -1] = [
    ...worded.flatMap((name) => apart.filter((i) => hidden[i]?.name === name)),
    ...apart,
  ];
  const name = hidden[column]?.name;
  const agreed = ours.findLastIndex((row, i) => row[column] === theirs[i]?.[column]);
  if (name === undefined || agreed < 0) return null;
  const step = from + agreed;
  const [acts, twins] = [actsIn(right, step), actsIn(other, step)];
  const at = acts.findIndex(
    ({ after }, i) => after[node]?.[name] !== twins[i]?.after[node]?.[name],
  );
  if (at < 0) return null;
  const [own, twin] = [stopAt(right, step, at, acts[at]), stopAt(other, step, at, twins[at])];
  const said = [
    hiddenValue(lab, own, twin, node, name),
    hiddenValue(lab, twin, own, node, name),
  ] as const;
  const { act } = own;
  const handled = act?.node === node ? messageOf(act) : null;
  const isMissed = handled && lab.telling?.isLeader?.(handled, rowOf(lab, act?.before[node]));
  const isOfTimer = name === deadlineOf(lab);
  // Tell an answer that both runs give if the timer may depend on it, or if it refuses or is lost.
  const [answer = null] = (act?.deeds ?? [])
    .filter(isSent)
    .filter((one) => one.to === handled?.from && twin.act?.deeds.some((two) => same(one, two)))
    .filter(
      (one) => (isOfTimer && !isMissed) || refusalsIn(one).length > 0 || own.lost.has(one.seq),
    );
  const answered = withLosses(lab, own, {
    sentence: [act?.node === node && own.cause, answer && `${inWords(lab, answer, { act })}.`]
      .filter(Boolean)
      .join(" "),
    nodes: [node],
    messages: answer ? [answer] : [],
  });
  const each = [
    { ...answered, sentence: said[0].sentence },
    { ...answered, sentence: said[1].sentence },
  ] as const;
  const ids = [answer, handled].flatMap((one) => (one ? idsIn(lab, act, one) : []));
  // In Multi-Paxos, the parts of a hidden field are slots.
  const slots = lab.tracking?.name === "slot" ? said.flatMap(({ keys }) => keys) : [];
  const sides = sidesOf(
    lab,
    [own, twin],
    each,
    [],
    [...slots, ...ids],
    [said[0].drawn, said[1].drawn],
  );
  const unchanged = isMissed ? ["restart"] : ["kept", "timer"];
  const unrestarted = [`${handled?.type}.unrestarted`, "unrestarted"];
  const ofTimer = said[1].isChanged ? (said[0].isChanged ? ["timer"] : unrestarted) : unchanged;
  const columns = isOfTimer ? ofTimer : [name];
  const reason = reasonOf(lab.reasons ?? {}, { kind: "differs", columns });
  const told = reason && toldReason(lab, reason, act, answer);
  return { step, cause: answered.sentence || null, handled, sides, isWithin: true, reason: told };
}

function comparedAt(
  lab: Lab,
  step: number,
  own: Stop,
  twin: Stop,
  isShared: boolean,
): ComparedStep {
  const said = [saidOf(lab, own, twin, isShared), saidOf(lab, twin, own, isShared)] as const;
  const reason = reasonFor(lab, own, twin, isShared);
  const ids = [own, twin].flatMap(({ act }, i) =>
    [said[i]?.messages[0], act?.cause].flatMap((one) => (one ? idsIn(lab, act, one) : [])),
  );
  const sides = sidesOf(lab, [own, twin], said, [], [...(reason?.ids ?? []), ...ids]);
  const [cause, handled] = isShared ? [own.cause, messageOf(own.act)] : [null, null];
  return { step, cause, handled, sides, isWithin: lab.scope.message_types.length > 0, reason };
}

/** Tells the refusal that an act handles; else null. A refusal doesn't carry its reason, but the story knows the request. */
function refusalIn(scenario: Scenario, act: Act): string | null {
  if (refusalsIn(act.cause ?? {}).length === 0) return null;
  const { events } = toldEvents(scenario, act.step);
  const told = events.find(({ messages }) => messages.some((one) => same(one, act.cause)));
  return told?.parts?.[0] ?? told?.sentence ?? null;
}

/** Looks at a run after the act with this index in a step. */
function stopAt(scenario: Scenario, step: number, index: number, act: Act | undefined): Stop {
  const { lab } = scenario;
  let cause = act ? refusalIn(scenario, act) : null;
  let earlier: Stop["earlier"] = [];
  let stop: Stop | undefined;
  const lost = new Set<number>();
  const lastVoteOf = (voter: number) =>
    inStep(scenario, 0, (run) => {
      let [reign, isOver]: [string | null, boolean] = [null, false];
      run.observe((event) => {
        if (isOver) return;
        if (
          event.kind === "delivered" &&
          isMessage(event) &&
          event.from === voter &&
          event.to === act?.node
        )
          reign = lab.telling?.support?.givenIn?.(event) ?? reign;
        isOver = event.tick === step && same(event, act?.cause);
      });
      while (run.step_index <= Math.min(step, run.steps - 1)) run.step();
      return reign;
    });
  const look = (run: Run, ended: number) => {
    if (ended === index - 1 && act?.cause) cause ??= `${inWords(lab, act.cause, { run })}.`;
    if (ended === index - 1) earlier = snapshotOf(run, lab).logs;
    if (ended !== index) return;
    const node = act?.node ?? -1;
    const after = rowOf(lab, act?.after[node]);
    const range = lab.telling?.commits?.(rowOf(lab, act?.before[node]), after);
    const older = waitingEntries(run, lab, node, after);
    const commits = range ? committedInWords(run, lab, node, after, range) : null;
    const waits = older && waitingInWords(run, lab, node, older);
    const snapshot = snapshotOf(run, lab);
    const isLeading = act?.after[node]?.[lab.scope.state] === leadingOf(lab.scope);
    const open = snapshot.logs[node]?.filter(({ isCommitted }) => isLeading && !isCommitted) ?? [];
    const copies = new Map(
      open.flatMap(({ id }) => (run.holders ? [[id, run.holders(node, id)]] : [])),
    );
    const committed = range?.last ?? null;
    stop = {
      ...snapshot,
      act,
      cause,
      commits,
      waits,
      committed,
      copies,
      earlier,
      lost,
      lastVoteOf,
    };
  };
  inStep(scenario, step, (run) => {
    actsOfStep(run, lab, (ended) => look(run, ended));
    run.observe((event) => {
      if (isMessage(event) && event.kind === "lost") lost.add(event.seq);
    });
    for (let i = 0; i < LONGEST_DELAY && run.step_index < run.steps; i++) run.step();
  });
  return stop as Stop;
}
