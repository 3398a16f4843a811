import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { ENGINE_VERSION } from "../../labs/version.ts";
import type { CaseInput } from "../../recorded/read_cases.ts";
import { SHELL } from "../verdict/ending.ts";
import { type Output, uncheckedOutput } from "../verdict/outputs.ts";
import { formatFinding, formatNote, parseFinding, parseNote } from "./output_note.ts";

/** A start of the program that the exam needs. */
export interface StartRequest {
  /** Unique in the suite, and usable as a file name: `3.dump`. */
  readonly name: string;
  readonly flags: string;
  readonly input?: CaseInput | undefined;
  readonly isPerturbed?: boolean;
  /** Whether `{dump}` in the flags is plain text. */
  readonly hasFormerRules?: boolean | undefined;
  /** Whether the output is the file at `{dump}`, not standard output. */
  readonly readsFile?: boolean;
}

/** `output` is null if the program wrote no file. */
export interface PostedStart {
  readonly code: number;
  readonly stderr: string;
  readonly output: PostedOutput | null;
}

export interface PostedOutput {
  readonly sha256: string;
  /** null if the client gave only the hash. */
  readonly size: number | null;
  /** The first bytes, or all of them. */
  readonly head: Uint8Array;
}

export interface PostedResults {
  /** The command of a job that follows instructions; null if the client sends all that it has at once. */
  readonly program: string | null;
  readonly starts: ReadonlyMap<string, PostedStart>;
  /** The whole outputs that the job sent on request. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** State from earlier answers, which the job sends back. */
  readonly notes: ReadonlyMap<string, string>;
  /** Whether the job can post some outputs alone, without all its other results. */
  readonly postsParts?: boolean;
  /** Whether this is such a post. Its answer is a note on each output, and never a verdict. */
  readonly isPart?: boolean;
  /** Whether the job replaces `{dump}` in arguments too, not only in its command. */
  readonly replacesInArguments?: boolean;
}

/** The steps that a job must take before it asks again. */
export interface Instructions {
  readonly runs: Map<string, StartRequest>;
  readonly sends: Set<string>;
  readonly notes: Map<string, string>;
  /** The names of the outputs in each post of a part. */
  readonly parts: string[][];
}

/** Stands in for an output until a later request brings it. It can't pass. */
const PENDING = uncheckedOutput("the output hasn't been compared");

/**
 * A program's results in one request. The oracle remembers nothing, so it conducts the whole exam in every request. Whatever the exam
 * misses becomes an instruction, and comparisons that are done travel with the job as notes.
 */
export class PostedSuite {
  readonly instructions: Instructions = {
    runs: new Map(),
    sends: new Set(),
    notes: new Map(),
    parts: [],
  };
  /** Whether the exam needs another request. */
  isPending = false;
  readonly isJob: boolean;
  readonly isPart: boolean;
  readonly program: string;
  private readonly results: PostedResults;
  private readonly maxComparisons: number;
  private hungStarts: number | undefined;
  private comparisons = 0;
  /** The outputs that the exam uses, whole or by their findings, and their total size. */
  private readonly used = new Set<string>();
  private usedBytes = 0;
  /** The size of the posted outputs whose findings this request has noted. */
  private notedBytes = 0;
  private partBytes = 0;

  constructor(results: PostedResults, hasSmallParts: boolean) {
    this.results = results;
    this.isPart = results.isPart === true;
    this.isPending = this.isPart;
    this.isJob = results.program !== null;
    this.program = results.program ?? "PROGRAM";
    this.maxComparisons = hasSmallParts ? LIMITS.small_suite_part : LIMITS.suite_part;
  }

  has({ name }: StartRequest): boolean {
    return this.results.starts.has(name);
  }

  /** Whether so many starts hung that a search for the cause should ask for no more. */
  get hasHungOften(): boolean {
    this.hungStarts ??= [...this.results.starts.values()].filter(
      ({ code }) => code === SHELL.timedOut,
    ).length;
    return this.hungStarts >= LIMITS.timed_out_cases;
  }

  /** The result of a start, without asking for it. */
  find(name: string): PostedStart | undefined {
    return this.results.starts.get(name);
  }

  /** The result of a start. If it is missing, a job is asked for it. */
  start(request: StartRequest): PostedStart | undefined {
    const start = this.results.starts.get(request.name);
    if (start === undefined && this.isJob && !this.isPart) {
      this.instructions.runs.set(request.name, request);
      this.isPending = true;
    }
    return start;
  }

  /** A whole output. If it is missing, a job is asked for it, unless the exam would use too much. */
  bytes(request: StartRequest): Uint8Array | null {
    const output = this.start(request)?.output;
    if (output && output.head.length === output.size) return output.head;
    if (output === null || !this.isJob) return null;
    if (!this.use(request.name)) return null;
    this.instructions.sends.add(request.name);
    const file = this.results.files.get(request.name) ?? null;
    this.isPending ||= file === null;
    return file;
  }

  /** What `read` finds in a whole output; undefined without that output. A job posts it once, and then a note on the finding. */
  async finding<Finding>(
    request: StartRequest,
    read: (bytes: Uint8Array) => Promise<Finding>,
  ): Promise<Finding | undefined> {
    // After a deployment, findings may have another form.
    const name = `${request.name}.${ENGINE_VERSION}`;
    const note = this.note(name);
    if (note !== undefined) {
      // It still counts, or each round would ask for further outputs.
      this.use(request.name);
      return parseFinding(note) as Finding;
    }
    const { sends } = this.instructions;
    const isNeededWhole = sends.has(request.name);
    const bytes = this.bytes(request);
    if (bytes === null) return undefined;
    const found = await read(bytes);
    const word = isNeededWhole || !sends.has(request.name) ? null : formatFinding(found);
    if (word !== null && word.length < bytes.length) {
      this.keepNote(name, word);
      sends.delete(request.name);
      this.notedBytes += bytes.length;
    }
    return found;
  }

  /** A report brings no notes, and a job repeats its last post for each further report. So that post shouldn't have large outputs. */
  deliverFindings(): void {
    this.isPending ||= this.notedBytes > LIMITS.reposted_bytes;
  }

  note(name: string): string | undefined {
    return this.results.notes.get(name) ?? this.instructions.notes.get(name);
  }

  keepNote(name: string, word: string): void {
    if (this.isPart && !this.results.files.has(name)) return;
    if (this.note(name) === undefined) this.instructions.notes.set(name, word);
  }

  /** Makes a costly comparison only once in a job. Those beyond the limit of one request wait for the next. */
  async once(
    request: StartRequest,
    compare: () => Promise<Output | undefined>,
  ): Promise<Output | undefined> {
    const note = this.note(request.name);
    if (note !== undefined) return parseNote(note);
    if (this.isPart && !this.has(request)) return PENDING;
    if (++this.comparisons > this.maxComparisons) return this.postpone(request);
    const output = await compare();
    if (output !== PENDING) this.keepNote(request.name, formatNote(output));
    return output;
  }

  /** For a comparison in {@link once} that needs a start that may be missing. */
  async withStart(request: StartRequest, read: (start: PostedStart) => Promise<Output>) {
    const start = this.start(request);
    return start === undefined ? PENDING : read(start);
  }

  /** For a comparison in {@link once} that needs the whole output. */
  async withBytes(request: StartRequest, compare: (bytes: Uint8Array) => Promise<Output>) {
    const size = this.start(request)?.output?.size ?? null;
    const max = LIMITS.recorded_body_bytes;
    if (size === null)
      return uncheckedOutput("the hash alone can't decide; send the output itself");
    if (size > max) return uncheckedOutput(`the output has more than ${max} bytes; use assay exam`);
    const bytes = this.results.files.get(request.name) ?? this.bytes(request);
    if (bytes !== null) return compare(bytes);
    return this.instructions.sends.has(request.name) ? PENDING : this.postpone(request);
  }

  /** Counts an output as used, unless the total would no longer fit into one request. */
  private use(name: string): boolean {
    const size = this.used.has(name) ? 0 : (this.find(name)?.output?.size ?? 0);
    if (this.usedBytes + size > LIMITS.recorded_body_bytes) return false;
    this.usedBytes += size;
    this.used.add(name);
    return true;
  }

  private postpone(request: StartRequest): Output {
    if (!this.isJob) {
      const detail = `more than ${this.maxComparisons} outputs must be compared in full; use /post_dumps.sh, which sends them in parts`;
      throw new Problem("work-limit-exceeded", [{ detail }]);
    }
    this.isPending = true;
    const { starts, files, postsParts } = this.results;
    const size = starts.get(request.name)?.output?.size ?? null;
    if (size === null || size > LIMITS.recorded_body_bytes) return PENDING;
    if (postsParts) this.addToPart(request.name, size);
    // If this request needed files, the next one likely does too.
    else if (files.size > 0 && this.instructions.sends.size < this.maxComparisons)
      this.bytes(request);
    return PENDING;
  }

  private addToPart(name: string, size: number): void {
    const { parts } = this.instructions;
    const last = parts.at(-1);
    this.partBytes += size;
    if (last && last.length < this.maxComparisons && this.partBytes <= LIMITS.recorded_body_bytes) {
      last.push(name);
    } else {
      parts.push([name]);
      this.partBytes = size;
    }
  }
}
