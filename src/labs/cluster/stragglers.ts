import type { LogEntry } from "../parts/log_entry.ts";
import { type LogReader, named, spanned } from "../parts/narration.ts";
import type { LinkCuts } from "./cuts.ts";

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

  /** A sentence for each group of them. A cut of their link to the leader in one of `ticks` is named. */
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
    return [...Map.groupBy(behind, (node) => JSON.stringify(cutOf(node))).values()].map((own) => {
      const [node = -1] = own;
      const [isOne, cut] = [own.length === 1, cutOf(node)];
      const last = firstOf(log(node, null));
      const end = last ? `ends with ${last.command || "a no-op"}` : "is empty";
      const isShort = isOne && (last?.place ?? 0) < entry.place;
      const lack = isShort ? `its log ${end}` : `${isOne ? "it lacks" : "they lack"} ${command}`;
      const who = `At the end, ${named("node", own)} ${isOne ? "is" : "are"} behind: ${lack}.`;
      if (cut === null) return who;
      const [its, it] = isOne ? ["Its", "it"] : ["Their", "them"];
      const what = cut.isTo ? `The leader's messages to ${it}` : `${its} answers`;
      const link = cut.isTo ? `${leader} → ${node}` : `${node} → ${leader}`;
      return `${who} ${what} are lost in ${cut.when}: ${isOne ? `the link ${link} is` : "the links are"} cut.`;
    });
  }
}

function firstOf(log: Iterable<LogEntry>, isWanted = (_: LogEntry) => true): LogEntry | undefined {
  for (const entry of log) if (isWanted(entry)) return entry;
  return undefined;
}
