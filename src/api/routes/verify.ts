import * as z from "zod";
import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { describeFileName } from "../../base/text/sent_instead.ts";
import type { Recognition } from "../../diagnose/recognition/recognise.ts";
import { verify as verifyDump } from "../../engine/verify.ts";
import { scenarioOfSuite } from "../../labs/define.ts";
import { choice } from "../../labs/parts/parameter_types.ts";
import { withGuess } from "../../report/guessed_report.ts";
import {
  describeAmbiguity,
  describeShownParameters,
  guessOf,
} from "../../report/runs/scenario_words.ts";
import { sentHashSchema } from "../../report/schema.ts";
import { expectedOf } from "../http/expected_store.ts";
import { ANY_TYPE, BYTES_TYPE, FORM_TYPE, JSON_TYPE, MULTIPART_TYPE } from "../http/media_type.ts";
import { originOf } from "../http/origin.ts";
import { servedLabs } from "../http/recorded_labs.ts";
import { postedHash, readPostedSubmission } from "../http/submission_body.ts";
import { BODY_HEADERS } from "./declarations.ts";
import { defineEndpoint } from "./endpoint.ts";
import { REPORT_QUERY, REPORT_RESPONSES, reportResponse } from "./report_response.ts";

const hashSchema = sentHashSchema.describe("The dump's hash");
const base64Schema = z.string().describe("The dump. In JSON it is base64");

/** Generated clients know the schema by this id. */
export const submissionSchema = z
  .union([
    z.strictObject({ sha256: hashSchema, dump: base64Schema.nullish() }),
    z.strictObject({ sha256: hashSchema.nullish(), dump: base64Schema }),
  ])
  .meta({
    id: "HashSubmission",
    description: "A hash or a dump. If both are given, they must agree",
  });

const submissionFormSchema = z
  .strictObject({
    dump: z.file().optional().describe("The dump. The part may have any name"),
    sha256: z.string().optional().describe("The dump's hash"),
  })
  .meta({ id: "SubmissionForm" });

/** Documents a request with a dump of at most `max` bytes or with a hash. */
const dumpOrHash = (max: number) => ({
  requestBody: {
    description:
      `A dump of at most ${max} bytes, or its hash. Send it as the whole body, in a multipart form or in JSON. ` +
      `A form or JSON may have at most ${LIMITS.wrapped_dump_bytes} bytes. A URL-encoded form may have only \`sha256\`. ` +
      `A whole body of the type \`${BYTES_TYPE}\` is always a dump, never a hash.`,
    content: {
      [BYTES_TYPE]: { example: null },
      // `curl --data-binary @dump` sends this type by default, and the shortest command should work.
      [FORM_TYPE]: { example: null },
      [JSON_TYPE]: { schema: submissionSchema },
      [MULTIPART_TYPE]: { schema: submissionFormSchema },
      [ANY_TYPE]: { example: null },
    },
  },
  headers: BODY_HEADERS,
});

/** How far to examine a submission, by the value of `diagnosis`. */
const DEPTHS = { "0": "place", bugs: "bugs", "1": "diagnosis" } as const;

export const verify = defineEndpoint({
  method: "POST",
  path: "/v1/labs/:lab/verify",
  operationId: "verify",
  summary: "Check a dump or a hash",
  description:
    "The report says whether the dump is correct. For a wrong dump, it names the first wrong byte and field, and the likely cause. " +
    "The status is 200 in both cases, unless you send `fail=1`.",
  query: {
    ...REPORT_QUERY,
    diagnosis: {
      type: choice("0", "bugs", "1"),
      description:
        "How far to look for the cause. `0` only says where the dump differs, and `bugs` tries the known bugs. `1`, the default, " +
        "also tries mutations (small changes to the simulation), which takes the longest",
    },
  },
  takes: "state",
  isForAnyLab: true,
  ...dumpOrHash(LIMITS.body_bytes),
  responses: REPORT_RESPONSES,
  async handle({ c, scenario, query, bodyType, runContext }) {
    const posted = await readPostedSubmission(c.req.raw, bodyType, runContext);
    const until = DEPTHS[query.diagnosis ?? "1"];
    const depth = { until, isBrief: query.format === "text" && query.details !== true };
    const { report, command, cacheableDump } = await scenario.check(posted, depth);
    const name = `${report.lab}/${report.scenario ?? "scenario"}`;
    const response = await reportResponse(report, query, [name, command]);
    // The cache compares whole bodies with the dump.
    const isRaw = typeof posted !== "string" && posted.isRaw;
    if (isRaw && cacheableDump !== null) c.set("cacheable", { response, dump: cacheableDump });
    return response;
  },
});

const NAME_THE_LAB = "name the lab and the scenario with POST /v1/labs/{lab}/verify?scenario=ID";

export const verifyAny = defineEndpoint({
  method: "POST",
  path: "/v1/verify",
  operationId: "verifyAny",
  summary: "Check a dump or a hash without naming its scenario",
  description:
    "Recognises the lab by the first bytes of the dump and the scenario by its contents, or both by the hash of a correct dump. " +
    "The report names them. Your own labs are tried first. A wrong dump may look like another scenario's, so a CI job should name the scenario " +
    "with `POST /v1/labs/{lab}/verify`.",
  query: REPORT_QUERY,
  takes: "nothing",
  ...dumpOrHash(LIMITS.kept_submission_bytes),
  responses: REPORT_RESPONSES,
  async handle({ c, registry, query, bodyType, runContext }) {
    const origin = originOf(c.req.url);
    const posted = await readPostedSubmission(c.req.raw, bodyType, runContext);
    const served = await servedLabs(c);
    const verifyOwn = async (submission: Uint8Array | string) => {
      if (served.length === 0) return null;
      const { verifyInServedLabs } = await import("./verify_served.ts");
      const own = await verifyInServedLabs(c, registry, served, submission, runContext);
      return (
        own && reportResponse(own, query, [`${own.lab}/${own.scenario}`, own.reproduce.program])
      );
    };
    let given: Uint8Array | string;
    if (typeof posted === "string") given = posted;
    else {
      const body = await posted.readWhole(LIMITS.kept_submission_bytes, NAME_THE_LAB);
      // A served lab's dump may look like a field of a form.
      const asDump = posted.hashField?.isIn(body) ? await verifyOwn(body) : null;
      if (asDump !== null) return asDump;
      given = postedHash(posted, body) ?? body;
    }
    const own = await verifyOwn(given);
    if (own !== null) return own;
    // Imported on demand, because few requests need it.
    const { recognise, recogniseHash } = await import("../../diagnose/recognition/recognise.ts");
    const found =
      typeof given === "string"
        ? await recogniseHash(given, registry)
        : await recognise(given, registry, runContext);
    const { lab, scenario, guess } = requireRecognised(
      found,
      typeof given === "string" ? null : given,
    );
    runContext.declareCost(scenario.weight, scenario.steps);
    const { expected } = await expectedOf(c, scenario, runContext);
    runContext.release();
    const report = await verifyDump(expected, given, {
      registry,
      runContext,
      origin,
    });
    const name = `${lab.id}/${report.scenario}`;
    return reportResponse(withGuess(report, guess), query, [name, scenario.command]);
  },
});

/** The recognised lab and scenario. Throws a Problem if there are none. */
function requireRecognised(found: Recognition | null, dump: Uint8Array | null) {
  if (found !== null && found.scenario !== null) {
    return {
      lab: found.lab,
      scenario: scenarioOfSuite(found.lab, found.scenario),
      guess: guessOf(found),
    };
  }
  const advice = "name the scenario with POST /v1/labs/{lab}/verify";
  let detail =
    (dump && describeFileName(dump)) ?? `the body doesn't begin like a dump of any lab; ${advice}`;
  if (found?.ambiguous_with !== undefined) {
    const why = describeAmbiguity(found.ambiguous_with);
    detail = `the body identifies no scenario: ${why}; name yours with POST /v1/labs/${found.lab.id}/verify?scenario=ID`;
  } else if (dump === null) detail = `no listed scenario has this hash; ${advice}`;
  else if (found !== null) {
    const { lab, shown } = found;
    const what = `a dump of ${lab.id}, but of no listed scenario: it shows ${describeShownParameters(shown)}`;
    detail = `the body is ${what}; give your parameters to POST /v1/labs/${lab.id}/verify`;
  }
  throw new Problem("invalid-body", [{ detail }]);
}
