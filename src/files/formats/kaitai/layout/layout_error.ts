/** An error in a layout, with its file and line. */
export class LayoutError extends Error {
  constructor(file: string, line: number, message: string) {
    super(`${file}:${line}: ${message}`);
    this.name = "LayoutError";
  }
}

/** The position of something in a layout, for messages. */
export interface SourceLocation {
  readonly file: string;
  readonly line: number;
}

export function refuse({ file, line }: SourceLocation, message: string): never {
  throw new LayoutError(file, line, message);
}
