import { CRASH_PATTERNS, withoutColours } from "../../base/text/error_output.ts";

/** How many bytes to keep from each end of stderr. */
const END_BYTES = 2048;
/** How many bytes of a crash report to keep on each side of where its match starts. */
const REPORT_BYTES = 500;
/** Matches the last finished line, and the unfinished one after it, but no overwritten text. */
const LAST_LINES = /(.*\r?\n)?.*$/;

/** Condenses stderr of any length to both ends, plus the first report of each kind of crash. */
export class ErrorExcerpt {
  private head = Buffer.alloc(0);
  private tail = Buffer.alloc(0);
  private bytes = 0;
  /** Recent text that is still to be searched for crash reports, in Latin-1. */
  private window = "";
  private readonly reports = new Map<RegExp, string>();

  push(chunk: Buffer): void {
    this.bytes += chunk.length;
    const missing = END_BYTES - this.head.length;
    this.head = Buffer.concat([this.head, chunk.subarray(0, missing)]);
    this.tail = Buffer.concat([this.tail, chunk.subarray(missing)]).subarray(-END_BYTES);
    this.window += chunk.toString("latin1");
    if (this.window.length < 2 * END_BYTES) return;
    // Leave matches near the end for later: they may continue in the next chunk.
    this.search(REPORT_BYTES);
    // Prepend a space, so that `^` can't match in the middle of a line.
    if (this.window.length > 2 * REPORT_BYTES)
      this.window = ` ${this.window.slice(-2 * REPORT_BYTES)}`;
  }

  toString(): string {
    if (this.bytes === 0) return "";
    const hidden = this.bytes - this.head.length - this.tail.length;
    if (hidden === 0) return Buffer.concat([this.head, this.tail]).toString();
    this.search(0);
    const ends = `${this.head}\n(${hidden} bytes omitted)\n${this.tail}`;
    const plainEnds = withoutColours(ends);
    const lost = [...this.reports.values()].filter((report) => !plainEnds.includes(report));
    return [...lost, ends].join("\n");
  }

  /**
   * Keeps each report's line and its neighbours: Lua and Julia print the reason above it, Rust and
   * C++ below. Skips reports that start in the last `margin` bytes.
   */
  private search(margin: number): void {
    this.window = withoutColours(this.window);
    const { window, reports } = this;
    for (const pattern of Object.values(CRASH_PATTERNS)) {
      const at = reports.has(pattern) ? -1 : window.search(pattern);
      if (at < 0 || at >= window.length - margin) continue;
      const [before = ""] = LAST_LINES.exec(window.slice(Math.max(0, at - REPORT_BYTES), at)) ?? [];
      const after = window.slice(at, at + REPORT_BYTES).split("\n", 2);
      reports.set(pattern, Buffer.from(before + after.join("\n"), "latin1").toString());
    }
  }
}
