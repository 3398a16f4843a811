import type { BugComparison } from "../../engine/protocol.ts";
import { DumpBrowser } from "../bytes/browser.tsx";
import type { ViewProps } from "../parts/props.ts";
import { useDebouncedJob } from "./explore_hooks.ts";

type DumpProps = Pick<ViewProps, "subject" | "state" | "change"> & { comparison: BugComparison };

/** Shows the final dumps of both runs, for a bug that only changes how the dump is written. */
export function BothDumps({ subject, state, change, comparison }: DumpProps) {
  const { result, error } = useDebouncedJob("dumps", { subject, bug: comparison.bug });
  if (error !== null) return <p class="error">{error}</p>;
  if (result === null) return <p class="hint working">Comparing the dumps…</p>;
  if (result.sides === null) {
    return <p class="hint">These dumps are too large to be shown byte by byte.</p>;
  }
  return (
    <DumpBrowser
      sides={result.sides}
      names={["Expected dump", "Wrong dump"]}
      at={state.at}
      onSelect={(at) => change({ at })}
    />
  );
}

type LinkedByteProps = Pick<ViewProps, "lab" | "subject" | "state" | "change"> & { tick: number };

/** Shows the dump after the selected step, for a link that names one of its bytes. */
export function LinkedByte({ lab, subject, state, change, tick }: LinkedByteProps) {
  const { result, error } = useDebouncedJob("expected_dump", {
    subject: { ...subject, after: String(tick) },
  });
  const name = `The dump after ${lab.step_name} ${tick}`;
  return (
    <div class="linked-byte">
      <p class="actions">
        <b>{name}</b>{" "}
        <button type="button" onClick={() => change({ at: null }, "push")}>
          Hide the bytes
        </button>
      </p>
      {error !== null && <p class="error">{error}</p>}
      {result?.sides === null && (
        <p class="hint">This dump is too large to be shown byte by byte.</p>
      )}
      {result?.sides && (
        <DumpBrowser
          sides={result.sides}
          names={["Expected dump", ""]}
          at={state.at}
          onSelect={(at) => change({ at })}
        />
      )}
    </div>
  );
}
