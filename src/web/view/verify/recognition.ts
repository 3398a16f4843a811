import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import type { ServedPreview } from "../../../report/exam/lab_previews.ts";
import {
  defaultSubject,
  EMPTY_STATE,
  type PageState,
  type Subject,
} from "../../../report/page_url.ts";
import type { EngineError } from "../../engine/client.ts";
import type { RecognisedSubject, RunLogFile } from "../../engine/protocol.ts";
import type { ChangeState, DumpFile } from "../parts/props.ts";
import { recogniseSubmission } from "./recognise_submission.ts";

/** Recognises the run of a submission that has no subject, and puts that run in the URL. */
export function useRecognition({
  state: { tab, subject, sha256 },
  held,
  runLog,
  isReady,
  served,
  shown,
  change,
  onError,
}: {
  state: PageState;
  held: DumpFile | null;
  runLog: RunLogFile | null;
  /** Whether there is a submission, and any file from a link or storage has been restored. */
  isReady: boolean;
  served: readonly ServedPreview[];
  /** The home page's default subject. */
  shown: Subject;
  change: ChangeState;
  onError(detail: string): void;
}) {
  const [recognised, setRecognised] = useState<RecognisedSubject | "unknown" | null>(null);
  const lastSubject = useRef(subject);
  if (subject !== null) lastSubject.current = subject;
  const dump = held?.dump ?? null;
  const needsRecognition = tab === "verify" && subject === null && isReady;
  useEffect(() => {
    if (!needsRecognition) return;
    let isCurrent = true;
    recogniseSubmission({ dump, sha256, runLog, likely: lastSubject.current }, served).then(
      ({ subject: run, recognition }) => {
        if (!isCurrent) return;
        if (run === null && held !== null) return openInCompare(held, change);
        setRecognised(recognition ?? "unknown");
        // Unrecognised hashes, digests and event logs are checked against the default run.
        const id = run?.scenario;
        const guess = id == null ? null : { id, others: recognition?.others ?? [] };
        const fallback = served[0] ? defaultSubject(served[0].id) : shown;
        change({ subject: run ?? fallback, guess });
      },
      ({ message }: EngineError) => isCurrent && onError(message),
    );
    return () => {
      isCurrent = false;
    };
  }, [needsRecognition, dump, sha256, runLog]);
  const forgetRecognised = useCallback(() => setRecognised(null), []);
  return { recognised, forgetRecognised };
}

/** Opens a dump that belongs to no lab in Compare, which then waits for the expected file. */
async function openInCompare({ name, dump: bytes }: DumpFile, change: ChangeState): Promise<void> {
  const { setFilesToCompare } = await import("../compare/linked_files.ts");
  setFilesToCompare({ files: [null, { name, bytes }], layouts: [] });
  change({ ...EMPTY_STATE, tab: "compare" });
}
