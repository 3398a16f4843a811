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

/**
 * Remembers the subject that the user or a link chose. New dumps are checked against that subject,
 * unless they are from another lab.
 */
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
  // A custom lab has no default scenario, so choosing only the lab still needs recognition.
  const isWholeLab = served.some(({ id }) => isSameRun(subject, defaultSubject(id)));
  return {
    /** The URL's subject if the user or a link chose it, otherwise null. */
    subject: isSameRun(subject, chosen.current) && !isWholeLab ? subject : null,
    remember,
    /** Remembers a followed link's subject, unless Assay guessed or proposed that subject. */
    follow(next: PageState, isProposed: boolean): void {
      // Links between tabs omit `guess`. Restore it, because the scenario is still unconfirmed.
      const guess =
        next.guess ?? (next.tab === tab ? null : guessIn({ ...next, guess: state.guess }));
      if (guess !== null) change({ guess });
      else if (!isProposed) remember(next.subject);
    },
  };
}
