import { useCallback, useEffect, useState } from "preact/hooks";
import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import { isSameRun, type PageState, type Subject } from "../../../report/page_url.ts";
import type { RecognisedSubject, RunLogFile } from "../../engine/protocol.ts";
import { deleteStoredDumps } from "../../engine/stored_dumps.ts";
import type { ChangeState, DumpFile } from "../parts/props.ts";
import { useChosenSubject } from "./chosen_subject.ts";
import type { DumpInSet } from "./dropped_set.ts";
import { useHeldFiles } from "./held_files.ts";
import { dumpSubmission, type NewSubmission, NO_SUBMISSION } from "./new_submission.ts";
import { type PasteInput, usePasteInput } from "./paste_input.ts";
import { notePasteSource } from "./paste_source.ts";
import { inServedLab } from "./recognise_submission.ts";
import { useRecognition } from "./recognition.ts";
import { useSubmittedSet } from "./submitted_set.ts";
import { useUserInput } from "./user_input.ts";

/** The submitted dump, hash, digests or event log, its recognised run, and ways to replace it. */
export interface SubmissionState extends PasteInput {
  readonly held: DumpFile | null;
  readonly runLog: RunLogFile | null;
  /** Dumps of several scenarios that were submitted together; may be empty. */
  readonly set: readonly DumpInSet[];
  /** Checks a dump from `set`, or its event log if that log is known to be wrong. */
  open(setDump: DumpInSet): void;
  /** Checks the event log that came with a dump of `set`. */
  openEvents(setDump: DumpInSet): void;
  /** Whether dropped files are being compared with their scenarios. */
  readonly isCheckingFiles: boolean;
  readonly hasSubmission: boolean;
  /** False while a linked file is being unpacked or loaded from browser storage. */
  readonly isRestored: boolean;
  /** Whether the submission is too large for a link. */
  readonly isTooLarge: boolean;
  /** The recognised run; `unknown` if nothing matches; null if the user or a link specified it. */
  readonly recognised: RecognisedSubject | "unknown" | null;
  /** Counts new submissions, chosen runs and followed links. Each makes a draft obsolete. */
  readonly navigations: number;
  /** Why the last file or hash was rejected. */
  readonly error: string | null;
  /**
   * Accepts a dump (optionally with the command that wrote it), digests, an event log, a hash, or
   * files for Compare.
   */
  takeFiles(files: readonly File[]): Promise<void>;
  /** Checks a dump whose subject is known. */
  submitDump(name: string, dump: Uint8Array, subject: Subject): void;
  /** Checks the submission against another subject. */
  choose(subject: Subject): void;
  /** Records the dump's hash, which links use to identify a large dump. */
  noteHash(sha256: string): void;
  forget(): void;
  /** Called when the user navigates to another URL of the web UI. */
  follow(next: PageState): void;
}

export interface SubmissionProps {
  readonly submission: SubmissionState;
}

const NO_DUMP = {
  dump: null,
  files: null,
  beside: null,
  at: null,
  finding: null,
  guess: null,
  parseErrors: [],
};

/**
 * Manages the current submission. `homeLab` is the lab selected on the home page, and `shown` is
 * that page's default subject, which is always in a built-in lab.
 */
export function useSubmission(
  labs: readonly LabPreview[],
  served: readonly ServedPreview[],
  homeLab: string,
  shown: Subject,
  state: PageState,
  change: ChangeState,
): SubmissionState {
  const [error, setError] = useState<string | null>(null);
  const [navigations, setNavigations] = useState(0);
  const { hold, follow: followFiles, ...files } = useHeldFiles(state, change, setError);
  const { remember, ...chosen } = useChosenSubject(state, served, change);
  const { recognised, forgetRecognised } = useRecognition({
    ...{ state, served, shown, change },
    held: files.held,
    runLog: files.runLog,
    isReady: files.hasSubmission && files.isRestored,
    onError: setError,
  });

  // Keep these callbacks stable: the drop listeners are re-registered when `takeFiles` changes.
  const showInVerify = useCallback(
    (address: Partial<PageState>) => {
      setError(null);
      setNavigations((count) => count + 1);
      forgetRecognised();
      change({ tab: "verify", ...address }, "push");
    },
    [forgetRecognised, change],
  );
  const choose = useCallback(
    (subject: Subject) => {
      remember(subject);
      showInVerify({ subject, at: null, finding: null, guess: null });
    },
    [remember, showInVerify],
  );
  const show = useCallback(
    ({ held, runLog, address, source }: NewSubmission) => {
      notePasteSource(address.sha256 ?? null, source ?? null);
      hold(held, runLog);
      showInVerify({ sha256: null, ...NO_DUMP, ...address });
    },
    [hold, showInVerify],
  );
  const { set, isCheckingFiles, takeSet, open, keepOnlyWith } = useSubmittedSet({
    ...{ labs, served, change, setError },
    onSubject: remember,
    onOpen: show,
  });
  const submit = useCallback(
    (next: NewSubmission) => {
      keepOnlyWith(next.held?.dump);
      show(next);
    },
    [keepOnlyWith, show],
  );
  const input = useUserInput({
    ...{ labs, served },
    chosen: chosen.subject,
    onSubmission: submit,
    onSubject: choose,
    onSeveral: takeSet,
    onError: setError,
  });
  const pasteInput = usePasteInput({
    ...{ labs, served, homeLab, remember },
    openLab: state.subject?.lab ?? null,
    chosen: chosen.subject,
    submit: input.submit,
    onCommand: input.takeCommand,
    onSubject: choose,
    onError: setError,
  });
  // A question about pasted text is obsolete once the user submits something or leaves the view.
  useEffect(pasteInput.dismissPaste, [navigations]);

  return {
    ...files,
    ...pasteInput,
    takeFiles: input.takeFiles,
    ...{ set, isCheckingFiles, recognised, navigations, error, choose },
    open: (setDump) => open(setDump, set),
    openEvents: (setDump) => open(setDump, set, true),
    submitDump(name, dump, subject) {
      // The user's next dump should go to the custom lab, if one replaces the example's lab.
      remember(inServedLab(subject, served));
      submit(dumpSubmission(name, dump, { subject }));
    },
    forget() {
      deleteStoredDumps();
      submit(NO_SUBMISSION);
    },
    follow(next) {
      chosen.follow(next, isProposed(next.subject, shown, recognised));
      followFiles(next);
      setNavigations((count) => count + 1);
    },
  };
}

/** Whether Assay proposed the subject, either as the home page's default or by recognising it. */
function isProposed(
  subject: Subject | null,
  shown: Subject,
  recognised: SubmissionState["recognised"],
): boolean {
  if (isSameRun(subject, shown)) return true;
  return recognised !== null && recognised !== "unknown" && isSameRun(subject, recognised.subject);
}
