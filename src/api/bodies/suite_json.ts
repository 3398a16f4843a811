import { bytesOfBase64 } from "../../base/base64.ts";
import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { InputText } from "../../base/text/input_text.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { parseJson } from "./json_body.ts";
import {
  choiceOf,
  either,
  integer,
  listOf,
  objectShape,
  sentHash,
  stringShape,
} from "./json_shape.ts";
import type { FormPart } from "./multipart.ts";

/** Accepts a suite as JSON, because generated clients can't send a form with a part per case. */

const EXPECTED = '{"cases": [{"name": "A", "sha256": "…"}, {"name": "B", "dump": "<base64>"}]}';

const optionalText = either(choiceOf(null), stringShape());
const caseShape = objectShape(
  {
    name: stringShape(),
    dump: optionalText,
    sha256: either(choiceOf(null), sentHash),
    hash: optionalText,
    digests: optionalText,
    events: optionalText,
    exit: either(choiceOf(null), integer()),
    stderr: optionalText,
  },
  { dump: null, sha256: null, hash: null, digests: null, events: null, exit: null, stderr: null },
);
/** `postedSuiteSchema` in suite_schema.ts documents this shape. */
export const suiteShape = objectShape({ cases: listOf(caseShape, LIMITS.job_starts) });

/** Converts a suite posted as JSON to the equivalent form parts. */
export function readSuiteJson(body: Uint8Array): FormPart[] {
  const { cases } = parseJson(new InputText(body).text, suiteShape, EXPECTED);
  return cases.flatMap(({ name, dump, ...others }, index) => {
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
