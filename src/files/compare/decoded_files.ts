import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { splitAs } from "../../base/pasted/encodings.ts";
import type { RunContext } from "../../base/run_context.ts";
import { BINARY_FORMATS } from "../formats/index.ts";
import type { EncodedFile } from "./already_binary.ts";

export interface NamedFile {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** Whether the user pasted this as text. Pasted text is always decoded. */
  readonly isPasted?: boolean;
  /** Whether a later command couldn't read these bytes from `name`, as with a pipe. */
  readonly hasNoPath?: boolean;
  /**
   * Whether this is known to be the correct dump of its run. By default, any expected dump of a
   * built-in suite is.
   */
  readonly isKnownCorrect?: boolean | undefined;
}

export interface DecodedFile extends Omit<NamedFile, "isPasted"> {
  /** The text encoding that was decoded, such as hex; null if the file is used unchanged. */
  readonly form: string | null;
  /** For pasted text, a command-line argument that decodes to the same bytes. */
  readonly argument?: string;
}

/** Whether `as` asks to decode files that are hex, base64 or lists of numbers. */
export function isDecoding(as: string | undefined): boolean {
  return splitAs(as).encoding !== undefined || BINARY_FORMATS.some(({ name }) => name === as);
}

/**
 * Decodes one or two files according to `as`. If it names an encoding, every text file is decoded.
 * If it names a binary format, files are decoded only if they look encoded and aren't already in
 * that format.
 *
 * Throws a Problem with an item for each invalid file, whose parameter is `expected` for the first
 * file and `actual` for the second.
 */
export async function decodeFiles<const Files extends readonly NamedFile[]>(
  files: Files,
  as: string | undefined,
  runContext?: RunContext,
): Promise<{ readonly [I in keyof Files]: DecodedFile }> {
  const shouldDecode = isDecoding(as);
  const decoded =
    shouldDecode || files.some(({ isPasted }) => isPasted)
      ? await decode(files, as, runContext)
      : files.map(undecoded);
  return decoded as { readonly [I in keyof Files]: DecodedFile };
}

function undecoded({ isPasted: _, ...file }: NamedFile): DecodedFile {
  return { ...file, form: null };
}

async function decode(
  files: readonly NamedFile[],
  as: string | undefined,
  runContext: RunContext | undefined,
) {
  const reader = await import("../../base/pasted/read_pasted.ts");
  const { encoding } = splitAs(as);
  const maxBytes = runContext?.isServed ? LIMITS.served_unpacked_bytes : LIMITS.body_bytes;
  const textOf = ({ bytes, isPasted }: NamedFile): string | null => {
    if (isPasted) return new TextDecoder().decode(bytes);
    const text = isDecoding(as) ? reader.textIn(bytes) : null;
    // Don't decode what may be a protobuf message with a hex hash in its first field. Its tag (0a)
    // and length look like a newline and a space or digit.
    return encoding === undefined && text?.startsWith("\n") && !text.endsWith("\n") ? null : text;
  };
  const texts: (string | null)[] = [];
  for (const file of files) {
    texts.push(textOf(file));
    if (runContext?.counter.shouldYieldAfter(file.bytes.length)) await runContext.pause();
  }
  const forms = reader.detectNotations(texts, encoding);
  const decoded: DecodedFile[] = [];
  const printed: EncodedFile[] = [];
  const issues: { parameter: string; detail: string }[] = [];
  for (const [i, file] of files.entries()) {
    const [text, form] = [texts[i] ?? "", forms[i] ?? null];
    const { name, isPasted } = file;
    const refuse = (issue: string) =>
      issues.push({ parameter: i === 0 ? "expected" : "actual", detail: `${name} ${issue}` });
    if (form === null) {
      // PEM stays undecoded, because its format reader parses the text.
      const isRefused = isPasted && !text.includes("-----BEGIN ");
      if (isRefused) refuse("can't be read as bytes; expected hex, base64 or a list of numbers");
      decoded.push(undecoded(file));
      continue;
    }
    if (runContext?.counter.shouldYieldAfter(text.length)) await runContext.pause();
    const bytes = reader.readPasted(text, form, maxBytes);
    printed.push({ ...file, decoded: bytes instanceof Uint8Array ? bytes : null });
    if (bytes instanceof Uint8Array) {
      const argument = isPasted && { argument: reader.inOneLine(text, form, bytes) };
      decoded.push({ name, bytes, form: form.name, hasNoPath: true, ...argument });
      continue;
    }
    const { line, column, message } = bytes;
    const detected = reader.detectNotation(text);
    const other =
      detected !== null && detected !== form && reader.readPasted(text, detected, maxBytes);
    const advice = other instanceof Uint8Array ? `. Try --as ${detected?.encodings[0]}` : "";
    refuse(`can't be read as ${form.name}: line ${line}, column ${column}: ${message}${advice}`);
  }
  const row = BINARY_FORMATS.find(({ name }) => name === as);
  if (row && printed.length > 0 && !files.some(({ isPasted }) => isPasted)) {
    const { areAlreadyBinary } = await import("./already_binary.ts");
    if (await areAlreadyBinary(printed, row, runContext)) return files.map(undecoded);
  }
  if (issues.length > 0) throw new Problem("invalid-parameters", issues);
  return decoded;
}
