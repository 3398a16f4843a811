import type { PeerSet } from "../kernel/peer_set.ts";
import type { ScopeColumn, ScopeValue } from "../lab.ts";

/** Helpers for declaring trace columns and formatting their values consistently across labs. */

const NOBODY = "none";

/** Formats a set of nodes in ascending order: `0 2`. */
export function formatNodeSet(set: PeerSet, nodes: number): string {
  if (set.size === 0) return NOBODY;
  // Avoid allocating an array: a trace may format 64 nodes in each of thousands of steps.
  let text = "";
  for (let id = 0; id < nodes; id++) if (set.has(id)) text += text === "" ? id : ` ${id}`;
  return text;
}

/** Formats one value per node, such as `0:3 2:1`, skipping those for which `text` returns null. */
export function formatByNode(values: Int32Array, text: (value: number) => string | null): string {
  let all = "";
  for (let id = 0; id < values.length; id++) {
    const cell = text(values[id] as number);
    if (cell !== null) all += all === "" ? `${id}:${cell}` : ` ${id}:${cell}`;
  }
  return all === "" ? NOBODY : all;
}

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
