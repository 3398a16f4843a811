import { bytesOfBase64 } from "../../base/base64.ts";
import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { InputText, isObject } from "../../base/text/input_text.ts";
import type { RequestRunContext } from "../capacity/request_run_context.ts";
import { type HashField, SCENARIO_IN_URL } from "./hash_field.ts";
import { parseJson } from "./json_body.ts";
import {
  type BodyShape,
  choiceOf,
  either,
  objectShape,
  sentHash,
  stringShape,
} from "./json_shape.ts";

/** The contents of a form or JSON body: a dump, a lower-case hash, or both. */
export type SubmissionFields =
  | { readonly dump: Uint8Array; readonly sha256: string | null; readonly hashField?: HashField }
  | { readonly dump: null; readonly sha256: string };

const EXPECTED =
  '{"sha256": "<64 hex digits>"} or {"dump": "<base64>"}, or the dump itself as application/octet-stream';

/** Both fields accept null, which generated clients send for a missing field. */
const members = objectShape(
  { sha256: either(choiceOf(null), sentHash), dump: either(choiceOf(null), stringShape()) },
  { sha256: null, dump: null },
);

type JsonSubmission = { dump: string; sha256: string | null } | { dump: null; sha256: string };

export const submissionShape: BodyShape<JsonSubmission> = (value, path, issues) => {
  if (isObject(value) && (value["sha256"] ?? value["dump"] ?? null) === null) {
    issues.push({ path: [...path, "sha256"], what: null });
  }
  return members(value, path, issues) as JsonSubmission;
};

/**
 * Explains that the scenario belongs in the URL. Other endpoints accept it in the body, so "unknown
 * field" would be confusing.
 */
const withoutScenario: BodyShape<JsonSubmission> = (value, path, issues) => {
  const name = ["scenario", "parameters"].find((field) => isObject(value) && field in value);
  if (name === undefined) return submissionShape(value, path, issues);
  throw new Problem("invalid-body", [{ pointer: `/${name}`, detail: SCENARIO_IN_URL }]);
};

/** Reads a dump or a hash from JSON. Throws `invalid-body` and `body-too-large`. */
export async function readSubmissionJson(
  body: Uint8Array,
  runContext: RequestRunContext,
): Promise<SubmissionFields> {
  await runContext.beforeParsing(body);
  const json = new InputText(body).text;
  requireSmallApartFromDump(json);
  const submission = parseJson(json, withoutScenario, EXPECTED);
  if (submission.dump === null) return { dump: null, sha256: submission.sha256 };
  const dump = bytesOfBase64(submission.dump);
  if (dump !== null) return { dump, sha256: submission.sha256 };
  const detail =
    "dump is not base64; use the standard alphabet, with + and / (RFC 4648, section 4)";
  throw new Problem("invalid-body", [{ pointer: "/dump", detail }]);
}

/** Limits the JSON outside the dump, since many small values expand greatly when parsed. */
function requireSmallApartFromDump(json: string): void {
  const [dump = ""] = /"dump"\s*:\s*"[^"]*/.exec(json) ?? [];
  if (json.length - dump.length <= LIMITS.json_body_bytes) return;
  const detail = `the body has more than ${LIMITS.json_body_bytes} bytes besides the base64 dump; expected ${EXPECTED}`;
  throw new Problem("body-too-large", [{ detail }]);
}
