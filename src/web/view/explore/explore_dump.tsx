import type { Departure } from "../../engine/protocol.ts";
import { DumpBrowser } from "../bytes/browser.tsx";
import { CopyButton, DownloadButton } from "../parts/copy.tsx";
import type { RunProps, ViewProps } from "../parts/props.ts";
import { calledIn } from "./both_sides.tsx";
import { useSettled } from "./explore_hooks.ts";

type DumpProps = RunProps &
  Pick<ViewProps, "state" | "change"> & {
    /** The run whose dump is shown beside the right one; null if there is none. */
    readonly departure: Departure | null;
  };

/** Shows the dump after the selected step, with its fields. */
export function DumpOfStep({ lab, subject, timeline, tick, state, change, departure }: DumpProps) {
  const { steps } = timeline;
  const after = steps === 0 || tick === steps - 1 ? null : String(tick);
  const bug = departure?.bug ?? null;
  const { result, fault } = useSettled("state", { subject: { ...subject, after }, bug });
  // The previous dump stays, under its own heading, until the next one is loaded.
  const shownAfter = result === null ? after : result.after;
  return (
    <div class="dump-of-step" aria-busy={shownAfter !== after}>
      <div class="bar">
        <h3>{shownAfter === null ? "At the end" : `After ${lab.step_name} ${shownAfter}`}</h3>
        {result !== null && (
          <>
            <span class="hint">
              {result.expected.length} bytes, {result.provenance},{" "}
              <code title={result.sha256}>{result.sha256.slice(0, 16)}…</code>
            </span>
            <CopyButton text={result.sha256} label="the SHA-256" />
            <DownloadButton
              name={`${lab.id}-${shownAfter ?? "final"}.bin`}
              content={result.expected}
            >
              Download
            </DownloadButton>
          </>
        )}
      </div>
      {fault !== null && <p class="fault">{fault}</p>}
      {result !== null && result.sides === null && (
        <p class="hint">This dump is too large to be shown byte by byte.</p>
      )}
      {result?.sides && (
        <DumpBrowser
          sides={result.sides}
          names={departure === null ? ["Bytes", ""] : ["Right run", calledIn(departure)]}
          at={state.at}
          onSelect={(at) => change({ at })}
        />
      )}
    </div>
  );
}
