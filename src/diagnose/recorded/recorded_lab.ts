import { Problem } from "../../base/errors.ts";
import { sha256Hex, textSha256 } from "../../base/sha256.ts";
import { GivenText } from "../../base/text/given_text.ts";
import { didYouMean } from "../../base/text/near_names.ts";
import type { LayoutFile } from "../../formats/kaitai/layout/read_layout.ts";
import { annotatedText } from "../../formats/kaitai/naming/annotate_dump.ts";
import { ignoredNames } from "../../formats/kaitai/naming/ignored_fields.ts";
import type { AnyLab, DigestList, RightDump } from "../../labs/any_lab.ts";
import { idInLab } from "../../labs/parts/suite.ts";
import { readDigests } from "./digest_list.ts";
import { LabFileError, type LabFiles, readLabText } from "./lab_files.ts";
import { loadLayout } from "./load_layout.ts";
import { MANIFEST, type Manifest, readManifest } from "./manifest.ts";
import { type RecordedCase, readCases } from "./read_cases.ts";

export const CASES = "cases.tsv";

/** The file of a recorded case: `bin` is the dump, `txt` its fields for readers, `digests` has a line for each step. */
export function goldenFile(name: string, kind: "bin" | "txt" | "digests" = "bin"): string {
  return `golden/${name}.${kind}`;
}

/** A user's own lab in a folder: the cases, the dumps that a reference program wrote for them, and the layout. */
export interface RecordedLab {
  readonly id: string;
  readonly cases: readonly RecordedCase[];
  readonly layout: LayoutFile | null;
  /** SHA-256 of the layout with its imports; null without a layout. */
  readonly layout_sha256: string | null;
  /** Fields that may differ, such as `saved_at`. If there are any, a different hash proves nothing. */
  readonly ignored: readonly string[];
  /** null if nothing is recorded. */
  readonly manifest: Manifest | null;
  /** Changes whenever the cases, the recorded dumps or the layout do, so it can be an ETag. */
  readonly sha256: string;
  readonly files: LabFiles;
}

/** Gives the cases that replace a lab's own, knowing those that are recorded. */
export type OtherCases = (recorded: Manifest["cases"] | undefined) => readonly RecordedCase[];

/** Opens a lab. `cases` replaces the lab's own cases. Throws a LabFileError that names the file, and the line if possible. */
export async function openRecordedLab(
  id: string,
  files: LabFiles,
  cases?: OtherCases,
): Promise<RecordedLab> {
  const recorded = await readLabText(files, MANIFEST);
  const manifest = recorded === null ? null : readManifest(recorded);
  const all = cases?.(manifest?.cases) ?? (await casesOf(files, manifest));
  const loaded = await loadLayout(files);
  const layout_sha256 = loaded && (await textSha256(loaded.texts.join("\n")));
  const parts = [all, recorded, layout_sha256];
  return {
    id,
    cases: all,
    layout: loaded?.layout ?? null,
    layout_sha256,
    ignored: loaded === null ? [] : ignoredNames(loaded.layout),
    manifest,
    sha256: await textSha256(JSON.stringify(parts)),
    files,
  };
}

async function casesOf(files: LabFiles, manifest: Manifest | null): Promise<RecordedCase[]> {
  const bytes = await files.read(CASES);
  if (bytes !== null) {
    const { text, isUnicode } = new GivenText(bytes);
    return readCases(CASES, text, { recorded: manifest?.cases, isUnicode });
  }
  throw new LabFileError(`${CASES}: no such file; expected the lab's cases, FLAGS<TAB>NAME`);
}

/** Finds a case by name, with or without the lab's id before it. Throws a Problem that lists the known cases. */
export function recordedCase(lab: RecordedLab, name: string): RecordedCase {
  const wanted = idInLab(lab, name);
  const found = lab.cases.find((one) => one.name === wanted);
  if (found !== undefined) return found;
  const names = lab.cases.map((one) => one.name);
  const listed = `${names.slice(0, 12).join(", ")}${names.length > 12 ? ", …" : ""}`;
  const remedy = didYouMean(wanted, names, `expected one of ${listed}`);
  const detail = `scenario is ${JSON.stringify(name.slice(0, 80))}; ${remedy}`;
  throw new Problem("invalid-parameters", [{ parameter: "scenario", detail }]);
}

/** Reads the recorded dump of a case. Throws a LabFileError if it is missing or has changed since. */
export async function goldenOf(
  { manifest, files }: RecordedLab,
  { name, flags }: RecordedCase,
): Promise<RightDump> {
  const file = goldenFile(name);
  const refuse = (message: string): never => {
    throw new LabFileError(`${file}: ${message}`);
  };
  const known = manifest?.cases.get(name);
  if (known === undefined) return refuse("not recorded yet; run assay record");
  if (known.flags !== flags) {
    refuse(`recorded with other flags, ${JSON.stringify(known.flags)}; run assay record`);
  }
  const dump = await files.read(file);
  if (dump === null) return refuse("no such file; restore it, or run assay record");
  const sha256 = await sha256Hex(dump);
  if (sha256 === known.sha256) return { dump, sha256, provenance: "recorded" };
  if (isLfsPointer(dump)) refuse("a pointer of Git LFS, not the dump; run git lfs pull");
  const found =
    dump.length === known.size_bytes
      ? "other bytes than were recorded"
      : `${dump.length} bytes, but ${known.size_bytes} were recorded`;
  return refuse(`${found}; restore it, or run assay record`);
}

/** The reference's digest of each step; null if none were recorded. Throws a LabFileError if they can't be read. */
export async function goldenDigestsOf(
  { files }: RecordedLab,
  { name }: RecordedCase,
): Promise<DigestList | null> {
  const file = goldenFile(name, "digests");
  const text = await readLabText(files, file);
  const digests = text === null ? null : readDigests(text);
  if (digests === null || "words" in digests) return digests;
  throw new LabFileError(
    `${file}: ${digests.fault}; restore it, or delete it and run assay record`,
  );
}

/** Lists the fields of a dump by the layout; null without a layout. */
export function annotating(layout: LayoutFile | null): AnyLab<unknown>["annotate"] {
  return layout && ((dump) => annotatedText(layout, dump, { fault: null, end: 0, breaches: [] }));
}

const LFS_POINTER = "version https://git-lfs.github.com/spec/";

export function isLfsPointer(dump: Uint8Array): boolean {
  const start = new TextDecoder("latin1").decode(dump.subarray(0, LFS_POINTER.length));
  return start === LFS_POINTER;
}
