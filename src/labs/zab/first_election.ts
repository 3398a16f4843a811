import type { NodeValues } from "../lab.ts";

/**
 * In the course's first election, nodes take their roles in other ticks than in Assay's, and the
 * leader accepts its epoch later. A single node elects itself at once under either set of rules.
 */
export function isInFirstElection(
  nodes: readonly NodeValues[],
  wrong: { readonly node: number | null; readonly field: string } | null,
): boolean {
  if (nodes.length === 1 || nodes.some((node) => node["current_epoch"] !== 0)) return false;
  // A node may still be voting after the leader has begun discovery.
  if (wrong?.field.endsWith(".role")) return nodes[wrong.node ?? 0]?.["accepted_epoch"] === 0;
  const hasLeader = nodes.some((node) => node["accepted_epoch"] !== 0);
  return !hasLeader && (wrong === null || wrong.field.endsWith(".accepted_epoch"));
}
