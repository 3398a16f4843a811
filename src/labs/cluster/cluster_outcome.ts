import type { DumpObject } from "../../formats/dump/read_dump.ts";
import { named } from "../parts/narration.ts";

/** The role of a leader in the dumps of all clusters. */
const LEADING = 2;

/** Sums up a cluster's dump in two clauses: who leads, and how many entries the nodes have. `list` is the field with the entries. */
export function clusterOutcome(list: string, [one, many]: readonly [string, string]) {
  return (dump: DumpObject): string[] => {
    const nodes = dump["nodes"] as readonly DumpObject[];
    const leaders = nodes.flatMap(({ role }, node) => (role === LEADING ? [node] : []));
    const lengths = nodes.map((node) => (node[list] as readonly DumpObject[]).length);
    const [least, most] = [Math.min(...lengths), Math.max(...lengths)];
    const entries = most === 1 ? one : many;
    return [
      leaders.length === 0
        ? "nobody leads"
        : `${named("node", leaders)} ${leaders.length === 1 ? "leads" : "lead"}`,
      most <= 0
        ? `no node has a ${one}`
        : least === most
          ? `each node has ${most} ${entries}`
          : `the nodes have ${least} to ${most} ${many}`,
    ];
  };
}
