import { closeSync, openSync, readSync } from "node:fs";
import { statsOf } from "../../system/files.ts";

/**
 * Recognises the reports of `exam`, `random`, `verify` and `diff` by their content. `is_old_report`
 * in post_dumps.sh does the same for the curl job's reports.
 */

/** How much of each end of a file is read. */
const SAMPLE_BYTES = 4096;

const TOTALS =
  /(\d passed, \d+ failed, \d+ in trouble|\d random runs? agree;|Nothing was compared:|\d of \d+ programs passed).*\n$/;

/**
 * How each format starts and ends. Both must match, because a log may embed a report in other text.
 */
const SIGNATURES: Readonly<Record<string, readonly [start: RegExp, end: RegExp]>> = {
  // A text report starts with a count, a score, a table or a padded label.
  text: [
    /^(\S+: )?(\d+ of \d+ (case|random run)|\d+ passed, |Passing |(case|FAILED|TROUBLE|ENDED|[a-z ]{8}) {2})/,
    TOTALS,
  ],
  verdict: [/^(MATCH|MISMATCH|TRUNCATED|TRAILING-BYTES|NO VERDICT) {2}\S/, /\n$/],
  severalFiles: [/^.+ and .+ (agree|all differ)[;\n]/, /\n$/],
  json: [
    /^\{\s+("programs": \[\s+\{\s+"name": .*\s+"exam": \{\s+)?"program": .*\s+"lab": .*\s+"suite": .*\s+"answer": /,
    /\n\}\n$/,
  ],
  markdown: [/^## Assay: /, /(\n|, )engine .*\n$/],
  junit: [/^<\?xml .*\n<testsuites name="Assay" /, /<\/testsuites>\n$/],
  sarif: [/^\{\s+"\$schema": [^{]*\{\s+"tool": \{\s+"driver": \{\s+"name": "Assay",/, /\n\}\n$/],
  github: [/^::(error|notice) title=/, TOTALS],
  // Stored reports may have version 14.
  tap: [/^TAP version 1[34]\n/, TOTALS],
  html: [/^<!doctype html>\n(<.*\n)+<title>Assay: /, /<\/html>\n$/],
};

/**
 * Whether a file is an earlier run's report, or is empty, as a cleared report is. False if in
 * doubt.
 */
export function isOldReport(file: string): boolean {
  const stats = statsOf(file);
  if (!stats?.isFile()) return false;
  if (stats.size === 0) return true;
  try {
    const head = readSample(file, 0);
    const tail = readSample(file, Math.max(0, stats.size - SAMPLE_BYTES));
    return Object.values(SIGNATURES).some(([start, end]) => start.test(head) && end.test(tail));
  } catch {
    return false;
  }
}

function readSample(file: string, position: number): string {
  const descriptor = openSync(file, "r");
  try {
    const sample = Buffer.alloc(SAMPLE_BYTES);
    return sample.toString("utf8", 0, readSync(descriptor, sample, { position }));
  } finally {
    closeSync(descriptor);
  }
}
