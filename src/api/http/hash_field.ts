import { Problem } from "../../base/errors.ts";
import { HASH_EXPECTED } from "../../base/hash_text.ts";
import { beginningOf, hashInFile } from "../../base/text/sent_instead.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";

/** A field `sha256` in a place that may also hold a dump. Only the lab can tell which of the two it is. */
export interface HashField {
  isIn(bytes: Uint8Array): boolean;
  /** The hash in lower case. Throws `invalid-body`. */
  read(bytes: Uint8Array): string;
}

export const SCENARIO_IN_URL =
  "the scenario belongs in the URL, as in /v1/labs/{lab}/verify?scenario=ID";

/** As by `curl -F sha256=@hash.txt`. */
export const HASH_FILE: HashField = {
  isIn: (bytes) => hashInFile(bytes) !== null,
  read: (bytes) => hashInFile(bytes) ?? refuse(`sha256 is not a hash; expected ${HASH_EXPECTED}`),
};

/** As by `curl -d sha256=HASH`. curl gives a raw dump the same Content-Type. */
export const URL_ENCODED_HASH: HashField = {
  isIn(bytes) {
    const text = beginningOf(bytes);
    return /^(\w+=[^&]*&)*sha256=/.test(text) && !/(^|&)dump=/.test(text);
  },
  read(bytes) {
    const form = new URLSearchParams(beginningOf(bytes));
    if (form.has("scenario")) refuse(SCENARIO_IN_URL);
    if (form.size > 1) {
      refuse(
        `the form has ${form.size} fields; expected only sha256. Parameters belong in the URL`,
      );
    }
    return HASH_FILE.read(utf8Bytes(form.get("sha256") ?? ""));
  },
};

function refuse(detail: string): never {
  throw new Problem("invalid-body", [{ detail }]);
}
