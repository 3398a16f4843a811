import { useEffect, useRef } from "preact/hooks";
import type { Tab } from "../../../report/links/page_url.ts";

/** Whether focus is still on the body, main area or heading, so a component may take it. */
export function isFocusFree(): boolean {
  const { activeElement, body } = document;
  return activeElement === body || activeElement?.matches("#content, #content h1") === true;
}

/** Focuses a view's heading when the view changes, waiting for the view to load if necessary. */
export function useFocusOnView(view: Tab | "home"): void {
  const shown = useRef(view);
  useEffect(() => {
    if (shown.current === view) return;
    shown.current = view;
    const main = document.getElementById("content") as HTMLElement;
    const focus = (): boolean => {
      const heading = main.querySelector("h1");
      if (heading === null) return false;
      // Don't steal focus if the view has already focused one of its controls.
      if (isFocusFree() || !main.contains(document.activeElement)) {
        heading.tabIndex = -1;
        heading.focus({ preventScroll: true });
      }
      return true;
    };
    if (focus()) return;
    const observer = new MutationObserver(() => focus() && observer.disconnect());
    observer.observe(main, { childList: true, subtree: true });
    return () => observer.disconnect();
  }, [view]);
}
