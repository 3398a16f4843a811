import { plural } from "../../base/text/plural.ts";
import type { Recording } from "./recording.ts";

/** If more cases than this have the same result, they collapse into one row. */
const MAX_SIMILAR_ROWS = 12;

/** The table that `assay record` prints. */
export function recordingRows(
  recorded: readonly { readonly name: string; readonly recording: Recording }[],
  isDetailed: boolean,
): string[] {
  const all = recorded.map(({ name, recording }) => {
    const { kind } = recording;
    const { notes = [], summary = [] } = "notes" in recording ? recording : {};
    return { kind, name, notes, summary, key: [kind, ...summary].join() };
  });
  const groups = Map.groupBy(all, ({ key }) => key);
  const rows = all.flatMap((row) => {
    const group = groups.get(row.key) ?? [];
    if (isDetailed || group.length <= MAX_SIMILAR_ROWS) return row;
    return row === group[0]
      ? { ...row, name: plural(group.length, "case"), notes: row.summary }
      : [];
  });
  const width = rows.reduce((max, { name }) => Math.max(max, name.length), 0);
  return rows.map(({ kind, name, notes }) =>
    `${kind.padEnd(9)}  ${name.padEnd(width)}  ${notes.join(", ")}`.trimEnd(),
  );
}
