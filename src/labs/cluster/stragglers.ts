import type { LogEntry } from "../parts/log_entry.ts";
import { type LogReader, listed, named, spanned } from "../parts/narration.ts";
import type { LinkCuts } from "./cuts.ts";

/** Logs may be very long, so they are only compared this many entries back. */
const COMPARED = 1000;

/** Names the nodes that lack a command which their leader has committed. */
export class Stragglers {
  private readonly nodes: readonly number[];
  private readonly log: LogReader;
  private readonly cuts: LinkCuts;

  constructor(nodes: number, log: LogReader, cuts: LinkCuts) {
    this.nodes = [...Array(nodes).keys()];
    this.log = log;
    this.cuts = cuts;
  }

  /** Words for each group of them, which continue a sentence. A cut of their link to the leader in one of `ticks` is named. */
  of(leader: number, command: string, ticks: readonly number[]): string[] {
    const { log, cuts } = this;
    const entry = firstOf(log(leader, null), (one) => one.command === command);
    if (entry === undefined) return [];
    const behind = this.nodes.filter((node) => firstOf(log(node, entry.id))?.command !== command);
    const cutOf = (node: number) => {
      for (const tick of ticks) {
        const [to, from] = [cuts.at(leader, node, tick), cuts.at(node, leader, tick)];
        const cut = to ?? from;
        if (cut) return { isTo: to !== null, when: spanned("tick", cut.from, cut.until) };
      }
      return null;
    };
    const groups = Map.groupBy(behind, (node) =>
      JSON.stringify([cutOf(node), this.lacked(node, leader, entry)]),
    );
    return [...groups.values()].map((own) => {
      const [node = -1] = own;
      const [isOne, cut] = [own.length === 1, cutOf(node)];
      const lack = `${isOne ? "it lacks" : "they lack"} ${this.lacked(node, leader, entry)}`;
      const who = `${named("node", own)} ${isOne ? "is" : "are"} behind: ${lack}.`;
      if (cut === null) return who;
      const [its, it] = isOne ? ["Its", "it"] : ["Their", "them"];
      const what = cut.isTo ? `The leader's messages to ${it}` : `${its} answers`;
      const link = cut.isTo ? `${leader} → ${node}` : `${node} → ${leader}`;
      return `${who} ${what} are lost in ${cut.when}: ${isOne ? `the link ${link} is` : "the links are"} cut.`;
    });
  }

  /** Names the leader's committed commands that a node lacks. `known` is one of them. */
  private lacked(node: number, leader: number, known: LogEntry): string {
    const least = known.place - COMPARED;
    const recent = (of: number) => {
      const entries: LogEntry[] = [];
      for (const entry of this.log(of, null)) {
        if (entry.place <= least) break;
        entries.push(entry);
      }
      return entries.reverse();
    };
    const own = new Map(recent(node).map(({ id, command }) => [id, command]));
    const names = recent(leader)
      .filter(({ id, command, isCommitted }) => isCommitted && command && own.get(id) !== command)
      .map(({ command }) => command);
    if (names.length < 3 && least <= 0) return listed(names);
    const count = `${least > 0 ? "at least " : ""}${names.length} committed`;
    if (names.length < 2) return `${count} command, ${known.command}`;
    return `${count} commands, from ${names[0]} to ${names.at(-1)}`;
  }
}

function firstOf(log: Iterable<LogEntry>, isWanted = (_: LogEntry) => true): LogEntry | undefined {
  for (const entry of log) if (isWanted(entry)) return entry;
  return undefined;
}
