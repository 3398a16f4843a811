import { useLayoutEffect, useState } from "preact/hooks";
import type { SubmissionCheck } from "../../model/session/check.ts";

/** Hides the byte view until the user asks for it, unless a byte is wrong or selected (`at`). */
export function useShownBytes({ dump, sha256, page, ofDump }: SubmissionCheck, at: string | null) {
  const submitted = dump?.id ?? sha256;
  const [bytesShownOf, showBytesOf] = useState<string | null>(null);
  useLayoutEffect(() => {
    if (bytesShownOf !== null) goToBytes();
  }, [bytesShownOf]);
  // Neither a correct dump nor a bare hash has a wrong byte to show.
  const { verdict, rebuilt } = ofDump.verified?.report ?? {};
  const hasWrongByte =
    verdict !== "match" && (dump !== null || page.finding !== null || rebuilt !== undefined);
  return {
    areHidden: !hasWrongByte && at === null && bytesShownOf !== submitted,
    /** Shows the bytes of this submission, and moves the focus to them. */
    show: () => showBytesOf(submitted),
  };
}

function goToBytes(): void {
  document.querySelector(".browser")?.scrollIntoView({ block: "center" });
  document.querySelector<HTMLElement>(".panes")?.focus({ preventScroll: true });
}
