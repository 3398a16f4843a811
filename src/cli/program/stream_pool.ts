import { crashIn, errorSummary } from "../../base/text/error_output.ts";
import type { CaseInput } from "../../custom_labs/cases/read_cases.ts";
import type { CaseKind } from "../../exam/executions/ending.ts";
import { UsageError } from "../arguments/usage.ts";
import { readCaseInput } from "./case_input.ts";
import { areProgramsStopped, PIPE, startProgram } from "./process/launcher.ts";
import { type ProgramResult, resultOfExit, withPerturbation } from "./program.ts";
import { planLaunch } from "./program_command.ts";
import { ProgramStream } from "./program_stream.ts";

/** An input case, and how to run it in a process of its own. */
export interface StreamedCase extends CaseKind {
  readonly input: CaseInput;
  runAlone(): Promise<ProgramResult>;
}

interface UsedStream {
  readonly stream: ProgramStream;
  /** The cases that it has answered, oldest first. */
  readonly cases: StreamedCase[];
}

/**
 * Runs one program's input cases in streams, one for each job. Whatever goes wrong in a stream is
 * traced to a case by running cases alone, or else reported as the stream's own failure.
 */
export class StreamPool {
  hasAnswered = false;
  private readonly command: string;
  private readonly environment: NodeJS.ProcessEnv;
  private readonly timeoutMilliseconds: number;
  private readonly idle: UsedStream[] = [];
  /** The results that replace a stream's answer. */
  private readonly revised = new Map<CaseInput, ProgramResult>();
  private isEnded = false;

  constructor(command: string, environment: NodeJS.ProcessEnv, timeoutMilliseconds: number) {
    this.command = command;
    this.environment = withPerturbation(environment);
    this.timeoutMilliseconds = timeoutMilliseconds;
  }

  /** Throws a UsageError if the program doesn't speak the protocol. */
  async run(testCase: StreamedCase): Promise<ProgramResult> {
    if (this.isEnded) return this.revised.get(testCase.input) ?? testCase.runAlone();
    const input = await readCaseInput(testCase.input).catch(() => null);
    const used = input && (this.idle.pop() ?? (await this.open().catch(() => null)));
    // Without an input or a process, running the case alone reports the reason.
    if (!input || !used) return testCase.runAlone();
    const answer = await used.stream.ask(input);
    if (answer === null) return this.runAfterDeath(used, testCase);
    this.hasAnswered = true;
    used.cases.push(testCase);
    // Replace a stream after a crash report: a sanitizer reports each place only once.
    const hasCrashed = crashIn(used.stream.stderr.toString()) !== null;
    if (hasCrashed || this.isEnded) await this.retire(used);
    else this.idle.push(used);
    // The report may belong to an earlier case.
    const stderr = hasCrashed ? "" : answer.stderr;
    const printed = { stdout: answer.stdout, size: answer.stdout.length };
    const result = resultOfExit({ code: answer.code, signal: null }, printed, stderr, testCase);
    return this.revised.get(testCase.input) ?? result;
  }

  /** Ends the streams, so that later cases run alone. Returns the inputs with revised results. */
  async end(): Promise<Set<CaseInput>> {
    this.isEnded = true;
    await Promise.all(this.idle.splice(0).map((used) => this.retire(used)));
    return new Set(this.revised.keys());
  }

  private async open(): Promise<UsedStream> {
    const { command, environment, timeoutMilliseconds } = this;
    const launch = planLaunch(command);
    const program = await startProgram(launch, environment, undefined, PIPE, timeoutMilliseconds);
    return { stream: new ProgramStream(program, timeoutMilliseconds), cases: [] };
  }

  private async runAfterDeath(used: UsedStream, testCase: StreamedCase): Promise<ProgramResult> {
    const fault = await used.stream.end();
    const stderr = used.stream.stderr.toString();
    const alone = await testCase.runAlone();
    if (!this.hasAnswered && alone.kind === "output") {
      const reason = errorSummary(stderr);
      throw new UsageError(
        `${this.command} ${fault}${reason && ` (${reason})`}, although the case runs alone. Implement the protocol (see Streams in the manual), or remove {stream}`,
      );
    }
    if (crashIn(stderr) !== null && crashIn(stderr) !== crashIn(stderrOf(alone)))
      await this.traceCrash(used, null);
    const isAnswered = testCase.isRejected
      ? alone.kind === "trouble" && alone.trouble.kind === "rejected"
      : alone.kind === "output";
    const message = `the stream ${fault} in this case, although the case runs alone`;
    return isAnswered ? this.blame(testCase, message, stderr) : alone;
  }

  private async retire(used: UsedStream): Promise<void> {
    const fault = await used.stream.end();
    if (!areProgramsStopped()) await this.traceCrash(used, fault);
  }

  /**
   * Finds the case behind a stream's crash report. If no case accounts for that, or for `fault`,
   * the stream's last case is in trouble, so that the exam can't pass.
   */
  private async traceCrash({ stream, cases }: UsedStream, fault: string | null): Promise<void> {
    const stderr = stream.stderr.toString();
    const crash = crashIn(stderr);
    let problem = crash === null ? fault : "printed a crash report that no case prints alone";
    for (const testCase of crash === null ? [] : cases.toReversed()) {
      const alone = await testCase.runAlone();
      if (areProgramsStopped()) return;
      if (crashIn(stderrOf(alone)) !== crash) continue;
      this.revised.set(testCase.input, alone);
      problem = alone.kind === "trouble" ? null : fault;
      break;
    }
    const last = cases.at(-1);
    if (problem !== null && last !== undefined)
      this.blame(last, `the stream ${problem}; this was the last case that it answered`, stderr);
  }

  private blame({ input }: StreamedCase, message: string, stderr: string): ProgramResult {
    const result = { kind: "trouble", trouble: { kind: "stream", message, stderr } } as const;
    this.revised.set(input, result);
    return result;
  }
}

function stderrOf(result: ProgramResult): string {
  return result.kind === "output" ? result.stderr : result.trouble.stderr;
}
