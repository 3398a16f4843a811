/**
 * Runs one program's input cases in streams, one for each job.
 *
 * An answer counts only once its stream has ended cleanly: with exit code 0, no crash report and
 * no break of the protocol. A sanitizer may report a leak only at the exit, so any other ending
 * puts all of the stream's answers in doubt. Its cases then run again in smaller groups, until each
 * is in a clean stream or has run alone. If no case accounts for the ending, the stream itself is
 * blamed, with a kind of trouble that no known-failing list can excuse.
 */

import { hash } from "node:crypto";
import { type CrashKind, crashIn, errorSummary } from "../../base/text/error_output.ts";
import type { CaseInput } from "../../custom_labs/cases/read_cases.ts";
import type { CaseKind } from "../../exam/executions/ending.ts";
import { UsageError, warn } from "../arguments/usage.ts";
import { readCaseInput } from "./case_input.ts";
import { areProgramsStopped, PIPE, startProgram } from "./process/launcher.ts";
import {
  type ExecutionSettings,
  type ProgramResult,
  resultOfExit,
  withPerturbation,
} from "./program.ts";
import { planLaunch } from "./program_command.ts";
import { ProgramStream, type StreamEnd } from "./program_stream.ts";

export interface StreamSettings extends Pick<ExecutionSettings, "hidesOutputs"> {
  readonly command: string;
  readonly jobs: number;
}

export type StreamedCase = CaseKind & { readonly input: CaseInput };

/** A case that runs alone may end in trouble, or print a crash report and still answer. */
type Finding = "trouble" | CrashKind;

/** Runs cases one after another, and replaces its stream whenever that ends. */
interface Lane<TCase> {
  stream: ProgramStream | null;
  /** The cases that `stream` has answered, oldest first. */
  answered: TCase[];
  readonly findings: Set<Finding>;
}

/** The result that counts for a case so far. */
interface Source {
  readonly fingerprint: string;
  /** How many cases its stream had answered before it. Null if it isn't a stream's answer. */
  readonly position: number | null;
}

/**
 * A run alone adds 1 to the lead if it has a finding, and otherwise subtracts 1. At this lead or
 * more, cases skip the streams, so a program that always leaks costs about one process per case.
 */
const MAX_FINDINGS_LEAD = 3;

export class StreamPool<TCase extends StreamedCase> {
  /** The inputs that never enter a stream. */
  readonly excluded = new Set<CaseInput>();
  private readonly settings: StreamSettings;
  private readonly environment: NodeJS.ProcessEnv;
  private readonly timeoutMilliseconds: number;
  private readonly execute: (testCase: TCase) => Promise<ProgramResult>;
  private readonly idle: Lane<TCase>[] = [];
  private readonly sources = new Map<CaseInput, Source>();
  /** The results that the exam has yet to see. */
  private readonly pending = new Map<CaseInput, ProgramResult>();
  private readonly stateful = new Set<CaseInput>();
  private hasAnswered = false;
  private findingsLead = 0;
  /** Whether streams end badly by themselves, so that none can confirm an answer. */
  private isBroken = false;
  private hasWarned = false;
  private isEnded = false;

  /** `execute` runs a case in a process of its own. */
  constructor(
    settings: StreamSettings,
    environment: NodeJS.ProcessEnv,
    timeoutMilliseconds: number,
    execute: (testCase: TCase) => Promise<ProgramResult>,
  ) {
    this.settings = settings;
    this.environment = withPerturbation(environment);
    this.timeoutMilliseconds = timeoutMilliseconds;
    this.execute = execute;
  }

  /**
   * Returns a case's result, which may be revised until {@link end}. After that, returns its revised
   * result once, and otherwise calls `runAlone`. Throws a UsageError if the program doesn't speak
   * the protocol.
   */
  async run(testCase: TCase, runAlone: () => Promise<ProgramResult>): Promise<ProgramResult> {
    const { input } = testCase;
    if (!this.isEnded) {
      const lane = this.idle.pop() ?? createLane();
      this.sources.delete(input);
      await this.feed(lane, testCase);
      if (this.isEnded) await this.close(lane);
      else this.idle.push(lane);
    }
    const pending = this.pending.get(input);
    this.pending.delete(input);
    if (pending !== undefined) return pending;
    const alone = await runAlone();
    const source = this.sources.get(input);
    if (source?.position && source.fingerprint !== fingerprintOf(alone)) this.stateful.add(input);
    return alone;
  }

  /** Ends the streams, so that later cases run alone. Returns the inputs with revised results. */
  async end(): Promise<Set<CaseInput>> {
    this.isEnded = true;
    await Promise.all(this.idle.splice(0).map((lane) => this.close(lane)));
    return new Set(this.pending.keys());
  }

  isStreamed(input: CaseInput): boolean {
    return typeof this.sources.get(input)?.position === "number";
  }

  /** Whether the case has since run alone, and gave another answer than after earlier cases. */
  isStateful(input: CaseInput): boolean {
    return this.stateful.has(input);
  }

  private async feed(lane: Lane<TCase>, testCase: TCase): Promise<void> {
    const mayStream =
      !this.isBroken && this.findingsLead < MAX_FINDINGS_LEAD && !this.excluded.has(testCase.input);
    const input = mayStream && (await readCaseInput(testCase.input).catch(() => null));
    if (input) lane.stream ??= await this.open().catch(() => null);
    // Without an input or a process, running the case alone reports the reason.
    if (!input || lane.stream === null) {
      // With one job, a program may rely on having no twin, as for a lock or a port.
      if (this.settings.jobs === 1) await this.close(lane);
      await this.runAlone(lane, testCase);
      return;
    }
    const answer = await lane.stream.ask(input);
    if (answer === null) return this.closeAfterDeath(lane, testCase);
    this.hasAnswered = true;
    const { code, stdout, stderr } = answer;
    const printed = { stdout, size: stdout.length };
    const result = resultOfExit({ code, signal: null }, printed, stderr, testCase);
    this.keep(testCase, result, lane.answered.length);
    lane.answered.push(testCase);
    // Don't wait for the end: a sanitizer reports each place only once in a process.
    if (crashIn(stderr) !== null) await this.close(lane, { suspectsLast: true });
  }

  private async open(): Promise<ProgramStream> {
    const { settings, environment, timeoutMilliseconds } = this;
    const launch = planLaunch(settings.command);
    const program = await startProgram(launch, environment, undefined, PIPE, timeoutMilliseconds);
    return new ProgramStream(program, timeoutMilliseconds, settings.hidesOutputs);
  }

  /** Ends a lane's stream. Unless that is clean, runs its cases again in groups. */
  private async close(lane: Lane<TCase>, { suspectsLast = false } = {}): Promise<void> {
    const { stream, answered } = lane;
    [lane.stream, lane.answered] = [null, []];
    if (stream === null) return;
    const { fault, hasHung, stderr } = await stream.end();
    const crash = crashIn(stderr);
    if ((fault === null && crash === null) || areProgramsStopped()) return;
    const problem = crash === null ? fault : "printed a crash report";
    if (!suspectsLast && !this.hasWarned) {
      warn(`assay exam: ${this.settings.command} ${problem}; running its cases again`);
      this.hasWarned = true;
    }
    const findings = new Set<Finding>();
    const cut = suspectsLast ? -1 : answered.length / 2;
    // Halving a stream that hangs would cost a timeout for each step.
    const groups = hasHung
      ? answered.map((testCase) => [testCase])
      : [answered.slice(cut), answered.slice(0, cut)];
    for (const group of groups) await this.rerun(group, findings);
    const isRepeated =
      findings.has("trouble") || (fault === null && findings.has(crash as CrashKind));
    for (const finding of findings) lane.findings.add(finding);
    if (isRepeated || areProgramsStopped()) return;
    this.isBroken = true;
    const unrepeated = crash === null ? problem : `${problem} that no case prints alone`;
    const message = `${unrepeated}; this was the last case that it answered`;
    this.blame(lane, answered.at(-1) as TCase, message, stderr);
  }

  /** After a stream has died or hung in a case, runs that alone, and the others in a new stream. */
  private async closeAfterDeath(lane: Lane<TCase>, testCase: TCase): Promise<void> {
    const { answered } = lane;
    const death = await (lane.stream as ProgramStream).end();
    [lane.stream, lane.answered] = [null, []];
    const alone = await this.runAlone(lane, testCase);
    if (!areProgramsStopped() && !this.repeats(death, alone, testCase)) {
      const { fault, stderr } = death;
      if (!this.hasAnswered) {
        const reason = errorSummary(stderr);
        throw new UsageError(
          `${this.settings.command} ${fault}${reason && ` (${reason})`}, although the case runs alone. Implement the protocol, and flush stdout after each answer (see Streams in the manual), or remove {stream}`,
        );
      }
      this.blame(lane, testCase, `${fault} in this case, although the case runs alone`, stderr);
    }
    await this.rerun(answered, lane.findings);
  }

  /** Whether a case's result alone accounts for the death of its stream. */
  private repeats(death: StreamEnd, alone: ProgramResult, testCase: TCase): boolean {
    if (alone.kind === "output") return false;
    const { kind } = alone.trouble;
    if (death.hasHung) return kind === "timed-out";
    if (kind !== "rejected") return true;
    // A working stream must answer a rejection, but a missing script seems to reject everything.
    if (testCase.isRejected && this.hasAnswered) return false;
    const died = resultOfExit(
      death.ending,
      { stdout: Buffer.alloc(0), size: 0 },
      death.stderr,
      testCase,
    );
    return died.kind === "trouble" && died.trouble.kind === "rejected";
  }

  /** Runs cases in a fresh stream, or a single one alone. */
  private async rerun(cases: readonly TCase[], findings: Set<Finding>): Promise<void> {
    const lane = createLane<TCase>(findings);
    for (const testCase of cases) {
      if (areProgramsStopped()) break;
      await (cases.length === 1 ? this.runAlone(lane, testCase) : this.feed(lane, testCase));
    }
    await this.close(lane);
  }

  private async runAlone({ findings }: Lane<TCase>, testCase: TCase): Promise<ProgramResult> {
    const result = await this.execute(testCase);
    // An interrupted run must not replace an answer.
    if (!areProgramsStopped() || !this.sources.has(testCase.input)) this.keep(testCase, result);
    const finding = findingIn(result);
    if (this.excluded.has(testCase.input)) return result;
    if (finding !== null) findings.add(finding);
    const lead = this.findingsLead + (finding === null ? -1 : 1);
    this.findingsLead = Math.max(0, Math.min(lead, 2 * MAX_FINDINGS_LEAD));
    return result;
  }

  private blame({ findings }: Lane<TCase>, testCase: TCase, problem: string, stderr: string): void {
    const trouble = { kind: "stream", message: `the stream ${problem}`, stderr } as const;
    this.keep(testCase, { kind: "trouble", trouble });
    findings.add("trouble");
  }

  /** Makes a result count. The exam sees it only if it differs from the case's previous one. */
  private keep({ input }: TCase, result: ProgramResult, position: number | null = null): void {
    const fingerprint = fingerprintOf(result);
    if (fingerprint !== this.sources.get(input)?.fingerprint) this.pending.set(input, result);
    this.sources.set(input, { fingerprint, position });
  }
}

function createLane<TCase>(findings = new Set<Finding>()): Lane<TCase> {
  return { stream: null, answered: [], findings };
}

function findingIn(result: ProgramResult): Finding | null {
  if (result.kind === "output") return crashIn(result.stderr);
  return result.trouble.kind === "rejected" ? crashIn(result.trouble.stderr) : "trouble";
}

/** If two results have the same fingerprint, their case needn't be judged again. */
function fingerprintOf(result: ProgramResult): string {
  return result.kind === "output"
    ? hash("sha256", result.stdout, "binary")
    : result.trouble.message;
}
