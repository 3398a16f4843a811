import type { ComponentChildren, Ref } from "preact";
import type { LabPreview } from "../../../report/exam/lab_previews.ts";

/** The home page's flags field and its result. It is stateless, because the build prerenders it. */
export function FlagsField({
  lab,
  field = null,
  isInvalid = false,
  children = null,
  curl,
  onText,
}: {
  lab: Pick<LabPreview, "scenarios">;
  field?: Ref<HTMLTextAreaElement>;
  isInvalid?: boolean;
  children?: ComponentChildren;
  /** The curl command that returns the same hash. */
  curl: ComponentChildren;
  onText(text: string): void;
}) {
  return (
    <div class="own-flags">
      <label for="own-flags">Paste your flags, a hash to check, or a command and its output</label>
      <textarea
        id="own-flags"
        ref={field}
        rows={2}
        autocomplete="off"
        autocapitalize="off"
        spellcheck={false}
        placeholder={lab.scenarios[0]?.flags}
        aria-invalid={isInvalid}
        aria-describedby="own-hash"
        onInput={({ currentTarget }) => onText(currentTarget.value)}
      />
      <div id="own-hash" aria-live="polite">
        {children}
      </div>
      {curl}
    </div>
  );
}
