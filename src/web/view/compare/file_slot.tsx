import { useEffect, useMemo, useState } from "preact/hooks";
import { utf8Bytes } from "../../../base/utf8_bytes.ts";
import type { InputFile } from "../../engine/protocol.ts";
import { FileButton } from "../parts/drop.tsx";

interface SlotProps {
  readonly side: 0 | 1;
  readonly file: InputFile | null;
  readonly isPrimary: boolean;
  /** Why the pasted text can't be decoded. */
  readonly error: string | null;
  onFile(file: File): void;
  /** Receives the pasted text, or null if the field was cleared. */
  onPaste(file: InputFile | null): void;
}

/** The input for one of the two files: a file picker, and a field for pasting bytes. */
export function FileSlot({ side, file, isPrimary, error, onFile, onPaste }: SlotProps) {
  const letter = side === 0 ? "A" : "B";
  const errorId = `paste-error-${letter}`;
  const chosen = file?.isPasted ? null : file;
  return (
    <div class={`slot${file === null ? "" : " filled"}`}>
      <p>
        <b>{letter}</b>{" "}
        <span class="hint">{side === 0 ? "the expected file" : "the file to check"}</span>
        {chosen !== null && (
          <span class="file-name">
            {chosen.name}, {chosen.bytes.length} bytes
          </span>
        )}
      </p>
      <FileButton {...{ isPrimary, onFile }}>
        {chosen === null ? `Choose file ${letter}…` : `Replace ${letter}…`}
      </FileButton>
      {chosen === null && (
        <PasteField {...{ letter, file, onPaste }} errorId={error === null ? undefined : errorId} />
      )}
      {error !== null && (
        <p id={errorId} class="error" role="alert">
          {error}
        </p>
      )}
    </div>
  );
}

/** The wait after the last key press, so that a half-typed byte isn't reported as an error. */
const DEBOUNCE_MS = 300;

function PasteField({
  letter,
  file,
  errorId,
  onPaste,
}: Pick<SlotProps, "file" | "onPaste"> & { letter: string; errorId: string | undefined }) {
  const text = useMemo(() => new TextDecoder().decode(file?.bytes), [file]);
  /** Text that has been typed but not yet passed to `onPaste`. */
  const [draft, setDraft] = useState<string | null>(null);
  useEffect(() => {
    if (draft === null) return;
    const timer = setTimeout(() => {
      setDraft(null);
      const pasted = { name: letter, bytes: utf8Bytes(draft), isPasted: true };
      onPaste(draft.trim() === "" ? null : pasted);
    }, DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [draft]);
  return (
    <textarea
      aria-label={`Paste ${letter} as hex, base64 or a list of numbers`}
      aria-invalid={errorId !== undefined}
      aria-describedby={errorId}
      placeholder="or paste hex, base64 or a list of numbers"
      rows={3}
      autocomplete="off"
      autocapitalize="off"
      spellcheck={false}
      value={draft ?? text}
      onInput={({ currentTarget }) => setDraft(currentTarget.value)}
    />
  );
}
