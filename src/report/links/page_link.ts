import { LIMITS } from "../../base/limits.ts";
import type { Report } from "../schema.ts";
import { formatExpectedValue, formatFieldValue } from "../text_parts/format_value.ts";
import {
  EMPTY_STATE,
  fragmentOf,
  type GuessedScenario,
  type LinkedFinding,
  type Subject,
} from "./page_url.ts";

/** The longest value in a link, in UTF-16 units. */
const MAX_LINKED_VALUE_LENGTH = 80;

export function linkedValue(text: string): string {
  return text.length > MAX_LINKED_VALUE_LENGTH
    ? `${text.slice(0, MAX_LINKED_VALUE_LENGTH)}…`
    : text;
}

/**
 * Builds the link that opens a submission in the web UI. `origin` is the oracle's URL, and `at` the
 * selected byte. If the dump is too large for the link, `finding` (the first difference) is
 * included instead.
 */
export function pageUrl(
  origin: string,
  subject: Subject,
  submission: {
    readonly sha256: string;
    readonly dump: Uint8Array | null;
    readonly finding?: LinkedFinding | null;
    readonly at?: string | null;
    readonly guess?: GuessedScenario | null;
    readonly beside?: string | null;
  },
): string {
  const { sha256, dump, finding = null, at = null, guess = null, beside = null } = submission;
  const isLinked = dump !== null && dump.length <= LIMITS.linked_dump_bytes;
  const state = {
    ...EMPTY_STATE,
    subject,
    guess,
    beside,
    sha256,
    dump: isLinked ? dump : null,
    finding:
      isLinked || finding === null
        ? null
        : {
            ...finding,
            expected: linkedValue(finding.expected),
            actual: linkedValue(finding.actual),
          },
    at,
  };
  return `${origin}/${fragmentOf(state)}`;
}

export function linkedFinding(first: Report["first_divergence"]): LinkedFinding | null {
  if (first === null) return null;
  const { offset, field, type, expected_value, expected_bytes, actual_value, actual_bytes } = first;
  return {
    offset,
    field,
    expected: formatExpectedValue(type, expected_value, expected_bytes),
    actual: first.shift ? "not at its offset" : formatFieldValue(type, actual_value, actual_bytes),
  };
}
