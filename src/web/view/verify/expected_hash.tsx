import { BEYOND_COURSE } from "../../../report/course/course_messages.ts";
import type { Subject } from "../../../report/page_url.ts";
import { runJob } from "../../engine/client.ts";
import type { RunHash } from "../../engine/protocol.ts";
import { useCurrentResult } from "../parts/async_result.ts";
import { CopyLine } from "../parts/copy.tsx";
import { withCourseLink } from "../parts/course_link.tsx";

/** Delays the job until the previous view has closed, since closing cancels all pending jobs. */
const AFTER_CLEANUP_MS = 1;

/** The expected hash of a run, and the command that writes its dump. */
export function HashOfRun({ subject }: { subject: Subject }) {
  const key = JSON.stringify(subject);
  const answer = useCurrentResult(key, () => runJob("hash_of_run", { subject }), AFTER_CLEANUP_MS);
  return (
    <div class="run-hash" aria-live="polite">
      <HashAnswer {...answer} />
      {answer.result !== null && (
        <CopyLine text={answer.result.command} label="the command" isPrimary />
      )}
    </div>
  );
}

function HashAnswer({ result, error }: { result: RunHash | null; error: string | null }) {
  if (error !== null) return <p class="error">{error}</p>;
  return result === null ? (
    <p class="hint working">Finding the hash…</p>
  ) : (
    <ExpectedHashView {...result} />
  );
}

export function ExpectedHashView({ sha256, run, beyond_course }: RunHash) {
  return (
    <div class="expected-hash">
      <p class="hint">Expected hash of {run}</p>
      <CopyLine text={sha256} label="the expected hash" />
      {beyond_course && <p class="course hint">{withCourseLink(BEYOND_COURSE)}</p>}
    </div>
  );
}
