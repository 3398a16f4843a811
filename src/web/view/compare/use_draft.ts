import type { TargetedInputEvent } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { TYPING_PAUSE_MS } from "../../model/session/jobs.ts";
import { useSession, useStateOf } from "../parts/session.ts";

/**
 * Returns the props of a field that shows `saved`. `save` gets the typed text once typing pauses or
 * the field is left, so that the next click acts on it. A drop discards that text, as Back does.
 */
export function useDraft(saved: string, save: (text: string) => void) {
  const [draft, setDraft] = useStateOf<string>(useSession().session.compare.choices.incoming);
  const flush = useRef(() => {});
  flush.current = () => draft !== null && draft !== saved && save(draft);
  useEffect(() => {
    const timer = setTimeout(() => flush.current(), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [draft]);
  return {
    value: draft ?? saved,
    spellcheck: false,
    autocomplete: "off",
    onInput: (event: TargetedInputEvent<HTMLInputElement | HTMLTextAreaElement>) =>
      setDraft(event.currentTarget.value),
    onChange: () => flush.current(),
    onBlur: () => setDraft(null),
  };
}
