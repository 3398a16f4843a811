import { toBase64Url } from "../../../base/base64.ts";
import type { PageState } from "../../../report/links/page_url.ts";
import { DUMP } from "../classify.ts";
import type { SavedComparison } from "./compare_entry.ts";
import type { LikelyRun } from "./site.ts";
import { recall, type Store } from "./store.ts";
import type {
  Chooser,
  HeldSet,
  PasteSource,
  SubmittedContent,
  SubmittedFile,
  UserSubmission,
  VerifyInputs,
} from "./verify_inputs.ts";

/** An entry in the browser's history. */
export interface Entry {
  readonly fragment: string;
  /** Null for a link from elsewhere. */
  readonly state: EntryState | null;
}

/** An entry's `history.state`. Pasted text may be private, so it goes here, not in the URL. */
export interface EntryState {
  /** How the URL's run was chosen; null if Assay recognised it from the submission. */
  readonly chooser?: Chooser | null;
  readonly file?: Pick<SubmittedFile, "id" | "name"> | null;
  /** Whether the user submitted the URL's hash itself, rather than a dump. */
  readonly isHash?: boolean;
  /** The id of the set that the file came with. */
  readonly set?: string | null;
  readonly source?: PasteSource | null;
  readonly likely?: LikelyRun | null;
  /** The home page's selected lab and text. */
  readonly lab?: string;
  readonly text?: string;
  readonly compare?: SavedComparison;
  readonly place?: Place | null;
}

/**
 * The scroll position and open sections of a history entry. Browsers can't restore them after Back,
 * because the view's content loads later.
 */
export interface Place {
  readonly scrollY: number;
  /** The ids of the expanded sections. */
  readonly open: readonly string[];
}

/** `isHash` says whether the submission is checked as a hash. */
export function saveSubmission(submission: UserSubmission | null, isHash: boolean): EntryState {
  if (submission === null) return {};
  const { content, set, source = null, likely = null } = submission;
  const file = content.kind === "file" ? content.file : content.kind === "linked" && content.lost;
  return {
    file: file ? { id: file.id, name: file.name } : null,
    isHash: isHash && content.kind !== "linked",
    set: set?.id ?? null,
    source,
    likely,
  };
}

/** Says who chose an entry's run. A link's guess stays a guess. */
export function chooserOf({ guess }: PageState, state: EntryState | null): Chooser | null {
  if (state?.chooser !== undefined) return state.chooser;
  return guess === null ? "link" : "guess";
}

/** Rebuilds Verify's inputs from nothing but a history entry and the files in memory. */
export function restoreInputs(
  page: PageState,
  state: EntryState | null,
  store: Store,
): VerifyInputs {
  const { subject, guess, beside } = page;
  const chooser = chooserOf(page, state);
  const content = restoreContent(page, state ?? {}, store);
  const { source = null, likely = null } = state ?? {};
  return {
    run: subject && chooser && { subject, chooser, guess },
    submission: content && {
      content,
      source,
      likely,
      beside,
      set: recall<HeldSet>(store, state?.set),
    },
  };
}

function restoreContent(
  { dump, files, sha256, finding }: PageState,
  { file: saved = null, isHash }: EntryState,
  store: Store,
): SubmittedContent | null {
  const file = recall<SubmittedFile>(store, saved?.id) ?? (dump && linkedDump(dump, saved?.name));
  if (file !== null) return { kind: "file", file };
  if (isHash && sha256 !== null) return { kind: "hash", sha256 };
  return (files ?? sha256 ?? saved) === null
    ? null
    : { kind: "linked", files, sha256, finding, lost: saved };
}

function linkedDump(bytes: Uint8Array, name = "the linked dump"): SubmittedFile {
  const id = `${name} ${toBase64Url(bytes)}`;
  return { id, name, bytes, size: bytes.length, appearance: DUMP, sha256: null, packed: null };
}
