import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { SubmittedLines } from "../../base/text/submitted_lines.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { ascii } from "../../dumps/layout/value.ts";
import { isDigestsHeading } from "../../labs/digests/digest_line.ts";
import type { StepDigest, StepRange } from "../../labs/digests/digests.ts";
import type { Scenario } from "../../labs/lab.ts";
import { withArticle } from "../../labs/parts/parameter_types.ts";
import type { ExpectedDigests } from "./expected_digests.ts";
import { ComparisonSettled } from "./feed.ts";

/**
 * With --digests, a program prints one line per step: `33 <64 hex digits>`. JSON and spreadsheet
 * rows are accepted too. The lines may begin at any step and cover only every n-th step; the first
 * two lines determine the start and stride.
 */

/**
 * How digests compare with the expected ones. Only `mismatch` means that a line is wrong.
 * `truncated` digests end too early, and `partial` ones lack lines at the beginning or in between.
 * Missing lines prove nothing.
 */
export type DigestsVerdict = "match" | "mismatch" | "truncated" | "partial" | "trailing-lines";

/**
 * Why each line has the previous step's digest: the program numbers from 1, or its run lags by a
 * step. The two can only be distinguished if the digests include step 0 or are exactly steps 1 to
 * N.
 */
export type ShiftCause = "numbering" | "run" | "undecided";

/** The first wrong line of the digests. */
export interface DigestsDivergence {
  readonly step: number;
  /** The number of the line, from 1. */
  readonly line: number;
  readonly expected_sha256: string;
  readonly actual_sha256: string;
  /** The previous line's step; null for the first line. */
  readonly last_agreeing_step: number | null;
  /** How many lines are wrong, including this one, and the first step that is correct again. */
  readonly differing_lines: number;
  readonly agrees_again: number | null;
  readonly last_differing_step: number;
  /**
   * Set if every line from this one on has the digest of the previous (-1) or next (1) step.
   * `lines` is their number.
   */
  readonly shift: {
    readonly steps: -1 | 1;
    readonly lines: number;
    readonly cause: ShiftCause;
  } | null;
  /** Whether the step before this one is known to be correct. */
  readonly is_exact: boolean;
}

export interface DigestsComparison {
  readonly verdict: DigestsVerdict;
  /** The number of lines within the run, their first and last steps, and their stride. */
  readonly lines: number;
  readonly first_step: number | null;
  readonly last_step: number | null;
  readonly stride: number;
  /** The first step missing at the end; null if none is. */
  readonly missing_from: number | null;
  /** How many expected lines are missing. */
  readonly missing_lines: number;
  /** How many lines are for steps after the run's end. */
  readonly extra_lines: number;
  readonly divergence: DigestsDivergence | null;
}

export interface CheckedLine extends StepDigest {
  readonly agrees: boolean;
}

export interface DigestsLimits {
  readonly lines: number;
  /** Only a simulation hashes anything. */
  readonly hashed_bytes?: number;
  /** Stops this many lines after the first wrong one, unless the digests may only be shifted. */
  readonly later_lines?: number;
}

const DECODER = new TextDecoder();

export function wholeRun({ steps }: Scenario): StepRange {
  return { from: 0, until: steps, stride: 1 };
}

/**
 * Compares streamed digests with the expected ones. Chunks can have any size, and memory is bounded.
 * Throws a Problem for the first line that is invalid or exceeds a limit. The caller must always
 * call {@link end}.
 */
export class DigestsComparator {
  private readonly limits: DigestsLimits;
  private readonly part: StepRange;
  private readonly digests: ExpectedDigests;
  private readonly submitted: SubmittedLines;
  private first: number | null = null;
  private last: number | null = null;
  private lastOfRun: number | null = null;
  private stride: number;
  private lines = 0;
  private extra = 0;
  private divergence: Omit<
    DigestsDivergence,
    "differing_lines" | "agrees_again" | "last_differing_step" | "shift" | "is_exact"
  > | null = null;
  private differing = 0;
  private lastDiffering = 0;
  private agreesAgain: number | null = null;
  /** Whether all lines from the mismatch on still match the step before, or the step after. */
  private isEarlier = false;
  private isLater = false;
  /** Whether the lines so far are numbered from 1 and each matches the step before its number. */
  private isNumberedFromOne: boolean;
  /** Whether every line so far matches the step before its own. */
  private isAllEarlier = true;
  /** The checked lines that are within the run; null beyond LIMITS.kept_lines. */
  checked: CheckedLine[] | null = [];
  /** A line that is yet to be compared with the step after it. */
  private pending: StepDigest | null = null;

  /** `part` is the range of steps that the digests must cover. */
  constructor(
    digests: ExpectedDigests,
    part: StepRange,
    limits: DigestsLimits = { lines: LIMITS.digest_lines },
    isExact = false,
  ) {
    const take = (line: Uint8Array): Promise<void> => this.take(line);
    this.submitted = new SubmittedLines(digests.maxLineBytes, digests.lineFormat, take, isExact);
    this.digests = digests;
    this.part = part;
    this.stride = part.stride;
    // Only digests of the whole run can show whether the program counts from 1.
    this.isNumberedFromOne = part.from === 0 && part.stride === 1 && part.until === digests.steps;
    this.limits = limits;
  }

  /** Compares the next chunk. The caller may reuse its buffer afterwards. */
  push(chunk: Uint8Array): Promise<void> {
    return this.submitted.push(chunk);
  }

  /** Call this after pushing the last chunk. */
  async finish(): Promise<DigestsComparison> {
    if (!this.isSettled) await this.submitted.finish();
    await this.comparePending();
    const { from, until, stride } = this.part;
    const next = this.last === null ? from : this.last + this.stride;
    const missing_from = this.extra === 0 && next < until ? next : null;
    const missing_lines = Math.ceil((until - from) / stride) - this.lines;
    return {
      verdict: this.verdict(missing_from, missing_lines),
      lines: this.lines,
      first_step: this.first,
      last_step: this.lastOfRun,
      stride: this.stride,
      missing_from,
      missing_lines,
      extra_lines: this.extra,
      divergence: this.divergence && {
        ...this.divergence,
        differing_lines: this.differing,
        agrees_again: this.agreesAgain,
        last_differing_step: this.lastDiffering,
        shift: this.shift(),
        is_exact:
          this.divergence.step === this.digests.first ||
          this.divergence.step - 1 === this.divergence.last_agreeing_step,
      },
    };
  }

  /** Releases the correct run. */
  end(): void {
    this.digests.end();
  }

  private verdict(missingFrom: number | null, missingLines: number): DigestsVerdict {
    if (this.divergence !== null) return "mismatch";
    if (missingFrom !== null) return "truncated";
    if (this.extra > 0) return "trailing-lines";
    return missingLines > 0 ? "partial" : "match";
  }

  /**
   * Detects digests that are shifted by one step. A shifted run needs two wrong lines, because many
   * steps change nothing, so one line may match a neighbour by chance.
   */
  private shift(): DigestsDivergence["shift"] {
    const lines = this.lines - (this.divergence as { line: number }).line + 1;
    if (this.isNumberedFromOne && this.last === this.digests.steps) {
      return { steps: -1, lines, cause: "numbering" };
    }
    if (this.differing < 2 || !(this.isEarlier || this.isLater)) return null;
    if (!this.isEarlier) return { steps: 1, lines, cause: "run" };
    const isDecided = this.first === 0 || !this.isAllEarlier;
    return { steps: -1, lines, cause: isDecided ? "run" : "undecided" };
  }

  private async take(bytes: Uint8Array): Promise<void> {
    const text = DECODER.decode(bytes);
    if (this.submitted.count === 1 && isDigestsHeading(text)) return;
    const line = this.parse(text);
    const { offset } = this.submitted;
    if (this.count > this.limits.lines) {
      const { lines } = this.limits;
      throw new Problem("invalid-body", [
        {
          offset,
          detail: `the body has more than ${lines} lines; send fewer steps, or every n-th line`,
        },
      ]);
    }
    await this.compare(line);
    if (!this.isSettled) return;
    this.checked = null;
    throw new ComparisonSettled();
  }

  private get isSettled(): boolean {
    if (this.divergence === null || this.isEarlier || this.isLater) return false;
    return this.lines - this.divergence.line >= (this.limits.later_lines ?? Infinity);
  }

  /** The number of the current line, from 1, counting only digest lines. */
  private get count(): number {
    return this.lines + this.extra + 1;
  }

  private parse(text: string): StepDigest {
    const { submitted, count } = this;
    const line = this.digests.parse(text);
    if (line === null) {
      throw submitted.malformed(`is ${JSON.stringify(ascii(utf8Bytes(text)).slice(0, 80))}`);
    }
    this.requirePart(line.step);
    if (this.last === null) return line;
    const expected = this.last + this.stride;
    if (line.step === expected) return line;
    // The second line may skip ahead, which sets the stride.
    if (count === 2 && line.step > expected) return line;
    const { stepName } = this.digests;
    const wanted =
      count === 2 ? `${withArticle(stepName)} after ${this.last}` : `${stepName} ${expected}`;
    throw submitted.malformed(`is for ${stepName} ${line.step}`, wanted);
  }

  /** Rejects a line whose step is before the requested range or off its stride. */
  private requirePart(step: number): void {
    const { from, stride } = this.part;
    if (step >= from && (step - from) % stride === 0) return;
    const { stepName } = this.digests;
    const every = stride === 1 ? "or later" : `plus a multiple of ${stride}`;
    const why = from === this.digests.first && step < from ? "as recorded" : "to match the query";
    throw this.submitted.malformed(
      `is for ${stepName} ${step}`,
      `${stepName} ${from} ${every}, ${why}`,
    );
  }

  private async compare(line: StepDigest): Promise<void> {
    const { count } = this;
    if (count === 2) this.stride = line.step - (this.first as number);
    this.first ??= line.step;
    this.isNumberedFromOne &&= line.step === count && line.step <= this.digests.steps;
    if (line.step >= this.part.until) {
      this.extra++;
      this.last = line.step;
      // With numbering from 1, this line must match the run's last step, which is still buffered.
      this.isNumberedFromOne &&= line.sha256 === (await this.digests.of(line.step - 1));
      return;
    }
    this.lines++;
    this.lastOfRun = line.step;
    await this.comparePending();
    const before = await this.digests.of(line.step - 1);
    const expected = await this.digests.of(line.step);
    const agrees = line.sha256 === expected;
    if (this.lines > LIMITS.kept_lines) this.checked = null;
    this.checked?.push({ ...line, agrees });
    if (agrees && this.divergence !== null) this.agreesAgain ??= line.step;
    if (!agrees) {
      this.differing++;
      this.lastDiffering = line.step;
      this.diverge(line, expected);
    }
    if (line.sha256 !== before) {
      this.isEarlier = false;
      this.isAllEarlier = false;
      this.isNumberedFromOne = false;
    }
    if (this.isLater) this.pending = line;
    this.last = line.step;
  }

  private diverge({ step, sha256 }: StepDigest, expected_sha256: string): void {
    if (this.divergence !== null) return;
    const [line, last_agreeing_step] = [this.submitted.number, this.last];
    this.divergence = { step, line, expected_sha256, actual_sha256: sha256, last_agreeing_step };
    this.isEarlier = true;
    this.isLater = true;
  }

  /**
   * Compares the pending line with the next step's digest. Skips the run's last step, which has no
   * successor.
   */
  private async comparePending(): Promise<void> {
    const { pending } = this;
    this.pending = null;
    if (pending === null || pending.step + 1 >= this.digests.steps) return;
    if (pending.sha256 !== (await this.digests.of(pending.step + 1))) this.isLater = false;
  }
}
