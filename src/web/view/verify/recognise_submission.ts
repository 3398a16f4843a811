import type { ServedPreview } from "../../../report/exam/lab_previews.ts";
import { defaultSubject, type Subject } from "../../../report/page_url.ts";
import { type JobInput, runJob } from "../../engine/client.ts";
import type { RecognisedSubject } from "../../engine/protocol.ts";

/** Switches a subject to the custom lab that replaces its built-in lab, if there is one. */
export function inServedLab(subject: Subject, served: readonly ServedPreview[]): Subject {
  const successor = served.find(({ replaces }) => replaces === subject.lab);
  return successor ? { ...subject, lab: successor.id } : subject;
}

/**
 * Finds the run that wrote a submission, trying custom labs first. `recognition` is set only if a
 * built-in lab matched.
 */
export async function recogniseSubmission(
  input: JobInput<"recognise">,
  served: readonly ServedPreview[],
): Promise<{ subject: Subject | null; recognition: RecognisedSubject | null }> {
  const submission = input.runLog === null ? (input.dump ?? input.sha256) : null;
  const labs = served.map(({ id }) => id);
  const customSubject =
    labs.length > 0 && submission && (await runJob("recognise_served", { labs, submission }));
  if (customSubject) return { subject: customSubject, recognition: null };
  const open = labs.find((id) => id === input.likely?.lab);
  const recognition = await runJob("recognise", { ...input, likely: open ? null : input.likely });
  if (recognition === null && open) return { subject: defaultSubject(open), recognition };
  return { subject: recognition && inServedLab(recognition.subject, served), recognition };
}
