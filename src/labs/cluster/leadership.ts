import type { DumpObject } from "../../dumps/layout/read_dump.ts";
import type { Leadership } from "../lab.ts";

/** The number of the leader's role in every cluster's dump. */
const LEADER = 2;

/** `fields` are those of a node, besides its role, that depend on who was elected. */
export function clusterLeadership(...fields: readonly string[]): Leadership {
  return {
    role: "nodes[].role",
    kinds: fields.map((field) => `nodes[].${field}`),
    leadersIn: ({ nodes }) =>
      (nodes as readonly DumpObject[]).flatMap(({ role }, id) => (role === LEADER ? id : [])),
  };
}
