import type { DumpObject } from "../../dumps/layout/read_dump.ts";
import type { Leadership } from "../lab.ts";
import { LEADER_ROLE } from "./cluster_runbook.ts";

/** `fields` are the node fields, other than the role, that depend on who was elected. */
export function clusterLeadership(...fields: readonly string[]): Leadership {
  return {
    role: "nodes[].role",
    leader: LEADER_ROLE,
    kinds: fields.map((field) => `nodes[].${field}`),
    leadersIn: ({ nodes }) =>
      (nodes as readonly DumpObject[]).flatMap(({ role }, id) => (role === LEADER_ROLE ? id : [])),
  };
}
