import { useCallback } from "preact/hooks";
import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import type { Subject } from "../../../report/page_url.ts";
import { runJob } from "../../engine/client.ts";
import { labOfCommand, parseSubject } from "../../model/run_command.ts";
import { readSubmittedFile } from "../parts/drop.tsx";
import { fileSubmission, type NewSubmission, type Refusal } from "./new_submission.ts";
import { inServedLab } from "./recognise_submission.ts";

/** Classifies dropped files as a submission, a command, or a group of files. */
export function useUserInput({
  labs,
  served,
  chosen,
  onSubmission,
  onSubject,
  onSeveral,
  onError,
}: {
  labs: readonly LabPreview[];
  served: readonly ServedPreview[];
  /** The subject that a new submission is checked against; null if it has to be recognised. */
  chosen: Subject | null;
  onSubmission(next: NewSubmission): void;
  /** Receives the run that a command specifies. */
  onSubject(subject: Subject): void;
  onSeveral(files: readonly File[]): Promise<void>;
  onError(detail: string): void;
}) {
  const submit = useCallback(
    (next: NewSubmission | Refusal) => ("error" in next ? onError(next.error) : onSubmission(next)),
    [onSubmission, onError],
  );
  const takeFile = useCallback(
    async (file: File) =>
      submit(fileSubmission(await readSubmittedFile(file), chosen, labs, served)),
    [labs, served, chosen, submit],
  );
  const takeCommand = useCallback(
    async (text: string) => {
      const lab = await runJob("lab", { lab: labOfCommand(text, labs)?.id ?? "" });
      const { subject, errors } = parseSubject(text, lab);
      if (subject === null) onError(errors.join(" "));
      else onSubject(inServedLab(subject, served));
    },
    [labs, served, onSubject, onError],
  );
  const takeFiles = useCallback(
    async (files: readonly File[]) => {
      const texts = await Promise.all(files.map(shortText));
      const command = texts.findIndex((text) => labOfCommand(text, labs) !== undefined);
      const rest = files.filter((_, i) => i !== command);
      const [file] = rest;
      if (command >= 0 && rest.length < 2) {
        if (file !== undefined) await takeFile(file);
        await takeCommand(texts[command] ?? "");
      } else if (files.length === 1 && file !== undefined && !/\.ksy$/i.test(file.name)) {
        await takeFile(file);
      } else await onSeveral(files);
    },
    [labs, takeFile, takeCommand, onSeveral],
  );
  return { takeFiles, takeCommand, submit };
}

/** Larger files aren't searched for a command. */
const MAX_COMMAND_BYTES = 4_096;

/** Reads a short file as text. Returns "" for a long file or a folder. */
async function shortText(file: File): Promise<string> {
  const bytes = file.size > MAX_COMMAND_BYTES ? null : await file.arrayBuffer().catch(() => null);
  if (bytes === null) return "";
  const { InputText } = await import("../../../base/text/input_text.ts");
  return new InputText(new Uint8Array(bytes)).text;
}
