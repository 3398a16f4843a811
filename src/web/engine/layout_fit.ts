import { LIMITS } from "../../base/limits.ts";
import { finished } from "../../base/work.ts";
import { decodeFiles } from "../../files/compare/decoded_files.ts";
import { parseLayoutOption } from "../../files/compare/layout_option.ts";
import { readKaitaiDump } from "../../files/formats/kaitai/read_dump.ts";
import type { FolderFile, InputFile, InputLayout } from "./protocol.ts";

/** Whether every file has a constant of the layout, such as a magic number, and no wrong one. */
export async function doesLayoutFit(input: {
  readonly layouts: readonly InputLayout[];
  readonly files: readonly (InputFile | FolderFile)[];
  readonly as: string | undefined;
}): Promise<boolean> {
  const layout = finished(parseLayoutOption(input.layouts));
  if (layout === null) return false;
  for (const file of input.files) {
    const bytes = "bytes" in file ? file.bytes : new Uint8Array(await file.file.arrayBuffer());
    const [decoded] = await decodeFiles([{ ...file, bytes }], input.as);
    // Parse only the start, to limit the work on large files.
    const head = (decoded?.bytes ?? bytes).subarray(0, LIMITS.diagnosed_dump_bytes);
    const read = readKaitaiDump(layout, head);
    const hasConstant = Array.from({ length: read.size }).some((_, row) => {
      const { field, ignored } = read.kind(row);
      return field?.type.kind === "contents" && ignored === null && !read.isUnread(row);
    });
    if (!hasConstant || read.wrongConstants.length > 0) return false;
  }
  return true;
}
