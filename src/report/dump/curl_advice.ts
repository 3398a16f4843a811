import type { Cause } from "../cause.ts";

/** Copies of two bug ids, so that rendering a report doesn't load the transport bugs. */
const [TRUNCATED, FORM_DATA] = ["truncated", "form-data"];

const CURL_OR_NUL =
  "If you sent it with curl -d, use --data-binary instead. Otherwise, write the whole dump, including its NUL bytes.";

/**
 * Replaces the advice for a truncated dump if `curl -d` gives the same bytes. Older versions of
 * curl stop at the first NUL, and so does printf("%s"), so the advice has to cover both.
 */
export function withCurlAdvice(causes: readonly Cause[]): readonly Cause[] {
  if (!causes.some(({ id }) => id === FORM_DATA)) return causes;
  return causes.map((cause) => (cause.id === TRUNCATED ? { ...cause, fix: CURL_OR_NUL } : cause));
}
