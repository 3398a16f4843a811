import type { Lab, Run, ScopeValue } from "../lab.ts";
import type { LogEntry } from "../parts/log_entry.ts";

/** How many of the last entries of a log are kept. Messages may be about older entries; an operation is about the last. */
export function keptEntries(hasMessages: boolean): number {
  return hasMessages ? 32 : 8;
}

/** The last entries of a node's log, in their order. */
export type LogTail = readonly LogEntry[];

/** The end of a node's log. */
export interface LogEnd {
  readonly log: LogTail;
  /** How many entries the node has committed, or the id of the last one. That may be far before the end. */
  readonly committed: ScopeValue;
}

/** The same as it is after a step. */
export interface LogChange extends LogEnd {
  readonly step: number;
  readonly node: number;
}

/** `row` is the node's row of the scope. */
export function tailOf(
  run: Run,
  { scope, telling }: Lab,
  node: number,
  row: readonly ScopeValue[] = [],
): LogEnd {
  const kept = keptEntries(scope.message_types.length > 0);
  const entries: LogEntry[] = [];
  for (const entry of run.log?.(node, null) ?? []) {
    if (entries.push(entry) === kept) break;
  }
  const committed = row[scope.columns.findIndex(({ name }) => name === telling?.committed)] ?? "";
  return { log: entries.reverse(), committed };
}

/** Collects the ends of all nodes' logs, each when it is another one. */
export class LogTails {
  readonly changes: LogChange[] = [];
  private readonly latest: string[] = [];

  look(run: Run, lab: Lab, step: number): void {
    for (const [node, row] of run.scope().entries()) {
      const { log, committed } = tailOf(run, lab, node, row);
      const text = log.map(
        (one) => `${one.id} ${one.reign} ${one.command} ${one.isCommitted} ${one.accepted?.reign}`,
      );
      if (`${text} ${committed}` === this.latest[node]) continue;
      this.latest[node] = `${text} ${committed}`;
      this.changes.push({ step, node, log, committed });
    }
  }
}
