import { useEffect } from "preact/hooks";
import { LIMITS } from "../../../base/limits.ts";
import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import { runJob } from "../../engine/client.ts";
import type { PasteAction, PasteContext } from "../../engine/resolve_paste.ts";
import { findLinkFragment } from "../../model/paste/link.ts";

/** Decides what to do with text from the box or the page. Rejects with a user-facing error. */
export async function interpretPaste(text: string, context: PasteContext): Promise<PasteAction> {
  if (text.length > LIMITS.body_bytes) {
    throw new Error(
      `This text is too large: ${text.length} characters, and the limit is ${LIMITS.body_bytes}.`,
    );
  }
  const { readPaste } = await import("../../model/paste/read_paste.ts");
  const paste = readPaste(text, context.labs);
  // These need no lab, so they don't wait for the engine, which may be busy with a diagnosis.
  if (paste.kind === "link" || paste.kind === "run-log") return paste;
  if (paste.kind === "hash" && paste.command === null) return { ...paste, subject: null };
  return runJob("resolve_paste", { text, paste, context });
}

export function lookUpFlags(text: string, lab: LabPreview | ServedPreview) {
  return runJob("hash_of_flags", { lab: "total" in lab ? lab : lab.id, text });
}

/** Passes text that is pasted outside input fields to `take`. If it is null, opens only links. */
export function usePastedText(take: ((text: string) => void) | null): void {
  useEffect(() => {
    const onPaste = ({ target, clipboardData }: ClipboardEvent) => {
      if (target instanceof Element && target.closest("input, textarea") !== null) return;
      const text = clipboardData?.getData("text/plain") ?? "";
      if (take !== null) return take(text);
      const fragment = findLinkFragment(text);
      if (fragment !== null) location.hash = fragment;
    };
    addEventListener("paste", onPaste);
    return () => removeEventListener("paste", onPaste);
  }, [take]);
}
