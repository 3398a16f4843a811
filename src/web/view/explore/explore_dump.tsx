import type { Subject } from "../../../report/links/page_url.ts";
import { DumpBrowser } from "../bytes/browser.tsx";
import type { RunProps } from "../parts/props.ts";
import { useSession } from "../parts/session.ts";
import { useDebouncedJob } from "./explore_hooks.ts";

/** Shows the final dumps of both runs, for a bug that only changes how the dump is written. */
export function BothDumps({ subject, bug }: { subject: Subject; bug: string }) {
  const { result, error } = useDebouncedJob("dumps", { subject, bug });
  if (error !== null) return <p class="error">{error}</p>;
  if (result === null) return <p class="hint working">Comparing the dumps…</p>;
  return <DumpBrowser sides={result.sides} names={["Expected dump", "Wrong dump"]} />;
}

/** Shows the dump after the selected step, for a link that names one of its bytes. */
export function LinkedByte({ lab, subject, tick }: RunProps) {
  const { change } = useSession();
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
      {result !== null && <DumpBrowser sides={result.sides} names={["Expected dump", ""]} />}
    </div>
  );
}
