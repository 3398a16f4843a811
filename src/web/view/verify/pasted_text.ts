import { useEffect } from "preact/hooks";
import { TABS } from "../../../report/page_url.ts";

/** A link to Assay's web UI on any server. Its fragment holds the whole state. */
const LINK = new RegExp(`^\\s*https?://[^\\s#]+(#(?:${TABS.join("|")})\\?\\S+)\\s*$`);

/** Opens a link that is pasted anywhere but into a field. `take` gets any other text. */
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
