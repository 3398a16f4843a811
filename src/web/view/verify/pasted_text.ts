import { useEffect } from "preact/hooks";
import { TABS } from "../../../report/page_url.ts";

/** Matches a link to any Assay web UI, capturing the fragment, which holds the whole state. */
const LINK = new RegExp(`^\\s*https?://[^\\s#]+(#(?:${TABS.join("|")})\\?\\S+)\\s*$`);

/** Handles pastes outside input fields: opens an Assay link, and passes other text to `take`. */
export function usePastedText(take: ((text: string) => void) | null): void {
  useEffect(() => {
    const onPaste = ({ target, clipboardData }: ClipboardEvent) => {
      if (target instanceof Element && target.closest("input, textarea") !== null) return;
      const text = clipboardData?.getData("text/plain") ?? "";
      const [, fragment] = LINK.exec(text) ?? [];
      if (fragment === undefined) take?.(text);
      else location.hash = fragment;
    };
    addEventListener("paste", onPaste);
    return () => removeEventListener("paste", onPaste);
  }, [take]);
}
