import type { RenderableProps } from "preact";
import { BEYOND_COURSE } from "../../../report/course/course_messages.ts";
import type { Subject } from "../../../report/links/page_url.ts";
import type { RunHash } from "../../engine/protocol.ts";
import { describeJobError, engineJob } from "../../model/session/jobs.ts";
import { CopyLine, Outdated, outdatedBy } from "../parts/copy.tsx";
import { withCourseLink } from "../parts/marked_text.tsx";
import { useJob } from "../parts/session.ts";

/**
 * The expected hash of a run, which stays in place while the next one loads. If it `isAlone`, no
 * other panel shows the run's command and errors, so this one does.
 */
export function HashOfRun({ subject, isAlone = false }: { subject: Subject; isAlone?: boolean }) {
  const answer = useJob(engineJob("hash_of_run", { subject }));
  const { latest, error, isPending } = answer;
  return (
    <div class="run-hash" aria-live={isAlone ? "polite" : "off"} aria-busy={isPending}>
      {latest === null && isPending && <p class="hint working">Finding the hash…</p>}
      {latest !== null && (
        <Outdated.Provider value={outdatedBy(answer)}>
          <ExpectedHashView {...latest}>
            {isAlone && <CopyLine text={latest.command} label="the command" isPrimary />}
          </ExpectedHashView>
        </Outdated.Provider>
      )}
      {isAlone && error !== null && <p class="error">{describeJobError(error)}</p>}
    </div>
  );
}

/** The note comes last, so that it moves no button when it appears. */
export function ExpectedHashView(props: RenderableProps<RunHash>) {
  return (
    <>
      <div class="expected-hash">
        <p class="hint">Expected hash of {props.run}</p>
        <CopyLine text={props.sha256} label="the expected hash" />
      </div>
      {props.children}
      {props.beyond_course && <p class="beyond-course hint">{withCourseLink(BEYOND_COURSE)}</p>}
    </>
  );
}
