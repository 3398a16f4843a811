import type { DumpObject } from "../../dumps/layout/read_dump.ts";
import { clusterDumpTrace } from "../cluster/dump_trace.ts";
import { enumCell, integerCell } from "../parts/dump_cells.ts";
import { NONE, ROLE_NAMES } from "./node.ts";
import { scope } from "./scope.ts";

/** A dump says whom each node voted for, but not which votes have reached a candidate. */
const columns = scope.columns.filter(({ name }) => name !== "votes");

export const dumpTrace = clusterDumpTrace(columns, (node) => [
  enumCell(node["role"], ROLE_NAMES),
  integerCell(node["current_term"]),
  Number(node["voted_for"]) === NONE ? "none" : String(node["voted_for"]),
  integerCell(node["log_len"]),
  integerCell((node["log"] as readonly DumpObject[]).at(-1)?.["term"] ?? 0),
  integerCell(node["commit_index"]),
]);
