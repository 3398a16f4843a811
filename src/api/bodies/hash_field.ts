import { Problem } from "../../base/errors.ts";
import { HASH_EXPECTED } from "../../base/hash_text.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { beginningOf, hashInFile } from "../../base/text/sent_instead.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import type { ReferenceDump } from "../../labs/any_lab.ts";

/** Detects and reads a hash sent where a dump is also allowed, such as a URL-encoded body. */
export interface HashField {
  isIn(bytes: Uint8Array): boolean;
  /**
   * Whether bytes that look like a hash field are really a dump, as they can be in a custom lab.
   */
  isDump(bytes: Uint8Array, expected: ReferenceDump): Promise<boolean>;
  /** Returns the hash in lower case. Throws `invalid-body`. */
  read(bytes: Uint8Array): string;
}

export const SCENARIO_IN_URL =
  "the scenario belongs in the URL, as in /v1/labs/{lab}/verify?scenario=ID";

export const FORM_EXPECTED = "one file (curl -F dump=@FILE) or a sha256 field";

/** A hash uploaded as a file: `curl -F sha256=@hash.txt`. */
export const HASH_FILE: HashField = {
  isIn: (bytes) => hashInFile(bytes) !== null,
  isDump: (bytes, expected) => resemblesExpected(bytes, expected, HASH_FILE.isIn),
  read: (bytes) =>
    hashInFile(bytes) ?? refuseBody(`sha256 is not a hash; expected ${HASH_EXPECTED}`),
};

/** A hash sent with `curl -d sha256=HASH`. curl uses the same Content-Type for a raw dump. */
export const URL_ENCODED_HASH: HashField = {
  isIn: (bytes) => hasSha256Field(bytes) || misnamedHashIn(bytes) !== null,
  async isDump(bytes, expected) {
    const misnamed = misnamedHashIn(bytes);
    if (misnamed === null) return resemblesExpected(bytes, expected, hasSha256Field);
    // Accept the bytes as a dump unless they contain the recorded hash. Any other hash is a
    // mismatch either way.
    if (expected.isHash) return misnamed.sha256 !== expected.sha256;
    return FORM_START.test(beginningOf(expected.dump));
  },
  read(bytes) {
    const misnamed = misnamedHashIn(bytes);
    if (misnamed !== null) refuseUnknownField(misnamed.name, misnamed.text);
    const form = new URLSearchParams(beginningOf(bytes));
    if (form.has("scenario")) refuseBody(SCENARIO_IN_URL);
    if (form.size > 1) {
      refuseBody(
        `the form has ${form.size} fields; expected only sha256. Parameters belong in the URL`,
      );
    }
    return HASH_FILE.read(utf8Bytes(form.get("sha256") ?? ""));
  },
};

const FORM_START = /^[\w-]+=/;
const DUMP_FIELD = /(^|&)dump=/;

function hasSha256Field(bytes: Uint8Array): boolean {
  const text = beginningOf(bytes);
  return /^(\w+=[^&]*&)*sha256=/.test(text) && !DUMP_FIELD.test(text);
}

/** Finds a hash in a field not named sha256, as in `curl -d hash=HASH`. */
function misnamedHashIn(bytes: Uint8Array): { name: string; text: string; sha256: string } | null {
  const form = beginningOf(bytes);
  if (!FORM_START.test(form) || DUMP_FIELD.test(form) || hasSha256Field(bytes)) return null;
  for (const [name, text] of new URLSearchParams(form)) {
    const sha256 = hashInFile(utf8Bytes(text));
    if (sha256 !== null) return { name, text, sha256 };
  }
  return null;
}

/**
 * Whether the expected dump also looks like a hash field. If only its hash is recorded, checks
 * whether `bytes` hash to it instead.
 */
async function resemblesExpected(
  bytes: Uint8Array,
  expected: ReferenceDump,
  hasField: HashField["isIn"],
): Promise<boolean> {
  return expected.isHash ? (await sha256Hex(bytes)) === expected.sha256 : hasField(expected.dump);
}

export function refuseUnknownField(name: string, text: string): never {
  refuseBody(
    `part ${quoteHashField(name)} is the string ${quoteHashField(text)}, not a file; expected ${FORM_EXPECTED}. Parameters belong in the URL`,
  );
}

export function quoteHashField(text: string): string {
  return JSON.stringify(text.slice(0, 80));
}

export function refuseBody(detail: string): never {
  throw new Problem("invalid-body", [{ detail }]);
}
