import { clusterDumpTrace } from "../cluster/dump_trace.ts";
import { enumCell, integerCell, pairCell } from "../parts/dump_cells.ts";
import { ROLE_NAMES } from "./node.ts";
import { scope } from "./scope.ts";

export const dumpTrace = clusterDumpTrace(scope.columns, (node) => [
  enumCell(node["role"], ROLE_NAMES),
  integerCell(node["current_epoch"]),
  integerCell(node["accepted_epoch"]),
  pairCell(node["last_zxid"]),
  pairCell(node["last_committed"]),
  integerCell(node["history_len"]),
]);
