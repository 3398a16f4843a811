import { isObject } from "../../base/text/input_text.ts";
import { LabFileError } from "../lab_files.ts";
import { hasConflict, UNRESOLVED } from "./merge_conflict.ts";

/** The version of the format. Raise it when an older Assay would misread the file. */
const FORMAT = 1;
/** The format version if any case has only a hash. */
const FORMAT_WITH_HASHES = 2;

export const MANIFEST = "golden/manifest.json";

/** The rules for running a program, by the version that introduced them. See execution_rules.ts. */
export type ExecutionRules = "0.8" | "0.9";

export interface ManifestCase {
  readonly flags: string;
  /** The hash of the input that the dump was recorded from, if the case has one. */
  readonly input_sha256?: string | undefined;
  /** null if the program printed only the hash. */
  readonly size_bytes: number | null;
  readonly sha256: string;
  /** The hash that this recording replaced, if a program gave it or the course published it. */
  readonly previous_sha256?: string | undefined;
  /**
   * The hash of the `.digests` file, to detect its loss; null if there is none. Older manifests
   * omit it.
   */
  readonly digests_sha256?: string | null | undefined;
  /** Missing for input-file cases, and in recordings up to 0.9.0. */
  readonly rules?: ExecutionRules | undefined;
}

/** The contents of `golden/manifest.json`. */
export interface Manifest {
  /** The program used for the latest change to the recording; null if it may hold a secret. */
  readonly program: string | null;
  /** The hash of the layout from which the `.txt` files were generated; null without a layout. */
  readonly layout_sha256: string | null;
  /** Set if a recording relied on an inferred reading of `cases.tsv`. See flag_table.ts. */
  readonly table?: "inferred" | undefined;
  readonly cases: ReadonlyMap<string, ManifestCase>;
  /** Set if the file has a merge conflict: the cases whose entries differ between its sides. */
  readonly disputed?: readonly string[];
}

/** Serialises a manifest. Cases are sorted by name, so that a diff shows only what changed. */
export function manifestText({ program, layout_sha256, table, cases }: Manifest): string {
  const sorted = [...cases].toSorted(([a], [b]) => (a < b ? -1 : 1));
  const document = {
    assay: sorted.some(([, recording]) => recording.size_bytes === null)
      ? FORMAT_WITH_HASHES
      : FORMAT,
    program,
    // Unused. A commit id here would conflict whenever two branches record.
    revision: null,
    layout_sha256,
    table,
    cases: Object.fromEntries(sorted.map(([name, recording]) => [name, knownFieldsOf(recording)])),
  };
  return `${JSON.stringify(document, null, 2)}\n`;
}

/** Keeps only a recording's known fields, in the order in which they are stored. */
function knownFieldsOf(recording: ManifestCase): ManifestCase {
  const { flags, input_sha256, size_bytes, sha256, previous_sha256, digests_sha256, rules } =
    recording;
  return { flags, input_sha256, size_bytes, sha256, previous_sha256, digests_sha256, rules };
}

export function readManifest(text: string): Manifest {
  const document = parseJsonObject(text);
  const { assay, program, layout_sha256, table, cases } = document;
  if (assay !== FORMAT && assay !== FORMAT_WITH_HASHES) {
    const version = JSON.stringify(assay) ?? "missing";
    refuse(
      `"assay" is ${version}; expected ${FORMAT} or ${FORMAT_WITH_HASHES}. Try a newer version of Assay`,
    );
  }
  if (!isObject(cases)) refuse('"cases" is missing; expected an object');
  const isHash = (value: unknown) => typeof value === "string" && /^[0-9a-f]{64}$/.test(value);
  const entries = Object.entries(cases).map(([name, recording]) => {
    const { flags, size_bytes, sha256, rules } = isObject(recording) ? recording : {};
    const hasSize = size_bytes === null || Number.isSafeInteger(size_bytes);
    const isWhole = typeof flags === "string" && hasSize && isHash(sha256);
    if (!isWhole) refuse(`case ${name} is malformed; expected flags, size_bytes and sha256`);
    if (rules !== undefined && rules !== "0.8" && rules !== "0.9")
      refuse(
        `case ${name} has unknown rules; expected "0.8" or "0.9". Try a newer version of Assay`,
      );
    return [name, knownFieldsOf(recording as ManifestCase)] as const;
  });
  return {
    program: typeof program === "string" ? program : null,
    layout_sha256: isHash(layout_sha256) ? (layout_sha256 as string) : null,
    ...(table === "inferred" && { table }),
    cases: new Map(entries),
  };
}

function parseJsonObject(text: string): Record<string, unknown> {
  let document: unknown;
  try {
    document = JSON.parse(text);
  } catch (error) {
    if (hasConflict(text)) refuse(`${UNRESOLVED}; run assay record to merge both sides`);
    refuse(`not JSON: ${(error as Error).message}`);
  }
  return isObject(document) ? document : refuse("not a JSON object");
}

function refuse(message: string): never {
  throw new LabFileError(`${MANIFEST}: ${message}`);
}
