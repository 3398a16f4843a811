import { BEYOND_COURSE } from "../../../report/course/course_messages.ts";
import type { Subject } from "../../../report/page_url.ts";
import type { RunHash } from "../../engine/protocol.ts";
import { describeJobError, engineJob, type JobOutcome } from "../../model/session/jobs.ts";
import { CopyLine } from "../parts/copy.tsx";
import { withCourseLink } from "../parts/course_link.tsx";
import { useJob } from "../parts/session.ts";

/** The expected hash of a run, and the command that writes its dump. */
export function HashOfRun({ subject }: { subject: Subject }) {
  const answer = useJob(engineJob("hash_of_run", { subject }));
  return (
    <div class="run-hash" aria-live="polite">
      <HashAnswer {...answer} />
      {answer.result !== null && (
        <CopyLine text={answer.result.command} label="the command" isPrimary />
      )}
    </div>
  );
}

function HashAnswer({ result, error }: JobOutcome<RunHash>) {
  if (error !== null) return <p class="error">{describeJobError(error)}</p>;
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
