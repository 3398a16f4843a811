import { useCallback } from "preact/hooks";
import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import type { Subject } from "../../../report/page_url.ts";
import { chooseLabForText, labOfCommand } from "../../model/run_command.ts";
import { parseTerminalOutput } from "../../model/terminal_output.ts";
import { readSubmittedFile } from "../parts/drop.tsx";
import {
  fileSubmission,
  hashSubmission,
  type NewSubmission,
  type Refusal,
} from "./new_submission.ts";
import { type PastedHash, resolvePastedHash } from "./pasted_hash.ts";
import { inServedLab } from "./recognise_submission.ts";

/** Classifies dropped files and pasted text as a submission, a command, or a group of files. */
export function useUserInput({
  labs,
  served,
  currentLab,
  chosen,
  remember,
  onSubmission,
  onSubject,
  onSeveral,
  onError,
}: {
  labs: readonly LabPreview[];
  served: readonly ServedPreview[];
  /** The id of the lab on screen, for a command that doesn't identify its lab. */
  currentLab: string;
  /** The subject that a new submission is checked against; null if it has to be recognised. */
  chosen: Subject | null;
  /** Makes a subject the `chosen` one, without showing it. */
  remember(subject: Subject): void;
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
      const { readCommand } = await import("./command_field.tsx");
      const { subject, errors } = await readCommand(text, labs, null);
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
  const takeHash = ({ sha256, subject }: PastedHash) => {
    if (subject !== null) remember(subject);
    submit(hashSubmission(sha256, subject ?? chosen));
  };
  const takeText = (text: string) => {
    const allLabs = [...served, ...labs];
    const output = parseTerminalOutput(text, allLabs);
    if (output !== null) {
      const current = allLabs.find(({ id }) => id === currentLab) ?? (labs[0] as LabPreview);
      resolvePastedHash(output, chooseLabForText(text, current, allLabs)).then(
        takeHash,
        ({ message }: Error) => onError(message),
      );
    } else if (labOfCommand(text, labs) !== undefined) takeCommand(text);
    else if (text !== "") takeFile(new File([text], "the pasted text"));
  };
  return { takeFiles, takeHash, takeText };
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
