/**
 * The bytes don't fit the format, or exceed a limit. The message follows "can't be read from byte
 * 12 on: ".
 */
export class DecodeError extends Error {
  readonly offset: number;

  constructor(offset: number, message: string) {
    super(message);
    this.offset = offset;
  }
}

/** The bytes may be valid, but parsing hit a limit. */
export class DecodeLimitError extends DecodeError {}
