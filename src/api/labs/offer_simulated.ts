import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import type { Feed } from "../../diagnose/digests/feed.ts";
import { annotate } from "../../dumps/layout/annotate.ts";
import { type DumpOrHash, verifyWithFindings } from "../../engine/verify.ts";
import { scenarioById, scenarioOfSuite } from "../../labs/define.ts";
import { digestsOf, type StepRange } from "../../labs/digests/digests.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import { describeScenarioNames, lookUpScenario } from "../../labs/named_scenarios.ts";
import { type SuiteScenario, withOlderIds } from "../../labs/parts/suite.ts";
import { versionsOf } from "../../labs/version.ts";
import { isReproduced } from "../../report/diagnosis/findings.ts";
import type { AppContext } from "../http/app_env.ts";
import { planBody, readBody } from "../http/body.ts";
import { conditionalResponse, DOCUMENT_CACHE } from "../http/conditional.ts";
import { StreamedDigest } from "../http/digest.ts";
import { expectedOf } from "../http/expected_store.ts";
import { originOf } from "../http/origin.ts";
import { invalidParameter, type RangeQuery, rangeOf } from "../http/range.ts";
import type { RequestRunContext } from "../http/request_run_context.ts";
import { scenarioOf, scenarioParameters } from "../http/scenario_query.ts";
import { postedHash } from "../http/submission_body.ts";
import { findSuite, labDocument, scenarioDocument, suiteSummary } from "./documents.ts";
import type { OfferedLab, OfferedRun } from "./offered_lab.ts";

/** A simulated lab, for one request. */
export function offerSimulated(
  c: AppContext,
  registry: Registry,
  lab: Lab,
  runContext: RequestRunContext,
): OfferedLab {
  const documentOf = (one: SuiteScenario) => scenarioDocument(lab, one);
  return {
    id: lab.id,
    simulation: lab,
    async withCaching(_, make) {
      const response = await make();
      response.headers.set("Cache-Control", DOCUMENT_CACHE["Cache-Control"]);
      return response;
    },
    document: async () => labDocument(lab, await versionsOf(lab)),
    scenarios: () => lab.scenarios.map(documentOf),
    async scenario(name) {
      const found = await lookUpScenario(lab, name);
      if (found === null) {
        const shown = name.slice(0, 80);
        const detail = `${lab.id} has no scenario ${JSON.stringify(shown)}; expected ${await describeScenarioNames(lab, shown)}`;
        throw new Problem("not-found", [{ parameter: "id", detail }]);
      }
      const scenario = scenarioOfSuite(lab, found);
      if (scenario.listed?.id === found.id) return documentOf(scenario.listed);
      runContext.declareCost(scenario.weight, scenario.steps);
      const { sha256, dump } = (await expectedOf(c, scenario, runContext)).expected;
      const outputs = { sha256, size_bytes: dump.length, digests_sha256: null };
      return scenarioDocument(lab, { ...found, title: found.id, ...outputs });
    },
    suites: () =>
      Promise.all(
        withOlderIds(lab.suites).map(async ({ suite, ...alias }) => ({
          ...(await suiteSummary(lab, suite)),
          ...alias,
        })),
      ),
    async suite(id) {
      const suite = findSuite(lab, id);
      return {
        summary: await suiteSummary(lab, suite),
        scenarios: suite.scenarios.map(documentOf),
      };
    },
    flagsOf: (id) => scenarioById(lab, id).flags,
    parameters: (what) => scenarioParameters(lab, what),
    runOf: async (given, missing) =>
      simulatedRun(c, registry, await scenarioOf(lab, given, missing), runContext),
  };
}

function simulatedRun(
  c: AppContext,
  registry: Registry,
  scenario: Scenario,
  runContext: RequestRunContext,
): OfferedRun {
  const { lab, listed, parameters, after, command } = scenario;
  return {
    simulation: scenario,
    annotate: (dump) => [annotate(lab.field_map, dump)],
    ignored: [],
    withCaching: (facts, make) =>
      conditionalResponse(c, lab, [...facts, scenario.query, after], make),
    async metadata() {
      const subject = { lab: lab.id, scenario: listed?.id ?? null, parameters: { ...parameters } };
      return { ...subject, after, command, versions: await versionsOf(lab) };
    },
    async dump() {
      const { expected, origin } = await expectedOf(c, scenario, runContext);
      return { ...expected, origin };
    },
    digests: (range) => digestsOf(scenario, limitedRange(scenario, range), { runContext }),
    async check(posted, depth) {
      const origin = originOf(c.req.url);
      const { expected } = await expectedOf(c, scenario, runContext);
      runContext.release();
      const isHash = typeof posted === "string";
      const given: DumpOrHash = isHash
        ? posted
        : { feed: posted.feed, sha256: new StreamedDigest("sha-256") };
      const hashIn = (bytes: Uint8Array) => (isHash ? null : postedHash(posted, bytes));
      const context = { ...depth, registry, runContext, origin, hashIn };
      const { report, findings } = await verifyWithFindings(expected, given, context);
      const { submission } = findings;
      const bytes = submission.kind === "dump" ? submission.bytes : null;
      // Cache final diagnoses, since a CI job posts the same wrong dump until its bug is fixed. If no mutations were tried, the
      // cause index may have failed to load, and a retry could find more.
      const { diagnosis } = report;
      const isFinal = diagnosis !== null && isReproduced(diagnosis) && diagnosis.tried.changes > 0;
      return { report, command, cacheableDump: isFinal || bytes === expected.dump ? bytes : null };
    },
    async checkDigests(range, diagnoses) {
      const part = rangeOf(scenario, range);
      const plan = planBody(c.req.raw.headers);
      const origin = originOf(c.req.url);
      const feed: Feed = (push) => readBody(c.req.raw, plan, LIMITS.body_bytes, push);
      // Few requests need this code, so the Worker starts without it.
      const { verifyDigests } = await import("../../engine/verify_digests.ts");
      const report = await verifyDigests(scenario, part, feed, { runContext, diagnoses, origin });
      const { renderDigestsReport } = await import("../../report/runs/digests_report.ts");
      return { report, text: (isDetailed) => renderDigestsReport(scenario, report, isDetailed) };
    },
  };
}

/** The requested range. Throws a Problem if it has too many lines. */
function limitedRange(scenario: Scenario, query: RangeQuery): StepRange {
  const range = rangeOf(scenario, query);
  const { from, until, stride } = range;
  if (Math.ceil((until - from) / stride) > LIMITS.digest_lines) {
    throw invalidParameter(
      "until",
      `the range from ${from} until ${until} has more than ${LIMITS.digest_lines} digests; expected a smaller range or a larger stride`,
    );
  }
  return range;
}
