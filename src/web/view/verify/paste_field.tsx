import type { ComponentChildren, ComponentProps } from "preact";
import type { LabPreview } from "../../../report/links/lab_previews.ts";
import { FilesButton } from "../parts/drop.tsx";

/** The home page's input area and its result. It is stateless, because the build prerenders it. */
export function PasteField({
  lab,
  isInvalid = false,
  children = null,
  textarea = {},
  onFiles,
  onCheck = null,
}: {
  lab: Pick<LabPreview, "scenarios">;
  isInvalid?: boolean;
  children?: ComponentChildren;
  textarea?: Pick<ComponentProps<"textarea">, "ref" | "onInput" | "onKeyDown" | "onPaste">;
  onFiles(files: readonly File[]): void;
  /** Submits the text; null unless the text is waiting for that. */
  onCheck?: (() => void) | null;
}) {
  return (
    <div class="own-flags">
      <div class="input-area">
        <label for="own-flags">
          Paste your flags, a hash to check, a failing test's output or a hex listing
        </label>
        <textarea
          id="own-flags"
          rows={6}
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
          placeholder={lab.scenarios[0]?.flags}
          aria-invalid={isInvalid}
          aria-describedby="own-hash"
          {...textarea}
        />
        <div class="input-actions">
          <FilesButton isPrimary={onCheck === null} onFiles={onFiles}>
            Choose files…
          </FilesButton>
          {onCheck !== null && (
            <button type="button" class="primary" onClick={onCheck}>
              Check this text
            </button>
          )}
          <p class="hint">
            Or drop a dump of your program's final state, a folder of dumps, or two files to
            compare. Your files stay in your browser.
          </p>
        </div>
      </div>
      <div id="own-hash" aria-live="polite">
        {children}
      </div>
    </div>
  );
}
