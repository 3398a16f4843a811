import { useEffect, useRef, useState } from "preact/hooks";
import { BEYOND_COURSE } from "../../../report/course/course_messages.ts";
import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import type { Subject } from "../../../report/page_url.ts";
import { runJob } from "../../engine/client.ts";
import type { RunHash } from "../../engine/protocol.ts";
import { labOfCommand } from "../../model/run_command.ts";
import { useAsyncResult } from "../parts/async_result.ts";
import { CopyLine } from "../parts/copy.tsx";
import { withCourseLink } from "../parts/course_link.tsx";
import { FlagsField } from "./flags_field.tsx";
import type { RenderCurl } from "./welcome.tsx";

/** Half-typed flags would start simulations, and show errors. */
const TYPING_PAUSE_MS = 250;

/** The previous view cancels all jobs as it closes, which happens after this one's effects. */
const AFTER_CLEANUP_MS = 1;

/** Replaces the answer to an earlier question, whose hash must not be copied by mistake. */
const PENDING = { result: null, error: null };

/** A field for flags, and their expected hash in `lab`. The name of another lab's program chooses that lab. */
export function HashOfFlags({
  lab,
  labs,
  renderCurl,
  onLab,
}: {
  lab: LabPreview | ServedPreview;
  labs: readonly (LabPreview | ServedPreview)[];
  renderCurl: RenderCurl;
  onLab(id: string): void;
}) {
  const [text, setText] = useState("");
  const onText = (next: string) => {
    setText(next.trim());
    const named = labOfCommand(next, [lab, ...labs]);
    if (named !== undefined) onLab(named.id);
  };
  const field = useRef<HTMLTextAreaElement>(null);
  // Flags may be pasted before the scripts run.
  useEffect(() => onText(field.current?.value ?? ""), []);
  const key = text === "" ? null : `${lab.id} ${text}`;
  const find = () => runJob("hash_of_flags", { lab: "total" in lab ? lab : lab.id, text });
  const latest = useAsyncResult(key, find, TYPING_PAUSE_MS);
  const answer = latest.key === key ? latest : PENDING;
  const curl = key === null ? renderCurl() : answer.result && renderCurl(answer.result.query);
  return (
    <FlagsField {...{ lab, field, curl, onText }} isInvalid={answer.error !== null}>
      {key !== null && <HashAnswer {...answer} />}
    </FlagsField>
  );
}

/** The expected hash of a run, and the command that writes its dump. */
export function HashOfRun({ subject }: { subject: Subject }) {
  const key = JSON.stringify(subject);
  const latest = useAsyncResult(key, () => runJob("hash_of_run", { subject }), AFTER_CLEANUP_MS);
  const answer = latest.key === key ? latest : PENDING;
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
      {beyond_course && <p class="course">{withCourseLink(BEYOND_COURSE)}</p>}
    </div>
  );
}
