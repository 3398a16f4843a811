import * as z from "zod";
import { LIMITS } from "../../../base/limits.ts";
import { choice } from "../../../labs/parts/parameter_types.ts";
import { readPostedSubmission } from "../../bodies/submission_body.ts";
import {
  ANY_TYPE,
  BYTES_TYPE,
  FORM_TYPE,
  JSON_TYPE,
  MULTIPART_TYPE,
} from "../../http/media_type.ts";
import { BODY_HEADERS } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";
import { REPORT_QUERY, REPORT_RESPONSES, reportResponse } from "../report_response.ts";

const submissionFormSchema = z
  .strictObject({
    dump: z.file().optional().describe("The dump. The part may have any name"),
    sha256: z.string().optional().describe("The dump's hash"),
  })
  .meta({ id: "SubmissionForm" });

/** Describes a request body that contains a hash, or a dump of at most `max` bytes. */
export const describeSubmissionBody = (max: number) => ({
  requestBody: {
    description:
      `A dump of up to ${max} bytes, or its hash. Send it as the raw body, in a multipart form or in JSON. ` +
      `Forms and JSON bodies are limited to ${LIMITS.wrapped_dump_bytes} bytes, and a URL-encoded form ` +
      `can only contain \`sha256\`. A raw \`${BYTES_TYPE}\` body is always treated as a dump, never as a hash.`,
    content: {
      [BYTES_TYPE]: { example: null },
      // Accept this type because `curl --data-binary @dump` sends it by default.
      [FORM_TYPE]: { example: null },
      [JSON_TYPE]: { schema: "HashSubmission" as const },
      [MULTIPART_TYPE]: { schema: submissionFormSchema },
      [ANY_TYPE]: { example: null },
    },
  },
  headers: BODY_HEADERS,
});

/** Maps the `diagnosis` query parameter to the last analysis stage to run. */
const DEPTHS = { "0": "place", bugs: "bugs", "1": "diagnosis" } as const;

export const verifyEndpoint = defineEndpoint({
  method: "POST",
  path: "/v1/labs/:lab/verify",
  operationId: "verify",
  summary: "Check a dump or a hash",
  description:
    "Reports whether the dump is correct. If it isn't, the report identifies the first wrong " +
    "byte and field, and the likely cause. A wrong dump gets status 422, unless you set `fail=0`.",
  query: {
    ...REPORT_QUERY,
    diagnosis: {
      type: choice("0", "bugs", "1"),
      description:
        "How thoroughly to search for the cause. `0` only reports where the dump differs, and `bugs` tries the known " +
        "bugs. `1`, the default, is the slowest because it also tries mutations (small changes to the simulation)",
    },
  },
  takes: "state",
  isForAnyLab: true,
  ...describeSubmissionBody(LIMITS.body_bytes),
  responses: REPORT_RESPONSES,
  async handle({ c, scenario, query, bodyType, runContext }) {
    const posted = await readPostedSubmission(c.req.raw, bodyType, runContext);
    const until = DEPTHS[query.diagnosis ?? "1"];
    const options = { until, isBrief: query.format === "text" && query.details !== true };
    const { report, command, cacheableDump } = await scenario.check(posted, options);
    const name = `${report.lab}/${report.scenario ?? "scenario"}`;
    const response = await reportResponse(report, query, [name, command]);
    // The cache matches the entire request body against the dump, so only raw dumps are cacheable.
    const isRaw = typeof posted !== "string" && posted.isRaw;
    if (isRaw && cacheableDump !== null) c.set("cacheable", { response, dump: cacheableDump });
    return response;
  },
});
