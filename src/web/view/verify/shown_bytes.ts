import { useLayoutEffect } from "preact/hooks";
import type { SubmissionCheck } from "../../model/session/check.ts";
import { useStateOf } from "../parts/session.ts";

/** Hides the byte view until the user asks for it, unless a byte is wrong or selected (`at`). */
export function useShownBytes({ dump, sha256, page, ofDump }: SubmissionCheck, at: string | null) {
  const [isShown, setShown] = useStateOf<true>(dump?.id ?? sha256);
  useLayoutEffect(() => (isShown ? goToBytes() : undefined), [isShown]);
  // Neither a correct dump nor a bare hash has a wrong byte to show.
  const { verdict, rebuilt } = ofDump.verified?.report ?? {};
  const hasWrongByte =
    verdict !== "match" && (dump !== null || page.finding !== null || rebuilt !== undefined);
  return {
    areHidden: !hasWrongByte && at === null && !isShown,
    /** Shows the bytes of this submission, and moves the focus to them. */
    show: () => setShown(true),
  };
}

function goToBytes(): void {
  document.querySelector(".browser")?.scrollIntoView({ block: "center" });
  document.querySelector<HTMLElement>(".panes")?.focus({ preventScroll: true });
}
