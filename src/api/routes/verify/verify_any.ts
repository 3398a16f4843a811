import { Problem } from "../../../base/errors.ts";
import { LIMITS } from "../../../base/limits.ts";
import { describeFileName } from "../../../base/text/sent_instead.ts";
import type { Recognition } from "../../../diagnose/recognition/recognise.ts";
import { verify as verifyDump } from "../../../engine/verify.ts";
import { instantiateScenario } from "../../../labs/define.ts";
import { refuseInferredMatch, withGuess } from "../../../report/dump/guessed_report.ts";
import {
  describeAmbiguousScenario,
  describeShownParameters,
  guessOf,
} from "../../../report/runs/scenario_messages.ts";
import type { Report } from "../../../report/schema.ts";
import {
  extractPostedHash,
  readPostedSubmission,
  refuseRawForm,
} from "../../bodies/submission_body.ts";
import { getExpectedDump } from "../../capacity/expected_store.ts";
import { servedLabs } from "../../http/custom_labs.ts";
import { originOf } from "../../http/origin.ts";
import { defineEndpoint } from "../endpoint.ts";
import { REPORT_QUERY, REPORT_RESPONSES, reportResponse } from "../report_response.ts";
import { describeSubmissionBody } from "./verify.ts";

const NAME_THE_LAB = "specify the lab and scenario with POST /v1/labs/{lab}/verify?scenario=ID";

export const verifyAny = defineEndpoint({
  method: "POST",
  path: "/v1/verify",
  operationId: "verifyAny",
  summary: "Check a dump or a hash without specifying the scenario",
  description:
    "Detects the lab from the dump's first bytes and the scenario from its contents, and reports both. The " +
    "hash of a correct dump is also enough, if its scenario is listed. Custom labs are tried first. A dump that fits " +
    "the inferred scenario gets status 400 and the command that confirms it, or the report if you set `fail=0`.",
  query: REPORT_QUERY,
  takes: "nothing",
  ...describeSubmissionBody(LIMITS.kept_submission_bytes),
  responses: REPORT_RESPONSES,
  async handle({ c, registry, query, bodyType, runContext }) {
    const origin = originOf(c.req.url);
    const posted = await readPostedSubmission(c.req.raw, bodyType, runContext);
    const served = await servedLabs(c);
    const respond = (report: Report, command: string) => {
      if (query.fail !== false) refuseInferredMatch(report, String(report.reproduce.curl));
      return reportResponse(report, query, [`${report.lab}/${report.scenario}`, command]);
    };
    const verifyInCustomLabs = async (submission: Uint8Array | string) => {
      if (served.length === 0) return null;
      const { verifyInServedLabs } = await import("./verify_served.ts");
      const labReport = await verifyInServedLabs(c, registry, served, submission, runContext);
      return labReport && respond(labReport, labReport.reproduce.program);
    };
    let actual: Uint8Array | string;
    if (typeof posted === "string") actual = posted;
    else {
      const body = await posted.readWhole(LIMITS.kept_submission_bytes, NAME_THE_LAB);
      // A custom lab's dump may happen to look like a form field, so try it as a dump first.
      const dumpResponse = posted.hashField?.isIn(body) ? await verifyInCustomLabs(body) : null;
      if (dumpResponse !== null) return dumpResponse;
      actual = extractPostedHash(posted, body) ?? body;
    }
    const customLabResponse = await verifyInCustomLabs(actual);
    if (customLabResponse !== null) return customLabResponse;
    if (typeof posted !== "string" && typeof actual !== "string") refuseRawForm(posted, actual);
    // Imported on demand, because few requests need it.
    const { recogniseDump, recogniseHash } = await import(
      "../../../diagnose/recognition/recognise.ts"
    );
    const recognition =
      typeof actual === "string"
        ? await recogniseHash(actual, registry)
        : await recogniseDump(actual, registry, runContext);
    const { scenario, guess } = requireRecognised(
      recognition,
      typeof actual === "string" ? null : actual,
    );
    runContext.declareCost(scenario.weight, scenario.steps);
    const { expected } = await getExpectedDump(c, scenario, runContext);
    const report = await verifyDump(expected, actual, {
      registry,
      runContext,
      origin,
    });
    return respond(withGuess(report, guess), scenario.command);
  },
});

/** Returns the recognised lab and scenario, or throws a Problem explaining why there is none. */
function requireRecognised(recognition: Recognition | null, dump: Uint8Array | null) {
  if (recognition !== null && recognition.scenario !== null) {
    return {
      scenario: instantiateScenario(recognition.lab, recognition.scenario),
      guess: guessOf(recognition),
    };
  }
  const advice = "specify the scenario with POST /v1/labs/{lab}/verify";
  let detail =
    (dump && describeFileName(dump)) ?? `the body doesn't begin like a dump of any lab; ${advice}`;
  if (recognition?.ambiguous_with !== undefined) {
    const why = describeAmbiguousScenario(recognition.ambiguous_with);
    detail = `the body is ambiguous: ${why}. Specify your scenario with POST /v1/labs/${recognition.lab.id}/verify?scenario=ID`;
  } else if (dump === null) detail = `no listed scenario has this hash; ${advice}`;
  else if (recognition !== null) {
    const { lab, shown } = recognition;
    const what = `a ${lab.id} dump that fits no listed scenario (it shows ${describeShownParameters(shown)})`;
    detail = `the body is ${what}; pass your parameters to POST /v1/labs/${lab.id}/verify`;
  }
  throw new Problem("invalid-body", [{ detail }]);
}
