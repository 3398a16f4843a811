import { CRASH_PATTERNS, type CrashKind } from "../../base/text/error_output.ts";

/** This many bytes of the beginning are kept, and as many of the end. */
const END_BYTES = 2048;
/** The most that is kept of a line that reports a crash, before the match and from it on. */
const REPORT_BYTES = 500;

/** Keeps what matters of error output of any length: both ends, and the first report of each kind of crash. */
export class ErrorExcerpt {
  private head = Buffer.alloc(0);
  private tail = Buffer.alloc(0);
  private bytes = 0;
  /** The text that hasn't been searched for good, with a character for each byte. */
  private window = "";
  private readonly reports = new Map<CrashKind, string>();

  push(chunk: Buffer): void {
    this.bytes += chunk.length;
    const missing = END_BYTES - this.head.length;
    this.head = Buffer.concat([this.head, chunk.subarray(0, missing)]);
    this.tail = Buffer.concat([this.tail, chunk.subarray(missing)]).subarray(-END_BYTES);
    this.window += chunk.toString("latin1");
    if (this.window.length < 2 * END_BYTES) return;
    // A report near the end may go on in the next chunk.
    this.search(this.window.length - REPORT_BYTES);
    // The space keeps the middle of a line from counting as its beginning.
    this.window = ` ${this.window.slice(-2 * REPORT_BYTES)}`;
  }

  toString(): string {
    const hidden = this.bytes - this.head.length - this.tail.length;
    if (hidden === 0) return Buffer.concat([this.head, this.tail]).toString();
    this.search(this.window.length);
    const ends = `${this.head}\n(${hidden} bytes omitted)\n${this.tail}`;
    const lost = [...this.reports.values()].filter((report) => !ends.includes(report));
    return [...lost, ends].join("\n");
  }

  /** Keeps each report's line and the next, where Rust and C++ print the reason. */
  private search(until: number): void {
    const { window, reports } = this;
    for (const [kind, pattern] of CRASH_PATTERNS) {
      const at = reports.has(kind) ? -1 : window.search(pattern);
      if (at < 0 || at >= until) continue;
      const from = Math.max(window.lastIndexOf("\n", at) + 1, at - REPORT_BYTES);
      const lines = window.slice(from, at + REPORT_BYTES).split("\n", 2);
      reports.set(kind, Buffer.from(lines.join("\n"), "latin1").toString());
    }
  }
}
