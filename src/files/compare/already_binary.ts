import { areEqual } from "../../base/bytes.ts";
import type { RunContext } from "../../base/run_context.ts";
import { recogniseBinaryFormat } from "../diff/binary/recognise.ts";
import { TOP } from "../formats/binary/node_table.ts";
import { type BinaryRow, matchesExtension } from "../formats/index.ts";

/** A file that looks like bytes encoded as text. `decoded` is null if decoding failed. */
export interface EncodedFile {
  readonly name: string;
  readonly bytes: Uint8Array;
  readonly decoded: Uint8Array | null;
}

/**
 * Whether files that look like hex or base64 are already in the binary format. For example, `cabc`
 * is CBOR for "abc".
 */
export async function areAlreadyBinary(
  files: readonly EncodedFile[],
  row: BinaryRow,
  runContext?: RunContext,
): Promise<boolean> {
  const readAll = async (all: readonly Uint8Array[]) => {
    const { read } = await recogniseBinaryFormat(
      all,
      [{ row, sign: "option" }],
      undefined,
      runContext,
    );
    return read?.files.every(({ parseError }) => parseError === null) ? read.files : null;
  };
  const parsedFiles = await readAll(files.map(({ bytes }) => bytes));
  if (parsedFiles === null) return false;
  // Require a single top-level value, because almost any text parses as a sequence of small
  // numbers.
  const areSingle = parsedFiles.every(({ table }) => table.parts(TOP, 2).length === 1);
  const areNamed = matchesExtension(
    row,
    files.map(({ name }) => name),
  );
  if (areSingle && areNamed) return true;
  if (!areSingle && !areNamed) return false;
  // When in doubt, decode only if the results are valid files that still differ.
  const decoded = files.flatMap((file) => file.decoded ?? []);
  const [expected, actual] = decoded;
  if (decoded.length < files.length || (expected && actual && areEqual(expected, actual)))
    return true;
  return (await readAll(decoded)) === null;
}
