import { areEqual } from "../../base/bytes.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { CURL_FORM_DATA, STRAY_TEXT } from "./corruption_bugs.ts";
import { possibleCorruptions } from "./transport_corruption.ts";
import { applyTransportBugs } from "./transports.ts";
import { possibleWrappings } from "./wrappings.ts";

/** The transport bug that turns `expected` into exactly `actual`; null if there is none. Only with `mayBePosted` is curl -d a suspect. */
export async function findTransportBug(
  expected: Uint8Array,
  actual: Uint8Array,
  { mayBePosted = false } = {},
): Promise<Bug | null> {
  for (const { bug, bytes } of applyTransportBugs(expected))
    if (areEqual(bytes, actual)) return bug;
  // In an unknown format, more text may be more data.
  const excluded = mayBePosted ? [STRAY_TEXT] : [STRAY_TEXT, CURL_FORM_DATA];
  return (
    (await possibleCorruptions(actual)).find(
      ({ bug, matches }) => !excluded.includes(bug) && matches(expected),
    )?.bug ?? null
  );
}

/** Like {@link findTransportBug}, but only for what an HTTP client's encodings do. */
export function findWrapping(expected: Uint8Array, actual: Uint8Array): Bug | null {
  return possibleWrappings(actual).find(({ matches }) => matches(expected))?.bug ?? null;
}
