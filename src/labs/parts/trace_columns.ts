import type { PeerSet } from "../kernel/peer_set.ts";
import type { ScopeColumn, ScopeValue } from "../lab.ts";

/** Helpers that declare the columns of a trace and format their values, the same in every lab. */

const NOBODY = "none";

/** The nodes of a set, in ascending order: `0 2`. */
export function formatNodeSet(set: PeerSet, nodes: number): string {
  if (set.size === 0) return NOBODY;
  // Avoid arrays here: a trace may do this for 64 nodes in thousands of steps.
  let text = "";
  for (let id = 0; id < nodes; id++) if (set.has(id)) text += text === "" ? id : ` ${id}`;
  return text;
}

/** The known values by node, for example `0:3 2:1`. */
export function formatByNode(values: Int32Array, text: (value: number) => string | null): string {
  let all = "";
  for (let id = 0; id < values.length; id++) {
    const cell = text(values[id] as number);
    if (cell !== null) all += all === "" ? `${id}:${cell}` : ` ${id}:${cell}`;
  }
  return all === "" ? NOBODY : all;
}

/** A node's id, or `none`. */
export function formatNodeId(id: number): string {
  return id < 0 ? NOBODY : String(id);
}

export function formatFlag(value: boolean): ScopeValue {
  return value ? "yes" : "no";
}

export function textColumn(name: string, description: string): ScopeColumn {
  return { name, type: "text", description };
}

export function flagColumn(name: string, description: string): ScopeColumn {
  return { name, type: "text", values: ["yes", "no"], description };
}

export function integerColumn(name: string, description: string): ScopeColumn {
  return { name, type: "integer", description };
}
