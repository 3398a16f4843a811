import { useEffect, useRef, useState } from "preact/hooks";
import { type JobInput, type JobName, runJob } from "../../engine/client.ts";
import type { RunInput } from "../../engine/protocol.ts";
import { type Moment, momentOf } from "../../model/explore/moment.ts";
import type { Timeline } from "../../model/explore/timeline.ts";
import { describeJobError, jobKey } from "../../model/session/jobs.ts";
import type { RunProps } from "../parts/props.ts";
import { useJob, useSession } from "../parts/session.ts";

/**
 * How long a step must stay selected before it is loaded and written to the URL. This skips the
 * steps passed while dragging the slider.
 */
const DEBOUNCE_MS = 150;

/**
 * Runs a job once its input has been unchanged for DEBOUNCE_MS. Until it ends, returns the previous
 * result for the same run, but not the previous error. It is never cancelled, since a new thread
 * for each step would cost more than it saves.
 */
export function useDebouncedJob<N extends JobName>(
  name: N,
  input: (JobInput<N> & RunInput) | null,
) {
  const runKey = JSON.stringify({ ...input?.subject, after: null });
  const run = async () => ({ runKey, result: await runJob(name, input as JobInput<N>) });
  const job = input === null ? null : { key: jobKey(name, input), delayMs: DEBOUNCE_MS, run };
  const { latest, error } = useJob(job);
  const result = error === null && latest?.runKey === runKey ? latest.result : null;
  return { result, error: describeJobError(error) };
}

/** The selected event, and a function that selects another. A run opens at step `first`. */
export function useMoment({ steps }: Timeline, first: number): [Moment, RunProps["goTo"]] {
  const { page, change } = useSession();
  useEffect(() => {
    const timer = setTimeout(() => change({}), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [page.tick, page.event]);
  const goTo = (step: number, index = 0) => {
    const { tick, event } = momentOf(steps, step, index);
    change({ tick, event: event || null }, "unsaved");
  };
  return [momentOf(steps, page.tick ?? page.from ?? first, page.event), goTo];
}

/** Up to this width, the panels are stacked. Must match explore.css and story.css. */
const NARROW = "(max-width: 56.25em)";

/** Whether the window is narrow. Callers reorder elements, so that tab order matches the screen. */
export function useNarrow(): boolean {
  const [query] = useState(() => matchMedia(NARROW));
  const [isNarrow, setNarrow] = useState(query.matches);
  useEffect(() => {
    const onChange = () => setNarrow(query.matches);
    query.addEventListener("change", onChange);
    return () => query.removeEventListener("change", onChange);
  }, [query]);
  return isNarrow;
}

/**
 * If the focused element is removed or disabled, focuses its nearest remaining ancestor, so that
 * Tab goes on from there.
 */
export function useFocusRecovery<T extends HTMLElement>() {
  const root = useRef<T>(null);
  useEffect(() => {
    const element = root.current;
    if (element === null) return;
    let path: HTMLElement[] = [];
    const onFocus = (event: FocusEvent) => {
      const targets = event.composedPath() as HTMLElement[];
      path = targets.slice(0, targets.indexOf(element) + 1);
    };
    // Forget the focused element on a click, since clicking the background drops focus on purpose.
    const onPress = () => {
      path = [];
    };
    const observer = new MutationObserver(() => {
      const [focused, ...parents] = path;
      if (focused === undefined || document.activeElement !== document.body) return;
      if (focused.isConnected && !focused.matches(":disabled")) return;
      const around = parents.find((ancestor) => ancestor.isConnected);
      // Focus a heading rather than the view's root, which screen readers would read in full.
      const next =
        around === element
          ? (element.querySelector("h2") ?? element.querySelector("h1") ?? element)
          : around;
      if (next === undefined) return;
      if (!next.hasAttribute("tabindex")) next.tabIndex = -1;
      next.focus({ preventScroll: true });
    });
    element.addEventListener("focusin", onFocus);
    element.addEventListener("pointerdown", onPress);
    observer.observe(element, { subtree: true, childList: true, attributeFilter: ["disabled"] });
    return () => {
      observer.disconnect();
      element.removeEventListener("focusin", onFocus);
      element.removeEventListener("pointerdown", onPress);
    };
  }, []);
  return root;
}
