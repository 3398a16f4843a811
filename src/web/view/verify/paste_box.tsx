import { useEffect, useRef, useState } from "preact/hooks";
import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import { hashCommand } from "../../model/oracle_commands.ts";
import { chooseLabForText } from "../../model/run_command.ts";
import { useCurrentResult } from "../parts/async_result.ts";
import { CopyLine } from "../parts/copy.tsx";
import { ExpectedHashView } from "./expected_hash.tsx";
import { HashChoiceList } from "./hash_choices.tsx";
import { PasteField } from "./paste_field.tsx";
import { interpretPaste, lookUpFlags } from "./pasted_text.ts";
import { loadHomeText, saveHomeText } from "./saved_text.ts";
import type { SubmissionProps } from "./submission.ts";

/** Waits for a pause in typing, because half-typed flags would start simulations or show errors. */
const TYPING_PAUSE_MS = 250;

/**
 * The home page's box. It answers flags with their expected hash, and passes on everything else.
 * Entering another lab's program name selects that lab. Text that Back restored waits for a click,
 * or it would lead straight to its report again.
 */
export function PasteBox({
  lab,
  labs,
  onLab,
  submission: { choices, error: rejection, takeFiles, takePaste, takeChoice, dismissPaste },
}: SubmissionProps & {
  lab: LabPreview | ServedPreview;
  labs: readonly (LabPreview | ServedPreview)[];
  onLab(id: string): void;
}) {
  const { text, isTyped, isRestored, edits, textarea } = useBoxText((next) => {
    const named = chooseLabForText(next, lab, labs);
    if (named !== lab) onLab(named.id);
  });
  const key = text.trim() === "" ? null : `${lab.id} ${edits}`;
  const read = async () => {
    const context = { labs, lab, isLabOpen: false, chosen: null, isTyped: isTyped && !isRestored };
    const action = await interpretPaste(text, context);
    return { action, expected: action.kind === "flags" ? await lookUpFlags(text, lab) : null };
  };
  const { result, error } = useCurrentResult(key, read, TYPING_PAUSE_MS);
  const { action = null, expected = null } = result ?? {};
  useEffect(dismissPaste, [key]);
  const isRead = key === null || result !== null || error !== null;
  useEffect(() => {
    if (isRead && edits > 0) saveHomeText(text);
  }, [isRead, edits]);
  const submit = action === null || expected !== null ? null : () => takePaste(action, text);
  const isWaiting = isRestored && action?.kind !== "choices";
  useEffect(() => {
    if (!isWaiting) submit?.();
  }, [action]);
  return (
    <PasteField
      {...{ lab, textarea }}
      isInvalid={error !== null}
      onFiles={takeFiles}
      onCheck={isWaiting ? submit : null}
    >
      {rejection !== null && (
        <p class="error" role="alert">
          {rejection}
        </p>
      )}
      {error !== null && <p class="error">{error}</p>}
      {!isRead && <p class="hint working">Reading…</p>}
      {expected !== null && (
        <>
          <ExpectedHashView {...expected} />
          <CopyLine
            text={hashCommand(location.origin, lab.id, expected.query)}
            label="the curl command for a hash"
          />
        </>
      )}
      {action?.kind === "flags" && action.isTableRow && (
        <p class="hint">To check your program's hash, put it on a line of its own.</p>
      )}
      {choices !== null && <HashChoiceList choices={choices} onChoose={takeChoice} />}
    </PasteField>
  );
}

/**
 * Tracks the box's text, and whether it was last changed by typing rather than pasting. Restored
 * text stays `isRestored` while the user edits it by hand.
 */
function useBoxText(onChange: (text: string) => void) {
  const [state, setState] = useState({ text: "", isTyped: false, isRestored: false, edits: 0 });
  const ref = useRef<HTMLTextAreaElement>(null);
  const last = useRef({ isTyped: false, clipboard: "" });
  const onInput = () => {
    const { isTyped, clipboard } = last.current;
    const value = ref.current?.value ?? "";
    // A textarea turns CRLF into LF, which would change a text dump's bytes.
    const text = clipboard.replace(/\r\n?/g, "\n") === value ? clipboard : value;
    setState(({ isRestored, edits }) => ({
      text,
      isTyped,
      isRestored: isRestored && isTyped && text !== "",
      edits: edits + 1,
    }));
    onChange(text);
  };
  useEffect(() => {
    const text = loadHomeText();
    // The box may have text that was pasted before the scripts loaded.
    if (text === "" || ref.current?.value !== "") return onInput();
    ref.current.value = text;
    setState({ text, isTyped: false, isRestored: true, edits: 1 });
    onChange(text);
  }, []);
  const onKeyDown = () => {
    last.current = { isTyped: true, clipboard: "" };
  };
  const onPaste = ({ clipboardData }: ClipboardEvent) => {
    last.current = { isTyped: false, clipboard: clipboardData?.getData("text/plain") ?? "" };
  };
  return { ...state, textarea: { ref, onInput, onKeyDown, onPaste } };
}
