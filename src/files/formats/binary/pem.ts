import { bytesOfBase64 } from "../../../base/base64.ts";
import { withLf } from "../../../base/bytes.ts";
import { TEXT_ENCODING } from "../../../base/pasted/contents.ts";
import { matchAt } from "../../../base/pasted/notation.ts";
import { joinPhrases, METADATA_TEXT } from "./archive.ts";
import type { BinaryFormat } from "./binary_format.ts";
import { DecodeError } from "./decode_error.ts";
import type { BinaryNodeTable } from "./node_table.ts";
import { CONTENT, type NodeType } from "./node_type.ts";

const BLOCK: NodeType = { shape: "record", style: "plain text", form: TEXT_ENCODING };
const BLOCK_WITH_BOM: NodeType = { ...BLOCK, style: "text after a byte order mark (BOM)" };
/** In concatenated files, each block may have its own byte order mark. */
const BOM = "\xef\xbb\xbf";
const BEGIN = /(?<=^|^\xef\xbb\xbf)-----BEGIN ([ -~]{0,200}?)-----(?=[ \t]*[\r\n])/gm;
/** RFC 1421 headers, as in OpenSSL's old encrypted keys. An empty line follows them. */
const FIRST_HEADER = /[ \t]*\r?\n[\w-]+:/y;
const EMPTY_LINE = /\n\r?\n/g;
const LINE_END = /[ \t]*(\r\n|\r|\n|$)/y;
const USUAL_WIDTH = 64;

/** PEM (RFC 7468): blocks of base64, mostly of DER, in any text. */
export const PEM: BinaryFormat = {
  read({ bytes }, out) {
    // Decode as Latin-1, so that string indexes are byte offsets.
    const text = new TextDecoder("latin1").decode(bytes);
    let [at, begin] = [0, matchAt(BEGIN, text, 0)];
    if (begin === null) throw new DecodeError(0, "no line begins with -----BEGIN");
    while (begin !== null) {
      const hasMark = text.startsWith(BOM, at);
      out.open(hasMark ? BLOCK_WITH_BOM : BLOCK, at);
      addText(out, "text_before", hasMark ? at + BOM.length : at, begin.index);
      at = readBlock(text, begin, out);
      begin = matchAt(BEGIN, text, at);
      if (begin === null) addText(out, "text_after", at, text.length);
      out.close(begin === null ? text.length : at);
    }
  },
};

/**
 * Adds text as a member, with CRLF converted to LF so that line ends are only a spelling
 * difference.
 */
function addText(out: BinaryNodeTable, name: string, start: number, end: number): void {
  const text = withLf(out.bytes.subarray(start, end));
  if (start < end) out.member(name).value(METADATA_TEXT, start, end, text);
}

/** Reads one block, and returns the offset after its last line. */
function readBlock(text: string, begin: RegExpExecArray, out: BinaryNodeTable): number {
  const [line, label = ""] = begin;
  const after = begin.index + line.length;
  const labelEnd = after - "-----".length;
  const labelBytes = out.bytes.subarray(labelEnd - label.length, labelEnd);
  out.member("label").value({ isText: true }, labelEnd - label.length, labelEnd, labelBytes);
  const lastLine = `-----END ${label}-----`;
  const end = text.indexOf(lastLine, after);
  if (end < 0) throw new DecodeError(after, `missing ${lastLine}`);
  const hasHeaders = matchAt(FIRST_HEADER, text, after) !== null;
  const start = hasHeaders ? Math.min(end, matchAt(EMPTY_LINE, text, after)?.index ?? end) : after;
  addText(out, "headers", after, start);
  const body = text.slice(start, end);
  const content = decodeBase64(body, start);
  const ending = matchAt(LINE_END, text, end + lastLine.length)?.[0] ?? "";
  const [first = "", second] = body.trim().split(/[\r\n]+/, 2);
  const width = second === undefined ? Math.max(USUAL_WIDTH, first.length) : first.length;
  const usualEnd = body.includes("\r\n") ? "\r\n" : "\n";
  const style = joinPhrases([
    "base64",
    second === undefined && width > USUAL_WIDTH ? "one line" : `lines of ${width} characters`,
    usualEnd === "\n" ? "LF" : "CRLF",
    ending !== usualEnd &&
      (ending === "" ? "no final line end" : `${JSON.stringify(ending)} at the end`),
  ]);
  // OpenSSH keys and encrypted keys aren't DER.
  const isDer = !hasHeaders && content[0] === 0x30;
  const packed = { fileName: "", ...(isDer && { as: "der" }), unpack: () => content };
  out.member(CONTENT).value({ style }, start, end, packed);
  return end + lastLine.length + ending.length;
}

function decodeBase64(body: string, start: number): Uint8Array {
  const wrong = body.search(/[^A-Za-z\d+/= \t\r\n]/);
  if (wrong >= 0) throw new DecodeError(start + wrong, "invalid base64 character");
  const bytes = bytesOfBase64(body);
  if (bytes === null) throw new DecodeError(start, "invalid base64 length or padding");
  return bytes;
}
