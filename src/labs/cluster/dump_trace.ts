import type { DumpObject } from "../../dumps/layout/read_dump.ts";
import type { DumpTrace, ScopeColumn, ScopeValue } from "../lab.ts";

/** `readRow` returns the values of `columns` for one element of a dump's `nodes`. */
export function clusterDumpTrace(
  columns: readonly ScopeColumn[],
  readRow: (node: DumpObject) => readonly ScopeValue[],
): DumpTrace {
  return {
    columns,
    readNodes: ({ nodes }) =>
      (nodes as readonly DumpObject[]).map((node) => ({
        id: node["id"] as number,
        row: readRow(node),
      })),
    // Commands are spread over `rounds`, so a shorter run would propose them in other ticks.
    rerun({ lab, query }, ticks) {
      const parameterTexts = new Map(query).set("rounds", String(ticks)).set("proposals", "0");
      parameterTexts.delete("request");
      return lab.scenario(parameterTexts);
    },
    rerun_summary: "with fewer --rounds and no proposals",
  };
}
