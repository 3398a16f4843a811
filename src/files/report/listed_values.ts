import { hex, hexOffset } from "../../base/hex.ts";
import { isText } from "../../base/pasted/contents.ts";
import { escapeNonAscii, losslessText } from "../../base/text/lossless_text.ts";
import { plural } from "../../base/text/plural.ts";
import { isUtf8Text } from "../../base/utf8_bytes.ts";
import { fieldLines } from "../../dumps/layout/annotate.ts";
import { visible } from "../../report/text_parts/visible.ts";
import { type Path, type PathStep, pathText } from "../../trees/path.ts";
import { memberOf } from "../../trees/selection.ts";
import { NO_NODE } from "../../trees/tree.ts";
import { wrappedContentKind } from "../diff/binary/inner_names.ts";
import type { OpenedFile } from "../diff/binary/opened_file.ts";
import type { BinaryTree } from "../formats/binary/binary_tree.ts";
import { DecodeError } from "../formats/binary/decode_error.ts";
import { CONTENT } from "../formats/binary/node_type.ts";

/** One line of `assay annotate` for a binary format. Its path is valid for `--ignore`. */

interface Row {
  /** The outer or unpacked file that `start` and `end` refer to. */
  readonly file: OpenedFile;
  /** The path of that unpacked file; null for the file itself. */
  readonly inside: Path | null;
  readonly start: number;
  readonly end: number;
  readonly path: Path;
  /**
   * `line` and `bytes` are for files without a binary format, and for the data after a parse error.
   */
  readonly kind: "value" | "line" | "bytes" | "fault";
  readonly value: string;
  readonly style?: string | undefined;
}

/** Unnamed bytes are listed in rows of this size, so that a diff marks only the changed row. */
const PART_BYTES = 32;

function* rowsOf(file: OpenedFile, inside: Path | null = null): Generator<Row> {
  const { bytes, read } = file;
  const place = { file, inside, path: inside ?? [] };
  if (read !== null) yield* rowsOfNode(file, inside, read.tree, read.tree.root, place.path);
  const parseError = read?.tree.parseError;
  if (read && !parseError) return;
  const from = parseError?.offset ?? 0;
  if (read && parseError) {
    const value = `can't be read as ${read.format} from byte ${from} on: ${parseError.message}`;
    yield { ...place, start: from, end: from, kind: "fault", value };
  }
  const kind = read === null && isText(bytes) ? "line" : "bytes";
  const isEscaped = kind === "line" && !isUtf8Text(bytes);
  for (let start = from, end = 0; start < bytes.length; start = end) {
    end = Math.min(
      kind === "line" ? bytes.indexOf(0x0a, start) + 1 || Infinity : start + PART_BYTES,
      bytes.length,
    );
    const part = bytes.subarray(start, end);
    const value = kind === "line" ? losslessText(part).replace(/\n$/, "") : hex(part);
    yield { ...place, start, end, kind, value: isEscaped ? escapeNonAscii(value) : value };
  }
}

function* rowsOfNode(
  file: OpenedFile,
  inside: Path | null,
  tree: BinaryTree,
  node: number,
  path: Path,
): Generator<Row> {
  const [shape, parts, { style }] = [tree.shape(node), tree.parts(node), tree.about(node)];
  const row = { file, inside, start: tree.lead(node), end: tree.end(node), path, style };
  const packed = file.packed.get(node);
  if (packed instanceof DecodeError) {
    yield { ...row, end: row.start, kind: "fault", value: `can't be unpacked: ${packed.message}` };
  } else if (packed !== undefined) {
    const value = `${plural(packed.bytes.length, "byte")}, unpacked`;
    yield { ...row, end: row.start, kind: "value", value };
    yield* rowsOf(packed, path);
  } else if (parts.length === 0) yield { ...row, kind: "value", value: tree.show(node) };
  else {
    const value = shape === "list" ? "[…]" : "{…}";
    // A container's own bytes are those before its first child.
    const end = Math.max(row.start, tree.lead(parts[0] as number));
    if (style) yield { ...row, end, kind: "value", value };
    const nameCounts = new Map<string, number>();
    const wrapped =
      node === tree.root && wrappedContentKind([tree]) !== null
        ? memberOf(tree, node, CONTENT)
        : NO_NODE;
    for (const [i, part] of parts.entries()) {
      const step =
        shape === "list"
          ? stepToElement(tree, node, part, i)
          : stepToMember(tree.name(part), nameCounts);
      const isWrapped = part === wrapped;
      yield* rowsOfNode(file, inside, tree, part, isWrapped ? path : [...path, step]);
    }
  }
}

function stepToElement(tree: BinaryTree, list: number, part: number, index: number): PathStep {
  const { key } = tree.about(list);
  const member = key === undefined ? NO_NODE : memberOf(tree, part, key);
  return key === undefined || member === NO_NODE ? { index } : { key, value: tree.show(member) };
}

function stepToMember(name: string, nameCounts: Map<string, number>): PathStep {
  const repeat = nameCounts.get(name) ?? 0;
  nameCounts.set(name, repeat + 1);
  return { name, repeat };
}

/** Formats a row without its offset, bytes or line number, which an insertion would shift. */
function describeRow({ path, kind, value, style, start }: Row): string {
  const name = pathText(path);
  if (kind === "line") return visible(`${name} | ${value}`.trimStart());
  if (kind === "bytes") return visible(`${name}@${hexOffset(start)} = ${value}`);
  if (kind === "fault") return visible(`${name || "the file"} ${value}`);
  return visible(`${name || "the file"} = ${value}${style ? ` (${style})` : ""}`);
}

/**
 * A line for each value with its offset, bytes, path and value. Offsets in a packed file count its
 * unpacked bytes.
 */
export function* valuesAsText(file: OpenedFile): Generator<string> {
  for (const row of rowsOf(file)) {
    // Only values get a hex column; the other rows already show their bytes.
    const end = row.kind === "value" ? row.end : row.start;
    yield* fieldLines(row.file.bytes, row.start, end, describeRow(row));
  }
}

/**
 * Lists one name and value per line. Ends with the file's hash, so that git also shows changes that
 * affect no value.
 */
export function* valuesByName(file: OpenedFile, sha256: string): Generator<string> {
  for (const row of rowsOf(file)) yield `${describeRow(row)}\n`;
  yield `SHA-256 of the file: ${sha256}\n`;
}

/** `{"fields":[…]}`, a line for each value. */
export function* valuesAsJson(file: OpenedFile): Generator<string> {
  yield `{"format":${JSON.stringify(file.read?.format ?? null)},"fields":[`;
  let separator = "";
  for (const { inside, start, end, path, kind, value, style } of rowsOf(file)) {
    const field = {
      offset: start,
      size_bytes: end - start,
      field: pathText(path),
      type: kind,
      value,
    };
    yield `${separator}\n${JSON.stringify({ ...field, style, inside: inside ? pathText(inside) : undefined })}`;
    separator = ",";
  }
  yield `\n],"fault":${JSON.stringify(listParseErrors(file)[0] ?? null)}}\n`;
}

export function listParseErrors(file: OpenedFile): string[] {
  const hasParseError = ({ read, packed }: OpenedFile): boolean =>
    read?.tree.parseError != null ||
    [...packed.values()].some(
      (innerFile) => innerFile instanceof DecodeError || hasParseError(innerFile),
    );
  const parseErrors: string[] = [];
  for (const row of hasParseError(file) ? rowsOf(file) : [])
    if (row.kind === "fault") parseErrors.push(describeRow(row));
  return parseErrors;
}
