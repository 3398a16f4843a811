import type { Content } from "../../base/pasted/contents.ts";
import type { RunContext } from "../../base/run_context.ts";
import { byteString } from "../../base/text/byte_characters.ts";
import { type DetectedFormats, detectFormats } from "../formats/index.ts";
import type { TwoFiles } from "./files_findings.ts";
import type { FormatSettings } from "./format_diff.ts";

/**
 * Detects the possible formats of two files. Small binary files often look like text, so a magic
 * number or file name takes priority. If that format parses neither file, they are treated as text,
 * like a `.pb` in protobuf's text format.
 */
export async function recogniseFiles(
  files: TwoFiles,
  settings: Pick<FormatSettings, "as" | "fileNames" | "start">,
  runContext?: RunContext,
): Promise<DetectedFormats> {
  const kind = detectFormats(files, settings);
  const { contents, binary } = kind;
  const [first] = binary;
  if (contents[0].encoding === null || !first || first.row.isText || settings.start) return kind;
  if (first.sign === "name" && contents.every(isHexText)) return { ...kind, binary: [] };
  const { recogniseBinaryFormat } = await import("./binary/recognise.ts");
  const { read } = await recogniseBinaryFormat(files, binary, undefined, runContext);
  if (read === null) return { ...kind, binary: [] };
  return { ...detectFormats(files, { as: "bytes" }), binary };
}

/**
 * Whether a file is at least 8 bytes written in hex. The digits often parse as a run of small
 * values, but a real run is hardly ever that long.
 */
function isHexText({ bytes }: Content): boolean {
  const text = byteString(bytes, 0, bytes.length);
  return /^(\s*[\da-f]{2}){8}/i.test(text) && /[a-f]/i.test(text) && !/[^\da-f\s]/i.test(text);
}
