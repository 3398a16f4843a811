import type { DumpInvariant, Invariant } from "../lab.ts";
import { dumpInvariant, findInvariant, numberIn } from "../parts/dump_invariant.ts";

/**
 * Returns helpers for declaring invariants on a cluster's dump. The `…ById` forms take their
 * statement from `invariants`. Violations refer to nodes by index, because a dumped id may be
 * wrong.
 */
export function nodeInvariants<N extends { readonly id: number; readonly role: number }>(
  invariants: readonly Invariant[],
) {
  type ClusterCheck = (nodes: readonly N[]) => Iterable<string>;
  type NodeCheck = (node: N, index: number) => Iterable<string>;
  const acrossNodes = (id: string, statement: string, violations: ClusterCheck): DumpInvariant =>
    dumpInvariant<{ readonly nodes: readonly N[] }>({ id, statement }, ({ nodes }) =>
      violations(nodes),
    );
  const perNode = (id: string, statement: string, violations: NodeCheck): DumpInvariant =>
    acrossNodes(id, statement, function* (nodes) {
      for (const [index, node] of nodes.entries()) {
        for (const violation of violations(node, index)) yield `node ${index}: ${violation}`;
      }
    });
  const statementOf = (id: string): string => findInvariant(invariants, id).statement;
  return {
    idAndRoleInvariants: (roles: readonly [string, string, string]): DumpInvariant[] => [
      perNode(
        "ids-ascending",
        "Nodes are in ascending id order: 0, 1, 2 and so on.",
        function* ({ id }, index) {
          if (id !== index) yield `its id is ${id}`;
        },
      ),
      perNode(
        "role-is-one",
        `A role is ${roles[0]} = 0, ${roles[1]} = 1 or ${roles[2]} = 2.`,
        function* ({ role }) {
          if (role >= roles.length) yield `role is ${role}`;
        },
      ),
    ],
    perNode,
    acrossNodes,
    perNodeById: (id: string, violations: NodeCheck) => perNode(id, statementOf(id), violations),
    acrossNodesById: (id: string, violations: ClusterCheck) =>
      acrossNodes(id, statementOf(id), violations),
  };
}

export function quorumOf(nodes: readonly unknown[]): number {
  return Math.floor(nodes.length / 2) + 1;
}

/**
 * Reports nodes that lead the same term or epoch (`word`). `led` has the one that each node leads,
 * or null.
 */
export function* findDuplicateLeaders(
  word: string,
  led: readonly (number | bigint | null)[],
): Iterable<string> {
  const leaders = new Map<number | bigint, number>();
  for (const [index, reign] of led.entries()) {
    if (reign === null) continue;
    const other = leaders.get(reign);
    if (other === undefined) leaders.set(reign, index);
    else yield `nodes ${other} and ${index}: both lead ${word} ${reign}`;
  }
}

/** Reports entries of the list `name` whose command number isn't above the previous one. */
export function* findUnorderedCommands(
  name: string,
  entries: readonly { readonly payload: string }[],
  prefix: string,
): Iterable<string> {
  let before = -1;
  for (const [index, { payload }] of entries.entries()) {
    const number = numberIn(payload, prefix);
    if (number === null) continue;
    if (number <= before) yield `${name}[${index}] (${payload}) comes after ${prefix}${before}`;
    before = number;
  }
}
