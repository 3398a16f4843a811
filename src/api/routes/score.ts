import * as z from "zod";
import { LIMITS } from "../../base/limits.ts";
import { sentHashSchema } from "../../report/schema.ts";
import { FORM_TYPE, JSON_TYPE } from "../http/media_type.ts";
import { JSON_OR_TEXT } from "../http/negotiate.ts";
import { SWITCH } from "../http/query.ts";
import { BODY_HEADERS, formatParameter, json, plain } from "./declarations.ts";
import { defineEndpoint } from "./endpoint.ts";
import { scoredSuiteSchema } from "./score_schema.ts";

export const hashesSchema = z
  .strictObject({
    hashes: z
      .record(z.string(), sentHashSchema)
      .describe("An object with the hash of each scenario, by its id"),
    digests: z
      .record(z.string(), sentHashSchema)
      .default({})
      .describe("The SHA-256 of the whole output of `--digests`, for any of the scenarios"),
  })
  .meta({ id: "SuiteHashes" });

export const scoreSuite = defineEndpoint({
  method: "POST",
  path: "/v1/labs/:lab/suites/:suite/score",
  operationId: "scoreSuite",
  summary: "Score a program's hashes for a suite",
  description:
    "Says which scenarios pass, which known bugs that rules out, and which remain possible. If you also send the hash of a " +
    "scenario's `--digests`, both must be correct. If you send the scenarios of an earlier version of the suite, that version is " +
    "scored.",
  query: {
    format: formatParameter(JSON_OR_TEXT),
    fail: {
      type: SWITCH,
      description: "With 1, the status is 422 unless every scenario passes",
    },
  },
  takes: "lab",
  requestBody: {
    description: `The hashes by scenario, as JSON or as lines \`ID SHA256\`. A line may end with the hash of the output of \`--digests\`. Send \`ID\` alone if the program failed. The body may have at most ${LIMITS.score_body_bytes} bytes.`,
    content: { [JSON_TYPE]: { schema: hashesSchema }, ...plain("text/plain", FORM_TYPE) },
  },
  headers: BODY_HEADERS,
  responses: {
    200: { description: "The score", content: json(scoredSuiteSchema, "text/plain") },
    422: {
      description: "With fail=1: the score, if a scenario didn't pass",
      content: json(scoredSuiteSchema, "text/plain"),
    },
  },
  handle: async (call) => (await import("./score_response.ts")).scoreResponse(call),
});
