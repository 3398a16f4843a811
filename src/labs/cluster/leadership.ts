import type { DumpObject } from "../../dumps/layout/read_dump.ts";
import type { Leadership } from "../lab.ts";

/** The leader role's enum value in every cluster lab's dump. */
const LEADER = 2;

/** `fields` are the node fields, other than the role, that depend on who was elected. */
export function clusterLeadership(...fields: readonly string[]): Leadership {
  return {
    role: "nodes[].role",
    leader: LEADER,
    kinds: fields.map((field) => `nodes[].${field}`),
    leadersIn: ({ nodes }) =>
      (nodes as readonly DumpObject[]).flatMap(({ role }, id) => (role === LEADER ? id : [])),
  };
}
