import { createHash } from "node:crypto";
import { Problem, WorkLimitError } from "../../../base/errors.ts";
import { LIMITS } from "../../../base/limits.ts";
import { sha256Hex } from "../../../base/sha256.ts";
import type { DigestsLimits } from "../../../diagnose/digests/digests_comparator.ts";
import type { Feed } from "../../../diagnose/digests/feed.ts";
import { isReproducing } from "../../../diagnose/findings.ts";
import { badOutput } from "../../../exam/executions/outputs.ts";
import { PrintedDigests } from "../../../exam/executions/printed_digests.ts";
import { afterStep } from "../../../labs/define.ts";
import { dumpsOfDigest } from "../../../labs/digests/dumps_of_digest.ts";
import type { KnownState } from "../../../labs/digests/search.ts";
import type { Scenario } from "../../../labs/lab.ts";
import type { StepSummary } from "../../../labs/trace/step_summary.ts";
import { bugOf, isReproduced, reproducingFindings } from "../../../report/diagnosis/findings.ts";
import { hasMoved } from "../../../report/diagnosis/shift_messages.ts";
import { type DigestsReport, describeDigestShift } from "../../../report/runs/digests_report.ts";
import { stepSummaryLines } from "../../../report/runs/trace_messages.ts";
import type { DiagnosisDocument, Report } from "../../../report/schema.ts";
import { withProgramCommand } from "../../../report/text_parts/dump_commands.ts";
import { chooseFileName, DUMP_FILE } from "../../../report/text_parts/printed_files.ts";
import { OracleError } from "../../arguments/usage.ts";
import { formatScenarioCommand } from "../../examiner/simulated/examine_scenario.ts";
import type { Checker } from "../../oracles/oracles.ts";
import type { StateOracle } from "../../oracles/state_oracle.ts";
import { lacksFlag } from "../../program/collect_scenario.ts";
import { COMPARED_RUNS, findDifferingDigests } from "../../program/differing_runs.ts";
import { runProgram, type TimedProgram } from "../../program/program.ts";
import { failureWithFlag, ProgramFailure, streamOutput } from "../../program/program_feed.ts";
import {
  type BisectResult,
  failedRunVerdict,
  mismatchResult,
  type SteppedCase,
  type StepSearchResult,
} from "./bisection.ts";

interface BisectTarget extends TimedProgram {
  readonly checker: Checker;
  readonly oracle: StateOracle;
}

/** The first wrong state, as the program's hashes show it. */
interface WrongState {
  /** The program's hash of that state, and the flag that printed it. */
  readonly sha256: string;
  readonly flag: "--digests" | "--dump-after";
  /** Appended to the sentence that names the wrong step; may be empty. */
  readonly remark: string;
  /** What a correct run does in that step. */
  readonly account: StepSummary;
  /** The diagnosis of all compared states; null if none was made. */
  readonly diagnosis: DiagnosisDocument | null;
}

/** Bisects a built-in lab's scenario: by its digests, or by dumps if --digests is unsupported. */
export class SimulatedSteps implements SteppedCase {
  readonly step_name: string;
  readonly command: string;
  private readonly target: BisectTarget;
  private readonly scenario: Scenario;
  private runs = 0;
  /** The final hash that the program printed. */
  private hash = "";
  /** The dumps that were compared. */
  private readonly known: KnownState[] = [];
  /** The first wrong state, once the oracle has found it. */
  private wrong: WrongState | null = null;
  /** Whether a binary search replaced the digests, because they took too long. */
  private areDigestsCostly = false;

  constructor(target: BisectTarget, scenario: Scenario) {
    this.step_name = scenario.lab.step_name;
    this.command = formatScenarioCommand(target.program, scenario);
    this.target = target;
    this.scenario = scenario;
  }

  async begin() {
    this.hash = String(await this.ask(""));
    if (this.hash !== String(await this.ask(""))) {
      refuse(
        "the program is nondeterministic: two runs printed different hashes (often caused by iterating over a hash map)",
      );
    }
    return { first: 0, steps: this.scenario.steps, byDigests: await this.byDigests() };
  }

  async isWrongAfter(step: number): Promise<boolean> {
    if (!this.known.some((state) => state.step === step))
      this.known.push({ step, sha256: await sha256Hex(await this.ask(`--dump-after ${step}`)) });
    const answer = await this.target.oracle.onDumps(this.scenario, this.known);
    const { first_divergence: first, diagnosis } = answer;
    const account = answer.account as StepSummary;
    this.wrong = first && {
      sha256: first.actual_sha256,
      flag: "--dump-after",
      remark: "",
      account,
      diagnosis,
    };
    return answer.known.some((checked) => checked.step === step && !checked.agrees);
  }

  async divergence(step: number, isComplete: boolean): Promise<BisectResult> {
    const { scenario, command, wrong } = this;
    if (wrong === null) throw new OracleError("the oracle didn't report a first wrong state");
    const place = `the first state that is wrong is the one after ${this.step_name} ${step}`;
    let dumped: Report;
    try {
      dumped = await this.reportAfter(scenario, step);
    } catch (error) {
      if (!(error instanceof ProgramFailure)) throw error;
      return {
        ...failedRunVerdict(command, error.trouble),
        note: `${place}; the program didn't dump it`,
      };
    }
    const report = await this.reportOnWrongDigest(step, wrong, dumped);
    const diagnosis = mergeDiagnoses(wrong.diagnosis, report, await this.reportOnHash());
    const advice =
      this.target.without.includes("digests") || this.areDigestsCostly
        ? ""
        : ". To be sure, add --digests to your program";
    const remark = isComplete ? wrong.remark : `; earlier ones may be wrong too${advice}`;
    const note = `${place} (${this.runs} runs of the program)${remark}`;
    // Omit the step's events if fields have shifted, since the bug is then in the encoding.
    const account = hasMoved(report)
      ? ""
      : `${stepSummaryLines(scenario.lab, wrong.account).join("\n")}\n`;
    return mismatchResult(command, note, { ...report, diagnosis }, () => account);
  }

  /**
   * Checks the last dump and the printed hash, which is wrong if the program hashes something else.
   */
  async checkEnd() {
    const last = await this.reportAfter(this.scenario, this.scenario.steps - 1);
    const final = last.verdict === "match" ? await this.reportOnHash() : last;
    const report = final.verdict === "match" ? last : final;
    return { report, remark: ` (${this.runs} runs of the program)` };
  }

  private async reportOnHash(): Promise<Report> {
    const { checker, namedFiles } = this.target;
    const checked = await checker.verify(this.scenario, this.hash, { until: "bugs" });
    const report = withProgramCommand(checked, this.command, namedFiles);
    // Only the printed hash shows this failure. `assay verify` accepts a file that holds one.
    const program = `${this.command} > ${chooseFileName(DUMP_FILE, namedFiles)}`;
    return { ...report, reproduce: { ...report.reproduce, program } };
  }

  private async ask(output: string): Promise<Buffer> {
    this.runs++;
    const flags = `${this.scenario.flags} ${output}`.trimEnd();
    const result = await runProgram(this.target, flags);
    if (result.kind === "output") return result.stdout;
    const command = `${this.target.program} ${flags}`;
    throw failureWithFlag(output === "" ? "the hash" : output, command, result.trouble);
  }

  /**
   * Searches the digests. Returns null if the dumps must be searched instead. Hashing every state
   * takes quadratic time, so a long run is compared in full only if nothing else finds a wrong step.
   */
  private async byDigests(): Promise<StepSearchResult | null> {
    const { scenario, target } = this;
    if (target.without.includes("digests")) return null;
    if (scenario.steps <= LIMITS.kept_lines) return this.compareDigests({});
    const later_lines = LIMITS.bisect_later_lines;
    try {
      return await this.compareDigests({ later_lines, hashed_bytes: LIMITS.bisect_digest_bytes });
    } catch (error) {
      if (!(error instanceof WorkLimitError)) throw error;
    }
    // A binary search needs a wrong last state. A run that recovers shows only in its digests.
    this.areDigestsCostly = await this.isWrongAfter(scenario.steps - 1);
    return this.areDigestsCostly ? null : this.compareDigests({ later_lines });
  }

  /** Returns null if --digests is unsupported. */
  private async compareDigests(limits: Partial<DigestsLimits>): Promise<StepSearchResult | null> {
    const { scenario, step_name, target } = this;
    const { steps, flags } = scenario;
    const printed = new PrintedDigests();
    const hash = createHash("sha256");
    const feed: Feed = (push) =>
      streamOutput(
        target,
        `${flags} --digests`,
      )((chunk) => {
        hash.update(printed.push(chunk));
        return push(chunk);
      });
    let report: DigestsReport;
    try {
      this.runs++;
      report = await target.oracle.onDigests(scenario, feed, true, limits);
    } catch (error) {
      if (error instanceof ProgramFailure) {
        if (await lacksFlag(target, flags, "--digests", error.execution)) return null;
        throw failureWithFlag("--digests", `${this.command} --digests`, error.trouble);
      }
      // Only the built-in engine throws a Problem. A remote oracle that rejects the digests causes
      // an OracleError.
      if (!(error instanceof Problem) || error.code !== "invalid-body") throw error;
      refuse(`--digests printed invalid output: ${error.message}`);
    }
    const { listing, first_divergence: first, diagnosis } = report;
    const all = `the ${step_name}s 0 .. ${steps - 1}`;
    if (first?.shift?.cause === "numbering") {
      refuse(`--digests numbered its lines from 1; expected ${all}`);
    }
    if (listing.first_step !== 0 || listing.stride !== 1) {
      const begin = listing.first_step === null ? "no line for this run" : "only some lines";
      refuse(`--digests printed ${begin}; expected a line for each of ${all}`);
    }
    if (first === null || report.account === null) {
      if (listing.extra_lines > 0)
        refuse(`--digests printed more than the ${steps} lines of the run`);
      if (listing.missing_from === null) return { step: null, isComplete: true };
      refuse(
        `--digests printed ${listing.lines} lines; expected one for each of the ${steps} ${step_name}s`,
      );
    }
    // Check again for nondeterminism: runs with the same final hash may differ on the way.
    const digests = hash.update(printed.finish()).digest("hex");
    const differing = await findDifferingDigests(target, scenario, { digests });
    if (differing !== null) refuse(differing.message);
    if (steps <= LIMITS.kept_lines) this.runs += COMPARED_RUNS;
    const { step, actual_sha256: sha256, agrees_again, shift } = first;
    const again =
      agrees_again === null
        ? ""
        : `; the state after ${step_name} ${agrees_again} is correct again`;
    const remark = shift === null ? again : `; ${describeDigestShift(shift, step_name)}`;
    const account = report.account as StepSummary;
    this.wrong = { sha256, flag: "--digests", remark, account, diagnosis };
    return { step, isComplete: true };
  }

  /** Checks the program's dump after a step. */
  private async reportAfter(scenario: Scenario, step: number): Promise<Report> {
    const { program, checker } = this.target;
    const flags = `${scenario.flags} --dump-after ${step}`;
    const dumped = await runProgram(this.target, flags);
    if (dumped.kind === "trouble")
      throw new ProgramFailure({ ...dumped.trouble, command: `${program} ${flags}` });
    const report = await checker.verify(afterStep(scenario, String(step)), dumped.stdout, {
      until: "bugs",
    });
    return withProgramCommand(
      report,
      formatScenarioCommand(program, scenario),
      this.target.namedFiles,
    );
  }

  /**
   * Finds the wrong dump behind a wrong digest. A digest may cover several dumps, of which the
   * scenario's own is checked first. Throws if the dumps contradict the digest.
   */
  private async reportOnWrongDigest(
    step: number,
    { flag, sha256 }: WrongState,
    dumpReport: Report,
  ): Promise<Report> {
    const claim = `the program contradicts itself: ${flag} gives ${sha256} after ${this.step_name} ${step}`;
    const others = flag === "--digests" ? dumpsOfDigest(this.scenario, step).slice(1) : [];
    if (others.length === 0) {
      if (dumpReport.actual.sha256 === sha256) return dumpReport;
      const how = dumpReport.verdict === "match" ? "is correct" : "is a different wrong state";
      refuse(`${claim}, but --dump-after ${step} gives ${dumpReport.actual.sha256}, which ${how}`);
    }
    if (dumpReport.verdict !== "match") return dumpReport;
    for (const other of others) {
      const report = await this.reportAfter(other, step);
      if (report.verdict !== "match") return report;
    }
    refuse(`${claim}, but all ${others.length + 1} dumps that it covers are correct`);
  }
}

function refuse(message: string): never {
  throw new ProgramFailure(badOutput(message));
}

/**
 * Returns the run's diagnosis if one bug or mutation explains all compared states. Otherwise uses
 * the first wrong state's findings: partial explanations, and pairs of bugs that also give the
 * final hash. Single bugs are dropped, as they don't explain the other states.
 */
function mergeDiagnoses(
  runDiagnosis: DiagnosisDocument | null,
  { diagnosis: stateDiagnosis }: Report,
  final: Report,
): DiagnosisDocument | null {
  if (runDiagnosis === null || isReproduced(runDiagnosis)) return runDiagnosis ?? stateDiagnosis;
  const finalHashBugs = reproducingFindings(final).map(bugOf);
  const findings = (stateDiagnosis?.findings ?? []).filter((finding) =>
    isReproducing(finding) ? finding.with !== null && finalHashBugs.includes(bugOf(finding)) : true,
  );
  return { ...runDiagnosis, findings };
}
