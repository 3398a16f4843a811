import { areEqual } from "../../base/bytes.ts";
import { isText } from "../../base/pasted/contents.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { CURL_FORM_DATA, STRAY_TEXT } from "./corruption_bugs.ts";
import { possibleCorruptions } from "./transport_corruption.ts";
import { applyTransportBugs } from "./transports.ts";
import { asTextField, possibleWrappings } from "./wrappings.ts";

/** The transport bug that turns `expected` into exactly `actual`; null if there is none. */
export async function findTransportBug(
  expected: Uint8Array,
  actual: Uint8Array,
): Promise<Bug | null> {
  for (const { bug, bytes } of applyTransportBugs(expected))
    if (areEqual(bytes, actual)) return bug;
  // Files aren't sent with curl -d. In an unknown format, more text may be more data.
  const excluded = [CURL_FORM_DATA, STRAY_TEXT];
  return (
    (await possibleCorruptions(actual)).find(
      ({ bug, matches }) => !excluded.includes(bug) && matches(expected),
    )?.bug ?? null
  );
}

/** Like {@link findTransportBug}, but only for what an HTTP client's encodings do. */
export async function findWrapping(expected: Uint8Array, actual: Uint8Array): Promise<Bug | null> {
  const found = possibleWrappings(actual).find(({ matches }) => matches(expected));
  if (found !== undefined) return found.bug;
  // The comparison of texts names other line ends itself.
  const mayBeField = !isText(expected) && areEqual(asTextField(expected), actual);
  return mayBeField ? findTransportBug(expected, actual) : null;
}
