import { latin1Text } from "./byte_characters.ts";

/** Caps the buffer for an unfinished line. Valid lines are shorter. */
const MAX_CHARACTERS = 8_192;

/** Splits a program's streamed output into lines without their LF, using bounded memory. */
export class LineSplitter {
  /** The number of complete lines so far. */
  count = 0;
  private readonly take: (line: string, index: number) => void;
  private rest = "";

  constructor(take: (line: string, index: number) => void) {
    this.take = take;
  }

  push(chunk: Uint8Array): void {
    const lines = latin1Text(chunk).split("\n");
    lines[0] = this.rest + lines[0];
    this.rest = (lines.pop() as string).slice(0, MAX_CHARACTERS);
    for (const line of lines) this.take(line, this.count++);
  }

  /** Whether the output so far ends with a complete line. */
  get isEnded(): boolean {
    return this.rest === "";
  }
}
