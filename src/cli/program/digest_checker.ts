import { createHash } from "node:crypto";
import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { wholeRun } from "../../diagnose/digests/digests_comparator.ts";
import type { Feed } from "../../diagnose/digests/feed.ts";
import type { DigestsCheck } from "../../exam/exam.ts";
import type { ExecutionResult } from "../../exam/executions/case_executions.ts";
import type { Output } from "../../exam/executions/outputs.ts";
import { checkedDigests, type Execution, uncheckedOutput } from "../../exam/executions/outputs.ts";
import {
  locateWrongDigests,
  PrintedDigests,
  recheckFromStep,
} from "../../exam/executions/printed_digests.ts";
import {
  digestsByHash,
  readFailedExecution,
  unreadableDigests,
} from "../../exam/executions/read_outputs.ts";
import { computeDigests } from "../../labs/digests/digests.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { DigestsReport } from "../../report/runs/digests_report.ts";
import { NoResponseError, OracleError } from "../arguments/usage.ts";
import type { StateOracle } from "../oracles/state_oracle.ts";
import type { TimedProgram } from "./program.ts";
import { runProgram, type Sink } from "./program.ts";
import { ProgramFailure } from "./program_feed.ts";

/**
 * Compares a program's digests with the expected ones while it prints them, so a run may have any
 * length.
 */
export class DigestChecker {
  private readonly timed: TimedProgram;
  private readonly oracle: StateOracle;
  private readonly reports = new WeakMap<DigestsCheck, DigestsReport>();

  constructor(timed: TimedProgram, oracle: StateOracle) {
    this.timed = timed;
    this.oracle = oracle;
  }

  /** Only the digests from step `from` on must be correct. */
  async compare(scenario: Scenario, from = 0): Promise<ExecutionResult> {
    const { steps, listed } = scenario;
    const expected_sha256 = listed?.digests_sha256 || null;
    const stream = new DigestStream(this.timed, scenario);
    try {
      // Most outputs match the hash in the suite, so short ones are buffered and hashed first,
      // which avoids a simulation.
      const feed = steps > LIMITS.kept_lines ? stream.feed : await stream.buffer(expected_sha256);
      if (expected_sha256 !== null && stream.sha256 === expected_sha256)
        return {
          execution: stream.execution,
          output: digestsByHash(expected_sha256, expected_sha256),
        };
      const report = await this.oracle.onDigests(scenario, feed, false);
      const check = {
        // Too many or too few lines are a mismatch even if each is correct: the run ends in the
        // wrong step.
        verdict: report.verdict === "match" ? "match" : "mismatch",
        expected_sha256,
        actual_sha256: stream.sha256 as string,
        ...locateWrongDigests(report),
        extra_lines: stream.digests.lines - steps,
      } as const;
      if (check.verdict === "mismatch") this.reports.set(check, report);
      const { execution } = stream;
      if (from === 0) return { execution, output: checkedDigests(check) };
      const verify = (lines: Feed) => this.oracle.onDigests(scenario, lines, false);
      const late = await recheckFromStep(from, check, execution.stdout as Uint8Array, verify);
      return { execution, output: checkedDigests(late) };
    } catch (error) {
      const { execution, sha256 } = stream;
      const output = uncomparedOutput(error, stream);
      if (output.kind !== "skipped" || expected_sha256 === null || sha256 === null)
        return { execution, output };
      // The suite's hash still decides a whole run, even if the oracle can't locate the difference.
      const byHash = digestsByHash(expected_sha256, sha256);
      return { execution, output: from === 0 ? byHash : uncheckedOutput(output.why) };
    }
  }

  /** The full report behind a mismatch that {@link compare} has found. */
  reportOn(check: DigestsCheck): DigestsReport | undefined {
    return this.reports.get(check);
  }
}

/** Hashes a correct program's --digests output. */
export async function hashExpectedDigests(scenario: Scenario): Promise<string> {
  const hash = createHash("sha256");
  const digests = computeDigests(scenario, wholeRun(scenario), { byteLimit: Infinity });
  for await (const { step, sha256 } of digests) hash.update(`${step} ${sha256}\n`);
  return hash.digest("hex");
}

function uncomparedOutput(error: unknown, { execution, digests }: DigestStream): Output {
  if (execution.kind === "trouble") return readFailedExecution(execution, "--digests");
  if (!(error instanceof OracleError || error instanceof Problem)) throw error;
  if (digests.parseError !== null) return unreadableDigests(digests.parseError, execution.stderr);
  const why = `can't check the digests: ${error.message}`;
  // An oracle that responds with an error may be too limited, so just skip the digests.
  return error instanceof NoResponseError ? uncheckedOutput(why) : { kind: "skipped", why };
}

/** Runs a program with --digests, and normalises its lines to the contract's format. */
class DigestStream {
  readonly digests = new PrintedDigests();
  /** A placeholder until the program exits. */
  execution: Execution = { kind: "output", stdout: new Uint8Array(), stderr: "" };
  /** The hash of the normalised digests. Null until the output is complete. */
  sha256: string | null = null;
  private readonly timed: TimedProgram;
  private readonly scenario: Scenario;
  private readonly hash = createHash("sha256");

  constructor(timed: TimedProgram, scenario: Scenario) {
    this.timed = timed;
    this.scenario = scenario;
  }

  /** Runs the program and streams its digests. Throws a Problem if a line doesn't parse. */
  readonly feed: Feed = async (push) => {
    const pass = async (text: Uint8Array): Promise<void> => {
      if (text.length > 0) await push(text);
    };
    await this.run((chunk) => pass(this.hashed(this.digests.push(chunk))));
    await pass(this.finish());
  };

  /**
   * Buffers the whole output, and returns a feed that replays it. Output with the expected hash
   * needn't be parsed.
   */
  async buffer(expected_sha256: string | null): Promise<Feed> {
    const { stdout } = await this.run(LIMITS.body_bytes);
    if (createHash("sha256").update(stdout).digest("hex") === expected_sha256) {
      this.sha256 = expected_sha256;
      return (push) => push(stdout);
    }
    const lines = [this.hashed(this.digests.push(stdout)), this.finish()];
    return (push) => push(Buffer.concat(lines));
  }

  private async run(output: number | Sink) {
    const execution = await runProgram(this.timed, `${this.scenario.flags} --digests`, output);
    this.execution = execution;
    if (execution.kind === "trouble") throw new ProgramFailure(execution.trouble);
    return execution;
  }

  private hashed(lines: string): Uint8Array {
    const bytes = Buffer.from(lines, "latin1");
    this.hash.update(bytes);
    return bytes;
  }

  /** Returns the last line if it has no LF. Throws a Problem if any line couldn't be read. */
  private finish(): Uint8Array {
    const last = this.hashed(this.digests.finish());
    const detail = this.digests.parseError;
    if (detail !== null) throw new Problem("invalid-body", [{ detail }]);
    this.sha256 = this.hash.digest("hex");
    return last;
  }
}
