import type { HashChoice, LoggedFailures } from "../../engine/log_choices.ts";

/**
 * Remembers which submissions were extracted from pasted text. The URL holds only the hash or the
 * bytes, so this uses session storage, which survives a reload and the Back button.
 */

export interface LogSource extends Pick<HashChoice, "sha256" | "lines" | "run"> {
  readonly kind: "log";
  /** Whether Assay chose the hash, rather than the user. */
  readonly isPicked: boolean;
  readonly correctBeside?: HashChoice["correctBeside"];
  /** All wrong hashes in the log, including this one, if Assay could tell their runs. */
  readonly failures?: LoggedFailures | null;
}

/** `sha256` is the hash of the decoded bytes. */
export type PasteSource = LogSource | { readonly kind: "listing"; readonly sha256: string };

const STORAGE_KEY = "assay-pasted";

let sources: readonly PasteSource[] | undefined;

function loadSources(): readonly PasteSource[] {
  try {
    sources ??= JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "[]");
  } catch {
    // The browser blocks storage.
  }
  return sources ?? [];
}

/** Records a new submission's source, which is null unless it was extracted from pasted text. */
export function notePasteSource(sha256: string | null, source: PasteSource | null): void {
  // Forget earlier listings, because a file with the same bytes must be judged as a file.
  const others = loadSources().filter((other) => other.kind === "log" && other.sha256 !== sha256);
  sources = source === null ? others : [...others, source];
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(sources));
  } catch {
    // The sources then last until the next reload.
  }
}

/** Finds the source of a submitted hash, or of the submitted dump that has this hash. */
export function findPasteSource(sha256: string | null, isDump: boolean): PasteSource | null {
  const kind = isDump ? "listing" : "log";
  return loadSources().find((source) => source.kind === kind && source.sha256 === sha256) ?? null;
}
