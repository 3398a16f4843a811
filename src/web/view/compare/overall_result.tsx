import { Scroll } from "../parts/scroll.tsx";
import { VerdictHeading } from "../verify/report.tsx";
import { ActiveOptions } from "./option_controls.tsx";
import { Working } from "./progress.tsx";
import { useCompare } from "./use_compare.ts";

/** The verdict on folders, on several files, or in a link to a part of them. */
export function OverallResult() {
  const { sources, choices, comparison, act } = useCompare();
  const { whole, folders, peers, open } = comparison;
  if (folders?.isPending || peers?.isPending)
    return <Working percent={folders?.percent ?? null}>Comparing the files…</Working>;
  const linked = sources.kind === "pair" ? sources.linked : undefined;
  const held = linked?.files.some((file) => file !== null) ? "only two" : "none";
  const linkNote = linked && choices.refusal === null && (
    <p class="note" role="status">
      {whole
        ? `This overall result comes from the link, which has ${held} of the files.`
        : "The link's overall result doesn't apply to these options."}{" "}
      Drop all the files to compare them again.
    </p>
  );
  if (whole === undefined) return linkNote;
  const [headline, ...details] = whole.lines;
  const { rows, notes = details, layout_error } = folders?.result ?? {};
  const pairs = peers?.result?.pairs ?? [];
  const select = (label: string) => () => act({ type: "compare/selected", open: label });
  return (
    <section class="overall" aria-label="The overall result">
      <VerdictHeading verdict={whole.verdict}>{headline}</VerdictHeading>
      <ActiveOptions />
      {notes.map((line) => (
        <p key={line} class="note">
          {line}
        </p>
      ))}
      {linkNote}
      {layout_error !== undefined && <p>Compared without the layout, which can't be read.</p>}
      {pairs.length > 0 && (
        <p class="actions">
          {whole.verdict !== "match" && "Any of them may be wrong. "}Compared below:
          {pairs.map(({ label }) => (
            <button key={label} type="button" aria-pressed={label === open} onClick={select(label)}>
              {label}
            </button>
          ))}
        </p>
      )}
      {rows !== undefined && (
        <Scroll label="Files of both folders">
          <table>
            <tbody>
              {rows.map(({ path, finding, pair }) => (
                <tr key={path} aria-current={path === open}>
                  <th scope="row">
                    {pair === null ? (
                      path
                    ) : (
                      <button type="button" class="quiet" onClick={select(path)}>
                        {path}
                      </button>
                    )}
                  </th>
                  <td>{finding}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </Scroll>
      )}
    </section>
  );
}
