import { LIMITS } from "../../base/limits.ts";
import { exampleDiffRequest, MULTIPART_TYPE } from "../http/diff_url.ts";
import { originOf } from "../http/origin.ts";
import { BODY_HEADERS } from "./declarations.ts";
import { formSchema } from "./diff_schema.ts";
import { defineEndpoint } from "./endpoint.ts";
import { REPORT_QUERY, REPORT_RESPONSES, reportResponse } from "./report_response.ts";

export const diff = defineEndpoint({
  method: "POST",
  path: "/v1/diff",
  operationId: "diff",
  summary: "Compare two dumps of any program",
  description:
    "The report of `assay diff`: where the dumps first differ, and what was inserted or lost. A layout names the fields. " +
    "If you send several, the main one is the first that no other imports. Nothing is stored. With fail=1, the status is 422 " +
    "unless the verdict is `match`, for `curl --fail-with-body`.",
  query: REPORT_QUERY,
  takes: "nothing",
  requestBody: {
    description: `A form. Each dump has at most ${LIMITS.diffed_dump_bytes} bytes. Content-Encoding may be gzip.`,
    content: { [MULTIPART_TYPE]: { schema: formSchema, is: exampleDiffRequest } },
  },
  headers: BODY_HEADERS,
  responses: REPORT_RESPONSES,
  async handle({ c, registry, query, runContext }) {
    const origin = originOf(c.req.url);
    // Few requests need this code. It includes the layout language.
    const { compareUploads } = await import("./diff_report.ts");
    const { report, isDetailed } = await compareUploads(c, registry, origin, runContext);
    const name = `${report.lab}/diff`;
    return reportResponse(c, report, query, [name, report.reproduce.program], isDetailed);
  },
});
