import { LIMITS } from "../../base/limits.ts";
import { describeProcessEnd } from "../../exam/executions/ending.ts";
import type { ProcessEnd } from "../../exam/executions/process_end.ts";
import { waitForPendingIo } from "../system/clean_up.ts";
import { ErrorExcerpt } from "./error_excerpt.ts";
import { abortPrograms, type StartedProgram } from "./process/launcher.ts";
import { awaitOutput } from "./process/output_writers.ts";
import { TimeLimit } from "./process/time_limit.ts";

const HEADER = /^(\d{1,3}) (\d{1,12})\n/;
const MAX_HEADER_BYTES = 17;

export interface StreamAnswer {
  readonly code: number;
  readonly stdout: Buffer;
  /** What arrived on stderr since the request. */
  readonly stderr: string;
}

export interface StreamEnd {
  /** What went wrong, such as `exited with code 1`. Null after exit code 0 and a whole answer. */
  readonly fault: string | null;
  /** Whether Assay stopped the process at its time limit. */
  readonly hasHung: boolean;
  readonly ending: ProcessEnd;
  /** An excerpt of all of the process's stderr. */
  readonly stderr: string;
}

/**
 * A process that answers many cases. A request is `SIZE\n` and the input. An answer is
 * `CODE SIZE\n` and the output.
 */
export class ProgramStream {
  private readonly stderr = new ErrorExcerpt();
  private readonly program: StartedProgram;
  private readonly timeoutMilliseconds: number;
  private readonly hidesOutputs: boolean;
  private recentStderr = new ErrorExcerpt();
  private chunks: Buffer[] = [];
  private bytes = 0;
  /** The size of the latest answer. Null until its header arrives. */
  private expectedBytes: number | null = 0;
  private onAnswer = (): void => {};
  /** Why Assay stopped the process. */
  private fault: string | null = null;
  private hasHung = false;

  constructor(program: StartedProgram, timeoutMilliseconds: number, hidesOutputs = false) {
    this.hidesOutputs = hidesOutputs;
    this.program = program;
    this.timeoutMilliseconds = timeoutMilliseconds;
    program.stdout.on("data", (chunk: Buffer) => this.receive(chunk));
    program.stderr.on("data", (chunk: Buffer) => {
      this.stderr.push(chunk);
      this.recentStderr.push(chunk);
    });
    const readProgress = () => program.stdout.bytesRead + program.stderr.bytesRead;
    // This wait needs no time limit, because `ask` and `end` have their own.
    void program.ended.then(() => awaitOutput(program, { hasPassed: false }, readProgress));
    void program.closed.then(() => this.onAnswer());
  }

  /** Returns null if the process dies, hangs or breaks the protocol. {@link end} then says which. */
  async ask(input: Uint8Array): Promise<StreamAnswer | null> {
    [this.chunks, this.bytes, this.expectedBytes] = [[], 0, null];
    if (this.program.isClosed) return null;
    this.recentStderr = new ErrorExcerpt();
    this.program.stdin?.write(Buffer.concat([Buffer.from(`${input.length}\n`), input]));
    await this.wait("answer", new Promise<void>((resolve) => (this.onAnswer = resolve)));
    if (!this.isAnswered) return null;
    const answer = Buffer.concat(this.chunks);
    const stdout = answer.subarray(answer.indexOf("\n") + 1);
    const code = Number.parseInt(answer.toString("latin1", 0, MAX_HEADER_BYTES), 10);
    // Stderr is another pipe, so it may be read after its answer. Don't wait for a silent program
    // that has succeeded: the end of the stream checks all of its stderr.
    if (code !== 0 || this.program.stderr.bytesRead > 0) await waitForPendingIo();
    if (!this.isAnswered) return null;
    return { code, stdout, stderr: this.recentStderr.toString() };
  }

  /** Closes the process's stdin, and waits for it. */
  async end(): Promise<StreamEnd> {
    this.program.stdin?.destroy();
    const ending = await this.wait("exit at the end of its input", this.program.closed);
    this.program.release();
    const isClean = ending.code === 0 && this.bytes === this.expectedBytes;
    const fault = this.fault ?? (isClean ? null : describeProcessEnd(ending));
    return { fault, hasHung: this.hasHung, ending, stderr: this.stderr.toString() };
  }

  private get isAnswered(): boolean {
    return this.fault === null && this.bytes === this.expectedBytes;
  }

  private receive(chunk: Buffer): void {
    this.chunks.push(chunk);
    this.bytes += chunk.length;
    if (this.expectedBytes === null) {
      const head = Buffer.concat(this.chunks).toString("latin1", 0, MAX_HEADER_BYTES);
      const [header, , size] = HEADER.exec(head) ?? [];
      if (header === undefined) {
        const printed = this.hidesOutputs ? "other text" : JSON.stringify(head);
        if (/[^\d ]/.test(head) || this.bytes >= MAX_HEADER_BYTES)
          this.stop(`printed ${printed} instead of "CODE SIZE\\n"`);
        return;
      }
      this.expectedBytes = header.length + Number(size);
      if (Number(size) > LIMITS.file_bytes) this.stop(`announced ${size} bytes, which is too many`);
    }
    if (this.bytes > this.expectedBytes) this.stop("printed more bytes than its SIZE announced");
    else if (this.bytes === this.expectedBytes) this.onAnswer();
  }

  private wait<T>(action: string, done: Promise<T>): Promise<T> {
    const fault = `didn't ${action} within ${this.timeoutMilliseconds / 1000} s`;
    const timeLimit = new TimeLimit(this.timeoutMilliseconds, () => {
      this.hasHung = this.fault === null;
      this.stop(fault);
    });
    return done.finally(() => timeLimit.cancel());
  }

  private stop(fault: string): void {
    this.fault ??= fault;
    abortPrograms([this.program]);
  }
}
