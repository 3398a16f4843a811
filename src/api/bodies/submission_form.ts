import { LIMITS } from "../../base/limits.ts";
import {
  FORM_EXPECTED,
  HASH_FILE,
  quoteHashField,
  refuseBody,
  refuseUnknownField,
} from "./hash_field.ts";
import { asFileName, type FormPart, readParts } from "./multipart.ts";
import type { SubmissionFields } from "./submission_json.ts";

/** Reads a dump or a hash from a form. Throws `invalid-body` rather than ignore any other part. */
export function readSubmissionForm(headers: Headers, body: Uint8Array): SubmissionFields {
  const parts = readParts(headers.get("Content-Type") ?? "", body, LIMITS.submission_parts).filter(
    // Skip the empty part that a browser sends for an unused file input.
    ({ filename, bytes }) => filename !== "" || bytes.length > 0,
  );
  const [first] = parts;
  // Let the lab decide later: in a custom lab, a file containing only a hash may be the dump.
  if (parts.length === 1 && first?.name === "sha256" && first.filename !== null) {
    return { dump: first.bytes, sha256: null, hashField: HASH_FILE };
  }
  const files = parts.filter(isFile);
  if (files.length > 1) {
    const names = files.map(({ name }) => quoteHashField(name)).join(", ");
    refuseBody(`the form has ${files.length} files (${names}); expected ${FORM_EXPECTED}`);
  }
  const fields = parts.filter((part) => !isFile(part));
  const unknown = fields.find(({ name }) => name !== "sha256");
  if (unknown !== undefined) refuseUnknownField(unknown.name, asFileName(unknown.bytes) ?? "");
  if (fields.length > 1) refuseBody("sha256 appears twice; send it once");
  const [[file], [hash]] = [files, fields];
  const sha256 = hash === undefined ? null : HASH_FILE.read(hash.bytes);
  if (file !== undefined) return { dump: file.bytes, sha256 };
  return {
    dump: null,
    sha256: sha256 ?? refuseBody(`the form is empty; expected ${FORM_EXPECTED}`),
  };
}

/**
 * Whether a part is a dump. Some clients omit the file name, so such a part counts too, unless it
 * is empty, named sha256, or a short line of text.
 */
function isFile({ name, filename, bytes }: FormPart): boolean {
  if (filename !== null) return name !== "sha256" || !HASH_FILE.isIn(bytes);
  return name !== "sha256" && bytes.length > 0 && asFileName(bytes) === null;
}
