import { LIMITS } from "../../../base/limits.ts";
import { type BinaryTree, treesOf } from "../../formats/binary/binary_tree.ts";
import { DecodeError, DecodeLimitError } from "../../formats/binary/decode_error.ts";
import { inflaterFor } from "../../formats/binary/inflate.ts";
import type { Inflate } from "../../formats/binary/node_type.ts";
import { detectFormats } from "../../formats/index.ts";
import type { FormatSettings } from "../format_diff.ts";
import { innerParseOptions } from "./inner_names.ts";
import { recogniseBinaryFormat } from "./recognise.ts";

/** A parsed file with its packed files unpacked recursively, for listing its values. */
export interface OpenedFile {
  readonly bytes: Uint8Array;
  /** The parsed file; null if it has no binary format. */
  readonly read: { readonly format: string; readonly tree: BinaryTree } | null;
  /** Each packed file by its node, or why it doesn't unpack. */
  readonly packed: ReadonlyMap<number, OpenedFile | DecodeError>;
}

export async function openFile(
  bytes: Uint8Array,
  settings: Pick<FormatSettings, "as" | "reader" | "fileNames">,
  inflate: Inflate = inflaterFor(undefined),
  depth = 0,
): Promise<OpenedFile> {
  const { binary } = detectFormats([bytes, bytes], settings);
  const { read } = await recogniseBinaryFormat([bytes], binary, settings.reader);
  const packed = new Map<number, OpenedFile | DecodeError>();
  if (read === null) return { bytes, read, packed };
  const tree = treesOf(read.files)[0] as BinaryTree;
  for (const nodes = [tree.root]; nodes.length > 0;) {
    const node = nodes.pop() as number;
    for (const part of tree.parts(node)) nodes.push(part);
    const file = tree.packed(node);
    if (file === null) continue;
    try {
      if (depth === LIMITS.nested_files) throw tooDeepError();
      const inside = { ...settings, ...innerParseOptions([file, file], read.name, settings) };
      packed.set(node, await openFile(await file.unpack(inflate), inside, inflate, depth + 1));
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
      packed.set(node, error);
    }
  }
  return { bytes, read: { format: read.name, tree }, packed };
}

export function tooDeepError(): DecodeLimitError {
  return new DecodeLimitError(0, `packed files are nested more than ${LIMITS.nested_files} deep`);
}
