import { Working } from "./progress.tsx";
import { useCompare } from "./use_compare.ts";

/** Shows which of several files agree, and offers each differing pair for the comparison below. */
export function FileGroups() {
  const { comparison, act } = useCompare();
  const { peers, open } = comparison;
  if (peers?.isPending) return <Working percent={null}>Comparing the files…</Working>;
  if (peers?.result == null) return null;
  const { sentences, pairs } = peers.result;
  return (
    <section class="file-groups" aria-labelledby="file-groups">
      <h2 id="file-groups">{sentences[0]}</h2>
      {sentences.slice(1).map((sentence) => (
        <p key={sentence}>{sentence}.</p>
      ))}
      {pairs.length > 0 && (
        <p class="actions">
          Any of them may be wrong. Compared below:
          {pairs.map(({ label }) => (
            <button
              key={label}
              type="button"
              aria-pressed={label === open}
              onClick={() => act({ type: "compare/selected", open: label })}
            >
              {label}
            </button>
          ))}
        </p>
      )}
    </section>
  );
}
