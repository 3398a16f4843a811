import { useCallback, useRef, useState } from "preact/hooks";
import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import {
  defaultSubject,
  EMPTY_STATE,
  formatOtherDumps,
  type Subject,
} from "../../../report/page_url.ts";
import type { EngineError } from "../../engine/client.ts";
import { bufferFiles } from "../../engine/early_input.ts";
import { readSubmittedFile } from "../parts/drop.tsx";
import type { ChangeState } from "../parts/props.ts";
import { type DumpInSet, dumpToOpenFirst, findDumpSet } from "./dropped_set.ts";
import { dumpSubmission, type NewSubmission, runLogSubmission } from "./new_submission.ts";

/** Accepts several files as a set of dumps, and opens one at a time. */
export function useSubmittedSet({
  labs,
  served,
  change,
  onSubject,
  onOpen,
  setError,
}: {
  labs: readonly LabPreview[];
  served: readonly ServedPreview[];
  change: ChangeState;
  /** Receives the opened file's run, or null if the run is uncertain. */
  onSubject(subject: Subject | null): void;
  onOpen(next: NewSubmission): void;
  setError(error: string | ((before: string | null) => string)): void;
}) {
  const [set, setSet] = useState<readonly DumpInSet[]>([]);
  const [isCheckingFiles, setCheckingFiles] = useState(false);
  /** Counts submissions, so that a slow folder never replaces a newer one. */
  const submissions = useRef(0);
  /** Abandons files that are still being checked, and clears the set unless it contains `dump`. */
  const keepOnlyWith = useCallback((dump: Uint8Array | undefined) => {
    submissions.current++;
    setCheckingFiles(false);
    setSet((before) => (before.some((setDump) => setDump.dump === dump) ? before : []));
  }, []);
  /** Checks one dump from a set, or its event log. Uses the dump if the log is unreadable. */
  const open = useCallback(
    async (setDump: DumpInSet, all: readonly DumpInSet[], opensEvents = setDump.hasWrongEvents) => {
      const { lab, scenario, isSure, events } = setDump;
      const content = opensEvents && events !== null ? await readSubmittedFile(events) : null;
      const subject = isSure ? { ...defaultSubject(lab), scenario } : null;
      keepOnlyWith(setDump.dump);
      onSubject(subject);
      if (content !== null && "runLog" in content) onOpen(runLogSubmission(content, subject));
      else onOpen(submissionInSet(setDump, all, subject, labs));
      setSet(all);
      if (content !== null && "error" in content) setError(content.error);
    },
    [labs, keepOnlyWith, onSubject, onOpen, setError],
  );
  const takeSet = useCallback(
    async (files: readonly File[]) => {
      const turn = ++submissions.current;
      setCheckingFiles(files.length > 2);
      const servedIds = served.map(({ id }) => id);
      const setOrError = await findDumpSet(files, labs, servedIds).catch(
        ({ message }: EngineError) => message,
      );
      if (turn !== submissions.current) return;
      setCheckingFiles(false);
      if (typeof setOrError === "string") return setError(setOrError);
      const { set: all, others } = setOrError;
      const first = dumpToOpenFirst(all);
      if (first === undefined) return handToCompare(files, change);
      await open(first, all);
      if (others.length === 0) return;
      const note = `Skipped (not named like this lab's dumps): ${others.join(", ")}.`;
      setError((before) => (before === null ? note : `${before} ${note}`));
    },
    [labs, served, change, open, setError],
  );
  return { set, isCheckingFiles, takeSet, open, keepOnlyWith };
}

/** Builds the submission for one dump in a set, with the results of known runs in `beside`. */
function submissionInSet(
  setDump: DumpInSet,
  all: readonly DumpInSet[],
  subject: Subject | null,
  labs: readonly LabPreview[],
): NewSubmission {
  const { name, dump, lab, scenario } = setDump;
  const guess = setDump.isNamed || scenario === null ? null : { id: scenario, others: [] };
  // Only a built-in lab can diagnose several dumps together.
  const isSimulated = labs.some(({ id }) => id === lab);
  const beside = formatOtherDumps(
    all.filter(
      (other) => isSimulated && other !== setDump && other.isSure && other.dump.length > 0,
    ),
  );
  return dumpSubmission(name, dump, { subject, beside, guess });
}

/** Opens Compare with files that aren't a set of dumps, such as a pair of files or a layout. */
function handToCompare(files: readonly File[], change: ChangeState): void {
  bufferFiles(files);
  change({ ...EMPTY_STATE, tab: "compare" }, "push");
}
