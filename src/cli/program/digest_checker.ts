import { createHash } from "node:crypto";
import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import type { Feed } from "../../diagnose/digests/feed.ts";
import type { Output } from "../../front_door/verdict/outputs.ts";
import { checkedDigests, uncheckedOutput } from "../../front_door/verdict/outputs.ts";
import { readFailedStart, unreadableDigests } from "../../front_door/verdict/read_outputs.ts";
import { parseHashLine } from "../../labs/digests/digest_line.ts";
import type { Scenario } from "../../labs/lab.ts";
import { StepLineCounter } from "../../recorded/digest_list.ts";
import type { DigestsCheck } from "../../report/exam/exam.ts";
import type { DigestsReport } from "../../report/runs/digests_report.ts";
import type { StateOracle } from "../oracles/state_oracle.ts";
import { NoResponseError, OracleError } from "../usage.ts";
import type { TimedProgram } from "./program.ts";
import { LineSplitter, ProgramFailure, streamOutput } from "./program_feed.ts";

export interface DigestCheckResult {
  /** Missing for a run without steps. */
  readonly output?: Output;
  /** null if the digests weren't compared. */
  readonly check: DigestsCheck | null;
  /** The full report; null if the digests match or weren't compared. */
  readonly report: DigestsReport | null;
}

/** The UTF-8 bytes, read as Latin-1. */
const BYTE_ORDER_MARK = "\xef\xbb\xbf";

/** No line in the contract's format is longer. */
const MAX_LINE_BYTES = 80;

const NO_DIGESTS: DigestCheckResult = { check: null, report: null };

/**
 * Compares a program's digests with the expected ones, if it has --digests. Tolerates other line endings, other separators and empty
 * lines; `assay contract` reports those.
 */
export class DigestChecker {
  /** Whether the program has refused --digests in any scenario. */
  wasRefused = false;
  private readonly timed: TimedProgram;
  private readonly oracle: StateOracle;

  constructor(timed: TimedProgram, oracle: StateOracle) {
    this.timed = timed;
    this.oracle = oracle;
  }

  async compare(scenario: Scenario): Promise<DigestCheckResult> {
    const { steps, flags, listed } = scenario;
    if (steps === 0) return NO_DIGESTS;
    const expected_sha256 = listed?.digests_sha256 || null;
    const print = streamOutput(this.timed, `${flags} --digests`);
    const digests = new PrintedDigests(print, steps);
    try {
      // Most outputs match the hash in the suite, so short ones are buffered and hashed first, which avoids a simulation.
      const feed = steps > LIMITS.kept_lines ? digests.feed : await digests.buffer(expected_sha256);
      const isKnown = expected_sha256 !== null && digests.sha256 === expected_sha256;
      const report = isKnown ? null : await this.oracle.onDigests(scenario, feed, false);
      // Too many or too few lines are a mismatch even if each is correct: the run ends in the wrong step.
      const verdict = report === null || report.verdict === "match" ? "match" : "mismatch";
      const first = report?.first_divergence ?? null;
      const check = {
        verdict,
        expected_sha256,
        actual_sha256: digests.sha256 as string,
        first_step: first?.step ?? null,
        agrees_again: first?.agrees_again ?? null,
        extra_lines: digests.lines - steps,
      } as const;
      return { output: checkedDigests(check), check, report: verdict === "match" ? null : report };
    } catch (error) {
      this.wasRefused ||= error instanceof ProgramFailure && error.trouble.kind === "refused";
      return { ...NO_DIGESTS, output: uncomparedOutput(error, digests) };
    }
  }
}

function uncomparedOutput(
  error: unknown,
  { parseError, looksLikeDigests }: PrintedDigests,
): Output {
  if (error instanceof ProgramFailure) return readFailedStart(error, "--digests");
  if (!(error instanceof OracleError || error instanceof Problem)) throw error;
  if (parseError !== null) return unreadableDigests({ parseError, looksLikeDigests });
  const why = `the oracle gave no report on the digests: ${error.message}`;
  // An oracle that answers may be too old for digests, or the run beyond its limits.
  return error instanceof NoResponseError ? uncheckedOutput(why) : { kind: "skipped", why };
}

/** Streams the output of --digests, normalising it to the contract's format and hashing it. */
class PrintedDigests {
  lines = 0;
  /** The first line that can't be read, and what was expected; null if there is none. */
  parseError: string | null = null;
  /** null until everything was printed. */
  sha256: string | null = null;
  private readonly print: Feed;
  private readonly printed = new LineSplitter((line, index) => this.take(line, index));
  private readonly steps: number;
  private readonly count = new StepLineCounter();
  private readonly hash = createHash("sha256");
  private read: string[] = [];

  constructor(print: Feed, steps: number) {
    this.print = print;
    this.steps = steps;
  }

  /** Whether the output is an attempt at digests, rather than something unrelated. */
  get looksLikeDigests(): boolean {
    return this.lines > 0 || this.count.looksLikeDigests(this.steps);
  }

  /** Throws a Problem if a line can't be read. */
  readonly feed: Feed = async (push) => {
    const pass = async (text: Uint8Array): Promise<void> => {
      if (text.length > 0) await push(text);
    };
    await this.print((chunk) => pass(this.normalise(chunk)));
    await pass(this.finish());
  };

  /** The lines that this chunk completes, in the contract's format. */
  private normalise(chunk: Uint8Array): Uint8Array {
    this.printed.push(chunk as Buffer);
    const text = Buffer.from(this.read.join(""), "latin1");
    this.read = [];
    this.hash.update(text);
    return text;
  }

  /** Returns the last line if it has no LF. Throws a Problem if any line couldn't be read. */
  private finish(): Uint8Array {
    const text = this.normalise(Buffer.from("\n"));
    if (this.lines === 0) this.parseError ??= "it has no lines";
    if (this.parseError !== null) throw new Problem("invalid-body", [{ detail: this.parseError }]);
    this.sha256 = this.hash.digest("hex");
    return text;
  }

  private take(whole: string, index: number): void {
    const text = index === 0 ? whole.replace(BYTE_ORDER_MARK, "") : whole;
    if (text.trim() === "") return;
    this.count.take(text);
    const line = parseHashLine(text);
    if (line !== null) this.lines++;
    if (this.parseError !== null) return;
    const next = line === null ? this.lines : this.lines - 1;
    if (line?.step === next) this.read.push(`${line.step} ${line.sha256}\n`);
    else {
      const shown = JSON.stringify(text.trim().slice(0, 80));
      this.parseError = `line ${index + 1} is ${shown}; expected "${next} <64 hex digits>"`;
    }
  }

  /** Buffers the whole output, and returns a feed that replays it. Output with the expected hash needn't be parsed. */
  async buffer(expected_sha256: string | null): Promise<Feed> {
    const unparsed: Uint8Array[] = [];
    const chunks: Uint8Array[] = [];
    const parse = (): void => {
      for (const chunk of unparsed.splice(0)) chunks.push(this.normalise(chunk));
    };
    const asPrinted = createHash("sha256");
    let size = 0;
    await this.print(async (chunk) => {
      asPrinted.update(chunk);
      unparsed.push(chunk);
      size += chunk.length;
      // Parsing drops what isn't a digest, so endless output doesn't fill the memory.
      if (size > this.steps * MAX_LINE_BYTES) parse();
    });
    if (asPrinted.digest("hex") === expected_sha256) {
      [this.sha256, this.lines] = [expected_sha256, this.steps];
      return (push) => push(Buffer.concat(unparsed));
    }
    parse();
    chunks.push(this.finish());
    return (push) => push(Buffer.concat(chunks));
  }
}
