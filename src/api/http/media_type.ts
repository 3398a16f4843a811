import { Problem } from "../../base/errors.ts";
import { originOf } from "./origin.ts";

/** The type that curl --data-binary sends for every body. Accepted where listed; errors mention it only if it is described. */
export const FORM_TYPE = "application/x-www-form-urlencoded";
export const JSON_TYPE = "application/json";
export const BYTES_TYPE = "application/octet-stream";
export const MULTIPART_TYPE = "multipart/form-data";
/** An endpoint that lists this accepts every type. */
export const ANY_TYPE = "*/*";

/** Describes a body of a media type. The function gets the oracle's origin. */
export type Description = string | ((origin: string) => string);

/**
 * The media type of a body in lower case, without parameters (RFC 9110, section 8.3.1); "" if the request has none, which is
 * accepted. Throws `unsupported-media-type` unless `accepted` has the type. `is` describes such a body for the error message.
 */
export function requireMediaType(
  contentType: string | undefined,
  accepted: Readonly<Record<string, { readonly is?: Description }>>,
  url = "",
): string {
  const essence = contentType?.split(";", 1)[0]?.trim().toLowerCase() ?? "";
  if (essence === "" || Object.hasOwn(accepted, essence) || ANY_TYPE in accepted) return essence;
  const named = Object.entries(accepted).filter(
    ([type, { is }]) => type !== FORM_TYPE || is !== undefined,
  );
  const expected = named.map(([type, { is }]) => {
    const words = typeof is === "function" ? is(originOf(url)) : is;
    return words === undefined ? type : `${type} (${words})`;
  });
  throw new Problem(
    "unsupported-media-type",
    [
      {
        header: "Content-Type",
        detail: `Content-Type is ${JSON.stringify(essence.slice(0, 80))}; expected ${expected.join(" or ")}`,
      },
    ],
    { "Accept-Post": named.map(([type]) => type).join(", ") },
  );
}
