import { fromBase64Url, toBase64Url } from "../../../base/base64.ts";
import { concatenated } from "../../../base/bytes.ts";
import { LIMITS } from "../../../base/limits.ts";
import { shellWord } from "../../../base/text/shell_word.ts";
import { utf8Bytes } from "../../../base/utf8_bytes.ts";
import {
  COMPARE_OPTIONS,
  type CompareOption,
  type CompareOptions,
  givenValues,
  type OptionValue,
  optionsFrom,
} from "../../../files/diff/compare_options.ts";
import type { InputFile, InputLayout, WholeResult } from "../../engine/protocol.ts";

/**
 * The options stored in a link's header. The layout is excluded, because it has its own editor and
 * is stored after the files.
 */
export type LinkedOptions = Omit<CompareOptions, "layout">;
export const LINKED_OPTIONS = COMPARE_OPTIONS.filter(
  ({ name }) => name !== "layout",
) as readonly (CompareOption & { readonly name: keyof LinkedOptions })[];

/** Two files to compare (null until chosen), their layout and its imports, and other options. */
export interface FileSet extends LinkedOptions {
  readonly files: readonly [InputFile | null, InputFile | null];
  readonly layouts: readonly InputLayout[];
}

export const NO_FILES: FileSet = { files: [null, null], layouts: [] };

export interface PackedLink {
  /** Null if there is nothing to link to, or too much. */
  readonly text: string | null;
  readonly hasFiles: boolean;
}

export interface LinkedSet extends FileSet {
  /** Set if the files are only a part of the comparison. */
  readonly whole?: WholeResult | undefined;
}

/** The first line of the packed data, as JSON. The files' bytes follow it. */
interface LinkHeader extends LinkedOptions {
  /** The format's version. It is 2 with `whole`, so that no reader can overlook that field. */
  readonly assay: 1 | 2;
  readonly whole?: WholeResult | undefined;
  readonly files: readonly (readonly [name: string, size: number] | null)[];
  /** Whether each file is pasted text. Absent if neither is. */
  readonly pasted?: readonly boolean[];
  readonly layouts: readonly (readonly [name: string, size: number])[];
  /** Whether the second file is XORed with the first, so that it compresses as mostly zeros. */
  readonly is_second_xored: boolean;
}

/** Packs a comparison. If only a part of it fits, that is the result of the whole. */
export async function packLink(set: LinkedSet): Promise<PackedLink> {
  const { files, layouts, whole } = set;
  const hasFiles = files.some((file) => file !== null);
  const text = hasFiles || layouts.length > 0 ? await packFiles(set) : null;
  if (text !== null || whole === undefined) return { text, hasFiles };
  const withOptions = await packFiles({ ...set, files: NO_FILES.files });
  // If even the layout is too large, the result must still say what it depends on.
  const lines = [...whole.lines, ...describeOptions(set, whole)];
  const bare = { ...NO_FILES, whole: { ...whole, lines } };
  return { text: withOptions ?? (await packFiles(bare)), hasFiles: false };
}

/** Returns a line with the options as `assay diff` takes them, or no line if there are none. */
export function describeOptions({ layouts, ...options }: FileSet, whole?: WholeResult): string[] {
  const given = givenValues({ ...options, ...whole?.folders?.selection, layout: layouts });
  const flags = given.map(([{ name }, value]) => `--${name} ${shellWord(value)}`);
  return flags.length === 0 ? [] : [`compared with ${flags.join(" ")}`];
}

/** Compresses the files into a string for a link. Returns null if it would be too long. */
export async function packFiles({ files, layouts, ...rules }: LinkedSet): Promise<string | null> {
  const [a, b] = files;
  if ((a?.bytes.length ?? 0) + (b?.bytes.length ?? 0) > LIMITS.shown_dump_bytes) return null;
  const texts = layouts.map(({ name, text }) => ({ name, bytes: utf8Bytes(text) }));
  const sized = ({ name, bytes }: InputFile) => [name, bytes.length] as const;
  const pasted = files.map((file) => file?.isPasted === true);
  const packed = await Promise.all(
    [true, false].map(async (is_second_xored) => {
      const head: LinkHeader = {
        assay: rules.whole === undefined ? 1 : 2,
        files: files.map((file) => file && sized(file)),
        ...(pasted.includes(true) && { pasted }),
        layouts: texts.map(sized),
        ...rules,
        is_second_xored,
      };
      const second = b && (is_second_xored ? xored(b.bytes, a?.bytes) : b.bytes);
      const parts = [a?.bytes, second, ...texts.map(({ bytes }) => bytes)];
      const all = [utf8Bytes(`${JSON.stringify(head)}\n`), ...parts.filter((part) => part != null)];
      return transformBytes(new CompressionStream("deflate-raw"), concatenated(all));
    }),
  );
  const [shortest] = packed.sort((left, right) => left.length - right.length);
  if (shortest === undefined || shortest.length * 4 > LIMITS.linked_files_characters * 3)
    return null;
  return toBase64Url(shortest);
}

/** Unpacks the files of a link. Throws if the text is damaged or incomplete. */
export async function unpackFiles(text: string): Promise<LinkedSet> {
  const packed = fromBase64Url(text);
  if (packed === null) throw new Error("no base64url");
  const all = await transformBytes(new DecompressionStream("deflate-raw"), packed);
  const end = all.indexOf(0x0a);
  const head: LinkHeader = JSON.parse(new TextDecoder().decode(all.subarray(0, end)));
  if (head.assay !== 1 && head.assay !== 2) throw new Error("another version");
  let at = end + 1;
  const take = ([name, size]: readonly [string, number]): InputFile => {
    const bytes = all.slice(at, at + size);
    if (bytes.length !== size) throw new Error("cut");
    at += size;
    return { name: String(name), bytes };
  };
  const [a = null, second = null] = head.files.map(
    (file, i) => file && { ...take(file), ...(head.pasted?.[i] === true && { isPasted: true }) },
  );
  const isXored = second !== null && head.is_second_xored;
  const b = isXored ? { ...second, bytes: xored(second.bytes, a?.bytes) } : second;
  const layouts = head.layouts.map((layout) => {
    const { name, bytes } = take(layout);
    return { name, text: new TextDecoder().decode(bytes) };
  });
  const options = optionsFrom(({ name, kind }) =>
    name === "layout" || head[name] === undefined ? undefined : coerceOption(kind, head[name]),
  );
  const whole = head.assay === 2 && { whole: coerceWhole(head.whole as WholeResult) };
  return { files: [a, b], layouts, ...options, ...whole };
}

function coerceWhole({ verdict, lines, names, folders }: WholeResult): WholeResult {
  const isKnown = verdict === "match" || verdict === "mismatch";
  const whole = { verdict: isKnown ? verdict : "no verdict", lines: lines.map(String) } as const;
  if (folders === undefined) return names ? { ...whole, names: names.map(String) } : whole;
  const { ignore = [], only = [] } = folders.selection;
  const selection = { ignore: ignore.map(String), only: only.map(String) };
  return { ...whole, folders: { names: folders.names.map(String), selection } };
}

/** Coerces a value from an untrusted link to the option's type. Throws if a list isn't an array. */
function coerceOption(kind: CompareOption["kind"], value: unknown): OptionValue {
  if (kind === "flag") return value === true;
  if (kind === "text") return String(value);
  if (kind === "list") return (value as unknown[]).map(String);
  return (value as InputLayout[]).map(({ name, text }) => ({ name: `${name}`, text: `${text}` }));
}

function xored(bytes: Uint8Array, other: Uint8Array = new Uint8Array()): Uint8Array {
  return bytes.map((byte, i) => byte ^ (other[i] ?? 0));
}

/** Pipes bytes through a stream. Limits the output, since a link could unpack to gigabytes. */
async function transformBytes(
  stream: CompressionStream | DecompressionStream,
  bytes: Uint8Array,
): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  let size = 0;
  const source = new Blob([bytes as BlobPart]).stream();
  const reader = source.pipeThrough(stream as ReadableWritablePair<Uint8Array, never>).getReader();
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return concatenated(parts);
    parts.push(value);
    size += value.length;
    if (size > 2 * LIMITS.body_bytes) throw new Error("too large");
  }
}
