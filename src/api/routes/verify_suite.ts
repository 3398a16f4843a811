import { LIMITS } from "../../base/limits.ts";
import { examSchema } from "../../report/exam/exam.ts";
import { JSON_TYPE } from "../http/media_type.ts";
import { builtDocument } from "../http/page.ts";
import { BODY_HEADERS, json, plain, verdictResponses } from "./declarations.ts";
import { defineEndpoint } from "./endpoint.ts";
import { postedSuiteSchema, SUITE_QUERY } from "./suite_schema.ts";

export const verifySuite = defineEndpoint({
  method: "POST",
  path: "/v1/labs/:lab/suites/:suite/verify",
  operationId: "verifySuite",
  summary: "Check a program's dumps or hashes for a whole suite",
  description:
    "Answers with an exam's report: the outcome of each case, a first divergence, and the cause that fits all results. " +
    "A missing case never passes.",
  query: SUITE_QUERY,
  takes: "lab",
  isForAnyLab: true,
  requestBody: {
    description:
      `A form or JSON of at most ${LIMITS.suite_body_bytes} bytes. In a form, the part \`A\` has the dump or hash of case A. ` +
      "The optional parts `A:hash`, `A:digests`, `A:events`, `A:exit` and `A:stderr` mean the same as the members of JSON.",
    content: {
      [JSON_TYPE]: { schema: postedSuiteSchema },
      "multipart/form-data": { example: null, is: "as by curl -F A=@A.bin -F B=@B.bin" },
    },
  },
  headers: BODY_HEADERS,
  responses: {
    ...verdictResponses(
      json(examSchema, "text/plain", "text/markdown", "application/xml", "application/sarif+json"),
      "`match`, `mismatch` or `trouble` (the program failed to run)",
    ),
    202: {
      description: "Only `post_dumps.sh` gets this status. The body says what to run and send next",
      content: plain("text/plain"),
    },
  },
  handle: async (call) => (await import("./suite_response.ts")).suiteResponse(call),
});

/** The path of the CI job, for the endpoint and the built file. */
export const JOB_SCRIPT = "/post_dumps.sh";

export const getJobScript = defineEndpoint({
  method: "GET",
  path: JOB_SCRIPT,
  operationId: "getJobScript",
  summary: "The CI job, a bash script",
  description:
    "The script runs your program on a suite and prints the oracle's report. Set the variables `ORACLE`, `LAB` and `PROGRAM`, and optionally `SUITE`.",
  query: {},
  takes: "nothing",
  responses: { 200: { description: "The script", content: plain("text/plain") } },
  handle: ({ c }) => builtDocument(c, JOB_SCRIPT, "text/plain; charset=utf-8"),
});
