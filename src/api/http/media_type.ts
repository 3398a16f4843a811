import { Problem } from "../../base/errors.ts";
import { originOf } from "./origin.ts";

/** The default type for curl --data-binary. Errors list it only if it has a description. */
export const FORM_TYPE = "application/x-www-form-urlencoded";
export const JSON_TYPE = "application/json";
export const BYTES_TYPE = "application/octet-stream";
export const MULTIPART_TYPE = "multipart/form-data";
/** An endpoint that lists this accepts every type. */
export const ANY_TYPE = "*/*";

/** Describes a body format in error messages. The function form receives the oracle's origin. */
export type Description = string | ((origin: string) => string);

/**
 * Returns a body's media type in lower case, without parameters (RFC 9110, section 8.3.1), or "" if
 * it has none. Throws `unsupported-media-type`, with each type's description, if it isn't in
 * `accepted`.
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
