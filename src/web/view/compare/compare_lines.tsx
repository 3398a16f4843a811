import { plural } from "../../../report/words/plural.ts";
import { visible } from "../../../report/words/visible.ts";
import type { LineDiff, LineRow } from "../../model/line_diff.ts";
import { Scroll } from "../parts/scroll.tsx";

/** The names of the expected file and of the other one. */
export type Names = readonly [expected: string, actual: string];

/** Says which sign and colour belongs to which file. */
export function Legend({ names: [expected, actual] }: { names: Names }) {
  return (
    <p class="legend">
      <span class="removed">− {expected} (expected)</span> <span class="added">+ {actual}</span>
    </p>
  );
}

/** Shows differing lines below each other, so that both fit on a phone's screen. */
export function LineDiffView({
  diff: { stretches, more },
  names,
}: {
  diff: LineDiff;
  names: Names;
}) {
  if (stretches.length === 0) return null;
  return (
    <Scroll label="Differing lines" kind="lines">
      <Legend {...{ names }} />
      {stretches.map((rows, i) => (
        <ol key={i}>
          {rows.map((row) => (
            <Line key={`${row.expected?.number} ${row.actual?.number}`} row={row} />
          ))}
        </ol>
      ))}
      {more > 0 && <p class="hint">and {plural(more, "more differing line")}</p>}
    </Scroll>
  );
}

function Line({ row: { expected, actual, marked } }: { row: LineRow }) {
  const line = expected ?? actual;
  if (line === null) return null;
  const { number, text } = line;
  const [kind, sign, said] =
    actual === null
      ? ["removed", "−", "only in A: "]
      : expected === null
        ? ["added", "+", "only in B: "]
        : ["", "", ""];
  const parts =
    marked === null
      ? [text, "", ""]
      : [
          text.slice(0, marked.from),
          text.slice(marked.from, marked.until),
          text.slice(marked.until),
        ];
  const [before = "", changed = "", after = ""] = parts.map(shown);
  return (
    <li class={kind}>
      <span class="line-number">{number || ""}</span>
      <span class="sign" aria-hidden="true">
        {sign}
      </span>
      <span class="line-text">
        {said !== "" && <span class="unseen">{said}</span>}
        {before}
        {changed !== "" && <mark>{changed}</mark>}
        {after}
      </span>
    </li>
  );
}

/** Keeps tabs, and writes other invisible characters as their numbers. */
function shown(text: string): string {
  return text.split("\t").map(visible).join("\t");
}
