import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { maskCommand } from "../../base/text/masked_commands.ts";
import type { CaseInput } from "../../custom_labs/cases/read_cases.ts";
import { ENGINE_VERSION } from "../../labs/version.ts";
import { findNamedFiles, type NamedFiles } from "../../report/text_parts/printed_files.ts";
import { SHELL } from "../executions/ending.ts";
import { type Output, uncheckedOutput } from "../executions/outputs.ts";
import { formatFinding, formatNote, parseFinding, parseNote } from "./output_note.ts";

export interface ExecutionRequest {
  /** Unique in the suite, and usable as a file name: `3.dump`. */
  readonly name: string;
  readonly flags: string;
  readonly input?: CaseInput | undefined;
  readonly isPerturbed?: boolean;
  /** Whether `{dump}` in the flags is literal text instead of a placeholder. */
  readonly hasFormerRules?: boolean | undefined;
  /** Whether the output is the file at `{dump}`, not stdout. */
  readonly readsFile?: boolean;
}

/** `output` is null if the program wrote no file. */
export interface PostedExecution {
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
  /**
   * The program's command if the client is a job, which follows instructions. Null if the client
   * sends everything in one request.
   */
  readonly program: string | null;
  readonly executions: ReadonlyMap<string, PostedExecution>;
  /** The full outputs that the job was asked to upload. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** State from earlier responses, which the job sends back. */
  readonly notes: ReadonlyMap<string, string>;
  /** Whether the job posted only a batch of outputs. It gets a note on each, and no verdict. */
  readonly isPart?: boolean;
}

/** The job must carry out these instructions before its next request. */
export interface Instructions {
  readonly runs: Map<string, ExecutionRequest>;
  readonly sends: Set<string>;
  readonly notes: Map<string, string>;
  /** The names of the outputs to send in each partial post. */
  readonly parts: string[][];
}

/** A placeholder for an output that a later request will bring. It never counts as a pass. */
const PENDING = uncheckedOutput("the output hasn't been compared");

/**
 * The results that a client posted in one request. The oracle is stateless, so it reruns the whole
 * exam on every request. Missing results become instructions for the job. Finished comparisons are
 * saved as notes, which the job sends back.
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
  /** The files that the program's command names. */
  readonly namedFiles: NamedFiles;
  private readonly results: PostedResults;
  private readonly maxComparisons: number;
  private hungExecutions: number | undefined;
  private comparisons = 0;
  /** The outputs that the exam uses, directly or through a saved finding, and their total size. */
  private readonly used = new Set<string>();
  private usedBytes = 0;
  /** The total size of the uploaded outputs that this request has replaced with notes. */
  private notedBytes = 0;
  private partBytes = 0;

  constructor(results: PostedResults, hasSmallParts: boolean) {
    this.results = results;
    this.isPart = results.isPart === true;
    this.isPending = this.isPart;
    this.isJob = results.program !== null;
    this.program = maskCommand(results.program ?? "PROGRAM");
    this.namedFiles = findNamedFiles([this.program]);
    this.maxComparisons = hasSmallParts ? LIMITS.small_suite_part : LIMITS.suite_part;
  }

  has({ name }: ExecutionRequest): boolean {
    return this.results.executions.has(name);
  }

  /** Whether the job killed so many executions that the diagnosis should stop requesting more. */
  get hasHungOften(): boolean {
    this.hungExecutions ??= [...this.results.executions.values()].filter(
      ({ code }) => code === SHELL.timedOut || code === SHELL.overlong,
    ).length;
    return this.hungExecutions >= LIMITS.timed_out_cases;
  }

  /** Looks up an execution's result, without requesting it if it is missing. */
  find(name: string): PostedExecution | undefined {
    return this.results.executions.get(name);
  }

  /**
   * Returns an execution's result. If it is missing, instructs the job to run the program. Throws
   * if the job's next form would then be refused, so that it doesn't run anything in vain.
   */
  execute(request: ExecutionRequest): PostedExecution | undefined {
    const execution = this.results.executions.get(request.name);
    if (execution === undefined && this.isJob && !this.isPart) {
      this.instructions.runs.set(request.name, request);
      this.isPending = true;
      if (this.results.executions.size + this.instructions.runs.size > LIMITS.job_starts) {
        const detail = `the suite needs more than ${LIMITS.job_starts} runs of the program, which is the curl job's limit; use assay exam, or split the lab`;
        // After this status, a job that has its results asks again without the search for a cause.
        throw new Problem("body-too-large", [{ detail }]);
      }
    }
    return execution;
  }

  /**
   * Returns a full output. If it is missing, instructs the job to upload it, unless that would
   * exceed the request size limit.
   */
  requestBytes(request: ExecutionRequest): Uint8Array | null {
    const output = this.execute(request)?.output;
    if (output && output.head.length === output.size) return output.head;
    if (output === null || !this.isJob) return null;
    if (!this.use(request.name)) return null;
    this.instructions.sends.add(request.name);
    const file = this.results.files.get(request.name) ?? null;
    this.isPending ||= file === null;
    return file;
  }

  /**
   * Applies `read` to a full output; returns undefined if the output isn't available. Where
   * possible, the result is saved as a note, so that the job uploads the output only once.
   */
  async analyseOnce<Finding>(
    request: ExecutionRequest,
    read: (bytes: Uint8Array) => Promise<Finding>,
  ): Promise<Finding | undefined> {
    // Include the engine version, because a deployment may change the format of findings.
    const name = `${request.name}.${ENGINE_VERSION}`;
    const note = this.note(name);
    if (note !== undefined) {
      // Keep counting the output towards the size limit, or each round would request more outputs.
      this.use(request.name);
      return parseFinding(note) as Finding;
    }
    const { sends } = this.instructions;
    const isNeededWhole = sends.has(request.name);
    const bytes = this.requestBytes(request);
    if (bytes === null) return undefined;
    const finding = await read(bytes);
    const encoded = isNeededWhole || !sends.has(request.name) ? null : formatFinding(finding);
    if (encoded !== null && encoded.length < bytes.length) {
      this.keepNote(name, encoded);
      sends.delete(request.name);
      this.notedBytes += bytes.length;
    }
    return finding;
  }

  /**
   * Forces one more round if large outputs were just replaced with notes. A report carries no
   * notes, and the job repeats its last post for each additional report, so it would otherwise
   * upload those outputs every time.
   */
  deliverFindings(): void {
    this.isPending ||= this.notedBytes > LIMITS.reposted_bytes;
  }

  note(name: string): string | undefined {
    return this.results.notes.get(name) ?? this.instructions.notes.get(name);
  }

  keepNote(name: string, value: string): void {
    if (this.isPart && !this.results.files.has(name)) return;
    if (this.note(name) === undefined) this.instructions.notes.set(name, value);
  }

  /**
   * Runs an expensive comparison once per job, and saves the result as a note. Comparisons beyond
   * the per-request limit are postponed to the next request.
   */
  async compareOnce(
    request: ExecutionRequest,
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

  /** For use inside {@link compareOnce}: calls `read` if the execution's result has been posted. */
  async withExecution(
    request: ExecutionRequest,
    read: (execution: PostedExecution) => Promise<Output>,
  ) {
    const execution = this.execute(request);
    return execution === undefined ? PENDING : read(execution);
  }

  /** For use inside {@link compareOnce}: calls `compare` if the full output has been posted. */
  async withBytes(request: ExecutionRequest, compare: (bytes: Uint8Array) => Promise<Output>) {
    const size = this.execute(request)?.output?.size ?? null;
    const max = LIMITS.recorded_body_bytes;
    if (size === null)
      return uncheckedOutput("the hash isn't enough for a verdict; send the output");
    if (size > max) return uncheckedOutput(`the output has more than ${max} bytes; use assay exam`);
    const bytes = this.results.files.get(request.name) ?? this.requestBytes(request);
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

  private postpone(request: ExecutionRequest): Output {
    if (!this.isJob) {
      const detail = `more than ${this.maxComparisons} outputs must be compared in full; use /post_dumps.sh, which sends them in batches`;
      throw new Problem("work-limit-exceeded", [{ detail }]);
    }
    this.isPending = true;
    const size = this.find(request.name)?.output?.size ?? null;
    if (size !== null && size <= LIMITS.recorded_body_bytes) this.addToPart(request.name, size);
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
