import { HASH_EXPECTED, hashInText } from "../../../base/hash_text.ts";
import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import type { PageState, Subject } from "../../../report/page_url.ts";
import type { RunLogFile } from "../../engine/protocol.ts";
import type { FileContent } from "../parts/drop.tsx";
import type { DumpFile } from "../parts/props.ts";
import { startsWithMagic } from "./dropped_set.ts";
import { dumpForLink } from "./held_files.ts";
import type { PasteSource } from "./paste_source.ts";

/** A submission that replaces the current one. */
export interface NewSubmission {
  readonly held: DumpFile | null;
  readonly runLog: RunLogFile | null;
  /** Changes to the URL state. A null subject means that Assay must recognise the run. */
  readonly address: Partial<PageState>;
  /** Set if the hash or dump was extracted from pasted text. */
  readonly source?: PasteSource | undefined;
}

export interface Refusal {
  readonly error: string;
}

export const NO_SUBMISSION: NewSubmission = { held: null, runLog: null, address: {} };

export function dumpSubmission(
  name: string,
  dump: Uint8Array,
  address: Partial<PageState>,
): NewSubmission {
  const held = { name, dump, sha256: null };
  return { held, runLog: null, address: { ...address, dump: dumpForLink(dump) } };
}

export function runLogSubmission(runLog: RunLogFile, subject: Subject | null): NewSubmission {
  return { held: null, runLog, address: { subject } };
}

function hashSubmission(text: string, subject: Subject | null): NewSubmission | Refusal {
  const sha256 = hashInText(text);
  if (sha256 === null) return { error: `That is not a SHA-256; expected ${HASH_EXPECTED}.` };
  return { held: null, runLog: null, address: { subject, sha256 } };
}

/** Turns a file into a submission for the `chosen` subject, unless it is another lab's dump. */
export function fileSubmission(
  content: FileContent,
  chosen: Subject | null,
  labs: readonly LabPreview[],
  served: readonly ServedPreview[],
): NewSubmission | Refusal {
  if ("error" in content) return content;
  if ("hash" in content) return hashSubmission(content.hash, chosen);
  if ("runLog" in content) return runLogSubmission(content, chosen);
  const { name, dump } = content;
  if (dump.length === 0) {
    return { error: `${name} is empty. Check your program's exit code.` };
  }
  const labByMagic = labs.find(({ magic }) => startsWithMagic(dump, magic));
  const customLab = served.find(({ id }) => id === chosen?.lab);
  const isOtherLab =
    labByMagic !== undefined && labByMagic.id !== (customLab?.replaces ?? chosen?.lab);
  return dumpSubmission(name, dump, { subject: isOtherLab ? null : chosen });
}
