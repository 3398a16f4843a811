import { bytesOfBase64 } from "../../base/base64.ts";
import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { InputText } from "../../base/text/input_text.ts";
import type { RequestRunContext } from "../capacity/request_run_context.ts";
import { type HashField, SCENARIO_IN_URL } from "./hash_field.ts";
import { parseJsonBody } from "./json_body.ts";

/** The contents of a form or JSON body: a dump, a lower-case hash, or both. */
export type SubmissionFields =
  | { readonly dump: Uint8Array; readonly sha256: string | null; readonly hashField?: HashField }
  | { readonly dump: null; readonly sha256: string };

const EXPECTED =
  '{"sha256": "<64 hex digits>"} or {"dump": "<base64>"}, or the dump itself as application/octet-stream';

/**
 * Explains that the scenario belongs in the URL. Other endpoints accept it in the body, so "unknown
 * field" would be confusing.
 */
function rejectScenario(json: string): void {
  const [, name] = /"(scenario|parameters)"\s*:/.exec(json) ?? [];
  if (name === undefined) return;
  throw new Problem("invalid-body", [{ pointer: `/${name}`, detail: SCENARIO_IN_URL }]);
}

/** Reads a dump or a hash from JSON. Throws `invalid-body` and `body-too-large`. */
export async function readSubmissionJson(
  body: Uint8Array,
  runContext: RequestRunContext,
): Promise<SubmissionFields> {
  await runContext.beforeParsing(body);
  const json = new InputText(body).text;
  requireSmallApartFromDump(json);
  rejectScenario(json);
  const { dump: base64 = null, sha256 = null } = await parseJsonBody(
    json,
    "HashSubmission",
    EXPECTED,
  );
  // The schema requires one of the two.
  if (base64 === null) return { dump: null, sha256: sha256 as string };
  const dump = bytesOfBase64(base64);
  if (dump !== null) return { dump, sha256 };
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
