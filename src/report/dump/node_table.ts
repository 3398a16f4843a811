import { LIMITS } from "../../base/limits.ts";
import type { Findings } from "../../diagnose/check/check_submission.ts";
import { type NodeStates, nodeFieldName } from "../../diagnose/check/node_states.ts";
import type { FieldMap } from "../../dumps/layout/field_map.ts";
import type { Leadership } from "../../labs/lab.ts";
import type { NodeTable, Report } from "../schema.ts";

type Row = NodeTable["rows"][number];

/**
 * Builds a report's `nodes` field. Returns null if the table would show nothing but the first
 * divergence.
 */
export function buildNodeTable({ expected, nodes, comparison }: Findings): NodeTable | null {
  const { leadership, field_map } = expected.scenario.lab;
  const first = comparison?.first;
  if (nodes === null || leadership === undefined || !first) return null;
  const hasOtherWrongValue = nodes.some((node, id) =>
    listWrongFields(node).some((name) => id !== first.node || name !== nodeFieldName(first.path)),
  );
  if (!hasOtherWrongValue) return null;

  const role = nodeFieldName(leadership.role);
  const shownFields = new Set([role, ...nodes.flatMap(listWrongFields)]);
  const columns = [...(nodes[0]?.expected.keys() ?? [])].filter((name) => shownFields.has(name));
  const leader = roleNamesOf(field_map, leadership)[leadership.leader];
  const roleColumn = columns.indexOf(role);
  const rows = chooseRows(
    mergeEqualNodes(nodes, columns),
    (row) => row.actual[roleColumn] === leader || row.expected[roleColumn] === leader,
  );
  return { columns, rows, nodes_left_out: nodes.length - rows.flatMap(({ ids }) => ids).length };
}

/**
 * Builds a report's `leaders` field. Returns null if exactly the expected nodes lead, or if a role
 * is out of range, since the dump's numbers may then mean other roles.
 */
export function buildWrongLeaders({ expected, nodes }: Findings): Report["leaders"] | null {
  const { field_map, leadership, course } = expected.scenario.lab;
  if (nodes === null || leadership === undefined) return null;
  const [role, names] = [nodeFieldName(leadership.role), roleNamesOf(field_map, leadership)];
  if (!nodes.every(({ actual }) => names.includes(actual.get(role) ?? ""))) return null;
  const listLeaders = (side: keyof NodeStates) =>
    nodes.flatMap((node, id) => (node[side].get(role) === names[leadership.leader] ? id : []));
  const leaders = { expected: listLeaders("expected"), actual: listLeaders("actual") };
  if (leaders.expected.join() === leaders.actual.join()) return null;
  return { ...leaders, ...(course?.election_help && { help: course.election_help }) };
}

function roleNamesOf({ leaves }: FieldMap, { role }: Leadership): readonly string[] {
  return leaves.find(({ kind }) => kind === role)?.names ?? [];
}

function listWrongFields({ expected, actual }: NodeStates): string[] {
  return [...expected.keys()].filter((name) => actual.get(name) !== expected.get(name));
}

function mergeEqualNodes(nodes: readonly NodeStates[], columns: readonly string[]): Row[] {
  const rows = new Map<string, Row>();
  for (const [id, node] of nodes.entries()) {
    const expected = columns.map((name) => node.expected.get(name) ?? "");
    const actual = columns.map((name) => node.actual.get(name) ?? "");
    const key = JSON.stringify([expected, actual]);
    const row = rows.get(key) ?? { ids: [], expected, actual };
    row.ids.push(id);
    rows.set(key, row);
  }
  return [...rows.values()];
}

/**
 * Limits the number of rows, keeping their order. The first wrong row always stays. Then come the
 * leaders, the other wrong rows, and the rows with the most nodes.
 */
function chooseRows(rows: readonly Row[], isLeader: (row: Row) => boolean): Row[] {
  const isWrong = ({ expected, actual }: Row) => expected.some((value, i) => value !== actual[i]);
  const firstWrong = rows.find(isWrong);
  const ranked = rows.toSorted(
    (a, b) =>
      Number(b === firstWrong) - Number(a === firstWrong) ||
      Number(isLeader(b)) - Number(isLeader(a)) ||
      Number(isWrong(b)) - Number(isWrong(a)) ||
      b.ids.length - a.ids.length,
  );
  return rows.filter((row) => ranked.indexOf(row) < LIMITS.listed_node_rows);
}
