import { useCallback, useRef } from "preact/hooks";
import type { ServedPreview } from "../../../report/exam/lab_previews.ts";
import {
  defaultSubject,
  guessIn,
  isSameRun,
  type PageState,
  type Subject,
} from "../../../report/page_url.ts";
import type { ChangeState } from "../parts/props.ts";

/** Remembers the subject that the user or a link has chosen. New dumps are checked against it, unless they are from another lab. */
export function useChosenSubject(
  state: PageState,
  served: readonly ServedPreview[],
  change: ChangeState,
) {
  const { subject, tab } = state;
  const chosen = useRef(state.guess === null ? subject : null);
  const remember = useCallback((next: Subject | null) => {
    chosen.current = next;
  }, []);
  // A served lab has no default scenario, so one has to be recognised.
  const isWholeLab = served.some(({ id }) => isSameRun(subject, defaultSubject(id)));
  return {
    /** The subject of the URL if it was chosen; else null. */
    subject: isSameRun(subject, chosen.current) && !isWholeLab ? subject : null,
    remember,
    /** Takes the subject of a link as chosen, unless it is a guess, or Assay has proposed it. */
    follow(next: PageState, isProposed: boolean): void {
      // Links between tabs omit `guess`. Restore it, because the scenario is still unconfirmed.
      const guess =
        next.guess ?? (next.tab === tab ? null : guessIn({ ...next, guess: state.guess }));
      if (guess !== null) change({ guess });
      else if (!isProposed) remember(next.subject);
    },
  };
}
