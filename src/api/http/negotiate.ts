import { parseAccept } from "hono/utils/accept";
import { Problem } from "../../base/errors.ts";

export interface Representation<Name extends string> {
  readonly name: Name;
  readonly mediaType: string;
}

/** The first is the default. */
export type Representations<Name extends string> = readonly [
  Representation<Name>,
  ...Representation<Name>[],
];

export const JSON_OR_TEXT = [
  { name: "json", mediaType: "application/json" },
  { name: "text", mediaType: "text/plain" },
] as const;
export const TEXT_OR_NDJSON = [
  { name: "text", mediaType: "text/plain" },
  { name: "ndjson", mediaType: "application/x-ndjson" },
] as const;

/**
 * Chooses the representation with the highest quality in the Accept header (RFC 9110, section
 * 12.5.1). On a tie, or without the header, the first wins. Throws `not-acceptable`.
 */
export function negotiate<Name extends string>(
  accept: string | undefined,
  representations: Representations<Name>,
): Name {
  if (accept === undefined || accept === "*/*" || accept.trim() === "")
    return representations[0].name;
  const ranges = parseAccept(accept);
  let best: { name: Name; quality: number } | null = null;
  for (const { name, mediaType } of representations) {
    const quality = qualityOf(mediaType, ranges);
    if (quality > (best?.quality ?? 0)) best = { name, quality };
  }
  if (best !== null) return best.name;
  const known = representations.map(({ mediaType }) => mediaType).join(", ");
  throw new Problem("not-acceptable", [
    { header: "Accept", detail: `Accept matches no supported format; expected one of ${known}` },
  ]);
}

/** The quality of the most specific range that includes `mediaType`; 0 if there is none. */
function qualityOf(mediaType: string, ranges: readonly { type: string; q: number }[]): number {
  const [main] = mediaType.split("/");
  for (const covering of [mediaType, `${main}/*`, "*/*"]) {
    const range = ranges.find(({ type }) => type.toLowerCase() === covering);
    if (range !== undefined) return range.q;
  }
  return 0;
}
