import { areEqual } from "../../base/bytes.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { CURL_FORM_DATA, STRAY_TEXT } from "./corruption_bugs.ts";
import { possibleCorruptions } from "./transport_corruption.ts";
import { applyTransportBugs } from "./transports.ts";
import { possibleWrappings } from "./wrappings.ts";

/**
 * Finds the transport bug that turns `expected` into exactly `actual`, or returns null. Considers
 * curl -d only if `mayBePosted`.
 */
export async function findTransportBug(
  expected: Uint8Array,
  actual: Uint8Array,
  { mayBePosted = false } = {},
): Promise<Bug | null> {
  for (const { bug, bytes } of applyTransportBugs(expected))
    if (areEqual(bytes, actual)) return bug;
  // Never suspect debug text: in an unknown format, extra text may be real data.
  const excluded = mayBePosted ? [STRAY_TEXT] : [STRAY_TEXT, CURL_FORM_DATA];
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
