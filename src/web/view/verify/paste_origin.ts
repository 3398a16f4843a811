import type { HashChoice } from "../../engine/log_choices.ts";

/**
 * Remembers which submissions were extracted from pasted text. The URL holds only the hash or the
 * bytes, so this uses session storage, which survives a reload and the Back button.
 */

export interface LogOrigin extends Pick<HashChoice, "sha256" | "lines" | "run"> {
  readonly kind: "log";
  /** Whether Assay chose the hash, rather than the user. */
  readonly isPicked: boolean;
}

/** `sha256` is the hash of the decoded bytes. */
export type PasteOrigin = LogOrigin | { readonly kind: "listing"; readonly sha256: string };

const STORAGE_KEY = "assay-pasted";

let origins: readonly PasteOrigin[] | undefined;

function loadOrigins(): readonly PasteOrigin[] {
  try {
    origins ??= JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "[]");
  } catch {
    // The browser blocks storage.
  }
  return origins ?? [];
}

/** Records a new submission's origin, which is null unless it was extracted from pasted text. */
export function noteOrigin(sha256: string | null, origin: PasteOrigin | null): void {
  // Forget earlier listings, because a file with the same bytes must be judged as a file.
  const others = loadOrigins().filter((other) => other.kind === "log" && other.sha256 !== sha256);
  origins = origin === null ? others : [...others, origin];
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(origins));
  } catch {
    // The origins then last until the next reload.
  }
}

/** Finds the origin of a submitted hash, or of the submitted dump that has this hash. */
export function findOrigin(sha256: string | null, isDump: boolean): PasteOrigin | null {
  const kind = isDump ? "listing" : "log";
  return loadOrigins().find((origin) => origin.kind === kind && origin.sha256 === sha256) ?? null;
}
