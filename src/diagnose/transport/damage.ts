import { areEqual } from "../../base/bytes.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { CURL_FORM_DATA, CURL_OR_SHELL, SHELL_VARIABLE, STRAY_TEXT } from "./corruption_bugs.ts";
import { possibleCorruptions } from "./transport_corruption.ts";
import { applyTransportBugs } from "./transports.ts";
import { possibleWrappings } from "./wrappings.ts";

/**
 * Finds the transport bug that turns `expected` into exactly `actual`, or returns null. Considers
 * stripped bytes only if `mayBePosted`: between two files, a missing 00 may be the real difference.
 */
export async function findTransportBug(
  expected: Uint8Array,
  actual: Uint8Array,
  { mayBePosted = false } = {},
): Promise<Bug | null> {
  for (const { bug, bytes } of applyTransportBugs(expected))
    if (areEqual(bytes, actual)) return bug;
  // Never suspect debug text: in an unknown format, extra text may be real data.
  const stripping = [CURL_FORM_DATA, CURL_OR_SHELL, SHELL_VARIABLE];
  const excluded = [STRAY_TEXT, ...(mayBePosted ? [] : stripping)];
  return (
    (await possibleCorruptions(actual)).find(
      ({ bug, matches }) => !excluded.includes(bug) && matches(expected),
    )?.bug ?? null
  );
}

/** Like {@link findTransportBug}, but only for HTTP request encodings (wrappings.ts). */
export function findWrapping(expected: Uint8Array, actual: Uint8Array): Bug | null {
  return possibleWrappings(actual).find(({ matches }) => matches(expected))?.bug ?? null;
}
