import { Candidacies } from "../cluster/candidacies.ts";
import { clusterNarration } from "../cluster/cluster_narration.ts";
import type { EntryFates } from "../cluster/entry_fates.ts";
import type { LogWatcher, WatchLogs } from "../cluster/log_watcher.ts";
import { isMessage, isTimer, type RunEvent } from "../parts/events.ts";
import type { ProposalTracking } from "../parts/log_entry.ts";
import type { LogReader } from "../parts/narration.ts";
import { isLeader, proposesAgain } from "./telling.ts";

/** By message type, the member that contains the slot. */
const MEMBERS: Readonly<Record<string, string>> = {
  Accept: "proposal",
  Accepted: "proposal",
  Decided: "decision",
};

/** A proposal's id is its slot, whatever the ballot. */
export const tracking: ProposalTracking = {
  name: "slot",
  ofMessage({ type, contents }) {
    const member = MEMBERS[type];
    return member === undefined ? [] : [String((contents[member] as { slot: number }).slot)];
  },
};

/** Watches the slots of values that their leaders haven't decided: each node may replace a value in any of them. */
export const watchSlots: WatchLogs = (log, fates) => new SlotWatcher(log, fates);

class SlotWatcher implements LogWatcher {
  private readonly log: LogReader;
  private readonly fates: EntryFates;
  /** By slot: the values that were proposed for it, with the nodes that have them. */
  private readonly slots = new Map<string, Map<string, Set<number>>>();
  /** `node slot`: what may have changed in the current step. */
  private readonly touched = new Set<string>();

  constructor(log: LogReader, fates: EntryFates) {
    this.log = log;
    this.fates = fates;
  }

  event(event: RunEvent): void {
    if (isTimer(event)) return;
    if (isMessage(event)) {
      if (event.kind === "lost") return;
      for (const slot of tracking.ofMessage(event)) this.touch(event.to, slot);
      return;
    }
    const { kind, node, slot, value } = event;
    if (kind === "injected") {
      const values = this.slots.get(String(slot)) ?? new Map<string, Set<number>>();
      this.slots.set(String(slot), values.set(String(value), new Set()));
    }
    // A new leader takes over what others have accepted.
    if (kind === "elected") for (const own of this.slots.keys()) this.touch(node, own);
    else if (slot !== undefined) this.touch(node, String(slot));
  }

  private touch(node: number, slot: string): void {
    if (this.slots.has(slot)) this.touched.add(`${node} ${slot}`);
  }

  step(step: number): void {
    for (const touched of this.touched) {
      const [node, slot] = touched.split(" ") as [string, string];
      this.look(Number(node), slot, step);
    }
    this.touched.clear();
  }

  private look(node: number, slot: string, step: number): void {
    const { fates } = this;
    const values = this.slots.get(slot);
    if (values === undefined) return;
    const [entry] = this.log(node, slot);
    for (const [value, holders] of values) {
      if (!fates.isOpen(value)) values.delete(value);
      else if (entry?.command === value) {
        if (!holders.has(node)) fates.gain(node, value);
        holders.add(node);
        if (entry.isCommitted) fates.commit(node, value, step);
      } else if (holders.delete(node)) fates.lose(node, value, step);
    }
    if (values.size === 0) this.slots.delete(slot);
  }
}

interface Ballot {
  readonly round: number;
  readonly proposer: number;
}

const leading = "Leader";
const text = (ballot: unknown): string => {
  const { round, proposer } = ballot as Ballot;
  return `${round}.${proposer}`;
};

/** Candidacies by ballots: docs/specification/paxos.md, "Handlers". */
export const narration = clusterNarration(
  {
    leading,
    reignOf: ([, , my_ballot]) => `under ballot ${my_ballot}`,
    commandIn: ({ kind, value }) => (kind === "injected" ? String(value) : null),
    isLeader,
    proposesAgain,
    // A node may keep a value among its accepts although it has learned another.
    dropping: ["gets a replacement for", "get a replacement for"],
    watchLogs: watchSlots,
  },
  (context) =>
    new Candidacies(
      {
        leading,
        seeking: "Candidate",
        noun: "ballot",
        under: "under",
        support: "promise",
        supports: ["promises to obey it", "promise to obey it"],
        numberOf: ([, , my_ballot]) => String(my_ballot),
        requestIn: ({ type, contents }) => (type === "Prepare" ? text(contents["ballot"]) : null),
        answerIn({ type, contents }) {
          if (type === "Promise") return { number: text(contents["ballot"]), isYes: true };
          if (type !== "Nack") return null;
          const promised = `promised ballot ${text(contents["promised"])}`;
          const why = [`it has ${promised}`, `they have ${promised}`] as const;
          return { number: text(contents["ballot"]), isYes: false, why };
        },
        toldIn({ type, contents }) {
          if (type === "Nack") return text(contents["promised"]);
          if (type === "Accept") return text((contents["proposal"] as { ballot: Ballot }).ballot);
          return type === "Prepare" || type === "Heartbeat" ? text(contents["ballot"]) : null;
        },
      },
      context,
    ),
);
