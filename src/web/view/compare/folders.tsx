import { useEffect, useState } from "preact/hooks";
import { plural } from "../../../base/text/plural.ts";
import { pairNames } from "../../../files/diff/paired_names.ts";
import { filesSentence } from "../../../report/exam/verdict_text.ts";
import { runJob } from "../../engine/client.ts";
import type { InputLayout } from "../../engine/protocol.ts";
import { readInputFile } from "../../engine/read_file.ts";
import { droppedFilePath } from "../parts/drop.tsx";
import { Scroll } from "../parts/scroll.tsx";
import type { FilesState } from "./linked_files.ts";

/** Two folders' files, paired by relative path. A side is null if that folder lacks the file. */
export interface Folders {
  /** How files of different names were paired. */
  readonly notes: readonly string[];
  readonly names: readonly [string, string];
  readonly pairs: readonly {
    readonly path: string;
    readonly files: readonly [File | null, File | null];
  }[];
}

/**
 * Pairs the files of two dropped folders, or files whose names differ in one word; null if they
 * don't belong together.
 */
export function pairDropped(files: readonly File[]): Folders | null {
  if (files.length < 3 && !files.some((file) => droppedFilePath(file).includes("/"))) return null;
  const paths = files.map((file) => droppedFilePath(file).split("/"));
  // Strip the common parent folders.
  while (paths.every((path) => path.length > 2 && path[0] === paths[0]?.[0])) {
    for (const path of paths) path.shift();
  }
  const groups = Map.groupBy(files.entries(), ([i]) => paths[i]?.slice(0, -1)[0] ?? "");
  const [a, b, ...more] = [...groups].map(
    ([name, groupFiles]): Group => [
      name,
      new Map(groupFiles.map(([i, file]) => [paths[i]?.slice(1).join("/") ?? "", file])),
    ],
  );
  if (a !== undefined && b !== undefined && more.length === 0) return pairGroups(a, b);
  // Try names like theta_1_cpp.bin and theta_1_java.bin: find a word in exactly half of them.
  const named = files.map((file) => [file.name, file] as const);
  for (const word of new Set(files.flatMap(({ name }) => name.match(/\p{L}+/gu) ?? []))) {
    const filesWithWord = (has: boolean) => named.filter(([name]) => name.includes(word) === has);
    if (2 * filesWithWord(true).length !== files.length) continue;
    const folders = pairGroups(
      [word, new Map(filesWithWord(true))],
      ["the others", new Map(filesWithWord(false))],
    );
    if (folders.pairs.every(({ files: both }) => !both.includes(null))) return folders;
  }
  return null;
}

type Group = readonly [name: string, files: ReadonlyMap<string, File>];

function pairGroups([a, left]: Group, [b, right]: Group): Folders {
  const { pairs, only, notes } = pairNames([...left.keys()], [...right.keys()]);
  const all = [
    ...pairs,
    ...only[0].map((name) => [name, ""]),
    ...only[1].map((name) => ["", name]),
  ];
  return {
    names: [a, b],
    notes,
    pairs: all.map(([leftName = "", rightName = ""]) => ({
      path: rightName || leftName,
      files: [left.get(leftName) ?? null, right.get(rightName) ?? null],
    })),
  };
}

/** Compares the files of two folders pair by pair, and lists each pair's first difference. */
export function FolderList({
  folders,
  layouts,
  put,
}: Pick<FilesState, "put"> & { folders: Folders; layouts: readonly InputLayout[] }) {
  const { names, pairs, notes } = folders;
  const [verdicts, setVerdicts] = useState<readonly string[]>([]);
  useEffect(() => {
    let isCurrent = true;
    const compareAll = async () => {
      setVerdicts([]);
      for (const { files } of pairs) {
        const summary = await describePair(files, names, layouts);
        if (!isCurrent) return;
        setVerdicts((before) => [...before, summary]);
      }
    };
    compareAll();
    return () => {
      isCurrent = false;
    };
  }, [folders, layouts]);
  const open = async (a: File, b: File) => {
    const files = await Promise.all([readInputFile(a), readInputFile(b)]);
    put((before) => ({ files, layouts: before.layouts }));
  };
  const wrong = verdicts.filter((verdict) => verdict !== SAME).length;
  return (
    <section class="folders" aria-labelledby="folders">
      <h2 id="folders">
        {names[0]} and {names[1]}: {plural(pairs.length, "pair")}
        {verdicts.length === pairs.length
          ? `, ${wrong === 0 ? "all the same" : `${wrong} differ`}`
          : ""}
      </h2>
      {notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
      {verdicts.length < pairs.length && (
        <progress aria-label="Compared files" value={verdicts.length} max={pairs.length} />
      )}
      <Scroll label="Files of both folders">
        <table>
          <tbody>
            {pairs.map(({ path, files: [a, b] }, i) => (
              <tr key={path}>
                <th scope="row">
                  {a === null || b === null ? (
                    path
                  ) : (
                    <button type="button" class="quiet" onClick={() => open(a, b)}>
                      {path}
                    </button>
                  )}
                </th>
                <td>{verdicts[i] ?? "…"}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </Scroll>
    </section>
  );
}

const SAME = "the same";

async function describePair(
  [a, b]: readonly [File | null, File | null],
  names: readonly [string, string],
  layouts: readonly InputLayout[],
): Promise<string> {
  if (a === null || b === null) return `is only in ${names[a === null ? 1 : 0]}`;
  try {
    const files = await Promise.all([readInputFile(a), readInputFile(b)]);
    const { report } = await runJob("compare", { files, layouts });
    if (report === undefined) return "is from another lab";
    if (report.verdict === "match") return SAME;
    return filesSentence(report);
  } catch (error) {
    return (error as Error).message;
  }
}
