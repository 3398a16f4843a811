import { useId, useRef, useState } from "preact/hooks";
import { dumpToFileCommand } from "../../../labs/parts/dump_command.ts";
import type { LabPreview } from "../../../report/exam/lab_previews.ts";
import type { Subject } from "../../../report/page_url.ts";
import { runJob } from "../../engine/client.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { readPaste } from "../../model/paste/read_paste.ts";
import { labOfCommand, NO_FLAGS, parseRunCommand } from "../../model/run_command.ts";

/**
 * Parses a command into a subject, which is null on any error. Uses `lab` unless the command runs
 * another lab's program.
 */
export async function readCommand(
  text: string,
  labs: readonly LabPreview[],
  lab: LabSummary | null,
): Promise<{ readonly subject: Subject | null; readonly errors: readonly string[] }> {
  const id = labOfCommand(text, labs)?.id ?? lab?.id ?? "";
  const commandLab = id === lab?.id ? lab : await runJob("lab", { lab: id });
  const command = parseRunCommand(text, commandLab);
  const errors = command?.errors ?? (text.trim() === "" ? [] : [NO_FLAGS]);
  if (command === null || errors.length > 0) return { subject: null, errors };
  const { scenario, parameters, after } = command;
  return { subject: { lab: commandLab.id, scenario, parameters, after }, errors };
}

/** A field for pasting a run's command. Nothing is checked while the command is invalid. */
export function CommandField({
  labs,
  lab,
  sha256,
  question,
  onSubject,
  onInvalid,
}: {
  labs: readonly LabPreview[];
  lab: LabSummary;
  /** The hash being checked, which the user may paste again below its command. */
  sha256: string | null;
  /** The element id of the question that this field answers, if any. */
  question: string | null;
  onSubject(subject: Subject): void;
  /** Called after each edit, with whether the command has an error. */
  onInvalid(isInvalid: boolean): void;
}) {
  const id = useId();
  const [errors, setErrors] = useState<readonly string[]>([]);
  const example = lab.scenarios[0]?.command ?? lab.program;
  const latest = useRef("");
  const read = async (text: string) => {
    latest.current = text;
    const paste = readPaste(text, labs);
    const command = paste.kind === "hash" && paste.sha256 === sha256 ? paste.command : null;
    const { subject, errors: parseErrors } = await readCommand(command ?? text, labs, lab);
    if (latest.current !== text) return;
    setErrors(parseErrors);
    onInvalid(parseErrors.length > 0);
    if (subject !== null) onSubject(subject);
  };
  return (
    <div class="field pasted">
      <label for={id}>Paste your program's flags</label>
      <textarea
        id={id}
        rows={2}
        autocomplete="off"
        spellcheck={false}
        placeholder={sha256 === null ? dumpToFileCommand(example) : example}
        aria-describedby={errors.length > 0 ? `${id}-errors` : (question ?? undefined)}
        onInput={({ currentTarget }) => read(currentTarget.value)}
        onKeyDown={(event) => {
          if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
          event.preventDefault();
          event.currentTarget.form?.requestSubmit();
        }}
      />
      {errors.length > 0 && (
        <small id={`${id}-errors`} role="alert">
          {errors.join(" ")}
        </small>
      )}
    </div>
  );
}
