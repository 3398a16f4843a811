import { summarizeDumpCause } from "../../../exam/cause/dump_cause.ts";
import type { Case, Exam } from "../../../exam/exam.ts";
import {
  type Capabilities,
  initialCapabilities,
  missingFlags,
  withFlagResult,
} from "../../../exam/executions/capabilities.ts";
import type { ContractCheck } from "../../../exam/executions/contract.ts";
import type { Explanation } from "../../../exam/explain/explain_text.ts";
import type { ExplainReport } from "../../../exam/explain_schema.ts";
import { knownCapabilities } from "../../../exam/verdict/decide_suite.ts";
import { SCHEMA_VERSION } from "../../../labs/version.ts";
import { runContractChecks } from "../../examiner/contract/contract_checks.ts";
import { findBadScenario, withBadScenario } from "../../examiner/contract/contract_suite.ts";
import { brokenRuleOf } from "../../output/quoted_rules.ts";
import { inPhase } from "../../output/terminal/status_line.ts";
import { contractScenario } from "./contract_scenario.ts";
import { summariseCrashes } from "./crashes.ts";
import { diagnoseProgram } from "./diagnose_program.ts";
import type { ExplainInput } from "./explain_input.ts";
import { findFailures } from "./find_failures.ts";
import { locateDivergence } from "./wrong_events.ts";

const EMPTY_REPORT = {
  spent_budget: null,
  beyond_suites: 0,
  faults: [],
  smallest: null,
  differing_runs: null,
  crash: null,
  rule: null,
  answer: null,
};

/** Runs `assay explain`: checks the contract, examines the program, and looks for the cause. */
export async function explainProgram(request: ExplainInput): Promise<Explanation> {
  const { lab, interruption, seconds, log } = request;
  log("contract", `checking the contract of ${lab.program}`);
  const checks = await runContractChecks(request.examConfig, contractScenario(lab));
  const hash = checks.find(({ id }) => id === "hash");
  if (hash?.outcome !== "kept") {
    const isRunFailure = hash?.outcome === "trouble" && !interruption.isOver;
    const trouble = isRunFailure ? [{ command: hash.command, message: hash.message ?? "" }] : [];
    const facts = describeProgram(request, checks, initialCapabilities(request.examConfig));
    const report = { ...facts, is_ended: interruption.isOver, trouble, ...EMPTY_REPORT };
    return { report, exam: null, traced: null };
  }

  const examined = await findFailures(request);
  const { examConfig, results, tally } = examined;
  const input = { ...request, examConfig };
  const { exam, answer, faults, smallest, search } = await inPhase("finding the cause", () =>
    diagnoseProgram(input, examined, checks),
  );
  const badDumps = results.filter(({ result }) => hasBadDump(result));
  const scenarios = badDumps.map(({ testCase }) => testCase.scenario);
  const bad = await findBadScenario(examConfig, scenarios, input);
  const report = {
    ...describeProgram(input, withBadScenario(checks, bad), knownCapabilities(tally)),
    ...(exam.ignored_flags && { ignored_flags: exam.ignored_flags }),
    ...chooseDump(exam),
    is_ended: interruption.isOver || search.isBudgetSpent,
    spent_budget: search.isBudgetSpent && !interruption.isOver ? seconds : null,
    trouble: exam.cases.flatMap(({ command, trouble }) =>
      trouble === null ? [] : { command, message: trouble.message },
    ),
    differing_runs: exam.differing_runs ?? null,
    crash: await summariseCrashes(input, results),
    beyond_suites: examined.randomCount,
    faults,
    smallest,
    rule: brokenRuleOf(lab, faults, answer),
    answer: exam.differing_runs ? null : answer,
  };
  const traced = await locateDivergence(input, results, exam.conclusion?.first_fault);
  return { report, exam, traced };
}

/** Builds the report fields about the contract and the optional flags. */
function describeProgram(
  { examConfig: { program, without } }: ExplainInput,
  checks: readonly ContractCheck[],
  examined: Capabilities,
) {
  const capabilities = checks
    .filter(({ outcome }) => outcome === "absent")
    .reduce((known, { id }) => withFlagResult(known, id, true), examined);
  const contract = {
    kept: checks.filter(({ outcome }) => outcome === "kept").length,
    broken: checks
      .filter(({ outcome }) => outcome === "broken")
      .map(({ id, message, command }) => ({ id, message: message ?? "", command })),
  };
  const schema_version = SCHEMA_VERSION;
  return { schema_version, program, contract, ...missingFlags(capabilities, without) } as const;
}

/** Whether a case's dump violates the contract. The contract checks cover only one scenario. */
function hasBadDump({ outcome, dump_fault, trouble, trouble_in }: Case): boolean {
  if (outcome === "failed") return dump_fault === "other-hash";
  return trouble_in === "dump" && trouble?.kind === "bad-output";
}

/** Chooses a wrong dump that reveals more than the program's hashes do. */
function chooseDump({ cases, differing_runs }: Exam): Pick<ExplainReport, "dump"> {
  const dumps = cases.filter(({ report }) => report?.first_divergence);
  const chosen =
    dumps.find(({ report }) => summarizeDumpCause(report) !== null) ??
    dumps.find((testCase) => differing_runs || hasBadDump(testCase));
  return chosen?.report ? { dump: chosen.report } : {};
}
