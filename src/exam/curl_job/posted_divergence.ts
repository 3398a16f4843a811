import { Problem } from "../../base/errors.ts";
import { hasSmallBudget } from "../../base/run_context.ts";
import { wholeRun } from "../../diagnose/digests/digests_comparator.ts";
import { verify } from "../../engine/verify.ts";
import { verifyDigests } from "../../engine/verify_digests.ts";
import { verifyEvents } from "../../engine/verify_events.ts";
import { healBefore } from "../../labs/healed.ts";
import type { Scenario } from "../../labs/lab.ts";
import { isDigestsFailure } from "../case_facts.ts";
import { DivergenceFinder } from "../divergence/divergence_finder.ts";
import { type ProgramProbe, toFirstEvent } from "../divergence/program_probe.ts";
import { searchedRuns, wrongRunOfCase } from "../divergence/wrong_runs.ts";
import type { Case } from "../exam.ts";
import type { Capabilities } from "../executions/capabilities.ts";
import { lacks } from "../executions/capabilities.ts";
import { locateWrongDigests } from "../executions/printed_digests.ts";
import { readHash, readOptionalDump } from "../executions/read_outputs.ts";
import { hasTimedOut, isBinary } from "../executions/unsupported_flags.ts";
import { textKey } from "./output_note.ts";
import {
  dumpRequest,
  executionName,
  formatExecutionCommand,
  requestFor,
  toExecution,
} from "./posted_executions.ts";
import type { ExecutionRequest, PostedSuite } from "./posted_suite.ts";
import { requestDump, type ScenarioCase, type ScenarioResult } from "./scenario_outputs.ts";
import type { SimulatedContext } from "./suite_exam.ts";

export async function findDivergence(
  results: readonly ScenarioResult[],
  capabilities: Capabilities,
  context: SimulatedContext,
): Promise<DivergenceFinder> {
  const { posted } = context;
  const failed = results.filter(({ result }) => result.outcome === "failed");
  // Clients other than the curl job can't be asked for more, so prefer cases whose events they
  // posted.
  const logged = posted.isJob
    ? []
    : failed.filter((caseResult) => posted.has(requestFor(caseResult, "events")));
  const wrong = (logged.length > 0 ? logged : failed).map((caseResult) => ({
    ...wrongRunOfCase(caseResult.scenario, caseResult.result),
    async requestOutputs() {
      await addFirstWrongStep(caseResult, caseResult.result, context);
      // Request each searched case's final dump, since the log may show any of them.
      requestDump(posted, caseResult);
    },
  }));
  const finder = new DivergenceFinder(
    createPostedProbe(results, capabilities, context),
    capabilities,
  );
  await finder.searchSuite(wrong, context);
  return finder;
}

/**
 * Compares the digests of healed runs whose final dump is correct. Their last digest shows whether
 * all replicas converged.
 */
export async function compareHealedDigests(
  failed: readonly ScenarioResult[],
  context: SimulatedContext,
): Promise<void> {
  const healed = failed
    .filter(({ scenario, result }) => isDigestsFailure(result) && healBefore(scenario) !== null)
    .map((failure) => ({ ...wrongRunOfCase(failure.scenario, failure.result), failure }));
  for (const { failure } of searchedRuns(healed, context.runContext))
    await addFirstWrongStep(failure, failure.result, context);
}

function outputOf(posted: PostedSuite, request: ExecutionRequest): Uint8Array | null {
  const execution = posted.execute(request);
  return execution && toExecution(execution).kind === "trouble"
    ? null
    : posted.requestBytes(request);
}

export function createPostedProbe(
  results: readonly ScenarioResult[],
  capabilities: Capabilities,
  context: SimulatedContext,
): ProgramProbe {
  const { posted, runContext, origin } = context;
  const indexes = new Map(results.map(({ flags, index }) => [flags, index]));
  const numbered = ({ flags }: Scenario) => ({ flags, index: indexes.get(flags) ?? 0 });
  /**
   * Reuses a suite case's execution name if it has the same flags, so that the job doesn't rerun
   * it.
   */
  const requestOf = (scenario: Scenario, output: "hash" | "dump"): ExecutionRequest => {
    const [testCase, { flags }] = [numbered(scenario), scenario];
    const request =
      output === "dump" ? dumpRequest(posted, testCase) : requestFor(testCase, output, "");
    return indexes.has(flags) ? request : { ...request, name: `${textKey(flags)}.${output}` };
  };
  const state = lacks(capabilities, "hash") ? "dump" : "hash";
  return {
    program: formatExecutionCommand(posted, { flags: "" }),
    origin,
    runContext,
    isPending: () => posted.isPending,
    prepare: (scenarios) =>
      !posted.hasHungOften &&
      (posted.isJob || scenarios.length === 0) &&
      !scenarios.map((scenario) => posted.execute(requestOf(scenario, state))).includes(undefined),
    async hash(scenario) {
      const postedExecution = posted.execute(requestOf(scenario, state));
      const output =
        postedExecution &&
        (await (state === "hash"
          ? readHash(toExecution(postedExecution), scenario)
          : readOptionalDump(toExecution(postedExecution))));
      return output?.kind === "given" ? output.sha256 : null;
    },
    async remember(key, find) {
      // With a full budget, don't cache the result: the diagnosis needs the search's runs as
      // evidence.
      if (!hasSmallBudget(runContext)) return find();
      const name = `${textKey(key)}.found`;
      const note = posted.note(name) ?? "";
      const remembered = /^\d{1,4}$/.test(note) ? Number(note) : await find();
      if (remembered !== null) posted.keepNote(name, String(remembered));
      return remembered;
    },
    async execute(scenario, flag) {
      const output = flag.replaceAll("-", "");
      const request =
        flag === "" ? requestOf(scenario, "hash") : requestFor(numbered(scenario), output, flag);
      const postedExecution = posted.execute(request);
      return postedExecution && toExecution(postedExecution);
    },
    async firstEvent(scenario) {
      const request = requestFor(numbered(scenario), "events");
      // Event logs are large, so check how the execution ended before requesting the upload.
      const execution = posted.execute(request);
      if (execution === undefined) return "none";
      const result = toExecution(execution);
      if (result.kind === "trouble") return hasTimedOut(result) ? null : "none";
      const firstEvent = await posted.analyseOnce(request, async (events) => {
        const whole = wholeRun(scenario);
        const report = await unlessUnreadable(
          verifyEvents(scenario, whole, (push) => push(events), { runContext, diagnoses: false }),
        );
        return report === null ? "none" : toFirstEvent(report);
      });
      return firstEvent === undefined ? "none" : firstEvent;
    },
    async dump(scenario, flag) {
      if (flag === "--dump") return outputOf(posted, requestOf(scenario, "dump"));
      const testCase = numbered(scenario);
      const request = requestFor(testCase, `state${textKey(`${testCase.flags} ${flag}`)}`, flag);
      const postedExecution = posted.execute(request);
      // Skip the upload if the flag seems unsupported: the output is text, or the same as without
      // it.
      const plain = posted.find(executionName(testCase.index, "hash"))?.output?.sha256;
      return postedExecution &&
        (!isBinary(toExecution(postedExecution)) || postedExecution.output?.sha256 === plain)
        ? null
        : outputOf(posted, request);
    },
    check: async (scenario, dump) =>
      verify(await context.expectedOf(scenario), dump, { ...context, until: "alignment" }),
  };
}

/**
 * Compares a case's digests line by line to find the first wrong step. The verdict used only their
 * hash.
 */
export async function addFirstWrongStep(
  testCase: ScenarioCase,
  result: Case,
  { posted, runContext }: SimulatedContext,
): Promise<void> {
  const { listing } = result;
  if (listing?.verdict !== "mismatch" || listing.first_step !== null) return;
  const digestsCheck = await posted.analyseOnce(
    requestFor(testCase, "digests"),
    async (digests) => {
      const whole = wholeRun(testCase.scenario);
      const checked = await unlessUnreadable(
        verifyDigests(testCase.scenario, whole, (push) => push(digests), {
          runContext,
          diagnoses: false,
        }),
      );
      if (checked === null) return null;
      const extra_lines = checked.listing.extra_lines - checked.listing.missing_lines;
      return { ...locateWrongDigests(checked), extra_lines };
    },
  );
  if (digestsCheck && !posted.isPending) result.listing = { ...listing, ...digestsCheck };
}

/**
 * Returns null for output that is malformed or too long, so that the verdicts are still reported.
 */
function unlessUnreadable<T>(report: Promise<T>): Promise<T | null> {
  return report.catch((error) => {
    if (error instanceof Problem && error.code !== "too-many-requests") return null;
    throw error;
  });
}
