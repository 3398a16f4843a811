import { Problem } from "../../base/errors.ts";
import { decideCase } from "../../front_door/verdict/decide_case.ts";
import type { GivenOutput, Output } from "../../front_door/verdict/outputs.ts";
import { uncheckedOutput, withReport } from "../../front_door/verdict/outputs.ts";
import { readHash } from "../../front_door/verdict/read_outputs.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { type Versions, versionsOf } from "../../labs/version.ts";
import type { Case } from "../../report/exam/exam.ts";
import type { Report } from "../../report/schema.ts";
import { programLines } from "../../report/words/local_commands.ts";
import type { Effort } from "../effort.ts";
import { type CommandLine, timeoutOf } from "../options.ts";
import { type Checker, stateOracleOf } from "../oracles/oracles.ts";
import type { Collected } from "../program/collect_scenario.ts";
import {
  collectDump,
  collectHash,
  withLargeRunTimeout,
  withUnknownFlag,
} from "../program/collect_scenario.ts";
import { COMPARED_RUNS } from "../program/differing_runs.ts";
import { DigestChecker } from "../program/digest_checker.ts";
import { runProgram, type TimedProgram } from "../program/program.ts";
import { OracleError } from "../usage.ts";
import type { SuiteCase } from "./cases.ts";
import type { CaseRun } from "./examine.ts";
import { caseOfRun, type Examiner, withDiagnosis } from "./examine.ts";

/** How a program is run and checked in a simulated lab. */
export interface Examination extends TimedProgram {
  readonly checker: Checker;
  readonly effort: Effort;
  /** Compares the digests of a case; missing if only final states are checked. */
  readonly digestChecker?: DigestChecker;
}

/** Applies --timeout and --endpoint. */
export function examinationOf(line: CommandLine, program: string, checker: Checker): Examination {
  const timed = { program, timeoutMilliseconds: timeoutOf(line) };
  return {
    ...timed,
    checker,
    effort: line.effort,
    digestChecker: new DigestChecker(timed, stateOracleOf(line.text("endpoint"))),
  };
}

export function examinerOf(exam: Examination): Examiner<SuiteCase> {
  return {
    async run(one) {
      const began = performance.now();
      const { outputs, dump } = await collectAndCompare(
        one.is_large ? withLargeRunTimeout(exam, exam.effort) : exam,
        one,
      );
      const { report } = decideCase(outputs);
      return {
        outputs,
        dump,
        commandFor: commandForVerdict(commandOf(exam.program, one.scenario)),
        note: report && noteOnStatedHash(report, one.stated_sha256),
        seconds: (performance.now() - began) / 1000,
      };
    },
    async diagnose({ scenario, is_large }, result, dump) {
      const { actual } = result.report as Report;
      const checked =
        dump === null || actual.size_bytes === null
          ? await exam.checker.onHash(scenario, actual.sha256, "bugs")
          : await exam.checker.onDump(scenario, dump, "bugs");
      // The digests of all steps reveal more about the bug than the final state alone.
      const listing = is_large ? null : (await exam.digestChecker?.compare(scenario))?.check;
      return {
        ...result,
        ...(listing && { listing }),
        report: withProgramCommand(checked, result.command),
      };
    },
  };
}

/** A mismatch keeps the plain command, to which reports add the flag. */
export function commandForVerdict(command: string): CaseRun["commandFor"] {
  return ({ trouble, shownBy }) =>
    trouble === null || shownBy === "hash" ? command : `${command} --${shownBy}`;
}

/** Examines a program on one scenario. */
export async function examine(exam: Examination, one: SuiteCase): Promise<Case> {
  return caseOfRun(one.name, await examinerOf(exam).run(one));
}

/** Examines a program on one scenario, and diagnoses a failure. */
export async function examineAndDiagnose(exam: Examination, one: SuiteCase): Promise<Case> {
  const examiner = examinerOf(exam);
  const run = await examiner.run(one);
  return withDiagnosis(examiner, one, caseOfRun(one.name, run), run.dump ?? null);
}

/** A note if the hash in the suite file isn't the expected one; else null. */
function noteOnStatedHash({ expected, actual }: Report, stated: string | undefined): string | null {
  if (stated === undefined || stated === expected.sha256) return null;
  const which = stated === actual.sha256 ? "the program's hash" : `another hash, ${stated}`;
  return `the suite's file has ${which}; the expected one is ${expected.sha256}`;
}

/** Replaces the contract's example in a report with the program's own command line. */
export function withProgramCommand(report: Report, command: string): Report {
  return { ...report, reproduce: { ...report.reproduce, ...programLines(command, report.after) } };
}

/** The program's command line for a scenario. */
export function commandOf(program: string, scenario: Scenario): string {
  return `${program} ${scenario.flags}`;
}

type ComparedOutputs = Pick<Collected, "outputs" | "dump">;

/** Collects a scenario's outputs, and compares each with the expected one. */
async function collectAndCompare(
  exam: Examination,
  { scenario, is_large }: SuiteCase,
): Promise<ComparedOutputs> {
  const startWith = (flag: string) => runProgram(exam, `${scenario.flags} ${flag}`);
  try {
    const state = await collectFinalState(exam, scenario);
    const outputs = await withUnknownFlag(state.outputs, startWith);
    // Wrong digests cost a simulation, so a case that has already failed only gets them with its diagnosis.
    if (is_large || decideCase(outputs).outcome !== "passed") return { ...state, outputs };
    const digests = (await exam.digestChecker?.compare(scenario))?.output;
    return { ...state, outputs: await withUnknownFlag({ ...outputs, digests }, startWith) };
  } catch (error) {
    if (!(error instanceof OracleError || error instanceof Problem)) throw error;
    const hash = uncheckedOutput(`the oracle gave no report: ${error.message}`);
    return { outputs: { required: "hash", hash }, dump: null };
  }
}

/** After a wrong hash and a correct dump the program runs again, because a nondeterministic program may be correct by chance. */
async function collectFinalState(exam: Examination, scenario: Scenario): Promise<ComparedOutputs> {
  const { checker } = exam;
  const reported = (output: GivenOutput, report: Report) =>
    withReport(output, withProgramCommand(report, commandOf(exam.program, scenario)));
  const reportOn = (sha256: string) => checker.onHash(scenario, sha256, "place");
  const printed = await collectHash(
    exam,
    scenario,
    async (sha256) => (await reportOn(sha256)).verdict === "match",
  );
  if (printed.kind === "failed")
    return { outputs: { required: "hash", hash: printed }, dump: null };
  const hash = reported(printed, await reportOn(printed.sha256));

  for (let tries = 1; ; tries++) {
    const { output, bytes } = await collectDump(exam, scenario);
    const state = (hash: Output, dump: Output): ComparedOutputs => ({
      outputs: { required: "hash", hash, dump },
      dump: bytes,
    });
    if (output.kind === "failed" || bytes === null) return state(hash, output);
    if (output.sha256 !== hash.report?.expected.sha256) {
      return state(hash, reported(output, await checker.onDump(scenario, bytes, "place")));
    }
    const dump = { ...output, isExpected: true };
    if (hash.isExpected) return state(hash, dump);
    const again = await readHash(await runProgram(exam, scenario.flags), scenario);
    if (again.kind === "failed") return state(again, dump);
    const varies = again.sha256 !== hash.sha256;
    if (varies || tries === COMPARED_RUNS) return state({ ...hash, varies }, dump);
  }
}

/** The versions that checked the cases. A remote oracle's may differ from the local ones. */
export async function oracleVersions(
  cases: readonly Pick<Case, "report">[],
  lab: Lab,
): Promise<Versions> {
  const checked = cases.find(({ report }) => report !== null);
  return checked?.report?.versions ?? versionsOf(lab);
}
