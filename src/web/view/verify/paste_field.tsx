import type { ComponentChildren, ComponentProps } from "preact";
import type { LabPreview } from "../../../report/exam/lab_previews.ts";

/** The home page's box and its result. It is stateless, because the build prerenders it. */
export function PasteField({
  lab,
  isInvalid = false,
  children = null,
  curl,
  textarea = {},
}: {
  lab: Pick<LabPreview, "scenarios">;
  isInvalid?: boolean;
  children?: ComponentChildren;
  /** The curl command that returns the same hash. */
  curl: ComponentChildren;
  textarea?: Pick<ComponentProps<"textarea">, "ref" | "onInput" | "onKeyDown" | "onPaste">;
}) {
  return (
    <div class="own-flags">
      <label for="own-flags">
        Paste your flags, a hash to check, a failing test's output or a hex listing
      </label>
      <textarea
        id="own-flags"
        rows={2}
        autocomplete="off"
        autocapitalize="off"
        spellcheck={false}
        placeholder={lab.scenarios[0]?.flags}
        aria-invalid={isInvalid}
        aria-describedby="own-hash"
        {...textarea}
      />
      <div id="own-hash" aria-live="polite">
        {children}
      </div>
      {curl}
    </div>
  );
}
