import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import { areEqual } from "../../../base/bytes.ts";
import { HASH_EXPECTED, hashInText } from "../../../base/hash_text.ts";
import { LIMITS } from "../../../base/limits.ts";
import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import {
  defaultSubject,
  EMPTY_STATE,
  formatOtherDumps,
  guessIn,
  isSameRun,
  type PageState,
  type Subject,
  TABS,
} from "../../../report/page_url.ts";
import { type EngineError, runJob } from "../../engine/client.ts";
import { bufferFiles } from "../../engine/early_input.ts";
import type { InputFile, RecognisedSubject, RunLogFile } from "../../engine/protocol.ts";
import { deleteStoredDumps, loadStoredDump, storeDump } from "../../engine/stored_dumps.ts";
import { labOfCommand } from "../../model/run_command.ts";
import { readSubmittedFile } from "../parts/drop.tsx";
import type { ChangeState, DumpFile } from "../parts/props.ts";
import { type DumpInSet, dumpToOpenFirst, findDumpSet, startsWithMagic } from "./dropped_set.ts";
import { useLinkedFile } from "./linked_file.ts";
import { inServedLab, recogniseSubmission } from "./recognise_submission.ts";

/** The submission (a dump, a hash, digests or an event log), its recognised run, and ways to replace it. */
export interface SubmissionState {
  readonly held: DumpFile | null;
  readonly runLog: RunLogFile | null;
  /** Dumps of several scenarios that were submitted together; may be empty. */
  readonly set: readonly DumpInSet[];
  /** Checks a dump of `set`, or its event log if only that is wrong. */
  open(one: DumpInSet): void;
  /** Checks the event log that came with a dump of `set`. */
  openEvents(one: DumpInSet): void;
  /** Whether dropped files are being compared with their scenarios. */
  readonly isCheckingFiles: boolean;
  readonly hasSubmission: boolean;
  /** False while the file of a link is unpacked, or the browser's storage is searched for it. */
  readonly isRestored: boolean;
  /** Whether the submission doesn't fit into a link. */
  readonly isTooLarge: boolean;
  /** The recognised run; `unknown` if nothing matches; null if the user or a link named the run. */
  readonly recognised: RecognisedSubject | "unknown" | null;
  /** Why the last file or hash was refused. */
  readonly error: string | null;
  /** Accepts a dump (optionally with the command that wrote it), digests, an event log, a hash, or files for Compare. */
  takeFiles(files: readonly File[]): Promise<void>;
  /** Takes a pasted hash, command or dump. */
  takeText(text: string): void;
  /** Checks a dump whose subject is known. */
  submitDump(name: string, dump: Uint8Array, subject: Subject): void;
  /** Checks the submission against another subject. */
  choose(subject: Subject): void;
  /** Records the dump's hash. Links identify a large dump by it. */
  noteHash(sha256: string): void;
  forget(): void;
  /** Called when the user navigates to another URL of the web UI. */
  follow(next: PageState): void;
}

/** Props of the views that check a submission. */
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

/** `shown` is the default subject of the first screen. */
export function useSubmission(
  labs: readonly LabPreview[],
  served: readonly ServedPreview[],
  shown: Subject,
  state: PageState,
  change: ChangeState,
): SubmissionState {
  const [held, setHeld] = useState<DumpFile | null>(() => linkedDump(state));
  const [runLog, setRunLog] = useState<RunLogFile | null>(null);
  const [recognised, setRecognised] = useState<SubmissionState["recognised"]>(null);
  const [error, setError] = useState<string | null>(null);
  const [set, setSet] = useState<readonly DumpInSet[]>([]);
  const [isCheckingFiles, setCheckingFiles] = useState(false);
  /** Counts submissions, so that a slow folder never replaces a newer one. */
  const submissions = useRef(0);
  /** The subject that the user or a link has chosen. New dumps are checked against it, unless they are from another lab. */
  const chosen = useRef(state.guess === null ? state.subject : null);
  const isRestored = useStoredDump(state, held, setHeld);
  const packed = useLinkedFile(state, packedFile(held, runLog), change, async (file) => {
    const content = file === null ? null : await readSubmittedFile(file);
    if (content !== null && "dump" in content) setHeld({ ...content, sha256: null });
    else if (content !== null && "runLog" in content) setRunLog(content);
    else {
      setError("The file of this link can't be read: part of it may be missing.");
      change({ files: null });
    }
  });
  const { subject, sha256, tab } = state;
  const hasSubmission = held !== null || runLog !== null || sha256 !== null || packed.isUnpacking;
  const lastSubject = useRef(subject);
  if (subject !== null) lastSubject.current = subject;

  const put = useCallback(
    (dump: DumpFile | null, other: RunLogFile | null, address: Partial<PageState>) => {
      setError(null);
      setRecognised(null);
      submissions.current++;
      setCheckingFiles(false);
      setSet((before) => (before.some((one) => one.dump === dump?.dump) ? before : []));
      setHeld(dump);
      lastDump = dump ?? lastDump;
      setRunLog(other);
      change({ tab: "verify", sha256: null, ...NO_DUMP, ...address }, "push");
    },
    [change],
  );
  const choose = useCallback(
    (next: Subject) => {
      chosen.current = next;
      setRecognised(null);
      setError(null);
      change({ tab: "verify", subject: next, at: null, finding: null, guess: null }, "push");
    },
    [change],
  );
  // A served lab has no default scenario, so one has to be recognised.
  const isWholeLab = served.some(({ id }) => isSameRun(subject, defaultSubject(id)));
  const chosenSubject = isSameRun(subject, chosen.current) && !isWholeLab ? subject : null;
  const takeHash = useCallback(
    (text: string) => {
      const hash = hashInText(text);
      if (hash === null) setError(`That is not a SHA-256; expected ${HASH_EXPECTED}.`);
      else put(null, null, { subject: chosenSubject, sha256: hash });
    },
    [chosenSubject, put],
  );
  /** Checks the submission against the run of a command. */
  const takeCommand = useCallback(
    async (text: string): Promise<boolean> => {
      const { readCommand } = await import("./command_field.tsx");
      const { subject: named, errors } = await readCommand(text, labs, null);
      if (named === null) setError(errors.join(" "));
      else choose(inServedLab(named, served));
      return named !== null;
    },
    [labs, choose],
  );
  const takeFile = useCallback(
    async (file: File) => {
      const content = await readSubmittedFile(file);
      if ("error" in content) return setError(content.error);
      if ("hash" in content) return takeHash(content.hash);
      if ("runLog" in content) return put(null, content, { subject: chosenSubject });
      const { name, dump } = content;
      if (dump.length === 0) {
        return setError(
          `${name} is empty: your program wrote nothing to it. Look at its exit code.`,
        );
      }
      const labByMagic = labs.find(({ magic }) => startsWithMagic(dump, magic));
      const own = served.find(({ id }) => id === chosenSubject?.lab);
      const isOtherLab =
        labByMagic !== undefined && labByMagic.id !== (own?.replaces ?? chosenSubject?.lab);
      const address = { subject: isOtherLab ? null : chosenSubject, dump: dumpForLink(dump) };
      put({ name, dump, sha256: null }, null, address);
    },
    [labs, chosenSubject, put, takeHash],
  );
  /** Checks a dump of a set, or its events. Falls back to the dump if they can't be read. */
  const open = useCallback(
    async (one: DumpInSet, all: readonly DumpInSet[], opensEvents = one.hasWrongEvents) => {
      const { name, dump, lab, scenario, isSure, events } = one;
      const content = opensEvents && events !== null ? await readSubmittedFile(events) : null;
      const subject = isSure ? { ...defaultSubject(lab), scenario } : null;
      const guess = one.isNamed || scenario === null ? null : { id: scenario, others: [] };
      chosen.current = subject;
      if (content !== null && "runLog" in content) put(null, content, { subject });
      else {
        // Only a simulation can diagnose dumps together.
        const isSimulated = labs.some(({ id }) => id === lab);
        const beside = formatOtherDumps(
          all.filter((other) => isSimulated && other !== one && other.dump.length > 0),
        );
        put({ name, dump, sha256: null }, null, {
          subject,
          dump: dumpForLink(dump),
          beside,
          guess,
        });
      }
      setSet(all);
      if (content !== null && "error" in content) setError(content.error);
    },
    [put],
  );
  const takeFiles = useCallback(
    async (files: readonly File[]) => {
      const texts = await Promise.all(files.map(shortText));
      const command = texts.findIndex((text) => labOfCommand(text, labs) !== undefined);
      const rest = files.filter((_, i) => i !== command);
      const [file] = rest;
      if (command >= 0 && rest.length < 2) {
        if (file !== undefined) await takeFile(file);
        await takeCommand(texts[command] ?? "");
      } else if (files.length === 1 && file !== undefined && !/\.ksy$/i.test(file.name)) {
        await takeFile(file);
      } else {
        const turn = ++submissions.current;
        setCheckingFiles(files.length > 2);
        const found = await findDumpSet(
          files,
          labs,
          served.map(({ id }) => id),
        ).catch(({ message }: EngineError) => message);
        if (turn !== submissions.current) return;
        setCheckingFiles(false);
        if (typeof found === "string") return setError(found);
        const { set: all, others } = found;
        const first = dumpToOpenFirst(all);
        if (first !== undefined) {
          await open(first, all);
          if (others.length === 0) return;
          const note = `Left out, because they aren't named like this lab's dumps: ${others.join(", ")}.`;
          setError((before) => (before === null ? note : `${before} ${note}`));
          return;
        }
        // Other files belong in Compare, and so does a layout.
        bufferFiles(files);
        change({ ...EMPTY_STATE, tab: "compare" }, "push");
      }
    },
    [labs, takeFile, takeCommand, open, change],
  );

  // A submission without a subject has to be recognised.
  const dump = held?.dump ?? null;
  const needsRecognition =
    tab === "verify" && subject === null && hasSubmission && isRestored && !packed.isUnpacking;
  useEffect(() => {
    if (!needsRecognition) return;
    let isCurrent = true;
    recogniseSubmission({ dump, sha256, runLog, likely: lastSubject.current }, served).then(
      ({ subject: run, found }) => {
        if (!isCurrent) return;
        if (run === null && held !== null) return openInCompare(held, change);
        setRecognised(found ?? "unknown");
        // Unrecognised hashes, digests and event logs are checked against the default run.
        const id = run?.scenario;
        const guess = id == null ? null : { id, others: found?.others ?? [] };
        const fallback = served[0] ? defaultSubject(served[0].id) : shown;
        change({ subject: run ?? fallback, guess });
      },
      ({ message }: EngineError) => isCurrent && setError(message),
    );
    return () => {
      isCurrent = false;
    };
  }, [needsRecognition, dump, sha256, runLog]);

  return {
    held,
    runLog,
    set,
    open: (one) => open(one, set),
    openEvents: (one) => open(one, set, true),
    isCheckingFiles,
    hasSubmission,
    isRestored: isRestored && !packed.isUnpacking,
    isTooLarge: packed.isTooLarge,
    recognised,
    error,
    takeFiles,
    takeText(text) {
      if (hashInText(text) !== null) takeHash(text);
      else if (labOfCommand(text, labs) !== undefined) takeCommand(text);
      else if (text !== "") takeFile(new File([text], "the pasted text"));
    },
    submitDump(name, bytes, of) {
      // The next dump is the user's own, and belongs to the served lab if that replaces the example's.
      chosen.current = inServedLab(of, served);
      put({ name, dump: bytes, sha256: null }, null, { subject: of, dump: dumpForLink(bytes) });
    },
    choose,
    noteHash(hash) {
      if (held === null || held.sha256 === hash) return;
      setHeld({ ...held, sha256: hash });
      if (dumpForLink(held.dump) !== null) return;
      change({ sha256: hash, finding: null });
      storeDump(hash, held.dump);
    },
    forget() {
      deleteStoredDumps();
      put(null, null, {});
    },
    follow(next) {
      const isGuess = recognised !== null && recognised !== "unknown";
      const isOwn =
        isSameRun(next.subject, shown) || (isGuess && isSameRun(next.subject, recognised.subject));
      // Links between tabs omit `guess`. Restore it, because the scenario is still unconfirmed.
      const guess =
        next.guess ?? (next.tab === tab ? null : guessIn({ ...next, guess: state.guess }));
      if (guess !== null) change({ guess });
      else if (!isOwn) chosen.current = next.subject;
      const isStart = next.subject === null && next.files === null;
      if (next.dump !== null || next.sha256 !== null || isStart) setRunLog(null);
      setHeld((before) => {
        if (next.dump === null) {
          // Keep the dump on other tabs, because the user may come back to Verify.
          if (next.tab !== "verify" && next.sha256 === null) return before;
          return next.sha256 !== null && next.sha256 === before?.sha256 ? before : null;
        }
        return before !== null && areEqual(before.dump, next.dump) ? before : linkedDump(next);
      });
    },
  };
}

/** Checks an example: the dump of a program with a known bug. */
export function useExample(
  { submitDump }: SubmissionState,
  onError: (detail: string) => void,
): (subject: Subject) => void {
  return (subject) => {
    runJob("example", { subject }).then(
      (dump) => submitDump("example.bin", dump, subject),
      ({ message }: EngineError) => onError(message),
    );
  };
}

/** A link to Assay's web UI on any server. Its fragment holds the whole state. */
const LINK = new RegExp(`^\\s*https?://[^\\s#]+(#(?:${TABS.join("|")})\\?\\S+)\\s*$`);

/** Opens a link that is pasted anywhere but into a field. `take` gets any other text. */
export function usePastedText(take: ((text: string) => void) | null): void {
  useEffect(() => {
    const onPaste = ({ target, clipboardData }: ClipboardEvent) => {
      if (target instanceof Element && target.closest("input, textarea") !== null) return;
      const text = clipboardData?.getData("text/plain") ?? "";
      const [, fragment] = LINK.exec(text) ?? [];
      if (fragment === undefined) take?.(text);
      else location.hash = fragment;
    };
    addEventListener("paste", onPaste);
    return () => removeEventListener("paste", onPaste);
  }, [take]);
}

/** Opens a dump that belongs to no lab in Compare, which then waits for the expected file. */
async function openInCompare({ name, dump: bytes }: DumpFile, change: ChangeState): Promise<void> {
  const { setFilesToCompare } = await import("../compare/linked_files.ts");
  setFilesToCompare({ files: [null, { name, bytes }], layouts: [] });
  change({ ...EMPTY_STATE, tab: "compare" });
}

/** Opens the example with two files. */
export async function compareExample(change: ChangeState): Promise<void> {
  const [{ setFilesToCompare }, { exampleFiles }] = await Promise.all([
    import("../compare/linked_files.ts"),
    import("../../model/example_files.ts"),
  ]);
  setFilesToCompare(exampleFiles());
  change({ ...EMPTY_STATE, tab: "compare" }, "push");
}

/** Larger files aren't searched for a command. */
const MAX_COMMAND_BYTES = 4_096;

/** The text of a short file; empty for a longer one, and for a folder, which can't be read. */
async function shortText(file: File): Promise<string> {
  const bytes = file.size > MAX_COMMAND_BYTES ? null : await file.arrayBuffer().catch(() => null);
  if (bytes === null) return "";
  const { InputText } = await import("../../../base/text/input_text.ts");
  return new InputText(new Uint8Array(bytes)).text;
}

/** The file to pack into the URL: digests, an event log, or a dump that is too large to include uncompressed. */
function packedFile(held: DumpFile | null, runLog: RunLogFile | null): InputFile | null {
  if (runLog !== null) return { name: runLog.name, bytes: runLog.runLog };
  const isPacked = held !== null && dumpForLink(held.dump) === null;
  return isPacked ? { name: held.name, bytes: held.dump } : null;
}

/** The dump if it fits into the URL uncompressed, else null. */
function dumpForLink(dump: Uint8Array): Uint8Array | null {
  return dump.length <= LIMITS.linked_dump_bytes ? dump : null;
}

/** The last dump, remembered for its name, because the URL only holds its bytes. */
let lastDump: DumpFile | null = null;

function linkedDump({ dump }: PageState): DumpFile | null {
  if (dump === null) return null;
  const isLast = lastDump !== null && areEqual(lastDump.dump, dump);
  return isLast ? lastDump : { name: "the linked dump", dump, sha256: null };
}

/**
 * Restores a dump from the browser's storage if the URL only has its hash. Returns false until the first lookup ends, so that the
 * bare hash isn't verified in the meantime.
 */
function useStoredDump(
  { sha256, dump, files }: PageState,
  held: DumpFile | null,
  setHeld: (held: DumpFile) => void,
): boolean {
  const wanted = dump === null && files === null && held === null ? sha256 : null;
  const [isFirst, setFirst] = useState(wanted !== null);
  useEffect(() => {
    if (wanted === null) return setFirst(false);
    let isCurrent = true;
    loadStoredDump(wanted).then((stored) => {
      if (!isCurrent) return;
      if (stored !== null) setHeld({ name: "the stored dump", dump: stored, sha256: wanted });
      setFirst(false);
    });
    return () => {
      isCurrent = false;
    };
  }, [wanted]);
  return !isFirst;
}
