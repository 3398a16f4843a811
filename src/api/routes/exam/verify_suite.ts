import { LIMITS } from "../../../base/limits.ts";
import { examSchema } from "../../../exam/exam.ts";
import { JSON_TYPE } from "../../http/media_type.ts";
import { builtDocument } from "../../http/page.ts";
import { BODY_HEADERS, json, plain, verdictResponses } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";
import { SUITE_QUERY } from "../suite_query.ts";

export const verifySuite = defineEndpoint({
  method: "POST",
  path: "/v1/labs/:lab/suites/:suite/verify",
  operationId: "verifySuite",
  summary: "Check a program's dumps or hashes for a whole suite",
  description:
    "Returns an exam report with the outcome of each case, a first divergence, and the cause that fits all the results. " +
    "A missing case never passes.",
  query: SUITE_QUERY,
  takes: "lab",
  isForAnyLab: true,
  requestBody: {
    description:
      `A form or JSON body of up to ${LIMITS.suite_body_bytes} bytes. In a form, send the dump or hash for case A in a part named \`A\`. ` +
      "The optional `A:hash`, `A:digests`, `A:events`, `A:exit` and `A:stderr` parts correspond to the JSON fields of the same names.",
    content: {
      [JSON_TYPE]: { schema: "PostedSuite" },
      "multipart/form-data": { example: null, is: "as in curl -F A=@A.bin -F B=@B.bin" },
    },
  },
  headers: BODY_HEADERS,
  responses: {
    ...verdictResponses(
      json(examSchema, "text/plain", "text/markdown", "application/xml", "application/sarif+json"),
      "`match`, `mismatch` or `trouble` (the program failed to run)",
    ),
    202: {
      description:
        "Only sent to `post_dumps.sh`. The body tells the script what to run and send next",
      content: plain("text/plain"),
    },
  },
  handle: async (call) => (await import("./suite_response.ts")).suiteResponse(call),
});

/** The curl job's path, both as a route and as a static asset. */
export const JOB_SCRIPT = "/post_dumps.sh";

export const getJobScript = defineEndpoint({
  method: "GET",
  path: JOB_SCRIPT,
  operationId: "getJobScript",
  summary: "Download the curl job script",
  description:
    "This bash script runs your program against a suite and prints the oracle's report. Configure it with the `ORACLE`, `LAB` and `PROGRAM` environment variables, and optionally `SUITE`.",
  query: {},
  takes: "nothing",
  responses: { 200: { description: "The script", content: plain("text/plain") } },
  handle: ({ c }) => builtDocument(c, JOB_SCRIPT, "text/plain; charset=utf-8"),
});
