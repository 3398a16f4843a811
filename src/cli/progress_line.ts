/** A log gets a new line after this time. */
const LOG_INTERVAL_MILLISECONDS = 5_000;

interface ProgressStream {
  readonly isTTY?: boolean;
  write(text: string): unknown;
}

/** Announces long work, and counts its items: in place on a terminal, and in a log with a plain line now and then. */
export class ProgressLine {
  private readonly total: number;
  private readonly stream: ProgressStream;
  private done = 0;
  private loggedAt = performance.now();

  constructor(title: string, total: number, stream: ProgressStream = process.stderr) {
    this.total = total;
    this.stream = stream;
    stream.write(`${title}\n`);
  }

  advance(): void {
    const text = `  ${++this.done} of ${this.total}`;
    if (this.stream.isTTY) this.stream.write(`\r${text}`);
    else if (performance.now() - this.loggedAt >= LOG_INTERVAL_MILLISECONDS) {
      this.loggedAt = performance.now();
      this.stream.write(`${text}\n`);
    }
  }

  end(): void {
    if (this.stream.isTTY) this.stream.write("\r\u001b[K");
  }
}
