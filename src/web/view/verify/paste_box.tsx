import { useEffect, useRef, useState } from "preact/hooks";
import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import { chooseLabForText } from "../../model/run_command.ts";
import { useCurrentResult } from "../parts/async_result.ts";
import { ExpectedHashView } from "./expected_hash.tsx";
import { HashChoiceList } from "./hash_choices.tsx";
import { PasteField } from "./paste_field.tsx";
import { interpretPaste, lookUpFlags } from "./pasted_text.ts";
import type { SubmissionProps } from "./submission.ts";
import type { RenderCurl } from "./welcome.tsx";

/** Waits for a pause in typing, because half-typed flags would start simulations or show errors. */
const TYPING_PAUSE_MS = 250;

/**
 * The home page's box. It answers flags with their expected hash, and passes on everything else.
 * Entering another lab's program name selects that lab.
 */
export function PasteBox({
  lab,
  labs,
  renderCurl,
  onLab,
  submission: { choices, takePaste, takeChoice, dismissPaste },
}: SubmissionProps & {
  lab: LabPreview | ServedPreview;
  labs: readonly (LabPreview | ServedPreview)[];
  renderCurl: RenderCurl;
  onLab(id: string): void;
}) {
  const { text, isTyped, edits, textarea } = useBoxText((next) => {
    const named = chooseLabForText(next, lab, labs);
    if (named !== lab) onLab(named.id);
  });
  const key = text.trim() === "" ? null : `${lab.id} ${edits}`;
  const read = async () => {
    const context = { labs, lab, isLabOpen: false, chosen: null, isTyped };
    const action = await interpretPaste(text, context);
    return { action, expected: action.kind === "flags" ? await lookUpFlags(text, lab) : null };
  };
  const { result, error } = useCurrentResult(key, read, TYPING_PAUSE_MS);
  const { action = null, expected = null } = result ?? {};
  useEffect(dismissPaste, [key]);
  useEffect(() => {
    if (action !== null && expected === null) takePaste(action, text);
  }, [action]);
  const curl =
    key === null && choices === null ? renderCurl() : expected && renderCurl(expected.query);
  return (
    <PasteField {...{ lab, textarea, curl }} isInvalid={error !== null}>
      {error !== null && <p class="error">{error}</p>}
      {key !== null && result === null && error === null && <p class="hint working">Reading…</p>}
      {expected !== null && <ExpectedHashView {...expected} />}
      {action?.kind === "flags" && action.isTableRow && (
        <p class="hint">To check your program's hash, put it on a line of its own.</p>
      )}
      {choices !== null && <HashChoiceList choices={choices} onChoose={takeChoice} />}
    </PasteField>
  );
}

/** Tracks the box's text, and whether it was last changed by typing rather than pasting. */
function useBoxText(onChange: (text: string) => void) {
  const [state, setState] = useState({ text: "", isTyped: false, edits: 0 });
  const ref = useRef<HTMLTextAreaElement>(null);
  const last = useRef({ isTyped: false, clipboard: "" });
  const onInput = () => {
    const { isTyped, clipboard } = last.current;
    const value = ref.current?.value ?? "";
    // A textarea turns CRLF into LF, which would change a text dump's bytes.
    const text = clipboard.replace(/\r\n?/g, "\n") === value ? clipboard : value;
    setState(({ edits }) => ({ text, isTyped, edits: edits + 1 }));
    onChange(text);
  };
  // Pick up any text that was pasted before the scripts loaded.
  useEffect(onInput, []);
  const onKeyDown = () => {
    last.current = { isTyped: true, clipboard: "" };
  };
  const onPaste = ({ clipboardData }: ClipboardEvent) => {
    last.current = { isTyped: false, clipboard: clipboardData?.getData("text/plain") ?? "" };
  };
  return { ...state, textarea: { ref, onInput, onKeyDown, onPaste } };
}
