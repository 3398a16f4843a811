import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { annotate } from "../../dumps/layout/annotate.ts";
import { type DumpOrHash, verifyWithFindings } from "../../engine/verify.ts";
import { instantiateScenario, scenarioById } from "../../labs/define.ts";
import { computeDigests, type StepRange } from "../../labs/digests/digests.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import { describeScenarioNames, lookUpScenario } from "../../labs/named_scenarios.ts";
import type { SuiteScenario } from "../../labs/parts/suite.ts";
import { computeVersions } from "../../labs/version.ts";
import { isReproduced } from "../../report/diagnosis/findings.ts";
import { createLinesFeed } from "../bodies/lines_body.ts";
import { extractPostedHash, refuseRawForm } from "../bodies/submission_body.ts";
import { getExpectedDump } from "../capacity/expected_store.ts";
import type { RequestRunContext } from "../capacity/request_run_context.ts";
import type { AppContext } from "../http/app_env.ts";
import { conditionalResponse, DOCUMENT_CACHE } from "../http/conditional.ts";
import { StreamedDigest } from "../http/digest.ts";
import { originOf } from "../http/origin.ts";
import { invalidQueryParameter, type RangeQuery, resolveStepRange } from "../http/range.ts";
import { resolveQueryScenario, scenarioParameters } from "../http/scenario_query.ts";
import { findSuite, labDocument, scenarioDocument, suiteSummaryDocument } from "./documents.ts";
import type { LabAdapter, RunAdapter } from "./lab_adapter.ts";

export function adaptSimulatedLab(
  c: AppContext,
  registry: Registry,
  lab: Lab,
  runContext: RequestRunContext,
): LabAdapter {
  const toDocument = (scenario: SuiteScenario) => scenarioDocument(lab, scenario);
  return {
    id: lab.id,
    simulation: lab,
    async withCaching(_, buildResponse) {
      const response = await buildResponse();
      response.headers.set("Cache-Control", DOCUMENT_CACHE["Cache-Control"]);
      return response;
    },
    document: async () => labDocument(lab, await computeVersions(lab)),
    scenarios: async () => lab.scenarios.map(toDocument),
    async scenario(name) {
      const namedScenario = await lookUpScenario(lab, name);
      if (namedScenario === null) {
        const shown = name.slice(0, 80);
        const detail = `${lab.id} has no scenario ${JSON.stringify(shown)}; expected ${await describeScenarioNames(lab, shown)}`;
        throw new Problem("not-found", [{ parameter: "id", detail }]);
      }
      const scenario = instantiateScenario(lab, namedScenario);
      if (scenario.listed?.id === namedScenario.id) return toDocument(scenario.listed);
      runContext.declareCost(scenario.weight, scenario.steps);
      const { sha256, dump } = (await getExpectedDump(c, scenario, runContext)).expected;
      const outputs = { sha256, size_bytes: dump.length, digests_sha256: null };
      return scenarioDocument(lab, { ...namedScenario, title: namedScenario.id, ...outputs });
    },
    suites: () => Promise.all(lab.suites.map((suite) => suiteSummaryDocument(lab, suite))),
    async suite(id) {
      const suite = findSuite(lab, id);
      return {
        summary: await suiteSummaryDocument(lab, suite),
        scenarios: suite.scenarios.map(toDocument),
      };
    },
    flagsOf: (id) => scenarioById(lab, id).flags,
    parameters: (subject) => scenarioParameters(lab, subject),
    resolveRun: async (parameters, missingMessage) =>
      createSimulatedRun(
        c,
        registry,
        await resolveQueryScenario(lab, parameters, missingMessage),
        runContext,
      ),
  };
}

function createSimulatedRun(
  c: AppContext,
  registry: Registry,
  scenario: Scenario,
  runContext: RequestRunContext,
): RunAdapter {
  const { lab, listed, parameters, after, command } = scenario;
  return {
    simulation: scenario,
    annotate: (dump) => annotate(lab.field_map, dump),
    ignored: [],
    withCaching: (cacheInputs, buildResponse) =>
      conditionalResponse(c, lab, [...cacheInputs, scenario.query, after], buildResponse),
    async metadata() {
      const subject = { lab: lab.id, scenario: listed?.id ?? null, parameters: { ...parameters } };
      return { ...subject, after, command, versions: await computeVersions(lab) };
    },
    async dump() {
      const { expected, cacheStatus } = await getExpectedDump(c, scenario, runContext);
      return { ...expected, cacheStatus };
    },
    digests: (range) =>
      computeDigests(scenario, resolveLimitedRange(scenario, range), { runContext }),
    async check(posted, options) {
      const origin = originOf(c.req.url);
      const isHash = typeof posted === "string";
      const compute = async () => (await getExpectedDump(c, scenario, runContext)).expected;
      const expected = await (isHash || posted.isBuffered
        ? compute()
        : runContext.computeForTransfer(compute, ({ dump }) => dump.buffer.byteLength));
      const actual: DumpOrHash = isHash
        ? posted
        : { feed: posted.feed, sha256: new StreamedDigest("sha-256") };
      const hashIn = (bytes: Uint8Array) => {
        if (isHash) return null;
        refuseRawForm(posted, bytes);
        return extractPostedHash(posted, bytes);
      };
      const context = { ...options, registry, runContext, origin, hashIn };
      const { report, findings } = await verifyWithFindings(expected, actual, context);
      const { submission } = findings;
      const bytes = submission.kind === "dump" ? submission.bytes : null;
      // Cache final diagnoses, since a CI job posts the same wrong dump until its bug is fixed. If
      // no mutations were tried, the cause index may have failed to load, and a retry could find
      // more.
      const { diagnosis } = report;
      const isFinal = diagnosis !== null && isReproduced(diagnosis) && diagnosis.tried.changes > 0;
      return { report, command, cacheableDump: isFinal || bytes === expected.dump ? bytes : null };
    },
    async checkDigests(range, shouldDiagnose) {
      const stepRange = resolveStepRange(scenario, range);
      const origin = originOf(c.req.url);
      const feed = createLinesFeed(c.req.raw, runContext);
      // Imported on demand to keep Worker startup fast; few requests need it.
      const { verifyDigests } = await import("../../engine/verify_digests.ts");
      const report = await verifyDigests(scenario, stepRange, feed, {
        runContext,
        diagnoses: shouldDiagnose,
        origin,
      });
      const { renderDigestsReport } = await import("../../report/runs/digests_report.ts");
      return { report, text: (isDetailed) => renderDigestsReport(scenario, report, isDetailed) };
    },
  };
}

/** Resolves the requested step range. Throws a Problem if it would produce too many digests. */
function resolveLimitedRange(scenario: Scenario, query: RangeQuery): StepRange {
  const range = resolveStepRange(scenario, query);
  const { from, until, stride } = range;
  if (Math.ceil((until - from) / stride) > LIMITS.digest_lines) {
    throw invalidQueryParameter(
      "until",
      `the range from ${from} until ${until} has more than ${LIMITS.digest_lines} digests; use a smaller range or a larger stride`,
    );
  }
  return range;
}
