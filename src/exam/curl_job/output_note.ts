import { fromBase64Url, toBase64Url } from "../../base/base64.ts";
import { mixHash } from "../../base/bytes.ts";
import { Problem } from "../../base/errors.ts";
import { SHA256_DIGITS } from "../../base/hash_text.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { checkedDigests, failedOutput, type Output } from "../executions/outputs.ts";

/**
 * Encodes an output's result as a one-word note, which the job sends back in later requests.
 * Tampering with a note affects only that job's report.
 */

export function formatNote(output: Output | undefined): string {
  return fieldsOf(output)
    .map((field) => encodeURIComponent(String(field ?? "").toWellFormed()))
    .join();
}

function fieldsOf(output: Output | undefined): unknown[] {
  if (output === undefined) return ["none"];
  if (output.kind === "skipped") return ["skipped", output.why];
  if (output.kind === "failed")
    return [output.failure.kind, output.failure.message, output.isDeclined, output.isUnrelated];
  const { sha256, isExpected, check } = output;
  if (check === undefined) return ["dump", sha256, isExpected];
  const { expected_sha256, first_step, agrees_again, extra_lines } = check;
  return ["digests", sha256, isExpected, expected_sha256, first_step, agrees_again, extra_lines];
}

export function parseNote(word: string): Output | undefined {
  const [kind, text = "", flag, expected = "", ...numbers] = word.split(",").map(decoded);
  const isSet = flag === "true";
  if (kind === "none") return undefined;
  if (kind === "skipped") return { kind, why: text };
  if (kind === "bad-output" || kind === "oracle")
    return {
      ...failedOutput({ kind, message: text, stderr: "" }, isSet),
      isUnrelated: expected === "true",
    };
  if (!SHA256_DIGITS.test(text)) throw damagedNote();
  if (kind === "dump") return { kind: "given", sha256: text, isExpected: isSet };
  if (kind !== "digests" || !SHA256_DIGITS.test(expected)) throw damagedNote();
  const [first_step = null, agrees_again = null, extra_lines] = numbers.map((digits) =>
    /^-?\d{1,15}$/.test(digits) ? Number(digits) : null,
  );
  return checkedDigests({
    verdict: isSet ? "match" : "mismatch",
    expected_sha256: expected,
    actual_sha256: text,
    first_step,
    agrees_again,
    extra_lines: extra_lines ?? 0,
  });
}

/**
 * Encodes any JSON value as a note. A checksum detects corruption, because the Worker has no schema
 * to validate it with.
 */
export function formatFinding(finding: unknown): string {
  const text = toBase64Url(utf8Bytes(JSON.stringify(finding)));
  return `${textKey(text)},${text}`;
}

export function parseFinding(word: string): unknown {
  const [checksum, text = ""] = word.split(",");
  const bytes = checksum === textKey(text) ? fromBase64Url(text) : null;
  if (bytes === null) throw damagedNote();
  return JSON.parse(new TextDecoder().decode(bytes));
}

/** A short hash of a string, for use in the name of an execution or a note. */
export function textKey(text: string): string {
  const bytes = utf8Bytes(text);
  return [0, 1].map((seed) => (mixHash(seed, bytes) >>> 0).toString(36)).join("-");
}

function decoded(field: string): string {
  try {
    return decodeURIComponent(field);
  } catch {
    throw damagedNote();
  }
}

function damagedNote(): Problem {
  const detail = "a note is corrupted; send it exactly as the oracle returned it";
  return new Problem("invalid-body", [{ detail }]);
}
