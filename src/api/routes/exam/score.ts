import { LIMITS } from "../../../base/limits.ts";
import { FORM_TYPE, JSON_TYPE } from "../../http/media_type.ts";
import { JSON_OR_TEXT } from "../../http/negotiate.ts";
import { SWITCH } from "../../http/query.ts";
import { BODY_HEADERS, formatParameter, json, plain } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";
import { scoredSuiteSchema } from "./score_schema.ts";

export const scoreSuite = defineEndpoint({
  method: "POST",
  path: "/v1/labs/:lab/suites/:suite/score",
  operationId: "scoreSuite",
  summary: "Score a program's hashes for a suite",
  description:
    "Reports which scenarios pass, which known bugs those passes rule out, and which bugs are still possible. If you also send the hash of a " +
    "scenario's `--digests` output, both hashes must be correct. A scenario without a hash doesn't pass.",
  query: {
    format: formatParameter(JSON_OR_TEXT),
    fail: {
      type: SWITCH,
      description: "Set to 0 to get status 200 instead of 422 if a scenario doesn't pass",
    },
  },
  takes: "lab",
  requestBody: {
    description: `One hash per scenario, as JSON or as \`ID SHA256\` lines. You can append the hash of the \`--digests\` output to a line. If the program failed, send just the \`ID\`. The size limit is ${LIMITS.score_body_bytes} bytes.`,
    content: { [JSON_TYPE]: { schema: "SuiteHashes" }, ...plain("text/plain", FORM_TYPE) },
  },
  headers: BODY_HEADERS,
  responses: {
    200: { description: "The score", content: json(scoredSuiteSchema, "text/plain") },
    422: {
      description: "The score, if a scenario didn't pass and you didn't set `fail=0`",
      content: json(scoredSuiteSchema, "text/plain"),
    },
  },
  handle: async (call) => (await import("./score_response.ts")).scoreResponse(call),
});
