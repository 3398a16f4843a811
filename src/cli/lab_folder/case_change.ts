import type { ManifestCase } from "../../custom_labs/golden/manifest.ts";

/** A file's new content: null deletes the file, and undefined leaves it unchanged. */
export type NewContent = (() => Uint8Array) | null | undefined;

export interface CaseChange {
  readonly name: string;
  readonly entry: ManifestCase;
  readonly dump: NewContent;
  readonly digests: NewContent;
  /** Whether --update names the case. */
  readonly isRequested: boolean;
}
