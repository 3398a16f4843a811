import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { plural } from "../../../base/text/plural.ts";
import type { DifferenceRows } from "../../../report/files/difference_rows.ts";
import { visible } from "../../../report/words/visible.ts";
import type { LineDiff, LineRow } from "../../model/line_diff.ts";
import { Steps } from "../bytes/browsing.tsx";
import { breakable } from "../parts/rule_text.tsx";
import { Scroll } from "../parts/scroll.tsx";

const differs = (row?: LineRow) => row?.expected === null || row?.actual === null;

/** Shows differing lines below each other, so that both fit on a phone's screen. */
export function LineDiffView({ diff, names }: { diff: LineDiff; names: readonly string[] }) {
  const { stretches, more } = diff;
  const [chosen, choose] = useState<LineRow | null>(null);
  const view = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const row = view.current?.querySelector<HTMLElement>("[aria-current]");
    const box = row?.closest(".lines");
    if (row && box) box.scrollTop = row.offsetTop - box.clientHeight / 3;
  }, [chosen, diff]);
  const all = stretches.flat();
  const last = Math.max(
    ...all.flatMap((row) => [row.expected?.number ?? 0, row.actual?.number ?? 0]),
  );
  const isShifted = all.some((row) => !differs(row) && row.expected?.number !== row.actual?.number);
  const numbersOf = ({ expected, actual }: LineRow) =>
    (isShifted ? [expected, actual] : [expected ?? actual])
      .map((line) => `${line?.number || ""}`.padStart(`${last}`.length))
      .join(" ");
  const starts = stretches.flatMap((rows) =>
    rows.filter((row, i) => differs(row) && !differs(rows[i - 1])),
  );
  const at = Math.max(0, starts.indexOf(chosen as LineRow));
  const go = (by: number) => choose(starts.at((at + by) % starts.length) ?? null);
  return (
    <div ref={view}>
      {starts.length > 1 && (
        <div class="actions toolbar line-steps">
          <Steps go={go} />
          <span class="count" role="status">
            {at + 1} of {starts.length}
            {more > 0 && " shown"}
          </span>
        </div>
      )}
      <Scroll label="Differing lines" kind="scroll lines">
        {/* Git's − and + would come with the opposite colours. */}
        <p class="legend">
          <span class="removed">
            <b>A</b> {names[0]} (expected)
          </span>{" "}
          <span class="added">
            <b>B</b> {names[1]}
          </span>
        </p>
        {stretches.map((rows, i) => (
          <ol key={i}>
            {rows.map((row, n) => (
              <Line key={n} {...row} numbers={numbersOf(row)} isCurrent={row === starts[at]} />
            ))}
          </ol>
        ))}
      </Scroll>
      <More count={more} />
    </div>
  );
}

function More({ count }: { count: number }) {
  const text = `and ${plural(count, "more difference")}; assay diff --details lists more of them`;
  return count > 0 ? <p class="hint">{text}</p> : null;
}

type Table = DifferenceRows & { names: readonly string[]; offers: readonly ComponentChildren[] };

/** The values that differ in two files of JSON. `offers` has the buttons that ignore them. */
export function JsonTable({ rows, more, names, offers }: Table) {
  const cell = (value: string | null, kind: string) =>
    value === null ? <td class="hint">absent</td> : <td class={kind}>{visible(value)}</td>;
  return (
    <Scroll label="Differing values" kind="scroll lines">
      <table class="json-values">
        <thead>
          <tr>
            <th>Path</th>
            <th>A {names[0]} (expected)</th>
            <th>B {names[1]}</th>
            <th>Notes</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ path, expected, actual, remark }, i) => (
            <tr key={i}>
              <th scope="row">{breakable(visible(path))}</th>
              {cell(expected, "removed")}
              {cell(actual, "added")}
              <td>
                <p class="actions">
                  {visible(remark)} {offers[i]}
                </p>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <More count={more} />
    </Scroll>
  );
}

function Line(row: LineRow & { numbers: string; isCurrent: boolean }) {
  const { expected, actual, parts = [(expected ?? actual)?.text ?? ""], numbers, isCurrent } = row;
  const [kind, sign] = actual === null ? ["removed", "A"] : expected === null ? ["added", "B"] : [];
  return (
    <li class={kind} aria-current={isCurrent || undefined}>
      <span class="line-number">{numbers}</span>
      <b aria-hidden="true">{sign}</b>
      <span class="line-text">
        {sign && <span class="unseen">in {sign}: </span>}
        {parts.map(shown).map((part, i) => (i % 2 && part ? <mark key={i}>{part}</mark> : part))}
      </span>
    </li>
  );
}

/** Keeps tabs, and writes other invisible characters as their numbers. */
function shown(text: string): string {
  return text.split("\t").map(visible).join("\t");
}
