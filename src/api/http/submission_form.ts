import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { FORM_EXPECTED, HASH_FILE, quoteHashField, refuseUnknownField } from "./hash_field.ts";
import { asFileName, type FormPart, readParts } from "./multipart.ts";
import type { SubmissionFields } from "./submission_json.ts";

/** Reads a dump or a hash from a form. Throws `invalid-body` for any other part, since its sender expects it to count. */
export function readSubmissionForm(headers: Headers, body: Uint8Array): SubmissionFields {
  const parts = readParts(headers.get("Content-Type") ?? "", body, LIMITS.submission_parts).filter(
    // A browser sends this for a file input in which nothing was chosen.
    ({ filename, bytes }) => filename !== "" || bytes.length > 0,
  );
  const [first] = parts;
  // In a custom lab, a file that has only a hash may be the dump.
  if (parts.length === 1 && first?.name === "sha256" && first.filename !== null) {
    return { dump: first.bytes, sha256: null, hashField: HASH_FILE };
  }
  const files = parts.filter(isFile);
  if (files.length > 1) {
    const names = files.map(({ name }) => quoteHashField(name)).join(", ");
    refuse(`the form has ${files.length} files (${names}); expected ${FORM_EXPECTED}`);
  }
  const fields = parts.filter((part) => !isFile(part));
  const unknown = fields.find(({ name }) => name !== "sha256");
  if (unknown !== undefined) refuseUnknownField(unknown.name, asFileName(unknown.bytes) ?? "");
  if (fields.length > 1) refuse("sha256 appears twice; send it once");
  const [[file], [hash]] = [files, fields];
  const sha256 = hash === undefined ? null : HASH_FILE.read(hash.bytes);
  if (file !== undefined) return { dump: file.bytes, sha256 };
  return { dump: null, sha256: sha256 ?? refuse(`the form is empty; expected ${FORM_EXPECTED}`) };
}

/** Some clients send bytes without a file name. Only a short line of text is then taken for a field. */
function isFile({ name, filename, bytes }: FormPart): boolean {
  if (filename !== null) return name !== "sha256" || !HASH_FILE.isIn(bytes);
  return name !== "sha256" && bytes.length > 0 && asFileName(bytes) === null;
}

function refuse(detail: string): never {
  throw new Problem("invalid-body", [{ detail }]);
}
