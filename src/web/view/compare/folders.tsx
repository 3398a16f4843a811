import { useState } from "preact/hooks";
import { folderRoot, type Root } from "../../model/roots.ts";
import { FilesButton } from "../parts/drop.tsx";
import { Scroll } from "../parts/scroll.tsx";
import { Working } from "./progress.tsx";
import { useCompare } from "./use_compare.ts";

/** Asks for two folders in turn, because a browser's dialog selects only one. */
export function FoldersButton() {
  const { act } = useCompare();
  const [first, setFirst] = useState<Root | null>(null);
  const take = (files: readonly File[]) => {
    setFirst(first === null ? folderRoot(files) : null);
    if (first !== null) act({ type: "compare/dropped", roots: [first, folderRoot(files)] });
  };
  return (
    <FilesButton isFolder onFiles={take}>
      {first === null ? "Choose two folders…" : `Choose the folder to compare with ${first.name}…`}
    </FilesButton>
  );
}

/** Lists the first difference of each pair of files in two folders. */
export function FolderList() {
  const { choices, comparison, act } = useCompare();
  const { folders, open } = comparison;
  if (folders?.isPending)
    return <Working percent={folders.percent}>Comparing the folders…</Working>;
  if (folders?.result == null) return null;
  const { headline, notes, rows, layout_error } = folders.result;
  const { ignore = [] } = choices.options;
  const stopIgnoring = (name: string) =>
    act({ type: "compare/options", options: { ignore: ignore.filter((other) => other !== name) } });
  return (
    <section class="folders" aria-labelledby="folders">
      <h2 id="folders">{headline}</h2>
      {notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
      {ignore.length > 0 && (
        <p class="actions">
          {ignore.map((name) => (
            <button key={name} type="button" onClick={() => stopIgnoring(name)}>
              Stop ignoring <code>{name}</code>
            </button>
          ))}
        </p>
      )}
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
