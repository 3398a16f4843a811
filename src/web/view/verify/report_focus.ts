import { useLayoutEffect, useRef } from "preact/hooks";
import { isFocusFree } from "../parts/view_focus.ts";

/** The element id of the report. That element exists before the verdict does. */
export const REPORT_ID = "report";

export function focusReport(): void {
  // Scroll to the top instead of to the report, so that the line that names the run is visible too.
  document.getElementById(REPORT_ID)?.focus({ preventScroll: true });
  scrollTo(0, 0);
}

/** Focuses the report when the form for the run closes, which removes the focused control. */
export function useFocusOnReport(isFormOpen: boolean): void {
  const wasOpen = useRef(isFormOpen);
  useLayoutEffect(() => {
    if (wasOpen.current && !isFormOpen && isFocusFree()) focusReport();
    wasOpen.current = isFormOpen;
  }, [isFormOpen]);
}
