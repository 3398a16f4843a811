import { bytesOfBase64 } from "../../base/base64.ts";
import { Problem } from "../../base/errors.ts";
import { InputText } from "../../base/text/input_text.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { parseJsonBody } from "./json_body.ts";
import type { FormPart } from "./multipart.ts";

/** Accepts a suite as JSON, because generated clients can't send a form with a part per case. */

const EXPECTED = '{"cases": [{"name": "A", "sha256": "…"}, {"name": "B", "dump": "<base64>"}]}';

/** Converts a suite posted as JSON to the equivalent form parts. */
export async function readSuiteJson(body: Uint8Array): Promise<FormPart[]> {
  const { cases } = await parseJsonBody(new InputText(body).text, "PostedSuite", EXPECTED);
  return cases.flatMap(({ name, dump = null, ...others }, index) => {
    const parts = Object.entries(others).flatMap(([field, value]): FormPart[] => {
      const partName = field === "sha256" ? name : `${name}:${field}`;
      return value === null
        ? []
        : [{ name: partName, filename: null, bytes: utf8Bytes(String(value)) }];
    });
    return dump === null
      ? parts
      : [{ name, filename: name, bytes: decoded(dump, index) }, ...parts];
  });
}

function decoded(base64: string, index: number): Uint8Array {
  const bytes = bytesOfBase64(base64);
  if (bytes !== null) return bytes;
  const detail = `cases.${index}.dump is not base64; expected ${EXPECTED}`;
  throw new Problem("invalid-body", [{ pointer: `/cases/${index}/dump`, detail }]);
}
