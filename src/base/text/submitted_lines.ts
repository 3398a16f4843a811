import { concatenated } from "../bytes.ts";
import { Problem } from "../errors.ts";
import { LIMITS } from "../limits.ts";
import { utf8Bytes } from "../utf8_bytes.ts";
import { ENCODING_BYTES, encodingOf, hasUtf8Bom, utf16Length } from "./input_text.ts";
import { isIgnorableLine } from "./line_cells.ts";

const LINE_FEED = 0x0a;
const CARRIAGE_RETURN = 0x0d;
const SPACES: readonly (number | undefined)[] = [0x20, 0x09, CARRIAGE_RETURN];

/**
 * Splits streamed text into lines. Each line is passed on as UTF-8 and is valid only during the
 * call. Accepts the same encodings and skips the same lines as `InputText`. Buffers only one line.
 */
export class SubmittedLines {
  /** The current line's number (from 1), and its byte offset in the original input. */
  number = 1;
  offset = 0;
  /** Lines passed on so far, including the current one. */
  count = 0;
  private readonly take: (line: Uint8Array) => Promise<void>;
  /** Describes a valid line, for error messages. */
  private readonly expected: string;
  private readonly pending: Uint8Array;
  private readonly isExact: boolean;
  private length = 0;
  /** Buffers the first bytes until the encoding can be detected; null after that. */
  private head: Uint8Array | null = new Uint8Array(0);
  /** Null unless the text is UTF-16. */
  private decoder: InstanceType<typeof TextDecoder> | null = null;

  /**
   * Set `isExact` for raw program output: every line is passed on, and loses only its LF or CR LF.
   */
  constructor(
    maxBytes: number,
    expected: string,
    take: (line: Uint8Array) => Promise<void>,
    isExact = false,
  ) {
    this.pending = new Uint8Array(maxBytes);
    this.isExact = isExact;
    this.expected = expected;
    this.take = take;
  }

  /** Takes the next bytes. The caller may reuse the chunk afterwards. */
  async push(chunk: Uint8Array): Promise<void> {
    if (this.head === null) return this.read(chunk);
    const head = this.head.length === 0 ? chunk : concatenated([this.head, chunk]);
    if (head.length < ENCODING_BYTES) this.head = head.slice();
    else await this.begin(head);
  }

  /** Ends the text. The last line may lack its LF. */
  async finish(): Promise<void> {
    if (this.head !== null) await this.begin(this.head);
    const content = this.length === 0 ? null : this.currentLine();
    if (content !== null) await this.take(content);
  }

  /** Creates an error for the current line. `what` completes "line N …". */
  malformed(what: string, expected = this.expected): Problem {
    const detail = `line ${this.number} ${what}; expected ${expected}`;
    return new Problem("invalid-body", [{ offset: this.offset, detail }]);
  }

  private begin(head: Uint8Array): Promise<void> {
    this.head = null;
    const encoding = this.isExact ? "utf-8" : encodingOf(head);
    if (encoding !== "utf-8")
      this.decoder = new TextDecoder(encoding, { fatal: false, ignoreBOM: true });
    return this.read(head);
  }

  private async read(rawChunk: Uint8Array): Promise<void> {
    const { decoder } = this;
    const chunk =
      decoder === null ? rawChunk : utf8Bytes(decoder.decode(rawChunk, { stream: true }));
    let start = 0;
    for (;;) {
      const end = chunk.indexOf(LINE_FEED, start);
      this.append(chunk.subarray(start, end < 0 ? chunk.length : end));
      if (end < 0) return;
      const content = this.currentLine();
      if (content !== null) await this.take(content);
      this.endLine();
      start = end + 1;
    }
  }

  private append(bytes: Uint8Array): void {
    if (this.length + bytes.length > this.pending.length) {
      const before = this.pending.subarray(0, this.length);
      const hasCarriageReturn = [before, bytes].some((part) => part.includes(CARRIAGE_RETURN));
      const why = hasCarriageReturn ? ": the lines end with CR alone, not with LF" : "";
      throw this.malformed(`has more than ${this.pending.length} bytes${why}`);
    }
    this.pending.set(bytes, this.length);
    this.length += bytes.length;
  }

  /**
   * Returns the current line, trimmed unless `isExact`; null if it is skipped as empty or a
   * comment.
   */
  private currentLine(): Uint8Array | null {
    const line = this.pending.subarray(0, this.length);
    const content = this.isExact ? withoutFinalReturn(line) : trimmed(line);
    if (!this.isExact && isIgnorable(content)) {
      if (this.number - this.count <= LIMITS.silent_lines) return null;
      const others = `like ${LIMITS.silent_lines} lines before it`;
      throw this.malformed(`is empty or a comment, ${others}`);
    }
    this.count++;
    return content;
  }

  private endLine(): void {
    const line = this.pending.subarray(0, this.length);
    this.number++;
    this.offset += this.decoder === null ? line.length + 1 : 2 * (utf16Length(line) + 1);
    this.length = 0;
  }
}

/** The bytes that an ignorable line can start with: `#`, `,`, `;` and the `s` of `sep=`. */
const IGNORABLE_FIRST_BYTES = new Set([0x23, 0x2c, 0x3b, 0x73, 0x53]);

function isIgnorable(content: Uint8Array): boolean {
  const [first] = content;
  return (
    first === undefined ||
    (IGNORABLE_FIRST_BYTES.has(first) && isIgnorableLine(new TextDecoder().decode(content)))
  );
}

function withoutFinalReturn(line: Uint8Array): Uint8Array {
  return line.at(-1) === CARRIAGE_RETURN ? line.subarray(0, -1) : line;
}

function trimmed(line: Uint8Array): Uint8Array {
  const hasMark = hasUtf8Bom(line);
  let [start, end] = [hasMark ? 3 : 0, line.length];
  while (start < end && SPACES.includes(line[start])) start++;
  while (start < end && SPACES.includes(line[end - 1])) end--;
  return line.subarray(start, end);
}
