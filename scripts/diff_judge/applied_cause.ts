import type { FilesCause } from "../../src/files/diff/layout/causes/files_cause.ts";
import { isOrderCauseTrue } from "./applied_order.ts";
import type { DumpPair } from "./dump_pair.ts";
import { typeName } from "./model.ts";
import type { Leaf, ParseResult } from "./read_values.ts";
import { encodeFloat, encodeInteger, NO_QUIRKS, writePattern } from "./write_values.ts";

/** A cause that changes individual fields, regardless of their position. */
type FieldCause = Exclude<FilesCause, { kind: "padding" | "element-order" }>;

/** Whether applying the reported cause to the expected file gives the actual file. */
export function isCausedBy(
  cause: FilesCause,
  { layout, values, files: [expected, actual] }: DumpPair,
  parsedFiles: readonly [ParseResult, ParseResult],
): boolean {
  if (cause.kind === "element-order") return isOrderCauseTrue(cause, parsedFiles);
  if (cause.kind === "padding") {
    const quirks = { ...NO_QUIRKS, padded: cause.fields };
    return matchesPattern(writePattern(layout, values, quirks, true), actual);
  }
  const [parsed] = parsedFiles;
  // Try each structure type too, because switch cases may share a path and the cause may apply to
  // only one.
  const holders = new Set(parsed.leaves.map(({ holder }) => holder));
  return [null, ...holders].some((holder) =>
    matchesPattern(applyCause(parsed, expected, cause, holder), actual),
  );
}

/** The file's bytes with the cause applied. Ignored bytes are null. */
function applyCause(
  { leaves }: ParseResult,
  file: Uint8Array,
  cause: FieldCause,
  holder: string | null,
): (number | null)[] {
  const written: (number | null)[] = [];
  let done = 0;
  for (const leaf of leaves) {
    const isBits = leaf.kind?.is === "bits";
    // Bit fields may share a byte.
    const bytes = [...file.subarray(Math.max(done, leaf.start), leaf.end)];
    if (isBits && leaf.ignored !== null && leaf.start < done) written[written.length - 1] = null;
    const isAffected = !isBits && leaf.kind !== null && (holder === null || holder === leaf.holder);
    const other = isAffected ? applyCauseToField(leaf, bytes, cause, leaves) : bytes;
    written.push(...(leaf.ignored === null ? other : other.map(() => null)));
    done = Math.max(done, leaf.end);
  }
  return written;
}

function applyCauseToField(
  leaf: Leaf,
  bytes: number[],
  cause: FieldCause,
  leaves: readonly Leaf[],
): number[] {
  const { kind, value } = leaf;
  const isNumber = kind?.is === "whole" || kind?.is === "float";
  const isAffected =
    cause.fields.includes(kindPath(leaf)) &&
    (cause.kind === "nul" ? kind?.is === "text" : isNumber);
  switch (cause.kind) {
    case "byte-order":
      return isAffected ? bytes.toReversed() : bytes;
    case "width": {
      if (kind === null || !isAffected || typeName(kind) !== cause.expected) return bytes;
      const width = Number(/\d/.exec(cause.actual)?.[0]);
      const isLittle = cause.actual.endsWith("le");
      return kind.is === "whole"
        ? encodeInteger({ bytes: width, isLittle }, value as bigint)
        : encodeFloat({ bytes: width === 4 ? 4 : 8, isLittle }, value as number);
    }
    case "nul": {
      const change = cause.isAdded ? 1 : -1;
      if (isAffected) return cause.isAdded ? [...bytes, 0] : bytes.slice(0, -1);
      const text = cause.isCounted ? textCountedBy(leaf, leaves) : null;
      if (text === null || kind?.is !== "whole" || !cause.fields.includes(kindPath(text))) {
        return bytes;
      }
      return encodeInteger(kind, (value as bigint) + BigInt(change));
    }
    case "length": {
      const text = isAffected ? textCountedBy(leaf, leaves)?.value : null;
      if (typeof text !== "string" || kind?.is !== "whole") return bytes;
      const count = cause.unit === "characters" ? [...text].length : text.length;
      return encodeInteger(kind, BigInt(count));
    }
  }
}

/** A field's path without indexes, such as `units[].hp`. */
export function kindPath({ path }: Leaf): string {
  return (path ?? "").replaceAll(/\[\d+\]/g, "[]");
}

/** The string field whose length is stored in `length`, or null. */
function textCountedBy(length: Leaf, leaves: readonly Leaf[]): Leaf | null {
  const [, holder = "", id = ""] = /^(.*?)([^.]*)$/s.exec(length.path ?? "") ?? [];
  const text = leaves.find(({ path, kind }) => {
    const isText = kind?.is === "text" && kind.extent.by === "length" && kind.extent.of === id;
    return isText && path?.startsWith(holder) && !path.slice(holder.length).includes(".");
  });
  return text ?? null;
}

/** Whether a file matches a byte pattern, in which null matches any number of bytes. */
export function matchesPattern(bytes: readonly (number | null)[], file: Uint8Array): boolean {
  // Avoid a regex, which could backtrack for hours if there are many ignored fields.
  const [first = "", ...parts] = bytes
    .map((byte) => (byte === null ? ANY : String.fromCharCode(byte)))
    .join("")
    .split(ANY);
  const text = Buffer.from(file).toString("latin1");
  const last = parts.pop();
  if (last === undefined) return text === first;
  let at = first.length;
  for (const part of parts) {
    const partStart = text.indexOf(part, at);
    if (partStart < 0) return false;
    at = partStart + part.length;
  }
  return text.startsWith(first) && text.slice(at).endsWith(last);
}

/** The wildcard: a character outside Latin-1, so no byte maps to it. */
const ANY = "…";
