import { useCallback, useEffect, useState } from "preact/hooks";
import { areEqual } from "../../../base/bytes.ts";
import { LIMITS } from "../../../base/limits.ts";
import type { PageState } from "../../../report/page_url.ts";
import type { InputFile, RunLogFile } from "../../engine/protocol.ts";
import { loadStoredDump, storeDump } from "../../engine/stored_dumps.ts";
import { readSubmittedFile } from "../parts/drop.tsx";
import type { ChangeState, DumpFile } from "../parts/props.ts";
import { useLinkedFile } from "./linked_file.ts";

/**
 * Holds the submitted file, and saves it in the URL or browser storage so that links and reloads
 * can restore it.
 */
export function useHeldFiles(
  state: PageState,
  change: ChangeState,
  onError: (detail: string) => void,
) {
  const [held, setHeld] = useState<DumpFile | null>(() => linkedDump(state));
  const [runLog, setRunLog] = useState<RunLogFile | null>(null);
  const isLookedUp = useStoredDump(state, held, setHeld);
  const packed = useLinkedFile(state, packedFile(held, runLog), change, async (file) => {
    const content = file === null ? null : await readSubmittedFile(file);
    if (content !== null && "dump" in content) setHeld({ ...content, sha256: null });
    else if (content !== null && "runLog" in content) setRunLog(content);
    else {
      onError("The file in this link can't be read. The link may be incomplete.");
      change({ files: null });
    }
  });
  const hold = useCallback((dump: DumpFile | null, other: RunLogFile | null) => {
    setHeld(dump);
    lastDump = dump ?? lastDump;
    setRunLog(other);
  }, []);
  return {
    held,
    runLog,
    hasSubmission: held !== null || runLog !== null || state.sha256 !== null || packed.isUnpacking,
    isRestored: isLookedUp && !packed.isUnpacking,
    isTooLarge: packed.isTooLarge,
    hold,
    noteHash(hash: string): void {
      if (held === null || held.sha256 === hash) return;
      setHeld({ ...held, sha256: hash });
      if (dumpForLink(held.dump) !== null) return;
      change({ sha256: hash, finding: null });
      storeDump(hash, held.dump);
    },
    follow(next: PageState): void {
      const isStart = next.subject === null && next.files === null;
      if (next.dump !== null || next.sha256 !== null || isStart) setRunLog(null);
      setHeld((before) => dumpAfterLink(before, next));
    },
  };
}

/** Chooses which dump to keep after the user navigates to `next`. */
function dumpAfterLink(before: DumpFile | null, next: PageState): DumpFile | null {
  if (next.dump === null) {
    // Keep the dump on other tabs, because the user may come back to Verify.
    if (next.tab !== "verify" && next.sha256 === null) return before;
    return next.sha256 !== null && next.sha256 === before?.sha256 ? before : null;
  }
  return before !== null && areEqual(before.dump, next.dump) ? before : linkedDump(next);
}

/** Returns the file to compress into the URL: digests, an event log, or a large dump. */
function packedFile(held: DumpFile | null, runLog: RunLogFile | null): InputFile | null {
  if (runLog !== null) return { name: runLog.name, bytes: runLog.runLog };
  const isPacked = held !== null && dumpForLink(held.dump) === null;
  return isPacked ? { name: held.name, bytes: held.dump } : null;
}

/** Returns the dump if it fits in the URL uncompressed, otherwise null. */
export function dumpForLink(dump: Uint8Array): Uint8Array | null {
  return dump.length <= LIMITS.linked_dump_bytes ? dump : null;
}

/** The last submitted dump, kept for its file name, which the URL doesn't store. */
let lastDump: DumpFile | null = null;

function linkedDump({ dump }: PageState): DumpFile | null {
  if (dump === null) return null;
  const isLast = lastDump !== null && areEqual(lastDump.dump, dump);
  return isLast ? lastDump : { name: "the linked dump", dump, sha256: null };
}

/**
 * Restores a dump from the browser's storage if the URL only has its hash. Returns false until the
 * first lookup ends, so that the bare hash isn't verified in the meantime.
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
