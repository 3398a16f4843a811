/** A mistake at one line of a YAML file: a layout or a `lab.yaml`. */
export class LayoutError extends Error {
  constructor(file: string, line: number, message: string) {
    super(`${file}:${line}: ${message}`);
    this.name = "LayoutError";
  }
}

export interface SourceLocation {
  readonly file: string;
  readonly line: number;
}

export function refuse({ file, line }: SourceLocation, message: string): never {
  throw new LayoutError(file, line, message);
}
