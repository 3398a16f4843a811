import { Problem } from "../../base/errors.ts";

/** A form part (RFC 7578) as bytes. The runtime's parser would decode non-file parts as text. */
export interface FormPart {
  readonly name: string;
  /** The file name without folders; null if there is none. */
  readonly filename: string | null;
  readonly bytes: Uint8Array;
}

const DASH = 0x2d;
const CR = 0x0d;
const LF = 0x0a;
/** Maximum size of a part's headers. */
const HEADER_BYTES = 4096;

/** Parses a multipart form. Throws a Problem with the offset of any error. */
export function readParts(
  contentType: string | undefined,
  body: Uint8Array,
  max: number,
): FormPart[] {
  const boundary = /;\s*boundary=(?:"([^"]{1,200})"|([^\s;,"]{1,200}))/i.exec(contentType ?? "");
  if (boundary === null) {
    const detail = "Content-Type has no boundary; let your HTTP client set this header";
    throw new Problem("invalid-header", [{ header: "Content-Type", detail }]);
  }
  const delimiter = new TextEncoder().encode(`--${boundary[1] ?? boundary[2]}`);
  const parts: FormPart[] = [];
  let at = delimiterAfter(body, 0, delimiter);
  if (at < 0) throw malformed("the form's boundary isn't in the body", 0);
  for (;;) {
    const start = at + delimiter.length;
    if (body[start] === DASH && body[start + 1] === DASH) return parts;
    if (parts.length === max) throw malformed(`the form has more than ${max} parts`, at);
    const next = delimiterAfter(body, start, delimiter);
    if (next < 0) throw malformed("the form is truncated: its last boundary is missing", start);
    // The line break before a boundary isn't part of the content.
    parts.push(readPart(body.subarray(start, next - 2), start));
    at = next;
  }
}

/** Whether bytes begin with a boundary and the headers of a form's part. */
export function beginsLikeForm(bytes: Uint8Array): boolean {
  const start = new TextDecoder().decode(bytes.subarray(0, HEADER_BYTES));
  return /^--.+\r\n(.+\r\n)*?content-disposition:/i.test(start);
}

/** Decodes the content if it looks like a file name, sent instead of the file; otherwise null. */
export function asFileName(bytes: Uint8Array): string | null {
  const text = bytes.length > 255 ? "" : new TextDecoder().decode(bytes);
  return /^[^\p{C}\ufffd]+$/u.test(text) ? text : null;
}

/** Finds the next boundary at the start of a line. Returns its offset, or -1. */
function delimiterAfter(body: Uint8Array, from: number, delimiter: Uint8Array): number {
  const isAt = (at: number): boolean => delimiter.every((byte, i) => body[at + i] === byte);
  if (from === 0 && isAt(0)) return 0;
  for (let at = body.indexOf(CR, from); at >= 0; at = body.indexOf(CR, at + 1)) {
    if (body[at + 1] === LF && body[at + 2] === DASH && isAt(at + 2)) return at + 2;
  }
  return -1;
}

function readPart(part: Uint8Array, offset: number): FormPart {
  // Decode one character per byte, so that `end` is an offset in bytes.
  const end = new TextDecoder("latin1").decode(part.subarray(0, HEADER_BYTES)).indexOf("\r\n\r\n");
  if (end < 0) throw malformed("a part has no blank line after its headers", offset);
  const headers = new TextDecoder().decode(part.subarray(0, end));
  const [, disposition = ""] = /^content-disposition:(.*)$/im.exec(headers) ?? [];
  const name = parameterOf(disposition, "name");
  if (name === null) throw malformed("a part has no name in Content-Disposition", offset);
  const [, encoding] =
    /^content-transfer-encoding:\s*(base64|quoted-printable)/im.exec(headers) ?? [];
  if (encoding !== undefined) {
    throw malformed(`${name} is encoded as ${encoding}; expected raw bytes`, offset);
  }
  const filename = parameterOf(disposition, "filename")?.replace(/^.*[\\/]/, "") ?? null;
  return { name, filename, bytes: part.subarray(end + 4) };
}

/** Reads a Content-Disposition parameter; null if it is missing or malformed. */
function parameterOf(disposition: string, name: string): string | null {
  // Also accept RFC 8187's `name*=` form, which Rust's reqwest uses for names with a slash.
  const extended = new RegExp(`;\\s*${name}\\*=utf-8'[\\w-]*'([^\\s;]*)`, "i");
  const pattern = new RegExp(`;\\s*${name}=(?:"((?:\\\\.|[^"\\\\])*)"|([^\\s;]*))`, "i");
  const match = pattern.exec(disposition);
  if (match === null) return percentDecoded(extended.exec(disposition)?.[1]);
  const text = match[1]?.replace(/\\(["\\])/g, "$1") ?? match[2] ?? "";
  return text.replaceAll("%22", '"');
}

function percentDecoded(text: string | undefined): string | null {
  try {
    return text === undefined ? null : decodeURIComponent(text);
  } catch {
    return null;
  }
}

function malformed(detail: string, offset: number): Problem {
  return new Problem("invalid-body", [{ detail, offset }]);
}
