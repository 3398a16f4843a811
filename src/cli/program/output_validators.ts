import { createHash } from "node:crypto";
import { LineSplitter } from "../../base/text/line_splitter.ts";
import type { EventRange } from "../../diagnose/events/events_of_run.ts";
import { LineParseError, readEvent } from "../../diagnose/events/read_event.ts";
import type { Scenario } from "../../labs/lab.ts";

/**
 * Validates the format of --digests output, pushed in chunks of any size. Each step has a line,
 * from 0 on: its number, a space, and 64 lower-case hex digits. Doesn't check whether the digests
 * are correct.
 */
export class DigestsValidator {
  readonly digests = new Map<number, string>();
  private readonly wanted: ReadonlySet<number>;
  private readonly printed = new LineSplitter((line, step) => this.take(line, step));
  private wrong: { readonly step: number; readonly text: string } | null = null;

  constructor(wanted: readonly number[] = []) {
    this.wanted = new Set(wanted);
  }

  push(chunk: Uint8Array): void {
    this.printed.push(chunk);
  }

  get lines(): number {
    return this.printed.count;
  }

  /**
   * The format error, or null. Read this after the last chunk. The number of lines isn't checked.
   */
  get parseError(): string | null {
    if (this.lines === 0) return "the output has no lines";
    if (!this.printed.isEnded) return "the last line does not end with a newline";
    if (this.wrong === null) return null;
    const { step, text } = this.wrong;
    return `line ${step + 1} is ${JSON.stringify(text)}; expected "${step} <64 lower-case hex digits>"`;
  }

  private take(line: string, step: number): void {
    if (this.wrong !== null) return;
    const space = line.indexOf(" ");
    const isFormed = line.slice(0, space) === String(step) && /^\d+ [0-9a-f]{64}$/.test(line);
    if (!isFormed) this.wrong = { step, text: line.slice(0, 80) };
    else if (this.wanted.has(step)) this.digests.set(step, line.slice(space + 1));
  }
}

/** The error in the format or line count of a complete --digests output; null if it is valid. */
export function digestsParseError(output: Uint8Array, steps: number): string | null {
  const validator = new DigestsValidator();
  validator.push(output);
  return validator.parseError ?? lengthError(validator, steps);
}

export function lengthError({ lines }: DigestsValidator, steps: number): string | null {
  return lines === steps ? null : `the line count is ${lines}, expected ${steps}`;
}

/**
 * Validates the format of --events output, pushed in chunks of any size: each line is an event of
 * the lab, its step is within the run, and steps never decrease. Doesn't check whether the events
 * are correct.
 */
export class EventsValidator {
  private readonly scenario: Scenario;
  private readonly range: EventRange;
  private readonly rangeHash = createHash("sha256");
  private readonly printed = new LineSplitter((line, index) => this.take(line, index));
  private previousTick = 0;
  private wrong: string | null = null;

  constructor(scenario: Scenario, range: EventRange) {
    this.scenario = scenario;
    this.range = range;
  }

  push(chunk: Buffer): void {
    this.printed.push(chunk);
  }

  /** The format error, or null. Read this after the last chunk. */
  get parseError(): string | null {
    return this.printed.isEnded ? this.wrong : "the last line does not end with a newline";
  }

  /** SHA-256 of the lines of the range. Can be called only once. */
  hashOfRange(): string {
    return this.rangeHash.digest("hex");
  }

  private take(line: string, index: number): void {
    if (this.wrong !== null) return;
    const tick = this.tickOf(line, index);
    if (tick === null) return;
    this.previousTick = tick;
    const { from, until } = this.range;
    if (tick >= from && tick < until) this.rangeHash.update(`${line}\n`, "latin1");
  }

  /** The step of a line. For an invalid line, stores the error and returns null. */
  private tickOf(line: string, index: number): number | null {
    const { lab, steps } = this.scenario;
    const { previousTick } = this;
    const refuse = (what: string): null => {
      this.wrong = `line ${index + 1} ${what}`;
      return null;
    };
    try {
      const tick = readEvent(lab, line)["tick"] as number;
      const stepPhrase = `has ${lab.step_name} ${tick}`;
      if (tick >= steps) return refuse(`${stepPhrase}; expected less than ${steps}`);
      if (tick >= previousTick) return tick;
      return refuse(`${stepPhrase}, but the previous line has ${lab.step_name} ${previousTick}`);
    } catch (error) {
      if (error instanceof LineParseError) return refuse(error.message);
      throw error;
    }
  }
}
