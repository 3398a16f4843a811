import { useEffect, useRef, useState } from "preact/hooks";
import { runJob } from "../../engine/client.ts";
import type { GroupedFiles, InputFile } from "../../engine/protocol.ts";
import type { FilesState } from "./linked_files.ts";

/**
 * Shows which of several files agree, and opens one pair in the comparison below. That comparison's
 * options apply to all the files.
 */
export function FileGroups({
  peers,
  set,
  put,
  replacing,
  onSwapped,
}: Pick<FilesState, "set" | "put"> & {
  peers: readonly InputFile[];
  /** The ids of the custom labs that replace a built-in lab. */
  replacing: readonly string[];
  /** Receives the `swappedVerdict` of the open pair. */
  onSwapped(verdict: string | null): void;
}) {
  const [grouping, setGrouping] = useState<GroupedFiles | Error | null>(null);
  const opened = useRef<typeof peers | null>(null);
  const open = ([a, b]: readonly [number, number]) =>
    put((before) => ({ ...before, files: [peers[a] ?? null, peers[b] ?? null] }));
  const { files: shown, ...options } = set;
  useEffect(() => {
    let isCurrent = true;
    setGrouping(null);
    runJob("group", { ...options, files: peers, replacing }).then(
      (grouped) => {
        if (!isCurrent) return;
        setGrouping(grouped);
        if (opened.current !== peers) open(grouped.pairs[0]?.indexes ?? [0, 1]);
        opened.current = peers;
      },
      (error: Error) => isCurrent && setGrouping(error),
    );
    return () => {
      isCurrent = false;
    };
  }, [peers, JSON.stringify(options)]);
  const isOpen = (indexes: readonly number[]) =>
    indexes.every((i) => shown.includes(peers[i] as InputFile));
  const pair =
    grouping && "pairs" in grouping ? grouping.pairs.find(({ indexes }) => isOpen(indexes)) : null;
  useEffect(() => {
    onSwapped(pair?.swappedVerdict ?? null);
    return () => onSwapped(null);
  }, [pair]);
  if (grouping === null) return <p role="status">Comparing {peers.length} files…</p>;
  if (!("pairs" in grouping)) {
    return (
      <p class="error" role="alert">
        {grouping.message}
      </p>
    );
  }
  const { sentences, pairs } = grouping;
  return (
    <section class="file-groups" aria-labelledby="file-groups">
      <h2 id="file-groups">{sentences[0]}</h2>
      {sentences.slice(1).map((sentence) => (
        <p key={sentence}>{sentence}.</p>
      ))}
      {pairs.length > 0 && (
        <p class="actions">
          Any of them may be wrong. Compared below:
          {pairs.map(({ label, indexes }) => (
            <button
              key={label}
              type="button"
              aria-pressed={isOpen(indexes)}
              onClick={() => open(indexes)}
            >
              {label}
            </button>
          ))}
        </p>
      )}
    </section>
  );
}
