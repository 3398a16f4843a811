import { useEffect, useRef, useState } from "preact/hooks";
import { BEYOND_COURSE } from "../../../report/course/course_messages.ts";
import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import type { Subject } from "../../../report/page_url.ts";
import { runJob } from "../../engine/client.ts";
import type { RunHash } from "../../engine/protocol.ts";
import { chooseLabForText } from "../../model/run_command.ts";
import { parseTableRow } from "../../model/table_row.ts";
import { parseTerminalOutput } from "../../model/terminal_output.ts";
import { useAsyncResult } from "../parts/async_result.ts";
import { CopyLine } from "../parts/copy.tsx";
import { withCourseLink } from "../parts/course_link.tsx";
import { FlagsField } from "./flags_field.tsx";
import { lookUpFlags, type PastedHash, resolvePastedHash } from "./pasted_hash.ts";
import type { RenderCurl } from "./welcome.tsx";

/** Waits for a pause in typing, because half-typed flags would start simulations or show errors. */
const TYPING_PAUSE_MS = 250;

/** Delays the job until the previous view has closed, since closing cancels all pending jobs. */
const AFTER_CLEANUP_MS = 1;

/** Replaces an outdated result, so that nobody copies the wrong hash. */
const PENDING = { result: null, error: null };

/**
 * Shows the expected hash for typed flags, or submits a hash that a program printed. Typing another
 * lab's program name selects that lab.
 */
export function HashOfFlags({
  lab,
  labs,
  renderCurl,
  onLab,
  onHash,
}: {
  lab: LabPreview | ServedPreview;
  labs: readonly (LabPreview | ServedPreview)[];
  renderCurl: RenderCurl;
  onLab(id: string): void;
  onHash(hash: PastedHash): void;
}) {
  const [text, setText] = useState("");
  const onText = (next: string) => {
    setText(next.trim());
    const named = chooseLabForText(next, lab, labs);
    if (named !== lab) onLab(named.id);
  };
  const field = useRef<HTMLTextAreaElement>(null);
  // Pick up any flags that were pasted before the scripts loaded.
  useEffect(() => onText(field.current?.value ?? ""), []);
  const key = text === "" ? null : `${lab.id} ${text}`;
  const find = async () => {
    const output = parseTerminalOutput(text, labs);
    return output === null
      ? { expected: await lookUpFlags(text, lab) }
      : { pasted: await resolvePastedHash(output, lab) };
  };
  const latest = useAsyncResult(key, find, TYPING_PAUSE_MS);
  const { result, error } = latest.key === key ? latest : PENDING;
  const { expected = null, pasted = null } = result ?? {};
  useEffect(() => {
    if (pasted !== null) onHash(pasted);
  }, [pasted]);
  const curl = key === null ? renderCurl() : expected && renderCurl(expected.query);
  return (
    <FlagsField {...{ lab, field, curl, onText }} isInvalid={error !== null}>
      {key !== null && <HashAnswer result={expected} error={error} />}
      {expected !== null && parseTableRow(text) !== null && (
        <p class="hint">To check your program's hash, put it on a line of its own.</p>
      )}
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
      {beyond_course && <p class="course hint">{withCourseLink(BEYOND_COURSE)}</p>}
    </div>
  );
}
