import { Scroll } from "../parts/scroll.tsx";
import { Working } from "./progress.tsx";
import type { CompareProps } from "./props.ts";

/** Lists the first difference of each pair of files in two folders. */
export function FolderList({ comparison: { folders, open }, act }: CompareProps) {
  if (folders?.isPending)
    return <Working percent={folders.percent}>Comparing the folders…</Working>;
  if (folders?.result == null) return null;
  const { headline, notes, rows, layout_error } = folders.result;
  return (
    <section class="folders" aria-labelledby="folders">
      <h2 id="folders">{headline}</h2>
      {notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
      {layout_error !== undefined && <p>Compared without the layout, which can't be read.</p>}
      <Scroll label="Files of both folders">
        <table>
          <tbody>
            {rows.map(({ path, finding, pair }) => (
              <tr key={path} aria-current={path === open}>
                <th scope="row">
                  {pair === null ? (
                    path
                  ) : (
                    <button
                      type="button"
                      class="quiet"
                      onClick={() => act({ type: "compare/selected", open: path })}
                    >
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
    </section>
  );
}
