import { textSha256 } from "../../base/sha256.ts";
import { LineSplitter } from "../../base/text/line_splitter.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import type { Feed } from "../../diagnose/digests/feed.ts";
import { parseHashLine } from "../../labs/digests/digest_line.ts";
import type { DigestsReport } from "../../report/runs/digests_report.ts";
import type { DigestsCheck } from "../exam.ts";
import type { Execution } from "./outputs.ts";
import { type ReadDigests, readFailedExecution, unreadableDigests } from "./read_outputs.ts";

/** The UTF-8 BOM, decoded as Latin-1. */
const BYTE_ORDER_MARK = "\xef\xbb\xbf";

/**
 * Reads the output of --digests in a built-in lab, in chunks of any size. Tolerates CR LF, other
 * separators and empty lines; `assay contract` reports those.
 */
export class PrintedDigests {
  lines = 0;
  /** The first line that can't be read, and what was expected; null if there is none. */
  parseError: string | null = null;
  private readonly splitter = new LineSplitter((line, index) => this.take(line, index));
  private read: string[] = [];
  /** The previous line without its step number: a space and the digest. */
  private ending: string | null = null;

  /** Returns the lines that this chunk completes, in the contract's format. */
  push(chunk: Uint8Array): string {
    if (this.parseError === null) this.splitter.push(chunk);
    const text = this.read.join("");
    this.read = [];
    return text;
  }

  /** Returns the last line if it has no LF. */
  finish(): string {
    const text = this.push(Uint8Array.of(0x0a));
    if (this.lines === 0) this.parseError ??= "the output is empty";
    return text;
  }

  private take(whole: string, index: number): void {
    if (this.parseError !== null) return;
    // A fast path for a repeated digest, since most steps don't change the state.
    if (this.ending !== null && whole === `${this.lines}${this.ending}`) {
      this.lines++;
      this.read.push(`${whole}\n`);
      return;
    }
    const text = index === 0 ? whole.replace(BYTE_ORDER_MARK, "") : whole;
    if (text.trim() === "") return;
    const line = parseHashLine(text);
    if (line?.step === this.lines) {
      this.ending = ` ${line.sha256}`;
      this.read.push(`${this.lines++}${this.ending}\n`);
    } else {
      const shown = JSON.stringify(text.trim().slice(0, 80));
      this.parseError = `line ${index + 1} is ${shown}; expected "${this.lines} <64 hex digits>"`;
    }
  }
}

/** Parses a complete output, and hashes it after normalising it to the contract's format. */
export async function readPrintedDigests(execution: Execution): Promise<ReadDigests> {
  if (execution.kind === "trouble")
    return { output: readFailedExecution(execution, "--digests"), list: null };
  const digests = new PrintedDigests();
  const text = digests.push(execution.stdout) + digests.finish();
  if (digests.parseError !== null)
    return { output: unreadableDigests(digests.parseError, execution.stderr), list: null };
  return {
    output: { kind: "given", sha256: await textSha256(text), isExpected: null },
    list: { first: 0, words: text.match(/\w{64}/g) ?? [] },
  };
}

export function beginsWithDigest(execution: Execution | undefined): boolean {
  const digests = new PrintedDigests();
  if (execution?.kind === "output") digests.push(execution.stdout);
  return digests.lines > 0;
}

/**
 * Decides wrong digests again, by their lines from step `from` on. `verify` compares lines with the
 * whole run.
 */
export async function recheckFromStep(
  from: number,
  whole: DigestsCheck,
  stdout: Uint8Array,
  verify: (feed: Feed) => Promise<DigestsReport>,
): Promise<DigestsCheck> {
  const digests = new PrintedDigests();
  const lines = (digests.push(stdout) + digests.finish()).split(/^/m).slice(from);
  if (lines.length === 0 || digests.parseError !== null) return whole;
  const report = await verify((push) => push(utf8Bytes(lines.join(""))));
  return {
    // Lines are `partial` if all are correct, and only those at the beginning are missing.
    verdict: report.verdict === "partial" ? "match" : "mismatch",
    expected_sha256: whole.expected_sha256,
    actual_sha256: whole.actual_sha256,
    ...locateWrongDigests(report),
    extra_lines: digests.lines - report.steps,
    from_step: from,
  };
}

export function locateWrongDigests({
  first_divergence: first,
  steps,
}: DigestsReport): Pick<DigestsCheck, "first_step" | "agrees_again" | "ends_wrong" | "shift"> {
  return {
    first_step: first?.step ?? null,
    agrees_again: first?.agrees_again ?? null,
    ...(first?.last_differing_step === steps - 1 && { ends_wrong: true }),
    ...(first?.shift && { shift: first.shift.steps }),
  };
}
