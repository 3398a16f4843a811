import type { LogEntry } from "../parts/log_entry.ts";
import { type LogReader, listed, named, type Passage, spanned } from "../parts/narration.ts";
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

  /** Tells each group of them `when` a leadership ends, and a cut of their link to the leader in one of `ticks`. */
  of(
    leader: number,
    command: string,
    ticks: readonly number[],
    led: { from: number; until: number },
    when: string,
  ): Passage[] {
    const { log, cuts } = this;
    const entry = firstOf(log(leader, null), (one) => one.command === command);
    if (entry === undefined) return [];
    const behind = this.nodes.filter((node) => firstOf(log(node, entry.id))?.command !== command);
    const cutOf = (node: number) => {
      for (const tick of ticks) {
        const [to, from] = [cuts.at(leader, node, tick), cuts.at(node, leader, tick)];
        const cut = to ?? from;
        if (cut) return { isTo: to !== null, from: Math.max(cut.from, led.from), until: cut.until };
      }
      return null;
    };
    const groups = Map.groupBy(behind, (node) =>
      JSON.stringify([cutOf(node), this.lacked(node, leader, entry)]),
    );
    return [...groups.values()].flatMap((own): Passage[] => {
      const [node = -1] = own;
      const [isOne, cut] = [own.length === 1, cutOf(node)];
      const lack = `${isOne ? "it lacks" : "they lack"} ${this.lacked(node, leader, entry)}`;
      const who = named("node", own);
      const end: Passage = [
        led.until - 1,
        `${when}, ${who} ${isOne ? "is" : "are"} behind: ${lack}.`,
      ];
      if (cut === null) return [end];
      const { isTo, from, until } = cut;
      const span =
        until < led.until ? `In ${spanned("tick", from, until)}` : `From tick ${from} on`;
      const what = isTo ? `the leader's messages to ${who}` : `the answers of ${who}`;
      const link = isTo ? `${leader} → ${node}` : `${node} → ${leader}`;
      const links = isOne ? `the link ${link} is` : "the links are";
      return [[from, `${span}, ${what} are lost: ${links} cut.`], end];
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
