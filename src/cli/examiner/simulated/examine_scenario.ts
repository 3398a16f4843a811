import { Problem } from "../../../base/errors.ts";
import { isDigestsFailure } from "../../../exam/case_facts.ts";
import type { Case } from "../../../exam/exam.ts";
import type { FlagSettings } from "../../../exam/executions/capabilities.ts";
import { OutputCollector } from "../../../exam/executions/execution_plan.ts";
import type { GivenOutput } from "../../../exam/executions/outputs.ts";
import { OUTPUT_NAMES, uncheckedOutput, withReport } from "../../../exam/executions/outputs.ts";
import type { CasePlan } from "../../../exam/plan/plan_suite.ts";
import { commandForVerdict, decideCase } from "../../../exam/verdict/decide_case.ts";
import type { Lab, Scenario } from "../../../labs/lab.ts";
import { computeVersions, type Versions } from "../../../labs/version.ts";
import type { Report } from "../../../report/schema.ts";
import { withProgramCommand } from "../../../report/text_parts/dump_commands.ts";
import type { CommandLine } from "../../arguments/options.ts";
import { OracleError } from "../../arguments/usage.ts";
import { type Checker, stateOracleOf } from "../../oracles/oracles.ts";
import type { Collected } from "../../program/collect_scenario.ts";
import { collectScenario } from "../../program/collect_scenario.ts";
import { DigestChecker, hashExpectedDigests } from "../../program/digest_checker.ts";
import type { Effort } from "../../program/effort.ts";
import { programEnvironment, type TimedProgram } from "../../program/program.ts";
import type { SuiteCase } from "../cases.ts";
import { caseOfRun, type Examiner, withDiagnosis } from "../examine.ts";

/** How a program is run and checked in a simulated lab. */
export interface ExamConfig extends TimedProgram, FlagSettings {
  readonly checker: Checker;
  readonly effort: Effort;
  /** Compares the digests of a case; missing if only final states are checked. */
  readonly digestChecker?: DigestChecker;
}

/** Adds the checkers to a program's settings. Digests are checked at --endpoint, if it is set. */
export function buildExamConfig(
  commandLine: CommandLine,
  settings: TimedProgram & FlagSettings,
  checker: Checker,
): ExamConfig {
  const timed = { environment: { ...programEnvironment() }, ...settings };
  return {
    ...timed,
    checker,
    effort: commandLine.effort,
    digestChecker: new DigestChecker(timed, stateOracleOf(commandLine.text("endpoint"))),
  };
}

export function examinerOf(
  exam: ExamConfig,
): Required<Pick<Examiner<SuiteCase>, "run" | "diagnose">> {
  const collector = new OutputCollector(exam);
  return {
    async run(testCase, plan) {
      const began = performance.now();
      const { outputs, dump } = await collectAndCompare(exam, testCase, plan, collector);
      const verdict = decideCase(outputs);
      const { report, listing } = verdict;
      // Such a case's rerun command prints the digests' hash, which only suites list.
      if (listing && isDigestsFailure(verdict))
        listing.expected_sha256 ??= await hashExpectedDigests(testCase.scenario);
      return {
        outputs,
        dump,
        commandFor: (verdict) =>
          commandForVerdict(formatScenarioCommand(exam.program, testCase.scenario), verdict),
        note: report && noteOnStatedHash(report, testCase.stated_sha256),
        seconds: (performance.now() - began) / 1000,
      };
    },
    async diagnose({ scenario }, result, dump) {
      const { actual } = result.report as Report;
      const checked =
        dump === null || actual.size_bytes === null
          ? await exam.checker.verify(scenario, actual.sha256, { until: "bugs" })
          : await exam.checker.verify(scenario, dump, { until: "bugs" });
      return { ...result, report: withProgramCommand(checked, result.command, exam.namedFiles) };
    },
  };
}

export async function examine(exam: ExamConfig, testCase: SuiteCase): Promise<Case> {
  return caseOfRun(testCase.name, await examinerOf(exam).run(testCase));
}

export async function examineAndDiagnose(exam: ExamConfig, testCase: SuiteCase): Promise<Case> {
  const examiner = examinerOf(exam);
  const run = await examiner.run(testCase);
  return withDiagnosis(examiner, testCase, caseOfRun(testCase.name, run), run.dump ?? null);
}

/** Returns a note if the suite file's hash isn't the expected one. */
function noteOnStatedHash({ expected, actual }: Report, stated: string | undefined): string | null {
  if (stated === undefined || stated === expected.sha256) return null;
  const which = stated === actual.sha256 ? "the program's hash" : stated;
  return `the suite file lists ${which}, but the expected hash is ${expected.sha256}`;
}

export function formatScenarioCommand(program: string, scenario: Scenario): string {
  return `${program} ${scenario.flags}`;
}

type ComparedOutputs = Pick<Collected, "outputs" | "dump">;

/** Collects a scenario's outputs, and compares each with the expected one. */
async function collectAndCompare(
  exam: ExamConfig,
  { scenario, is_large, listed }: SuiteCase,
  plan: CasePlan | undefined,
  collector: OutputCollector,
): Promise<ComparedOutputs> {
  const { checker, digestChecker } = exam;
  const reported = (output: GivenOutput, report: Report) =>
    withReport(
      output,
      withProgramCommand(report, formatScenarioCommand(exam.program, scenario), exam.namedFiles),
    );
  const known = listed ?? scenario.listed;
  // The first report contains the expected hash, so later hashes need no request.
  let first: Report | undefined;
  const findExpected = async (sha256: string): Promise<string> => {
    if (sha256 === known?.sha256) first ??= await checker.onKnownHash?.(scenario, known);
    first ??= await checker.verify(scenario, sha256, { until: "place" });
    return first.expected.sha256;
  };
  try {
    const { outputs, dump: bytes } = await collectScenario(exam, scenario, {
      ...plan,
      outputs: (plan?.outputs ?? OUTPUT_NAMES).filter(
        (name) => name !== "digests" || digestChecker,
      ),
      isLarge: is_large,
      collector,
      findExpected,
      digestChecker,
    });
    let { hash, dump } = outputs;
    if (hash?.kind === "given" && first) hash = reported(hash, first);
    if (dump?.kind === "given" && !dump.isExpected && bytes)
      dump = reported(dump, await checker.verify(scenario, bytes, { until: "place" }));
    return { outputs: { ...outputs, hash, dump }, dump: bytes };
  } catch (error) {
    if (!(error instanceof OracleError || error instanceof Problem)) throw error;
    const hash = uncheckedOutput(error.message);
    return { outputs: { required: "hash", hash }, dump: null };
  }
}

/** Returns the versions of the engine that checked the cases, which may be a remote oracle's. */
export async function oracleVersions(
  cases: readonly Pick<Case, "report">[],
  lab: Lab,
): Promise<Versions> {
  const checked = cases.find(({ report }) => report !== null);
  return checked?.report?.versions ?? computeVersions(lab);
}
