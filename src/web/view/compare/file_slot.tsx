import { useMemo, useState } from "preact/hooks";
import { utf8Bytes } from "../../../base/utf8_bytes.ts";
import type { InputFile } from "../../engine/protocol.ts";
import type { Slot } from "../../model/compare/compare_drop.ts";
import { folderRoot, looseRoot, type Root } from "../../model/roots.ts";
import { FilesButton } from "../parts/drop.tsx";
import { useCompare } from "./use_compare.ts";
import { useDraft } from "./use_draft.ts";

interface SlotProps {
  readonly side: 0 | 1;
  readonly file: InputFile | null;
  readonly isPrimary: boolean;
  /** Why the pasted text can't be decoded. */
  readonly error: string | null;
}

/** Asks for the files of a side or an option. With no slot, they are sorted like dropped files. */
export function SlotButton({
  slot,
  ...button
}: {
  slot: Slot;
  isPrimary?: boolean;
  children: string;
}) {
  const { act } = useCompare();
  const onFiles = (files: readonly File[]) =>
    act({ type: "compare/dropped", roots: files.map(looseRoot), slot });
  return <FilesButton {...button} isSingle={slot === 0 || slot === 1} onFiles={onFiles} />;
}

/** Asks for two folders in turn, because a browser's dialog selects only one. */
export function FoldersButton() {
  const { act } = useCompare();
  const [first, setFirst] = useState<Root | null>(null);
  const take = (files: readonly File[]) => {
    setFirst(first === null ? folderRoot(files) : null);
    if (first !== null) act({ type: "compare/dropped", roots: [first, folderRoot(files)] });
  };
  return (
    <FilesButton isFolder onFiles={take}>
      {first === null ? "Choose two folders…" : `Choose the folder to compare with ${first.name}…`}
    </FilesButton>
  );
}

/** The input for one of the two files: a file picker, and a field for pasting bytes. */
export function FileSlot({ side, file, isPrimary, error }: SlotProps) {
  const { act } = useCompare();
  const letter = side === 0 ? "A" : "B";
  const errorId = `paste-error-${letter}`;
  const chosen = file?.isPasted ? null : file;
  const text = useMemo(() => (file?.isPasted ? new TextDecoder().decode(file.bytes) : ""), [file]);
  const field = useDraft(text, (typed) => {
    const pasted = { name: letter, bytes: utf8Bytes(typed), isPasted: true };
    act({ type: "compare/pasted", side, file: typed.trim() === "" ? null : pasted });
  });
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
      <SlotButton slot={side} isPrimary={isPrimary}>
        {chosen === null ? `Choose file ${letter}…` : `Replace ${letter}…`}
      </SlotButton>
      {chosen === null && (
        <textarea
          aria-label={`Paste ${letter} as hex, base64 or a list of numbers`}
          aria-invalid={error !== null}
          aria-describedby={error === null ? undefined : errorId}
          placeholder="or paste hex, base64 or a list of numbers"
          rows={3}
          autocapitalize="off"
          {...field}
        />
      )}
      {error !== null && (
        <p id={errorId} class="error" role="alert">
          {error}
        </p>
      )}
    </div>
  );
}
