/** Summarizes how the pinned logs changed, as a guide to their diff. */

import { columnLines, indented, LABEL_WIDTH } from "../../src/report/text_parts/labelled.ts";

type Logs = ReadonlyMap<string, string>;

/** Describes the labels that logs gained and lost, and lists the logs whose cause changed. */
export function describeLogChanges(before: Logs, after: Logs): string[] {
  const kept = [...after].flatMap(([title, text]) => {
    const oldText = before.get(title);
    return oldText === undefined ? [] : { title, oldText, text };
  });
  const changed = kept.filter(({ oldText, text }) => oldText !== text);
  const gained = changed.flatMap(({ oldText, text }) => listNewLabels(oldText, text));
  const lost = changed.flatMap(({ oldText, text }) => listNewLabels(text, oldText));
  const rows = [...new Set([...gained, ...lost])].sort().map((label) => {
    const count = (labels: string[]) => labels.filter((other) => other === label).length;
    return [label, `${count(gained)} gained`, `${count(lost)} lost`];
  });
  const causes = changed.flatMap(({ title, oldText, text }) => {
    const [oldCause, cause] = [findCause(oldText), findCause(text)];
    return oldCause === cause ? [] : [title, `  - ${oldCause}`, `  + ${cause}`];
  });
  const [added, removed] = [after.size - kept.length, before.size - kept.length];
  return [
    `${after.size} logs: ${changed.length} changed, ${added} added, ${removed} removed`,
    ...indented(columnLines(rows)),
    ...(causes.length > 0 ? ["The cause changed in:", ...indented(causes)] : []),
  ];
}

function listNewLabels(oldLog: string, log: string): string[] {
  const oldLabels = listLabels(oldLog);
  return [...listLabels(log)].filter((label) => !oldLabels.has(label));
}

/** Lists a log's line labels, such as `runbook`, and its certainties, such as `cause (likely)`. */
export function listLabels(log: string): Set<string> {
  return new Set(
    parseLabelledLines(log).flatMap(({ label, text }) => {
      const certainty = label === "cause" && /^[a-z ]+(?=:)/.exec(text)?.[0];
      return certainty ? [label, `cause (${certainty})`] : label;
    }),
  );
}

function findCause(log: string): string {
  const causes = parseLabelledLines(log).filter(({ label }) => label === "cause");
  return causes.map(({ text }) => text).join("; ") || "no cause line";
}

/** A line that is indented by a whole label column only continues the line above. */
function parseLabelledLines(log: string): { label: string; text: string }[] {
  return log.split("\n").flatMap((line) => {
    const [, padded = "", text = ""] = /^ {0,8}([a-z]{2,}(?: [a-z]+)? +)(\S.*)/.exec(line) ?? [];
    return padded.length === LABEL_WIDTH ? { label: padded.trimEnd(), text } : [];
  });
}
