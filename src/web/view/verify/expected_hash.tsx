import type { RenderableProps } from "preact";
import { BEYOND_COURSE } from "../../../report/course/course_messages.ts";
import type { Subject } from "../../../report/links/page_url.ts";
import type { RunHash } from "../../engine/protocol.ts";
import { engineJob } from "../../model/session/jobs.ts";
import { CopyLine, Outdated } from "../parts/copy.tsx";
import { withCourseLink } from "../parts/marked_text.tsx";
import { useJob, useSession } from "../parts/session.ts";

/**
 * The expected hash of a run. It stays in place, marked as outdated, until there is a new one.
 * `subject` is null while the run is unfinished. If the hash `isAlone`, it comes with the command.
 */
export function HashOfRun({ subject, isAlone }: { subject: Subject | null; isAlone?: boolean }) {
  const isAwaited = useSession().check.run === "pending";
  const { result, latest, isPending } = useJob(subject && engineJob("hash_of_run", { subject }));
  const outdated = result !== null ? null : isPending || isAwaited ? "loading" : "failed";
  return (
    <div class="run-hash" aria-live={isAlone ? "polite" : "off"} aria-busy={isPending}>
      {latest === null && isPending && <p class="hint working">Finding the hash…</p>}
      {latest !== null && (
        <Outdated.Provider value={outdated}>
          <ExpectedHashView {...latest}>
            {isAlone && <CopyLine text={latest.command} label="the command" isPrimary />}
          </ExpectedHashView>
        </Outdated.Provider>
      )}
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
