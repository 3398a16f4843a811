import type { RunContext } from "../../base/run_context.ts";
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
  const { recogniseBinaryFormat } = await import("./binary/recognise.ts");
  const { read } = await recogniseBinaryFormat(files, binary, undefined, runContext);
  if (read === null) return { ...kind, binary: [] };
  return { ...detectFormats(files, { as: "bytes" }), binary };
}
