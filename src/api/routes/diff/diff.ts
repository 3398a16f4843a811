import { LIMITS } from "../../../base/limits.ts";
import { exampleDiffRequest } from "../../http/diff_request.ts";
import { MULTIPART_TYPE } from "../../http/media_type.ts";
import { originOf } from "../../http/origin.ts";
import { BODY_HEADERS } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";
import { REPORT_QUERY, REPORT_RESPONSES, reportResponse } from "../report_response.ts";
import { formSchema } from "./diff_schema.ts";

export const diffEndpoint = defineEndpoint({
  method: "POST",
  path: "/v1/diff",
  operationId: "diff",
  summary: "Compare any two files",
  description:
    "Returns the same report as `assay diff`: where the files first differ, and what was inserted or removed. Send a layout to get field " +
    "names in the report. If you send several, the main layout is the first one that none of the others imports. Nothing is stored.",
  query: REPORT_QUERY,
  takes: "nothing",
  requestBody: {
    description: `A form containing the two files, up to ${LIMITS.diffed_dump_bytes} bytes each. The other fields correspond to the \`assay diff\` options.`,
    content: { [MULTIPART_TYPE]: { schema: formSchema, is: exampleDiffRequest } },
  },
  headers: BODY_HEADERS,
  responses: REPORT_RESPONSES,
  async handle({ c, registry, query, runContext }) {
    const origin = originOf(c.req.url);
    // Imported on demand, because it includes the whole layout language.
    const { compareUploads } = await import("./diff_report.ts");
    const { report, files, isDetailed } = await compareUploads(c, registry, origin, runContext);
    const name = `${report.lab}/diff`;
    const details = isDetailed || query.details;
    return reportResponse(report, { ...query, details }, [name, report.reproduce.program, files]);
  },
});
