/** The pinned logs' format: a `### TITLE` line for each program that gets a log, then the log. */

import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const LOGS_FOLDER = join(import.meta.dirname, "../../fixtures/logs");

const TITLE_LINES = /^### (.*)\n/gm;

export interface PinnedLog {
  readonly title: string;
  readonly text: string;
}

/** Throws if a title occurs twice, because changes are reported by title. */
export function formatLogs(logs: readonly PinnedLog[]): string {
  for (const [title, { length }] of Map.groupBy(logs, (log) => log.title))
    if (length > 1) throw new Error(`${length} logs have the title: ${title}`);
  return [...Map.groupBy(logs, ({ text }) => text)]
    .map(([text, group]) => [...group.map(({ title }) => `### ${title}`), text].join("\n"))
    .join("\n");
}

/** Reads the text of every log, keyed by `FILE: TITLE`. */
export function readLogs(folder = LOGS_FOLDER): Map<string, string> {
  const logs = new Map<string, string>();
  for (const file of globSync("*.txt", { cwd: folder }).sort()) {
    for (const section of readFileSync(join(folder, file), "utf8").split(/\n\n(?=### )/)) {
      const text = section.replace(TITLE_LINES, "").trimEnd();
      for (const [, title] of section.matchAll(TITLE_LINES)) logs.set(`${file}: ${title}`, text);
    }
  }
  return logs;
}
