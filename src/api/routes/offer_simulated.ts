import type { Context } from "hono";
import { areEqual } from "../../base/bytes.ts";
import { hex } from "../../base/hex.ts";
import { LIMITS } from "../../base/limits.ts";
import { unitsOfDump } from "../../base/work.ts";
import type { Feed } from "../../diagnose/digests/feed.ts";
import { type DumpSubmission, SubmissionReader } from "../../diagnose/judge/submission.ts";
import { annotate } from "../../formats/dump/annotate.ts";
import { verify } from "../../front_door/verify.ts";
import { listedScenarios, scenarioOfSuite } from "../../labs/define.ts";
import { digestsOf, type StepRange } from "../../labs/digests/digests.ts";
import type { Expected } from "../../labs/expected.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import { type SuiteScenario, withOlderIds } from "../../labs/parts/suite.ts";
import { versionsOf } from "../../labs/version.ts";
import { isReproduced } from "../../report/diagnosis/findings.ts";
import { renderListingReport } from "../../report/runs/listing_report.ts";
import { type BodyPlan, planBody, readBody } from "../http/body.ts";
import { conditional, DOCUMENT_CACHE } from "../http/conditional.ts";
import { StreamedDigest } from "../http/digest.ts";
import { expectedOf } from "../http/expected_store.ts";
import { originOf } from "../http/origin.ts";
import type { RequestPace } from "../http/request_pace.ts";
import { scenarioOf, scenarioParameters } from "../http/scenario_query.ts";
import { readHash } from "../http/whole_body.ts";
import { find } from "./declarations.ts";
import { findSuite, labDocument, scenarioDocument, suiteSummary } from "./documents.ts";
import type { OfferedLab, OfferedRun } from "./offered_lab.ts";
import { type RangeQuery, rangeOf, refused } from "./range.ts";

/** A simulated lab, for one request. */
export function offerSimulated(
  c: Context,
  registry: Registry,
  lab: Lab,
  pace: RequestPace,
): OfferedLab {
  const documentOf = (one: SuiteScenario) => scenarioDocument(lab, one);
  const listed = (id: string) => find(listedScenarios(lab), id, "id", `${lab.id} has no scenario`);
  return {
    id: lab.id,
    simulation: lab,
    async tagged(_, make) {
      const response = await make();
      response.headers.set("Cache-Control", DOCUMENT_CACHE["Cache-Control"]);
      return response;
    },
    document: async () => labDocument(lab, await versionsOf(lab)),
    scenarios: () => lab.scenarios.map(documentOf),
    scenario: (id) => documentOf(listed(id)),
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
    flagsOf: (id) => scenarioOfSuite(lab, listed(id)).flags,
    parameters: (what) => scenarioParameters(lab, what),
    runOf: (given) => simulatedRun(c, registry, scenarioOf(lab, given), pace),
  };
}

function simulatedRun(
  c: Context,
  registry: Registry,
  scenario: Scenario,
  pace: RequestPace,
): OfferedRun {
  const { lab, listed, parameters, after, command } = scenario;
  return {
    simulation: scenario,
    annotate: (dump) => [annotate(lab.field_map, dump)],
    ignored: [],
    tagged: (facts, make) => conditional(c, lab, [...facts, scenario.query, after], make),
    async about() {
      const subject = { lab: lab.id, scenario: listed?.id ?? null, parameters: { ...parameters } };
      return { ...subject, after, command, versions: await versionsOf(lab) };
    },
    async dump() {
      const { expected, origin } = await expectedOf(c, scenario, pace);
      return { ...expected, origin };
    },
    digests: (range) => digestsOf(scenario, limitedRange(scenario, range), { pace }),
    async judge(isHash, until) {
      const plan = planBody(c.req.raw.headers);
      const origin = originOf(c.req.url);
      // Read a hash before simulating anything. A dump is compared while it arrives.
      const hash = isHash ? await readHash(c.req.raw, pace) : null;
      const { expected } = await expectedOf(c, scenario, pace);
      pace.release();
      const given = hash ?? (await readDump(c.req.raw, plan, expected, pace));
      const context = { registry, until, pace, origin };
      const report = await verify(expected, given ?? rightDump(expected), context);
      if (given === null) return { report, command, lasting: expected.dump };
      // A CI job posts the same wrong dump until its bug is fixed. Without mutations tried, the index may only have failed to load.
      const { diagnosis } = report;
      const isFinal = diagnosis !== null && isReproduced(diagnosis) && diagnosis.tried.changes > 0;
      return {
        report,
        command,
        lasting: isFinal && typeof given !== "string" ? given.bytes : null,
      };
    },
    async judgeListing(range, diagnoses) {
      const part = rangeOf(scenario, range);
      const plan = planBody(c.req.raw.headers);
      const origin = originOf(c.req.url);
      const feed: Feed = (push) => readBody(c.req.raw, plan, LIMITS.body_bytes, push);
      // Few requests need this code, so the Worker starts without it.
      const { verifyDigests } = await import("../../front_door/verify_digests.ts");
      const report = await verifyDigests(scenario, part, feed, { pace, diagnoses, origin });
      return { report, text: (isDetailed) => renderListingReport(scenario, report, isDetailed) };
    },
  };
}

/** The requested range. Throws a Problem if it has too many lines. */
function limitedRange(scenario: Scenario, query: RangeQuery): StepRange {
  const range = rangeOf(scenario, query);
  const { from, until, stride } = range;
  if (Math.ceil((until - from) / stride) > LIMITS.digest_lines) {
    throw refused(
      "until",
      `the range from ${from} until ${until} has more than ${LIMITS.digest_lines} digests; expected a smaller range or a larger stride`,
    );
  }
  return range;
}

/** Reads a dump and compares it while it arrives. Returns null if it came in one piece and is right: then it needs no hash. */
async function readDump(
  request: Request,
  plan: BodyPlan,
  expected: Expected,
  pace: RequestPace,
): Promise<DumpSubmission | null> {
  let isRight = false;
  let size = 0;
  const begin = () => ({
    reader: new SubmissionReader(expected),
    digest: new StreamedDigest("sha-256"),
  });
  let parts: ReturnType<typeof begin> | null = null;
  const take = async (piece: Uint8Array): Promise<void> => {
    parts ??= begin();
    parts.reader.push(piece);
    await parts.digest.write(piece);
    // Until then the reader keeps the bytes, and many requests that wait with them would fill the memory.
    size += piece.length;
    if (size <= LIMITS.kept_submission_bytes) return;
    if (pace.pieces.isFull(unitsOfDump(piece.length))) await pace.giveWay();
  };
  await readBody(request, plan, LIMITS.body_bytes, async (piece) => {
    if (isRight) {
      isRight = false;
      await take(expected.dump);
    } else if (parts === null && areEqual(piece, expected.dump)) {
      isRight = true;
      return;
    }
    await take(piece);
  });
  if (isRight) return null;
  const { reader, digest } = parts ?? begin();
  return reader.finish(hex(await digest.finish()));
}

/** The expected dump as a submission. */
function rightDump(expected: Expected): DumpSubmission {
  const reader = new SubmissionReader(expected);
  reader.push(expected.dump);
  return reader.finish(expected.sha256);
}
